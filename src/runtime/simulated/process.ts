/**
 * A simulated process has one thread, which takes one turn after the other. It can be stopped and continued,
 * and can die at any call to its Runtime. After its death its calls do nothing, and its promises never settle.
 */

import { BoundedQueue, defineError } from "../../platform/base/index.ts";
import type { SeededRandom } from "../random.ts";
import type { ExitStatus, Runtime, Signal } from "../runtime.ts";
import { fsError } from "./disk.ts";
import type { SimulatedHost } from "./host.ts";
import type { Profile } from "./profile.ts";
import type { Scheduler } from "./scheduler.ts";
import type { Trace } from "./trace.ts";
import { traced } from "./trace.ts";

/** A simulated program resolves with its exit code. */
export type Program = (
  runtime: SimulatedProcess["runtime"],
  args: readonly string[],
  env: Readonly<Record<string, string>>,
) => Promise<number>;

/** What a process needs from the kernel. */
interface ProcessKernel {
  readonly processes: Map<number, SimulatedProcess>;
  readonly scheduler: Scheduler;
  readonly profile: Profile;
  readonly trace: Trace;
  readonly uncaught: UncaughtPolicy;
  takePid(): number;
  createRandom(stream: string): SeededRandom;
  record(who: SimulatedProcess, what: number, detail: number, text: () => string): void;
}

/** How an uncaught error in a simulated process is handled. */
export type UncaughtPolicy = "fail the run" | "end the process";

export type EndKind = "exit" | "kill" | "power off";

/** A resource that is released when its process exits: a socket, link, file or child process. */
export interface OwnedResource {
  onOwnerEnd(how: EndKind): void;
}

/** The maximum number of queued turns. A real process with more would run out of memory. */
const waitingTurns = 1 << 20;

export class SimulatedProcess {
  readonly id: number;
  readonly label: string;
  readonly pid: number;
  readonly name: string;
  readonly host: SimulatedHost;
  readonly cwd: string;
  /** The share of attempts to open a file that fail as if too many were open: 0 … 1. */
  openFailures = 0;
  readonly env: Readonly<Record<string, string>>;
  readonly parent: SimulatedProcess | null;
  readonly detached: boolean;
  readonly random: SeededRandom;
  readonly exited: Promise<ExitStatus>;
  readonly signalHandlers = new Map<Signal, () => void>();
  /** The worker threads of this process. Each is scheduled like a process, and can be stopped or killed alone. */
  readonly threads: SimulatedProcess[] = [];
  /** Set once by the world, before the first turn. */
  runtime!: Runtime;
  /** Calls made through the Runtime so far. */
  operations = 0;
  /** The exit status, or null while the process is running. */
  status: ExitStatus | null = null;
  readonly #kernel: ProcessKernel;
  readonly #holdings = new Set<OwnedResource>();
  readonly #waiting = new BoundedQueue<() => void>(waitingTurns);
  readonly #turn = () => this.#takeTurn();
  #busyUntilUs = 0;
  #turnPlanned = false;
  #stopped = false;
  #dieAtOperation = Number.POSITIVE_INFINITY;
  #resolveExited: (status: ExitStatus) => void = () => {};

  constructor(
    kernel: ProcessKernel,
    init: {
      readonly name: string;
      readonly host: SimulatedHost;
      readonly cwd: string;
      readonly env: Readonly<Record<string, string>>;
      readonly parent: SimulatedProcess | null;
      readonly detached: boolean;
    },
  ) {
    this.#kernel = kernel;
    this.pid = kernel.takePid();
    this.id = this.pid;
    this.name = init.name;
    this.label = `${init.name}(${this.pid})`;
    this.host = init.host;
    this.cwd = init.cwd;
    this.env = init.env;
    this.parent = init.parent;
    this.detached = init.detached;
    this.random = kernel.createRandom(`process ${this.pid}`);
    this.exited = new Promise((resolve) => {
      this.#resolveExited = resolve;
    });
    kernel.processes.set(this.pid, this);
  }

  get alive(): boolean {
    return this.status === null;
  }

  get stopped(): boolean {
    return this.#stopped;
  }

