/**
 * Manages the subprocess of one task: startup, handshake, messages and shutdown. Unlike in Storm, nothing blocks:
 * messages are flushed once per turn (responses sooner), and a slow reader causes backpressure. Source: ShellProcess,
 * ShellBolt and ShellSpout of Storm 2.8.
 */
import { ErrorLineFinder, getErrorMessage, isStormLabError } from "../../platform/base/index.ts";
import {
  type ChildMessage,
  type Handshake,
  logLevels,
  MalformedMessageError,
  type MessageReader,
  type MessageWriter,
} from "../../platform/wire/multilang/index.ts";
import type { Child, Pipe } from "../../runtime/index.ts";
import type { SystemContext } from "../topology/index.ts";
import {
  cannotStartError,
  formatArgs,
  invalidOutputError,
  noHandshakeError,
  type ProcessName,
  processEndedError,
  processTimeoutError,
  tooLargeError,
} from "./errors.ts";
import { toHandshakeContext } from "./handshake-context.ts";
import { openScriptFolder } from "./script-folder.ts";
import type { ShellSettings } from "./settings.ts";
import type { ShellCommand } from "./shell-command.ts";

/**
 * Handles the messages from a subprocess. An error thrown while handling one is fatal to the process and the worker.
 */
export interface ShellListener {
  /** Returns the tasks that received the tuple, or null for a direct emit. `task` is 0 unless the emit is direct. */
  emit(message: ChildMessage, stream: string, task: number): readonly number[] | null;
  reportError(error: Error): void;
  /** Handles acks, fails and syncs. */
  onMessage(message: ChildMessage): void;
  /** Called every second. Describes the response that is expected from the process, or returns null if none is. */
  checkLiveness(): string | null;
}

const checkIntervalMs = 1000;
/** How long a process that is no longer needed may take to exit. */
const endMs = 1000;
/** The poll interval while the process's output is paused because downstream queues are full. */
const blockedPollMs = 2;

export class ShellProcess {
  readonly name: ProcessName;
  readonly #context: SystemContext;
  readonly #settings: ShellSettings;
  readonly #listener: ShellListener;
  readonly #child: Child;
  readonly #pipe: Pipe;
  readonly #reader: MessageReader;
  readonly #writer: MessageWriter;
  readonly #checkTimer: { cancel(): void };
  readonly #greeted = Promise.withResolvers<void>();
  /** The folder in which the process creates its pid file. */
  readonly #pids: string;
  /** The pid that the process reports. It differs from the child's pid if a shell started the process. */
  #pid = 0;
  /** Resolves when a full pipe has room again. */
  #drainWaiter: PromiseWithResolvers<void> | null = null;
  #pending = 0;
  #isFlushPlanned = false;
  #lastReceivedMs: number;
  readonly #errorLine = new ErrorLineFinder();
  /** Resolves when the process has ended and its files are removed. */
  readonly #gone: Promise<void>;
  #isGreeted = false;
  #isRecorded = false;
  #isOver = false;

