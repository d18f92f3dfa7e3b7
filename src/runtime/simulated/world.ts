/**
 * The simulated world runs hosts, processes, a network and disks in one real process, on virtual time.
 * The same seed gives the same run to the byte. Time passes only while a test runs the world.
 */

import { defineError } from "../../platform/base/index.ts";
import type { LogLine } from "../log.ts";
import { hashText } from "../random.ts";
import type { LogLevel } from "../runtime.ts";
import { SimulatedHost } from "./host.ts";
import { Kernel } from "./kernel.ts";
import type { Program, SimulatedProcess, UncaughtPolicy } from "./process.ts";
import { startProcess } from "./process-runtime.ts";
import { dataCenterProfile, mergeProfile, type ProfileOptions } from "./profile.ts";
import { traced } from "./trace.ts";

export interface WorldOptions {
  /** Any integer up to 2⁵³. */
  readonly seed: number;
  /** Overrides for `dataCenterProfile`. */
  readonly profile?: ProfileOptions;
  /** Wall clock at the beginning. Default 2026-01-01T00:00:00Z. */
  readonly startMs?: number;
  /** How an uncaught error in a process is handled. Default: `fail the run`. */
  readonly uncaught?: UncaughtPolicy;
  /** Gets a readable line for everything that happens. */
  readonly timeline?: (line: string) => void;
  /** Gets the log of every process. */
  readonly log?: (line: LogLine, process: SimulatedProcess) => void;
  /** The minimum level passed to `log`. Default: `info`. */
  readonly logLevel?: LogLevel;
}

export interface StartOptions {
  /** The host's name. A host is created on first use. */
  readonly host: string;
  /** The process's name in logs and in the timeline. Default: the program's name. */
  readonly name?: string;
  /**
   * A registered program's name, or the program itself; without either the process is driven by hand through `runtime`.
   */
  readonly program?: string | Program;
  readonly args?: readonly string[];
  readonly env?: Readonly<Record<string, string>>;
  /** The working directory. Default: `/`. */
  readonly cwd?: string;
}

export interface WaitOptions {
  /** The timeout in virtual milliseconds. Default: 60,000. */
  readonly deadlineMs?: number;
  /** A description of the awaited condition, for the timeout error. */
  readonly what: string;
}

const defaultStartMs = Date.UTC(2026, 0, 1);
const defaultDeadlineMs = 60_000;

export class SimulatedWorld {
  readonly seed: number;
  readonly #kernel: Kernel;

