/**
 * Starts the process of one task, greets it, reads its messages and ends it.
 * Source: ShellProcess, ShellBolt and ShellSpout of Storm 2.8. Unlike there, nothing blocks:
 * messages leave once a turn, answers sooner, and a process that reads slowly makes its bolt wait.
 */
import { getErrorMessage, isStormLabError } from "../../platform/base/index.ts";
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
import { ErrorLineFinder } from "./error-line-finder.ts";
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

/** An error that one of these methods throws at a message ends the process and the worker. */
export interface ShellListener {
  /** Returns the tasks that got the tuple. Returns null if the process has named the `task` itself; 0 names none. */
  emit(message: ChildMessage, stream: string, task: number): readonly number[] | null;
  reportError(error: Error): void;
  /** Gets acks, fails and syncs. */
  onMessage(message: ChildMessage): void;
  /**
   * Called every second. Returns a text that says what the silent process should do. Returns null if it may be silent.
   */
  checkLiveness(): string | null;
}

const checkIntervalMs = 1000;
/** How long a process that is no longer needed may take to end. */
const endMs = 1000;
/** Output of a component waits while the next components are full. This is how often that is checked. */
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
  /** The process leaves a file with its id in this folder. */
  readonly #pids: string;
  /** The id that the process sends. If a shell has started it, the child's id is another one. */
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
    this.#checkTimer = timers.every(checkIntervalMs, () => this.#checkLife());
    pipe.handle({ data: (bytes) => this.#onData(bytes), drain: () => this.#onDrain(), end: () => {}, close: () => {} });
    child.onOutput((_stream, line) => {
      this.#errorLine.add(line);
      log.info(`${context.thisComponentId}: ${line}`);
    });
    // The promise may reject before anybody waits for it.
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

  /** Resolves when the process has sent its id. Throws SL-MULTILANG-START, and errors of the first messages. */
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
    // Only on a cluster does a worker have its own session.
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

  /** The message leaves with the others of this turn, or with `flush`. */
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

  /**
   * Null means that the process takes more. Otherwise it reads too slowly, and the promise resolves when it takes more.
   */
  get busy(): Promise<void> | null {
    return this.#drainWaiter !== null && this.#pending >= this.#settings.maxPending ? this.#drainWaiter.promise : null;
  }

  /** Measures the process's silence from now on. */
  restartClock(): void {
    this.#lastReceivedMs = this.#context.runtime.clock.monotonicMs();
  }

  /** Resolves when the process has ended, by itself or by force. */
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
      this.#end(noHandshakeError(this.name, `nothing came for ${startTimeoutMs / 1000} s`)),
    );
    // The worker's folder may be relative, and the process works in another one.
    const pidDir = (await fs.realPath(this.#pids)) ?? this.#pids;
    this.send({ conf, pidDir, context: toHandshakeContext(this.#context) } satisfies Handshake);
    try {
      await this.#greeted.promise;
    } finally {
      timer.cancel();
    }
  }

  /**
   * Records the process's identity, so that whoever ends the worker finds its processes, and does not confuse
   * them with later ones of the same id. This comes late on purpose: Storm's Python adapter makes the file, empty,
   * after it has sent its id.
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
    // Most processes do nothing until they get an answer.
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
    // Some adapters write null for absent fields. Only the lower half of the task's number counts, as in Storm.
    const tasks = this.#listener.emit(message, message.stream ?? "default", (message.task ?? 0) | 0);
    if (tasks !== null && message.need_task_ids !== false) this.send(tasks);
  }

  #report({ msg }: ChildMessage): void {
    this.#errorLine.add(String(msg));
    this.#listener.reportError(new Error(`Shell Process Exception: ${String(msg)}`));
  }

  /**
   * Adds to the counter with that name. Without a number it adds 1, like Storm's CountShellMetric.
   * Apache Storm ends a component that sends a metric which its parent has not registered.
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
    // The next component may be in this very worker, and needs a turn.
    this.#context.runtime.timers.soon(poll);
  }

  #checkLife(): void {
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

  /** The process has failed. The worker ends with it, and the supervisor starts another. */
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
