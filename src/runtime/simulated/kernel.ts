/**
 * The kernel holds what all parts of the simulated world share: time, randomness, the trace, the network's state, hosts
 * and processes.
 */

import type { LogLine } from "../log.ts";
import { SeededRandom } from "../random.ts";
import type { LogLevel } from "../runtime.ts";
import type { SimulatedHost } from "./host.ts";
import { Network } from "./network.ts";
import type { Program, SimulatedProcess, UncaughtPolicy } from "./process.ts";
import type { Profile } from "./profile.ts";
import { Scheduler } from "./scheduler.ts";
import { Trace } from "./trace.ts";

export interface KernelOptions {
  readonly seed: number;
  readonly profile: Profile;
  readonly startMs: number;
  readonly uncaught: UncaughtPolicy;
  readonly timeline: ((line: string) => void) | undefined;
  readonly log: ((line: LogLine, process: SimulatedProcess) => void) | undefined;
  readonly logLevel: LogLevel;
}

export class Kernel {
  readonly seed: number;
  readonly profile: Profile;
  /** Wall clock at the world's beginning, before any host's skew. */
  readonly startMs: number;
  readonly uncaught: UncaughtPolicy;
  readonly log: ((line: LogLine, process: SimulatedProcess) => void) | undefined;
  readonly logLevel: LogLevel;
  readonly scheduler = new Scheduler();
  readonly trace: Trace;
  readonly network: Network;
  readonly hosts = new Map<string, SimulatedHost>();
  readonly programs = new Map<string, Program>();
  /** The running processes, by pid. */
  readonly processes = new Map<number, SimulatedProcess>();
  /** Each function wakes a thread that waits for shared memory, if its cell has changed. */
  readonly sleepers = new Set<(index: number) => void>();
  readonly #hostsByAddress = new Map<string, SimulatedHost>();
  #nextPid = 100;

  constructor(options: KernelOptions) {
    this.seed = options.seed;
    this.profile = options.profile;
    this.startMs = options.startMs;
    this.uncaught = options.uncaught;
    this.log = options.log;
    this.logLevel = options.logLevel;
    this.trace = new Trace(options.timeline);
    this.network = new Network(this.scheduler, this.createRandom("network"), options.profile.network);
  }

  /** Returns an independent random sequence derived from the world's seed. */
  createRandom(stream: string): SeededRandom {
    return new SeededRandom(this.seed, stream);
  }

  takePid(): number {
    return this.#nextPid++;
  }

  addHost(host: SimulatedHost): void {
    this.hosts.set(host.name, host);
    this.#hostsByAddress.set(host.address, host);
  }

  /** Finds a host by its name or its address. */
  findHost(nameOrAddress: string): SimulatedHost | undefined {
    return this.hosts.get(nameOrAddress) ?? this.#hostsByAddress.get(nameOrAddress);
  }

  /** Adds a trace entry, and a timeline line if the timeline is enabled. */
  record(
    who: { readonly id: number; readonly label: string } | null,
    what: number,
    detail: number,
    text: () => string,
  ): void {
    const { nowUs } = this.scheduler;
    this.trace.record(nowUs, who?.id ?? 0, what, detail);
    if (this.trace.readable) this.trace.printLine(nowUs, who?.label ?? "world", text());
  }
}