  /** The process's local time: the world's time plus the cost of the current turn so far. */
  get nowUs(): number {
    return Math.max(this.#kernel.scheduler.nowUs, this.#busyUntilUs);
  }

  /** Every call through the Runtime passes here. Returns false if the process is dead, so the call must do nothing. */
  beginCall(): boolean {
    if (this.status !== null) {
      // Advance time even for a dead process, so that a busy-wait loop in which it died terminates.
      this.#busyUntilUs = this.nowUs + this.#kernel.profile.cpu.callUs;
      return false;
    }
    if (++this.operations >= this.#dieAtOperation) {
      this.end("kill", { code: null, signal: "SIGKILL" });
      return false;
    }
    this.#busyUntilUs = this.nowUs + this.#kernel.profile.cpu.callUs;
    return true;
  }

  /** Kills the process at its `count`-th Runtime call from now; that call and all later ones do nothing. */
  dieAtOperation(count: number): void {
    this.#dieAtOperation = this.operations + count;
  }

  /** Throws EMFILE with the probability `openFailures`. */
  acquireFile(path: string): void {
    if (this.openFailures > 0 && this.random.chance(this.openFailures)) throw fsError("EMFILE", path);
  }

  /** Queues `callback` as a turn of this process. It never runs if the process dies first. */
  dispatch(callback: () => void): void {
    if (this.status !== null) return;
    if (!this.#waiting.push(callback)) {
      this.crash(new Error(`${waitingTurns} callbacks wait for ${this.label}`));
      return;
    }
    this.#planTurn();
  }

  hold(holding: OwnedResource): void {
    this.#holdings.add(holding);
  }

  release(holding: OwnedResource): void {
    this.#holdings.delete(holding);
  }

  stop(): void {
    this.#stopped = true;
    for (const thread of this.threads) thread.stop();
  }

  resume(): void {
    this.#stopped = false;
    this.#planTurn();
    for (const thread of this.threads) thread.resume();
  }

  /** Handles an uncaught error of the process. */
  crash(error: unknown): void {
    if (this.status !== null) return;
    const { scheduler, uncaught } = this.#kernel;
    const text = error instanceof Error ? (error.stack ?? error.message) : String(error);
    this.runtime.log.error("Uncaught error, the process ends", { error: text });
    if (uncaught === "fail the run") scheduler.fail(uncaughtError(this.label, scheduler.nowUs, error));
    this.end("exit", { code: 1, signal: null });
  }

  end(how: EndKind, status: ExitStatus): void {
    if (this.status !== null) return;
    this.status = status;
    const kernel = this.#kernel;
    kernel.processes.delete(this.pid);
    kernel.record(this, traced.exit, status.code ?? -1, () => `ended (${how}, ${status.signal ?? status.code})`);
    this.#waiting.clear();
    for (const holding of [...this.#holdings]) holding.onOwnerEnd(how);
    this.#holdings.clear();
    this.#resolveExited(status);
  }

  #planTurn(): void {
    if (this.#turnPlanned || this.#stopped || this.#waiting.size === 0) return;
    this.#turnPlanned = true;
    this.#kernel.scheduler.turnAt(this.nowUs, this.#turn);
  }

  #takeTurn(): void {
    this.#turnPlanned = false;
    if (this.status !== null || this.#stopped) return;
    const { scheduler, profile, trace } = this.#kernel;
    if (this.#busyUntilUs <= scheduler.nowUs) {
      const callback = this.#waiting.shift();
      if (callback === undefined) return;
      trace.record(scheduler.nowUs, this.pid, traced.turn, this.operations);
      const { min, max } = profile.cpu.turnUs;
      this.#busyUntilUs = scheduler.nowUs + this.random.between(min, max);
      try {
        callback();
      } catch (error) {
        this.crash(error);
      }
    }
    this.#planTurn();
  }
}

const uncaughtError = defineError({
  code: "SL-SIM-UNCAUGHT",
  meaning: {
    en: "A simulated process crashed with an uncaught error.",
    zh: "某个模拟进程因未捕获的错误而崩溃。",
  },
  hint: {
    en: 'Fix the code that threw the error. If the test expects it, create the simulated world with { uncaught: "end the process" }.',
    zh: '改正抛出错误的代码。如果这是测试的预期，创建模拟世界时加上 { uncaught: "end the process" }',
  },
  describe: (label: string, nowUs: number, cause: unknown) => {
    const message = cause instanceof Error ? cause.message : String(cause);
    return {
      what: {
        en: `${label} crashed at ${(nowUs / 1000).toFixed(3)} ms with an uncaught error: ${message}`,
        zh: `${label} 在 ${(nowUs / 1000).toFixed(3)} ms 时因未捕获的错误而崩溃：${message}`,
      },
      why: {
        en: "A callback threw an error, or the promise returned by the program's main function was rejected.",
        zh: "一个回调抛出了错误，或者程序 main 的 promise 被拒绝",
      },
      cause,
    };
  },
});
