/** Implements `Host` for a container. The engine starts each program, so the container needs no storm-lab agent. */
import { Readable } from "node:stream";
import { exitCodes, getErrorMessage } from "../../../src/platform/base/index.ts";
import { pause, type Runtime, waitFor, waitForAbort } from "../../../src/runtime/index.ts";
import type { Host, Input, RunOptions, RunResult, UploadOptions, UserTerminal } from "../../site/host.ts";
import { groupMark, ProgramOutput } from "../program-output.ts";
import { buildShellCommand } from "../shell.ts";
import { hostInterruptedError } from "../ssh/errors.ts";
import { uploadFile } from "../upload.ts";
import type { Engine } from "./engine.ts";
import { containerLostError, containerPausedError, engineRefusedError } from "./errors.ts";
import type { Execution, OutputHandlers } from "./execution.ts";

/** A wrapper that prints its process group id for signalling, because the engine cannot stop a single program. */
const announced = ["/bin/sh", "-c", `echo "${groupMark}$$"; exec "$@"`, "sh"];
/**
 * The wrapper for programs with input. It also drains unread input, because the engine would otherwise wait several
 * seconds for it to be read.
 */
const announcedReader = [
  "/bin/sh",
  "-c",
  `echo "${groupMark}$$"; (exec "$@"); code=$?; cat >/dev/null; exit $code`,
  "sh",
];
/** Sends SIGTERM to process group $1, then SIGKILL after ten seconds. Exits when the group is empty. */
const endScript = `signal=TERM left=200
while kill -$signal -"$1" 2>/dev/null; do
  sleep 0.05
  left=$((left - 1))
  [ $left -gt 0 ] && signal=0 || signal=KILL
done`;
/** The interval for polling the exit code, which may not be available yet when the output ends. */
const exitCodePollMs = 10;
const exitCodeWaitMs = 10_000;
/** The interval for asking whether the container is paused. Its programs then only fall silent. */
const pausePollMs = 5000;
/** Exit codes that may mean that the container has stopped: 137 (SIGKILL), and the error codes of `podman` itself. */
const ambiguousCodes = [137, 125, 255];

export class ContainerHost implements Host {
  readonly name: string;
  /** The address on the cluster's network. */
  readonly address: string;
  readonly home: string;
  /** Each program has its own connection, so the host itself is never lost. */
  readonly isLost = false;
  readonly #runtime: Runtime;
  readonly #engine: Engine;
  readonly #container: string;

  constructor(runtime: Runtime, engine: Engine, { name, home }: Pick<Host, "name" | "home">, container: string) {
    this.name = name;
    this.address = name;
    this.home = home;
    this.#runtime = runtime;
    this.#engine = engine;
    this.#container = container;
  }

