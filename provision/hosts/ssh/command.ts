/**
 * Runs one program on a host. SSH passes a single command line to the user's shell, and quoting differs between shells,
 * so that line is fixed: a short `sh` script that prints its process group id and reads the real command from stdin.
 * This also hides the environment from other users of the host.
 */
import { pipeline, Readable } from "node:stream";
import { getErrorMessage, isStormLabError, quoteShellArg } from "../../../src/platform/base/index.ts";
import { pause, type Runtime } from "../../../src/runtime/index.ts";
import type { Input, RunOptions, RunResult } from "../../site/host.ts";
import { groupMark, ProgramOutput } from "../program-output.ts";
import { type Connection, openChannel } from "./connection.ts";
import { hostBusyError, hostInterruptedError } from "./errors.ts";
import type { Channel } from "./library.ts";

/** The fixed launcher script. It must contain nothing that any shell would interpret between single quotes. */
const launcher = [
  "if kill -s 0 -- -$$ 2>/dev/null; then sl_group=$$; else sl_group=$PPID; fi",
  `echo "${groupMark}$sl_group"`,
  `sl_count=$1; sl_text=; sl_end=$(printf "\\012."); sl_end=\${sl_end%.}`,
  'while [ "$sl_count" -gt 0 ]; do IFS= read -r sl_line; sl_text="$sl_text$sl_line$sl_end"; sl_count=$((sl_count - 1)); done',
  'eval "$sl_text"',
].join("; ");

/** A program that was asked to stop is killed after this time. */
const endTimeoutMs = 3000;

export async function runCommand(
  runtime: Runtime,
  connection: Connection,
  argv: readonly string[],
  options: RunOptions,
): Promise<RunResult> {
  const { over, name, sessions } = connection;
  const { signal = over } = options;
  const hasCapacity = await sessions.enter(AbortSignal.any([signal, over]));
  if (!hasCapacity && !signal.aborted && !over.aborted)
    throw hostBusyError(name, "storm-lab runs too many programs there");
  try {
    return await runInSession(runtime, connection, argv, options);
  } finally {
    if (hasCapacity) sessions.leave();
  }
}

async function runInSession(
  runtime: Runtime,
  connection: Connection,
  argv: readonly string[],
  options: RunOptions,
): Promise<RunResult> {
  const { env = {}, input = "", signal } = options;
  const isAborted = (): boolean => signal?.aborted === true;
  if (isAborted()) throw hostInterruptedError(connection.name);
  const settings = Object.entries(env).map(([variable, value]) => `export ${variable}=${quoteShellArg(value)}\n`);
  const text = `${settings.join("")}exec ${argv.map(quoteShellArg).join(" ")}\n`;
  const command = `sh -c '${launcher}' sh ${text.split("\n").length - 1}`;
  const program = await start(runtime, connection, command, (channel) => attachProgram(channel, options));
  const onAbort = (): void => {
    endProgram(runtime, connection, program).catch(() => program.channel.close());
  };
  signal?.addEventListener("abort", onAbort, { once: true });
  if (isAborted()) onAbort();
  connection.sessions.running.add(options);
  pipeInput(program.channel, text, input);
  try {
    const ended = await connection.hold(program.ended);
    if (isAborted()) throw hostInterruptedError(connection.name);
    return ended;
  } finally {
    connection.sessions.running.delete(options);
    signal?.removeEventListener("abort", onAbort);
  }
}

/** Writes the program's input. Write errors are ignored, because the program may exit without reading everything. */
function pipeInput(channel: Channel, begin: string, input: Input): void {
  if (typeof input === "string") channel.end(begin + input);
  else {
    channel.write(begin);
    pipeline(Readable.from(input), channel, () => {});
  }
}

interface RemoteProgram {
  readonly channel: Channel;
  readonly group: Promise<string | null>;
  readonly ended: Promise<RunResult>;
}

function attachProgram(channel: Channel, options: RunOptions): RemoteProgram {
  const output = new ProgramOutput(options);
  const stderrEnded = Promise.withResolvers<void>();
  const closed = Promise.withResolvers<number | null>();
  channel.on("data", output.stdout);
  channel.stderr.on("data", output.stderr);
  channel.stderr.on("end", stderrEnded.resolve);
  channel.on("close", (code?: number | null) => closed.resolve(code ?? null));
  const ended = Promise.all([closed.promise, stderrEnded.promise]).then(([code]) => ({ code, ...output.end() }));
  return { channel, group: output.group, ended };
}

async function endProgram(runtime: Runtime, connection: Connection, program: RemoteProgram): Promise<void> {
  const group = await program.group;
  if (group === null) throw new Error("its processes are not known");
  const over = new AbortController();
  const onOver = (): void => over.abort();
  program.ended.then(onOver, onOver);
  for (const name of ["TERM", "KILL"]) {
    await start(runtime, connection, `sh -c 'kill -s ${name} -- -${group}'`, (channel) => {
      channel.resume().end();
      channel.stderr.resume();
    });
    await pause(runtime.timers, endTimeoutMs, over.signal);
    if (over.signal.aborted) return;
  }
  throw new Error("it cannot be killed");
}

/** Starts the launcher. `take` is called synchronously with the channel, so that no early data is lost. */
async function start<T>(
  runtime: Runtime,
  connection: Connection,
  command: string,
  take: (channel: Channel) => T,
): Promise<T> {
  try {
    return await openChannel<T>(runtime, connection, (client, got) =>
      client.exec(command, (error, channel) => got(error, () => take(channel))),
    );
  } catch (error) {
    if (isStormLabError(error)) throw error;
    throw hostBusyError(connection.name, getErrorMessage(error));
  }
}