  constructor(options: WorldOptions) {
    this.seed = options.seed;
    this.#kernel = new Kernel({
      seed: options.seed,
      profile: mergeProfile(dataCenterProfile, options.profile ?? {}),
      startMs: options.startMs ?? defaultStartMs,
      uncaught: options.uncaught ?? "fail the run",
      timeline: options.timeline,
      log: options.log,
      logLevel: options.logLevel ?? "info",
    });
  }

  /** Virtual milliseconds since the beginning. */
  get nowMs(): number {
    return this.#kernel.scheduler.nowUs / 1000;
  }

  /** A hash of all events so far, as 16 hexadecimal digits, and the number of events. */
  get trace(): { readonly hash: string; readonly events: number } {
    return { hash: this.#kernel.trace.hash, events: this.#kernel.scheduler.events };
  }

  /** The running processes. */
  get processes(): readonly SimulatedProcess[] {
    return [...this.#kernel.processes.values()];
  }

  /** Registers a program under the name by which `Processes.spawn` and `start` find it. */
  registerProgram(name: string, program: Program): void {
    this.#kernel.programs.set(name, program);
  }

  /** Returns the host with this name, creating it on first use. */
  host(name: string): SimulatedHost {
    const known = this.#kernel.hosts.get(name);
    if (known !== undefined) return known;
    const host = new SimulatedHost(this.#kernel, name);
    this.#kernel.addHost(host);
    return host;
  }

  start(options: StartOptions): SimulatedProcess {
    const host = this.host(options.host);
    if (!host.up) throw hostIsDownError(options.host);
    const { program } = options;
    const main = typeof program === "string" ? this.#getProgram(program) : (program ?? null);
    return startProcess(this.#kernel, {
      name: options.name ?? (typeof program === "string" ? program : "process"),
      host,
      cwd: options.cwd ?? "/",
      parent: null,
      detached: true,
      program: main,
      args: options.args ?? [],
      env: options.env ?? {},
      channel: () => null,
      output: null,
    });
  }

  /** Kills the process like SIGKILL, between two turns. Data already passed to its kernel is still sent. */
  kill(pid: number): void {
    this.#recordFault("kill", pid, () => `kill ${pid}`);
    this.#kernel.processes.get(pid)?.end("kill", { code: null, signal: "SIGKILL" });
  }

  /** Kills the process when it makes its `count`-th call to its Runtime from now. */
  killAtOperation(pid: number, count: number): void {
    this.#kernel.processes.get(pid)?.dieAtOperation(count);
  }

  /** Makes a fraction `share` (0 to 1) of the process's file opens fail with EMFILE. */
  failToOpen(pid: number, share: number): void {
    this.#recordFault("open files", pid, () => `${pid} fails to open files: ${share}`);
    const target = this.#kernel.processes.get(pid);
    if (target !== undefined) target.openFailures = share;
  }

  /** Pauses the process like SIGSTOP, while time keeps passing. */
  pause(pid: number): void {
    this.#recordFault("pause", pid, () => `pause ${pid}`);
    this.#kernel.processes.get(pid)?.stop();
  }

  /** Resumes the process like SIGCONT. Events that became due in the meantime are delivered in order. */
  resume(pid: number): void {
    this.#recordFault("resume", pid, () => `resume ${pid}`);
    this.#kernel.processes.get(pid)?.resume();
  }

  /** Simulates a power failure: the host's processes vanish without notifying peers, and unsynced data may be lost. */
  powerOff(name: string): void {
    const host = this.host(name);
    this.#recordFault("power off", host.index, () => `power off ${name}`);
    host.up = false;
    for (const process of this.processes) {
      if (process.host === host) process.end("power off", { code: null, signal: "SIGKILL" });
    }
    host.disk.powerOff();
  }

  /** Powers the host on again, without starting any process. */
  powerOn(name: string): void {
    this.#recordFault("power on", 0, () => `power on ${name}`);
    this.host(name).up = true;
  }

  /** Power-cycles a host instantly, leaving no process running. */
  crashHost(name: string): void {
    this.powerOff(name);
    this.powerOn(name);
  }

  /** Partitions two groups of hosts, optionally only in the direction from the first to the second. */
  partition(from: readonly string[], to: readonly string[], options: { readonly oneWay?: boolean } = {}): void {
    this.#recordFault(
      "partition",
      from.length * 1000 + to.length,
      () => `partition ${from} ${options.oneWay ? "→" : "⇹"} ${to}`,
    );
    this.#forEachPair(from, to, (a, b) => {
      this.#kernel.network.block(a, b);
      if (options.oneWay !== true) this.#kernel.network.block(b, a);
    });
  }

  /** Heals the partition between two groups, or all partitions if no groups are given. */
  heal(from?: readonly string[], to?: readonly string[]): void {
    this.#recordFault("heal", 0, () => `heal ${from ?? "all"} ${to ?? ""}`);
    const { network } = this.#kernel;
    if (from === undefined || to === undefined) {
      network.unblockAll();
      return;
    }
    this.#forEachPair(from, to, (a, b) => {
      network.unblock(a, b);
      network.unblock(b, a);
    });
  }

  /** Changes the network from now on. */
  setNetwork(options: NonNullable<ProfileOptions["network"]>): void {
    this.#recordFault("network", 0, () => `network ${JSON.stringify(options)}`);
    const { network } = this.#kernel;
    network.profile = { ...network.profile, ...options };
  }

  /** Changes a host's disk from now on; `full: true` lets every write fail with ENOSPC. */
  setDisk(name: string, options: NonNullable<ProfileOptions["disk"]> & { readonly full?: boolean }): void {
    this.#recordFault("disk", this.host(name).index, () => `disk of ${name} ${JSON.stringify(options)}`);
    const { full, ...profile } = options;
    const { disk } = this.host(name);
    disk.profile = { ...disk.profile, ...profile };
    disk.full = full ?? disk.full;
  }

  /** Sets how far the host's wall clock is ahead, in ms. The monotonic clock never jumps. */
  setClockSkew(name: string, skewMs: number): void {
    this.#recordFault("skew", skewMs, () => `clock of ${name} off by ${skewMs} ms`);
    this.host(name).skewMs = skewMs;
  }

  /** Returns whether a packet sent by host `from` now would reach host `to`. */
  canReach(from: string, to: string): boolean {
    return this.#kernel.network.canReach(this.host(from), this.host(to));
  }

  /** Calls `arrived` for every future delivery over a connection. */
  watchNetwork(arrived: (from: string, to: string) => void): void {
    this.#kernel.network.watch = (from, to) => arrived(from.name, to.name);
  }

  /** Calls `hold` between turns, and pauses while its promise is pending. This does not affect the outcome. */
  holdBy(hold: () => Promise<void> | null): void {
    this.#kernel.scheduler.hold = hold;
  }

  /** Calls `callback` at this virtual time, outside any process. Use it to inject faults. */
  at(timeMs: number, callback: () => void): void {
    this.#kernel.scheduler.turnAt(timeMs * 1000, callback);
  }

  /** Runs for a while, or up to a virtual time. */
  run(options: { readonly untilMs: number } | { readonly forMs: number }): Promise<void> {
    const untilMs = "untilMs" in options ? options.untilMs : this.nowMs + options.forMs;
    return this.#kernel.scheduler.run(untilMs * 1000, () => false);
  }

  /** Runs until the condition holds, which is checked after each turn of a process; rejects with `SL-SIM-DEADLINE`. */
  async until(condition: () => boolean, options: WaitOptions): Promise<void> {
    const deadlineMs = this.nowMs + (options.deadlineMs ?? defaultDeadlineMs);
    let holds = false;
    await this.#kernel.scheduler.run(deadlineMs * 1000, () => {
      holds = condition();
      return holds;
    });
    if (!holds && !condition()) throw missedDeadlineError(options.what, this.nowMs, this.seed);
  }

  /** Runs until the promise is settled, and gives its value or its error. */
  async finish<T>(promise: Promise<T>, options: WaitOptions): Promise<T> {
    let settled = false;
    const onSettled = () => {
      settled = true;
    };
    promise.then(onSettled, onSettled);
    await this.until(() => settled, options);
    return promise;
  }

  #getProgram(name: string): Program {
    const program = this.#kernel.programs.get(name);
    if (program === undefined) throw noSuchProgramError(name);
    return program;
  }

  #forEachPair(
    from: readonly string[],
    to: readonly string[],
    visit: (a: SimulatedHost, b: SimulatedHost) => void,
  ): void {
    for (const a of from) for (const b of to) if (a !== b) visit(this.host(a), this.host(b));
  }

  #recordFault(kind: string, detail: number, text: () => string): void {
    this.#kernel.record(null, traced.fault, hashText(kind) + detail, text);
  }
}

