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

export interface JavaOptions<Local>
  extends Pick<SpawnOptions, "program" | "args" | "env" | "cwd" | "inSession" | "awaitsInput"> {
  /** Only with `talk` does the JVM receive messages. Otherwise it sends events on its standard error. */
  readonly output: "talk" | "pipe" | "terminal";
  /** The handlers for the JVM's events, until `channel.listen` replaces them. */
  readonly handlers: Local;
  /** Called with each line of output that is not a channel message. */
  readonly onOutput: (stream: "stdout" | "stderr", line: string) => void;
}

const messageStart = '{"stormLab":"';
/** The limit is high because a message may contain a whole tuple, or all maps of a bolt. */
const lineCharactersMax = 32_000_000;

/**
 * Starts a JVM with a channel. Call arguments must be JSON data, and calls reject once the JVM has exited. Closing the
 * scope kills the JVM and waits for it to exit. Throws SL-PROCESS-SPAWN.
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
      // An unreadable message is fatal, because a check with missing events would give a wrong verdict.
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
    // A message that was truncated by the JVM's exit is not reported as the cause of that exit.
    const cause = brokenLine;
    for (const each of [lines, streams.stdout, streams.stderr]) each.end();
    if (cause !== null) onOutput("stderr", cause);
    channel.close(new Error(`Java exited: ${signal ?? code}`));
  });
  scope.defer(() => {
    child.signal("SIGKILL");
    return child.exited;
  });
  return { child, channel };
}

/** Separates channel messages from the program's output. A line that a message interrupts is rejoined. */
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
