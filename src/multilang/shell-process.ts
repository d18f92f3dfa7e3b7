/**
 * Starts the process of one task, greets it, reads its messages and ends it. Source: ShellProcess, ShellBolt and ShellSpout of Storm 2.8.
 * Unlike there, nothing blocks: messages leave once a turn, answers sooner, and a process that reads slowly makes its bolt wait.
 */
import { type Child, isStormLabError, messageOf, type Pipe } from "../base/index.ts";
import type { SystemContext } from "../topology/index.ts";
import {
  type ChildMessage,
  type Handshake,
  logLevels,
  type MessageReader,
  type MessageWriter,
  NoMessage,
} from "../wire/multilang/index.ts";
import { cannotStart, ended, noHandshake, noise, type ProcessName, shownWords, silent, tooLarge } from "./errors.ts";
import { toldContext } from "./handshake.ts";
import { LastWords } from "./last-words.ts";
import type { ShellSettings } from "./settings.ts";
import type { ShellCommand } from "./shell-command.ts";

/** An error that one of these methods throws at a message ends the process and the worker. */
export interface ShellListener {
  /** Returns the tasks that got the tuple. Null: the process has named the `task` itself; 0 names none. */
  emit(message: ChildMessage, stream: string, task: number): readonly number[] | null;
  reportError(error: Error): void;
  /** Gets acks, fails and syncs. */
  heard(message: ChildMessage): void;
  /** Called every second. Returns a text that says what the silent process should do. Null: it may be silent. */
  look(): string | null;
}

const lookMs = 1000;
/** How long a process that is no longer needed may take to end. */
const endMs = 1000;
/** Output of a component waits while the next components are full. This is how often that is checked. */
const blockedLookMs = 2;