const hostIsDownError = defineError({
  code: "SL-SIM-HOST",
  meaning: {
    en: "A process cannot start on a simulated host that is powered off.",
    zh: "模拟主机已断电，无法在上面启动进程。",
  },
  hint: { en: "Power on the host first.", zh: "请先启动该主机。" },
  describe: (name: string) => ({
    what: { en: `Simulated host ${name} is powered off.`, zh: `模拟主机 ${name} 已关机` },
    why: {
      en: "powerOff was called for this host without a later powerOn.",
      zh: "对该主机调用 powerOff 后未调用 powerOn",
    },
    hint: { en: `Call world.powerOn("${name}") first.`, zh: `先调用 world.powerOn("${name}")` },
  }),
});

const noSuchProgramError = defineError({
  code: "SL-SIM-PROGRAM",
  meaning: {
    en: "The requested program is not registered in the simulated world.",
    zh: "模拟世界里没有注册这个程序。",
  },
  hint: { en: "Register the program before starting it.", zh: "请在首次启动前注册该程序。" },
  describe: (name: string) => ({
    what: { en: `Program ${name} is not registered in the simulated world.`, zh: `模拟世界里没有程序 ${name}` },
    why: { en: "registerProgram was not called for it.", zh: "未对该程序调用 registerProgram" },
    hint: {
      en: `Call world.registerProgram("${name}", main) first.`,
      zh: `先调用 world.registerProgram("${name}", main)`,
    },
  }),
});

const missedDeadlineError = defineError({
  code: "SL-SIM-DEADLINE",
  meaning: {
    en: "A simulation waited for an event that did not occur within its virtual time limit.",
    zh: "模拟所等待的事件没有在规定的虚拟时间内发生。",
  },
  hint: {
    en: "Run the seed again with a timeline to see what happened instead.",
    zh: "请开启时间线并用该随机种子重新运行，查看实际发生的事件",
  },
  describe: (what: string, nowMs: number, seed: number) => ({
    what: {
      en: `Gave up at ${nowMs.toFixed(3)} ms of virtual time while waiting for: ${what} (seed ${seed}).`,
      zh: `截至虚拟时间 ${nowMs.toFixed(3)} ms，以下事件仍未发生：${what}（随机种子 ${seed}）`,
    },
    why: {
      en: "The deadline passed, or no events were left to run.",
      zh: "已超过期限，或没有待执行的事件",
    },
  }),
});