  private constructor(
    context: SystemContext,
    settings: ShellSettings,
    listener: ShellListener,
    command: ShellCommand,
    child: Child,
    folder: AsyncDisposable | null,
  ) {
    const pipe = child.pipe as Pipe;
    this.name = { command: command.args, pid: child.pid };
    this.#context = context;
    this.#settings = settings;
    this.#listener = listener;
    this.#child = child;
    this.#pipe = pipe;
    this.#reader = settings.codec.createReader();
    this.#writer = settings.codec.createWriter();
    const { clock, timers, log, fs, random } = context.runtime;
    this.#pids = context.pidDirectory ?? `${fs.temporaryDirectory}/storm-lab-${random.uint32().toString(16)}`;
    this.#lastReceivedMs = clock.monotonicMs();
    this.#checkTimer = timers.every(checkIntervalMs, () => this.#checkLiveness());
    pipe.handle({ data: (bytes) => this.#onData(bytes), drain: () => this.#onDrain(), end: () => {}, close: () => {} });
    child.onOutput((_stream, line) => {
      this.#errorLine.add(line);
      log.info(`${context.thisComponentId}: ${line}`);
    });
    // Avoid an unhandled rejection if the promise rejects before it is awaited.
    this.#greeted.promise.catch(() => {});
    this.#gone = child.exited.then(async ({ code, signal }) => {
      this.#end(processEndedError(this.name, signal ?? `code ${code}`, this.#errorLine.text));
      if (context.pidDirectory === null) await fs.remove(this.#pids).catch(() => {});
      await Promise.resolve(folder?.[Symbol.asyncDispose]()).catch(() => {});
    });
    context.addFailureCleanup(() => {
      this.#kill(processEndedError(this.name, "its worker has failed", this.#errorLine.text));
      return this.#gone;
    });
  }

  /** Resolves when the process has sent its pid. Throws SL-MULTILANG-START, and any handshake error. */
  static async launch(
    command: ShellCommand,
    context: SystemContext,
    settings: ShellSettings,
    listener: ShellListener,
  ): Promise<ShellProcess> {
    const { runtime, resourcesDirectory } = context;
    const [program = "", ...args] = command.args;
    const folder = command.inResources ? await openScriptFolder(runtime, resourcesDirectory, command.args) : null;
    const cwdOption = folder === null ? {} : { cwd: folder.path };
    // A worker has its own process session only on a cluster.
    const inSession = context.pidDirectory !== null;
    let child: Child;
    try {
      child = await runtime.processes.spawn({
        program,
        args,
        env: command.env,
        output: "talk",
        inSession,
        ...cwdOption,
      });
    } catch (error) {
      await folder?.[Symbol.asyncDispose]();
      const hasDirectory = !command.inResources || (await runtime.fs.stat(resourcesDirectory)) !== null;
      throw cannotStartError({ command: command.args, pid: null }, resourcesDirectory, hasDirectory, error);
    }
    const started = new ShellProcess(context, settings, listener, command, child, folder);
    await started.#sendHandshake();
    return started;
  }

  /** Queues a message until the end of this turn or the next `flush`. */
  send(message: unknown): void {
    if (this.#isOver) return;
    this.#writer.write(message);
    if (this.#drainWaiter !== null) this.#pending++;
    if (this.#isFlushPlanned) return;
    this.#isFlushPlanned = true;
    this.#context.runtime.timers.soon(() => {
      this.#isFlushPlanned = false;
      this.flush();
    });
  }

  flush(): void {
    if (this.#isOver || this.#writer.size === 0 || this.#drainWaiter !== null) return;
    if (!this.#pipe.write(this.#writer.take())) this.#drainWaiter = Promise.withResolvers();
  }

  /** Null if the process can accept more input. Otherwise a promise that resolves when it can. */
  get busy(): Promise<void> | null {
    return this.#drainWaiter !== null && this.#pending >= this.#settings.maxPending ? this.#drainWaiter.promise : null;
  }

  /** Restarts the inactivity timeout. */
  restartClock(): void {
    this.#lastReceivedMs = this.#context.runtime.clock.monotonicMs();
  }

  /** Stops the process, killing it if necessary, and resolves when it has exited. */
  async close(): Promise<void> {
    if (this.#isOver) return this.#gone;
    this.#markEnded();
    this.#pipe.end();
    this.#child.signal("SIGTERM");
    const timer = this.#context.runtime.timers.after(endMs, () => this.#child.signal("SIGKILL"));
    await this.#gone;
    timer.cancel();
  }

  async #sendHandshake(): Promise<void> {
    const { fs, timers } = this.#context.runtime;
    const { conf } = this.#context;
    const { startTimeoutMs } = this.#settings;
    await fs.makeDirectory(this.#pids);
    const timer = timers.after(startTimeoutMs, () =>
      this.#end(noHandshakeError(this.name, `no response for ${startTimeoutMs / 1000} s`)),
    );
    // Use an absolute path, because the process has a different working directory.
    const pidDir = (await fs.realPath(this.#pids)) ?? this.#pids;
    this.send({ conf, pidDir, context: toHandshakeContext(this.#context) } satisfies Handshake);
    try {
      await this.#greeted.promise;
    } finally {
      timer.cancel();
    }
  }

  /**
   * Writes the process's identity to its pid file, so that it can be killed with the worker without risk from pid
   * reuse. This is deliberately delayed, because Storm's Python adapter creates the file, empty, after sending its pid.
   */
  #record(pid: number): void {
    const { fs, processes, log } = this.#context.runtime;
    const identity = processes.getIdentity(pid);
    if (identity === null) return;
    const record = `${identity} ${this.#context.thisComponentId}`;
    fs.writeFile(`${this.#pids}/${pid}`, new TextEncoder().encode(record)).catch((error: unknown) =>
      log.warn(`The process ${pid} could not be recorded in ${this.#pids}: ${getErrorMessage(error)}`),
    );
  }

  #onData(bytes: Uint8Array): void {
    if (this.#isOver) return;
    this.restartClock();
    try {
      this.#reader.push(bytes);
      for (let message = this.#reader.next(); message !== undefined; message = this.#reader.next()) {
        if (this.#isOver) return;
        this.#take(message as ChildMessage);
      }
    } catch (thrown) {
      this.#end(
        thrown instanceof MalformedMessageError ? invalidOutputError(this.name, thrown.text, thrown.message) : thrown,
      );
      return;
    }
    // Flush now, because most processes block until they receive the response.
    this.flush();
    if (this.#context.isBlocked()) this.#waitForDownstream();
  }

  #take(message: ChildMessage): void {
    if (!this.#isGreeted) {
      const { pid } = message as { readonly pid?: unknown };
      if (typeof pid !== "number") throw noHandshakeError(this.name, `it sent ${JSON.stringify(message)}`);
      this.#isGreeted = true;
      this.#pid = pid;
      this.#greeted.resolve();
      return;
    }
    if (message.command === "emit") this.#emit(message);
    else if (message.command === "log") this.#log(message);
    else if (message.command === "error") this.#report(message);
    else if (message.command === "metrics") this.#count(message);
    else this.#listener.onMessage(message);
  }

  #emit(message: ChildMessage): void {
    // Some adapters write null for absent fields. Only the low 32 bits of the task id are used, as in Storm.
    const tasks = this.#listener.emit(message, message.stream ?? "default", (message.task ?? 0) | 0);
    if (tasks !== null && message.need_task_ids !== false) this.send(tasks);
  }

  #report({ msg }: ChildMessage): void {
    this.#errorLine.add(String(msg));
    this.#listener.reportError(new Error(`Shell Process Exception: ${String(msg)}`));
  }

  /**
   * Adds to the named counter, by 1 if no number is given, like Storm's CountShellMetric. Unlike Apache Storm, this
   * accepts metrics that were not registered.
   */
  #count({ name = "unnamed", params }: ChildMessage): void {
    this.#context.registerCounter(name).increment(typeof params === "number" ? params : 1);
  }

  #log({ msg, level }: ChildMessage): void {
    const { runtime, thisComponentId } = this.#context;
    const text = typeof msg === "string" ? msg : JSON.stringify(msg);
    runtime.log.write(
      logLevels[level ?? 2] ?? "info",
      `ShellLog pid:${this.name.pid}, name:${thisComponentId} ${text}`,
    );
  }

  #onDrain(): void {
    const waiter = this.#drainWaiter;
    this.#drainWaiter = null;
    this.#pending = 0;
    this.flush();
    waiter?.resolve();
  }

  #waitForDownstream(): void {
    const poll = (): void => {
      if (this.#isOver) return;
      this.restartClock();
      if (this.#context.isBlocked()) this.#context.runtime.timers.after(blockedPollMs, poll);
      else this.#pipe.resume();
    };
    this.#pipe.pause();
    // The downstream component may be in this worker, so yield to let it run.
    this.#context.runtime.timers.soon(poll);
  }

  #checkLiveness(): void {
    if (!this.#isGreeted) return;
    if (!this.#isRecorded && this.#context.pidDirectory !== null) this.#record(this.#pid);
    this.#isRecorded = true;
    const bytes = this.#context.runtime.processes.getResidentBytes(this.#pid) ?? 0;
    const { timeoutMs, memoryBytesMax } = this.#settings;
    if (bytes > memoryBytesMax) this.#end(tooLargeError(this.name, bytes, memoryBytesMax));
    const awaited = this.#listener.checkLiveness();
    if (awaited === null) return;
    const { runtime, host, topologyName } = this.#context;
    if (runtime.clock.monotonicMs() - this.#lastReceivedMs > timeoutMs)
      this.#end(processTimeoutError(this.name, timeoutMs / 1000, awaited, host === null ? null : topologyName));
  }

  /** Handles a failure of the process. The worker exits too, and the supervisor restarts it. */
  #end(reason: unknown): void {
    if (this.#isOver) return;
    this.#kill(reason);
    const { runtime, thisComponentId } = this.#context;
    const text = isStormLabError(reason) ? `${reason.message}: ${reason.why}` : getErrorMessage(reason);
    runtime.log.error(
      `Halting process: Shell component died. Command: [${formatArgs(this.name).join(", ")}], ` +
        `ProcessInfo pid:${this.name.pid}, name:${thisComponentId}: ${text}`,
    );
    if (this.#isGreeted) this.#context.fail(reason);
  }

  #kill(reason: unknown): void {
    if (this.#isOver) return;
    this.#markEnded();
    this.#child.signal("SIGKILL");
    this.#greeted.reject(reason as Error);
  }

  #markEnded(): void {
    this.#isOver = true;
    this.#checkTimer.cancel();
  }
}