export class ShellProcess {
  readonly name: ProcessName;
  readonly #context: SystemContext;
  readonly #settings: ShellSettings;
  readonly #listener: ShellListener;
  readonly #child: Child;
  readonly #pipe: Pipe;
  readonly #reader: MessageReader;
  readonly #writer: MessageWriter;
  readonly #look: { cancel(): void };
  readonly #greeted = Promise.withResolvers<void>();
  /** The process leaves a file with its id in this folder. */
  readonly #pids: string;
  /** The id that the process sends. If a shell has started it, the child's id is another one. */
  #pid = 0;
  /** Resolves when a full pipe has room again. */
  #room: PromiseWithResolvers<void> | null = null;
  #pending = 0;
  #isFlushPlanned = false;
  #lastHeardMs: number;
  readonly #lastWords = new LastWords();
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
    pipe: Pipe,
  ) {
    this.name = { command: command.words, pid: child.pid };
    this.#context = context;
    this.#settings = settings;
    this.#listener = listener;
    this.#child = child;
    this.#pipe = pipe;
    this.#reader = settings.codec.reader();
    this.#writer = settings.codec.writer();
    const { clock, timers, log, fs, random } = context.runtime;
    this.#pids = context.pidDirectory ?? `${fs.temporaryDirectory}/storm-lab-${random.uint32().toString(16)}`;
    this.#lastHeardMs = clock.monotonicMs();
    this.#look = timers.every(lookMs, () => this.#checkLife());
    pipe.handle({ data: (bytes) => this.#heard(bytes), drain: () => this.#drained(), end: () => {}, close: () => {} });
    child.onOutput((_stream, line) => {
      this.#lastWords.add(line);
      log.info(`${context.thisComponentId}: ${line}`);
    });
    // The promise may reject before anybody waits for it.
    this.#greeted.promise.catch(() => {});
    this.#gone = child.exited.then(async ({ code, signal }) => {
      this.#end(ended(this.name, signal ?? `code ${code}`, this.#lastWords.text));
      if (context.pidDirectory === null) await fs.remove(this.#pids).catch(() => {});
    });
    context.atFailure(() => {
      this.#kill(ended(this.name, "its worker has failed", this.#lastWords.text));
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
    const [program = "", ...args] = command.words;
    const place = command.inResources ? { cwd: resourcesDirectory } : {};
    // Only on a cluster does a worker have its own session.
    const inSession = context.pidDirectory !== null;
    let child: Child;
    try {
      child = await runtime.processes.spawn({ program, args, env: command.env, output: "talk", inSession, ...place });
    } catch (error) {
      const hasDirectory = !command.inResources || (await runtime.fs.stat(resourcesDirectory)) !== null;
      throw cannotStart({ command: command.words, pid: null }, resourcesDirectory, hasDirectory, error);
    }
    const started = new ShellProcess(context, settings, listener, command, child, child.pipe as Pipe);
    await started.#greet();
    return started;
  }

  /** The message leaves with the others of this turn, or with `flush`. */
  send(message: unknown): void {
    if (this.#isOver) return;
    this.#writer.write(message);
    if (this.#room !== null) this.#pending++;
    if (this.#isFlushPlanned) return;
    this.#isFlushPlanned = true;
    this.#context.runtime.timers.soon(() => {
      this.#isFlushPlanned = false;
      this.flush();
    });
  }

  flush(): void {
    if (this.#isOver || this.#writer.size === 0 || this.#room !== null) return;
    if (!this.#pipe.write(this.#writer.take())) this.#room = Promise.withResolvers();
  }

  /** Null: the process takes more. Otherwise it reads too slowly, and the promise resolves when it takes more. */
  get busy(): Promise<void> | null {
    return this.#room !== null && this.#pending >= this.#settings.maxPending ? this.#room.promise : null;
  }

  /** Measures the process's silence from now on. */
  restartClock(): void {
    this.#lastHeardMs = this.#context.runtime.clock.monotonicMs();
  }

  /** Resolves when the process has ended, by itself or by force. */
  async close(): Promise<void> {
    if (this.#isOver) return this.#gone;
    this.#over();
    this.#pipe.end();
    this.#child.signal("SIGTERM");
    const timer = this.#context.runtime.timers.after(endMs, () => this.#child.signal("SIGKILL"));
    await this.#gone;
    timer.cancel();
  }

  async #greet(): Promise<void> {
    const { fs, timers } = this.#context.runtime;
    const { conf } = this.#context;
    const { startTimeoutMs } = this.#settings;
    await fs.makeDirectory(this.#pids);
    const timer = timers.after(startTimeoutMs, () =>
      this.#end(noHandshake(this.name, `nothing came for ${startTimeoutMs / 1000} s`)),
    );
    // The worker's folder may be relative, and the process works in another one.
    const pidDir = (await fs.realPath(this.#pids)) ?? this.#pids;
    this.send({ conf, pidDir, context: toldContext(this.#context) } satisfies Handshake);
    try {
      await this.#greeted.promise;
    } finally {
      timer.cancel();
    }
  }

  /**
   * Records the process's identity, so that whoever ends the worker finds its processes, and does not confuse them with later ones of the
   * same id. This comes late on purpose: Storm's Python adapter makes the file, empty, after it has sent its id.
   */
  #record(pid: number): void {
    const { fs, processes, log } = this.#context.runtime;
    const identity = processes.identity(pid);
    if (identity === null) return;
    const record = `${identity} ${this.#context.thisComponentId}`;
    fs.writeFile(`${this.#pids}/${pid}`, new TextEncoder().encode(record)).catch((error: unknown) =>
      log.warn(`The process ${pid} could not be recorded in ${this.#pids}: ${messageOf(error)}`),
    );
  }

  #heard(bytes: Uint8Array): void {
    if (this.#isOver) return;
    this.restartClock();
    try {
      this.#reader.push(bytes);
      for (let message = this.#reader.next(); message !== undefined; message = this.#reader.next()) {
        if (this.#isOver) return;
        this.#take(message as ChildMessage);
      }
    } catch (thrown) {
      this.#end(thrown instanceof NoMessage ? noise(this.name, thrown.text, thrown.message) : thrown);
      return;
    }
    // Most processes do nothing until they get an answer.
    this.flush();
    if (this.#context.isBlocked()) this.#waitForRoomBelow();
  }

  #take(message: ChildMessage): void {
    if (!this.#isGreeted) {
      const { pid } = message as { readonly pid?: unknown };
      if (typeof pid !== "number") throw noHandshake(this.name, `it said ${JSON.stringify(message)}`);
      this.#isGreeted = true;
      this.#pid = pid;
      this.#greeted.resolve();
      return;
    }
    if (message.command === "emit") this.#emit(message);
    else if (message.command === "log") this.#log(message);
    else if (message.command === "error") this.#report(message);
    else if (message.command === "metrics") this.#count(message);
    else this.#listener.heard(message);
  }

  #emit(message: ChildMessage): void {
    // Some adapters write null for absent fields. Only the lower half of the task's number counts, as in Storm.
    const tasks = this.#listener.emit(message, message.stream ?? "default", (message.task ?? 0) | 0);
    if (tasks !== null && message.need_task_ids !== false) this.send(tasks);
  }

  #report({ msg }: ChildMessage): void {
    this.#lastWords.add(String(msg));
    this.#listener.reportError(new Error(`Shell Process Exception: ${String(msg)}`));
  }

  /**
   * Adds to the counter with that name. Without a number it adds 1, like Storm's CountShellMetric. Apache Storm ends a component that sends
   * a metric which its parent has not registered.
   */
  #count({ name = "unnamed", params }: ChildMessage): void {
    this.#context.registerCounter(name).increment(typeof params === "number" ? params : 1);
  }

  #log({ msg, level }: ChildMessage): void {
    const { runtime, thisComponentId } = this.#context;
    const words = typeof msg === "string" ? msg : JSON.stringify(msg);
    runtime.log.write(
      logLevels[level ?? 2] ?? "info",
      `ShellLog pid:${this.name.pid}, name:${thisComponentId} ${words}`,
    );
  }

  #drained(): void {
    const room = this.#room;
    this.#room = null;
    this.#pending = 0;
    this.flush();
    room?.resolve();
  }

  #waitForRoomBelow(): void {
    const look = (): void => {
      if (this.#isOver) return;
      this.restartClock();
      if (this.#context.isBlocked()) this.#context.runtime.timers.after(blockedLookMs, look);
      else this.#pipe.resume();
    };
    this.#pipe.pause();
    // The next component may be in this very worker, and needs a turn.
    this.#context.runtime.timers.soon(look);
  }

  #checkLife(): void {
    if (!this.#isGreeted) return;
    if (!this.#isRecorded && this.#context.pidDirectory !== null) this.#record(this.#pid);
    this.#isRecorded = true;
    const bytes = this.#context.runtime.processes.residentBytes(this.#pid) ?? 0;
    const { timeoutMs, memoryBytesMax } = this.#settings;
    if (bytes > memoryBytesMax) this.#end(tooLarge(this.name, bytes, memoryBytesMax));
    const awaited = this.#listener.look();
    if (awaited === null) return;
    if (this.#context.runtime.clock.monotonicMs() - this.#lastHeardMs > timeoutMs)
      this.#end(silent(this.name, timeoutMs / 1000, awaited));
  }

  /** The process has failed. The worker ends with it, and the supervisor starts another. */
  #end(reason: unknown): void {
    if (this.#isOver) return;
    this.#kill(reason);
    const { runtime, thisComponentId } = this.#context;
    const words = isStormLabError(reason) ? `${reason.message}: ${reason.why}` : messageOf(reason);
    runtime.log.error(
      `Halting process: Shell component died. Command: [${shownWords(this.name).join(", ")}], ` +
        `ProcessInfo pid:${this.name.pid}, name:${thisComponentId}: ${words}`,
    );
    if (this.#isGreeted) this.#context.fail(reason);
  }

  #kill(reason: unknown): void {
    if (this.#isOver) return;
    this.#over();
    this.#child.signal("SIGKILL");
    this.#greeted.reject(reason as Error);
  }

  #over(): void {
    this.#isOver = true;
    this.#look.cancel();
  }
}