  async run(argv: readonly string[], options: RunOptions = {}): Promise<RunResult> {
    this.#throwIfAborted(options.signal);
    const output = new ProgramOutput(options);
    const env = Object.entries(options.env ?? {}).map(([name, value]) => `${name}=${value}`);
    // A stream such as a terminal may never end, so it must not be drained.
    const shell = options.input === undefined || options.input instanceof Readable ? announced : announcedReader;
    const execution = await this.#execute([...shell, ...argv], env, output, options.input !== undefined);
    const over = new AbortController();
    const ended = execution.outputEnded.then(() => over.abort());
    const givenUp = this.#killOnAbort(execution, options.signal, output, over.signal);
    const wasPaused = options.failsOnPause === true && this.#closeOnPause(execution, over.signal);
    try {
      await Promise.race([this.#pipeInput(execution, options.input, over.signal), ended]);
    } finally {
      execution.endInput();
      await ended;
      await givenUp;
    }
    this.#throwIfAborted(options.signal);
    if (await wasPaused) throw containerPausedError(this.name);
    const code = await this.#exitCode(execution);
    return { code: isSignalExitCode(code) ? null : code, ...output.end() };
  }

  openShell(terminal: UserTerminal): Promise<number | null> {
    return this.#engine.join(this.#container, buildShellCommand(this.home), [`TERM=${terminal.type}`], terminal);
  }

  upload(local: string, remote: string, options: UploadOptions = {}): Promise<void> {
    return uploadFile(this.#runtime, this, local, remote, options);
  }

  /** There is nothing to release: the container keeps running. */
  async [Symbol.asyncDispose](): Promise<void> {}

  #throwIfAborted(signal: AbortSignal | undefined): void {
    if (signal?.aborted === true) throw hostInterruptedError(this.name);
  }

  async #execute(argv: string[], env: string[], output: OutputHandlers, hasInput: boolean): Promise<Execution> {
    try {
      return await this.#engine.execute(this.#container, argv, env, output, hasInput);
    } catch (error) {
      // Best effort: if the engine is gone, so is the container.
      const container = await this.#engine.inspectContainer(this.#container).catch(() => null);
      if (container?.State.Paused === true) throw containerPausedError(this.name);
      // A container that is stopping may still be listed as running.
      const isRunning = container?.State.Running === true && !/not running|restarting/.test(getErrorMessage(error));
      throw isRunning ? engineRefusedError(getErrorMessage(error), error) : containerLostError(this.name, error);
    }
  }

  async #pipeInput(execution: Execution, input: Input | undefined, over: AbortSignal): Promise<void> {
    if (typeof input === "string") await execution.write(Buffer.from(input));
    else if (input !== undefined) {
      for await (const bytes of input) {
        if (over.aborted) return;
        await execution.write(bytes);
      }
    }
    execution.endInput();
  }

  /** Kills the program and its foreground children on abort. Never rejects; the result shows in the program's exit. */
  async #killOnAbort(
    execution: Execution,
    signal: AbortSignal | undefined,
    output: ProgramOutput,
    over: AbortSignal,
  ): Promise<void> {
    if (signal === undefined) return;
    await waitForAbort(AbortSignal.any([signal, over]));
    await Promise.race([output.group, waitForAbort(over)]);
    if (over.aborted) return;
    const group = (await output.group) ?? "";
    try {
      const silent = { stdout: () => {}, stderr: () => {} };
      const ending = await this.#execute(["/bin/sh", "-c", endScript, "sh", group], [], silent, false);
      ending.endInput();
      await ending.outputEnded;
    } catch {
      // The container is gone, and the program with it.
    } finally {
      execution.close();
    }
  }

  /** Disconnects from the program if the container is paused before the run is over. Returns true if it has. */
  async #closeOnPause(execution: Execution, over: AbortSignal): Promise<boolean> {
    for (;;) {
      await pause(this.#runtime.timers, pausePollMs, over);
      if (over.aborted) return false;
      // Best effort: if the engine is gone, the program's output ends.
      const container = await this.#engine.inspectContainer(this.#container).catch(() => null);
      if (container?.State.Paused !== true) continue;
      execution.close();
      return true;
    }
  }

  /** Returns the exit code. For a killed program, it first checks whether the whole container has stopped. */
  async #exitCode(execution: Execution): Promise<number> {
    const wait = { what: "an exit code", intervalMs: exitCodePollMs, timeoutMs: exitCodeWaitMs };
    const exitCode = await waitFor(this.#runtime, wait, async () => {
      const code = await execution.exitCode();
      if (code !== null && !ambiguousCodes.includes(code)) return code;
      const container = await this.#engine.inspectContainer(this.#container).catch(() => null);
      if (container?.State.Running !== true) throw containerLostError(this.name);
      return code;
    });
    if (exitCode === undefined) throw containerLostError(this.name);
    return exitCode;
  }
}

/** Returns true for 128 plus a signal number, except for 130, which storm-lab returns after a graceful interrupt. */
function isSignalExitCode(code: number): boolean {
  return code > 128 && code < 160 && code !== exitCodes.interrupted;
}
