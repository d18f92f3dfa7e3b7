/**
 * Starts a JVM with the Runtime's typed channel. Each message is a line of JSON on a standard stream, among the
 * program's own output. The other end is Channel.java. docs/design/java.md says why.
 */
import {
  Channel,
  type ChildChannel,
  createLineSplitter,
  type Runtime,
  type Scope,
  type SpawnOptions,
} from "../runtime/index.ts";

export interface JavaOptions<Local> extends Pick<SpawnOptions, "program" | "args" | "env" | "cwd" | "inSession"> {
  /** Only with `talk` does the JVM receive messages. Otherwise it sends events on its standard error. */
  readonly output: "talk" | "pipe" | "terminal";
  /** They get the JVM's events, until `channel.listen` names others. */
  readonly handlers: Local;
  /** Gets each line that is no message. */
  readonly onOutput: (stream: "stdout" | "stderr", line: string) => void;
}

const messageStart = '{"stormLab":"';
/** A message may hold a whole tuple, or all maps of a bolt. */
const lineCharactersMax = 32_000_000;

/**
 * Arguments must survive JSON. Calls reject when the JVM has ended. When the scope closes, it kills the JVM and waits
 * for its end. Throws SL-PROCESS-SPAWN.
 */
export async function spawnJava<Remote, Local extends object>(
  { processes }: Pick<Runtime, "processes">,
  scope: Scope,
  { handlers, onOutput, ...options }: JavaOptions<Local>,
): Promise<ChildChannel<Remote, Local>> {
  const child = await processes.spawn({ ...options, pipesErrors: true });
  let deliver: (message: unknown) => void;
  const channel = new Channel<Remote, Local>({
    send: (message) => child.pipe?.write(Buffer.from(`${JSON.stringify(message)}\n`)),
    onMessage: (handler) => {
      deliver = handler;
    },
  });
  channel.listen(handlers);
  let brokenLine: string | null = null;
  const receive = (line: string): void => {
    if (brokenLine !== null) return;
    let message: unknown;
    try {
      message = JSON.parse(line);
    } catch {
      // A check whose record has a gap would give a wrong verdict.
      brokenLine = `storm-lab cannot read a message of ${line.length} characters: ${line.slice(0, 200)}`;
      child.signal("SIGKILL");
      return;
    }
    deliver(message);
  };
  const streams = {
    stdout: createDemultiplexer(receive, (line) => onOutput("stdout", line)),
    stderr: createDemultiplexer(receive, (line) => onOutput("stderr", line)),
  };
  const lines = createLineSplitter(streams.stdout.add, lineCharactersMax);
  child.pipe?.handle({ data: lines.write, close: () => {} });
  child.onOutput((stream, line) => streams[stream].add(line));
  void child.exited.then(({ code, signal }) => {
    // A message that only the JVM's end has cut off is no cause of that end.
    const cause = brokenLine;
    for (const each of [lines, streams.stdout, streams.stderr]) each.end();
    if (cause !== null) onOutput("stderr", cause);
    channel.close(new Error(`Java has ended: ${signal ?? code}`));
  });
  scope.defer(() => {
    child.signal("SIGKILL");
    return child.exited;
  });
  return { child, channel };
}

/** Splits the lines of one stream. A message may come within a line of the program, whose parts are joined again. */
function createDemultiplexer(onMessage: (json: string) => void, onLine: (line: string) => void) {
  let unfinished = "";
  const flush = (): void => {
    onLine(unfinished);
    unfinished = "";
  };
  return {
    add: (line: string): void => {
      const start = line.indexOf(messageStart);
      unfinished += start < 0 ? line : line.slice(0, start);
      if (start < 0 || unfinished.length > lineCharactersMax) flush();
      if (start >= 0) onMessage(line.slice(start));
    },
    end: (): void => {
      if (unfinished !== "") flush();
    },
  };
}
