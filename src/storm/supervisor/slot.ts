/** Runs one slot of a supervisor, reconciling the running worker with the slot's assignment. */

import { assertNever, getErrorMessage } from "../../platform/base/index.ts";
import { KeyNotFoundException, type LocalAssignment } from "../../platform/wire/thrift/index.ts";
import { type Clock, type Runtime, type Scope, toShortageError } from "../../runtime/index.ts";
import type { ErrorReport } from "../cluster-state/index.ts";
import { breakpointSecsMax, hasDebugger, javaStartSecs } from "../conf/index.ts";
import { type CodeStore, downloadFailure } from "./code-store.ts";
import type { SlotCounts } from "./slot-counts.ts";
import {
  nextStep,
  type SlotAction,
  type SlotFacts,
  type SlotState,
  type SlotTimes,
  type SlotWorker,
} from "./slot-state.ts";
import { formatLaunchError } from "./start-error.ts";
import { readTopologyConf } from "./topology-conf.ts";
import type { WorkerFiles } from "./worker-files.ts";
import type { WorkerLauncher } from "./worker-launcher.ts";

export interface SlotContext {
  readonly runtime: Runtime;
  /** The supervisor's scope. Once it is closing, the slot takes no more steps, but its worker keeps running. */
  readonly scope: Scope;
  /** A clock that excludes pauses of the supervisor, because its workers may have been paused too. */
  readonly clock: Clock;
  readonly code: CodeStore;
  readonly launcher: WorkerLauncher;
  readonly files: WorkerFiles;
  readonly times: SlotTimes;
  /** The counters that all slots share. */
  readonly counts: SlotCounts;
  /** The worker heartbeat timeout, unless the topology sets a longer one. */
  readonly workerTimeoutMs: number;
  /** Called with download and launch errors, which can reveal a full disk. */
  readonly onError: (error: unknown) => void;
  /** Called when a worker of this slot has exited. */
  readonly ended: (topologyId: string, port: number) => void;
  /** Reports the errors that a worker cannot report itself: a hang, a failed download or start, or a full heap. */
  readonly reportError: (topologyId: string, port: number, report: ErrorReport) => void;
}

/** The delays before relaunching a worker that fails repeatedly. */
const backoffMs = [0, 500, 1000, 2000, 5000, 10_000, 30_000] as const;
/** The backoff is reset once a worker has run for this long. */
const provenMs = 60_000;
/** How long an adopted worker may take to write its pid file. */
const numberWithinMs = 5000;
/**
 * Once a heartbeat is this old, the slot looks for other signs of life: CPU use, and the watchdog's mark. User code
 * that blocks the event loop also blocks heartbeats (Storm uses a separate thread).
 */
const busyCheckMs = 2000;
/** The CPU share above which a worker counts as busy. It is low because the machine may be overloaded. */
const busyShare = 0.05;

interface SeenHeartbeat {
  readonly workerId: string;
  /** The time in the heartbeat. */
  readonly timeSecs: number;
  /** When the heartbeat was seen, or the worker was last seen busy. */
  readonly atMs: number;
  /** The worker's CPU time when it was last checked. */
  readonly cpuMs: number | null;
  /** Whether the next heartbeat is overdue. Only then can there be a hang report. */
  readonly isLate: boolean;
}

/** Guards against an infinite loop. A correct state machine never takes this many consecutive steps. */
const stepsMax = 10;

export class Slot {
  readonly port: number;
  desired: LocalAssignment | null = null;
  readonly #context: SlotContext;
  #state: SlotState = { name: "EMPTY" };
  #failures = 0;
  /** What the failure count applies to. A different topology, or a changed conf, starts without backoff. */
  #failed: { readonly topologyId: string; readonly generation: number } | null = null;
  #notBeforeMs = 0;
  /**
   * Tracks the exit of a worker that this process launched. Null for an adopted worker, which is checked by pid file.
   */
  #launched: { ended: boolean } | null = null;
  /** The generation of the code that the worker was launched with. */
  #generation = 0;
  /** The worker's latest heartbeat or other sign of life. */
  #seen: SeenHeartbeat | null = null;
  /** Caches the heartbeat timeout of the most recent worker. */
  #timeout: { readonly workerId: string; readonly ms: number } | null = null;
  #stepping: Promise<void> | null = null;
  #again = false;

  constructor(port: number, context: SlotContext) {
    this.port = port;
    this.#context = context;
  }

  get state(): SlotState {
    return this.#state;
  }

  /** The slot's current worker, or null if none is running. */
  get worker(): SlotWorker | null {
    return "worker" in this.#state ? this.#state.worker : null;
  }

  /**
   * True while a worker that just exited is being replaced. The supervisor then sends heartbeats on its behalf, because
   * a JVM takes longer to start than nimbus waits.
   */
  get isRestarting(): boolean {
    const { clock, times } = this.#context;
    const lastSeenMs = this.#seen?.atMs ?? Number.NEGATIVE_INFINITY;
    return this.#state.name === "WAITING_FOR_WORKER_START" && clock.monotonicMs() - lastSeenMs < times.startTimeoutMs;
  }

  /** Takes over a worker of the supervisor's previous process, with what it was launched with. */
  adopt(workerId: string, assignment: LocalAssignment, generation: number): void {
    const sinceMs = this.#context.clock.monotonicMs();
    this.#state = { name: "WAITING_FOR_WORKER_START", worker: { workerId, assignment, sinceMs } };
    this.#launched = null;
    this.#generation = generation;
  }

  /** Runs the state machine until it has nothing to do. A concurrent call triggers one more pass. */
  step(): Promise<void> {
    this.#again = true;
    this.#stepping ??= this.#run().finally(() => {
      this.#stepping = null;
    });
    return this.#stepping;
  }

  async waitUntilIdle(): Promise<void> {
    await this.#stepping;
  }

  async #run(): Promise<void> {
    for (let steps = 0; this.#again && !this.#context.scope.signal.aborted && steps < stepsMax; steps++) {
      this.#again = false;
      try {
        await this.#stepOnce();
      } catch (error) {
        this.#context.onError(error);
        // The Runtime has logged the shortage once for all slots.
        if (toShortageError(error) !== null) return;
        this.#context.runtime.log.error(`Error when processing the slot ${this.port}: ${getErrorMessage(error)}`, {
          error,
        });
      }
    }
  }

  async #stepOnce(): Promise<void> {
    const facts = await this.#gatherFacts();
    const before = this.#state;
    const { state, actions } = nextStep(before, facts, await this.#readTimes(before, facts));
    this.#state = state;
    if (state.name !== before.name)
      this.#context.runtime.log.info(`SLOT ${this.port}: ${before.name} -> ${state.name}`);
    if (state.name === "RUNNING" && facts.nowMs - state.worker.sinceMs > provenMs) this.#failures = 0;
    for (const action of actions) {
      this.#count(before, action);
      await this.#perform(action);
    }
    if (actions.length > 0 || state.name !== before.name) this.#again = true;
    if ("worker" in state && this.#seen?.isLate === true) await this.#reportHang(state.worker);
  }

  /**
   * Returns the slot's timeouts, extended if this worker needs longer to start or stop. Finding that out takes file
   * reads, so it happens only after the default timeout has expired.
   */
  async #readTimes(state: SlotState, { alive, nowMs }: SlotFacts): Promise<SlotTimes> {
    const { runtime, code, times, files } = this.#context;
    if (!alive) return times;
    if ("forced" in state && nowMs - state.sinceMs >= times.shutdownMs)
      return { ...times, shutdownMs: times.shutdownMs + (await files.readExtraShutdownMs(state.worker.workerId)) };
    const isLate = state.name === "WAITING_FOR_WORKER_START" && nowMs - state.worker.sinceMs > times.startTimeoutMs;
    if (!isLate) return times;
    if (hasDebugger(await readTopologyConf(runtime, code.getDirectory(state.worker.assignment.topology_id))))
      return { ...times, startTimeoutMs: breakpointSecsMax * 1000 };
    if (!(await files.isJava(state.worker.workerId))) return times;
    return { ...times, startTimeoutMs: Math.max(times.startTimeoutMs, javaStartSecs * 1000) };
  }

  async #reportHang({ workerId, assignment }: SlotWorker): Promise<void> {
    const report = await this.#context.files.takeHang(workerId);
    if (report !== null) this.#context.reportError(assignment.topology_id, this.port, report);
  }

  #count({ name }: SlotState, action: SlotAction): void {
    const { counts } = this.#context;
    const isKilled = name === "KILL" || name === "KILL_AND_RELAUNCH";
    if (action.operation === "terminate") counts.recordKill(action.reason);
    else if (action.operation === "kill") counts.forceKilled++;
    else if (action.operation === "cleanUp" && !isKilled) counts.recordKill("process-exit");
    const isHung = action.operation === "terminate" && action.reason === "hb-timeout";
    if (isHung && name === "WAITING_FOR_WORKER_START") counts.startTimedOut++;
  }

  async #gatherFacts(): Promise<SlotFacts> {
    const { clock, code, files } = this.#context;
    const nowMs = clock.monotonicMs();
    const { worker, desired } = this;
    const heartbeat = worker === null ? null : await files.readHeartbeat(worker.workerId);
    const heartbeatAgeMs =
      worker === null || heartbeat === null
        ? null
        : await this.#computeHeartbeatAge(worker.workerId, heartbeat.time_secs, nowMs);
    return {
      nowMs,
      desired,
      code: desired === null ? "absent" : code.getState(desired.topology_id),
      alive: worker !== null && (await this.#isAlive(worker, nowMs)),
      heartbeatAgeMs,
      isStale: worker !== null && code.getGeneration(worker.assignment.topology_id) !== this.#generation,
      heartbeatAgeMsMax: worker === null ? 0 : await this.#readTimeoutMs(worker),
      notBeforeMs:
        desired !== null && this.#hasFailed(desired.topology_id, code.getGeneration(desired.topology_id))
          ? this.#notBeforeMs
          : 0,
    };
  }

  /** A topology can lengthen the heartbeat timeout, but not shorten it. Source: Slot.getHbTimeoutMs of Storm 2.8. */
  async #readTimeoutMs({ workerId, assignment }: SlotWorker): Promise<number> {
    if (this.#timeout?.workerId === workerId) return this.#timeout.ms;
    const { runtime, code, workerTimeoutMs } = this.#context;
    const conf = await readTopologyConf(runtime, code.getDirectory(assignment.topology_id));
    const own = Number(conf["topology.worker.timeout.secs"] ?? 0) * 1000;
    this.#timeout = { workerId, ms: Math.max(workerTimeoutMs, Number.isFinite(own) ? own : 0) };
    return this.#timeout.ms;
  }

  /**
   * Measures from when the heartbeat was first seen, on the monotonic clock, so that a jump of the wall clock does not
   * kill healthy workers.
   */
  async #computeHeartbeatAge(workerId: string, timeSecs: number, nowMs: number): Promise<number> {
    const seen = this.#seen;
    if (seen?.workerId !== workerId || seen.timeSecs !== timeSecs) {
      this.#seen = { workerId, timeSecs, atMs: nowMs, cpuMs: null, isLate: false };
      return 0;
    }
    if (nowMs - seen.atMs < busyCheckMs) return nowMs - seen.atMs;
    const cpuMs = await this.#readCpuMs(workerId);
    const usesCpu = cpuMs !== null && seen.cpuMs !== null && cpuMs - seen.cpuMs >= busyShare * (nowMs - seen.atMs);
    const isBusy = usesCpu || (await this.#context.files.takeBlockedMark(workerId));
    const atMs = isBusy ? nowMs : seen.atMs;
    if (isBusy || seen.cpuMs === null) this.#seen = { ...seen, cpuMs, atMs, isLate: true };
    return nowMs - atMs;
  }

  async #readCpuMs(workerId: string): Promise<number | null> {
    const [found] = await this.#context.files.listRunning(workerId);
    return found === undefined || found.isComponent ? null : this.#context.runtime.processes.getCpuMs(found.pid);
  }

  async #isAlive({ workerId, sinceMs }: SlotWorker, nowMs: number): Promise<boolean> {
    if (this.#launched !== null) return !this.#launched.ended;
    if ((await this.#context.files.listRunning(workerId))[0]?.isComponent === false) return true;
    return nowMs - sinceMs < numberWithinMs && !(await this.#context.files.hasRecord(workerId));
  }

  async #perform(action: SlotAction): Promise<void> {
    const { runtime, launcher } = this.#context;
    switch (action.operation) {
      case "fetch code":
        return this.#context.scope.spawn(() => this.#fetch(action.assignment.topology_id));
      case "launch":
        return this.#launch(action.assignment);
      case "terminate":
        runtime.log.info(`SLOT ${this.port}: ending worker ${action.worker.workerId}: ${action.why}`);
        if (action.reason === "hb-timeout")
          this.#context.reportError(action.worker.assignment.topology_id, this.port, {
            componentId: "__system",
            error: `The supervisor ended the worker because ${action.why}`,
            headline_zh: "worker 没有按时发送心跳，已被 supervisor 结束",
          });
        return launcher.terminate(action.worker.workerId);
      case "kill":
        runtime.log.warn(`SLOT ${this.port}: worker ${action.worker.workerId} did not exit in time, killing it`);
        return launcher.kill(action.worker.workerId);
      case "cleanUp":
        if (action.failed) this.#recordFailure(action.worker.assignment.topology_id, this.#generation);
        this.#context.ended(action.worker.assignment.topology_id, this.port);
        // A worker that hangs for too long writes a report and exits.
        if (this.#seen?.isLate === true || action.failed) await this.#reportHang(action.worker);
        await launcher.cleanUp(action.worker.workerId);
        this.#launched = null;
        return;
      default:
        return assertNever(action);
    }
  }

  async #launch(assignment: LocalAssignment): Promise<void> {
    const { runtime, clock, code, launcher } = this.#context;
    this.#generation = code.getGeneration(assignment.topology_id);
    this.#timeout = null;
    try {
      const { workerId, ended } = await launcher.launch(
        this.port,
        assignment,
        code.getDirectory(assignment.topology_id),
        this.#generation,
      );
      this.#context.counts.launched++;
      const launched = { ended: false };
      this.#launched = launched;
      // The worker may outlive the supervisor, so the scope must not wait for its exit.
      void ended.then((error) =>
        this.#context.scope.spawn(() => {
          launched.ended = true;
          if (error !== null) this.#context.reportError(assignment.topology_id, this.port, error);
          return this.step();
        }),
      );
      const sinceMs = clock.monotonicMs();
      this.#state = { name: "WAITING_FOR_WORKER_START", worker: { workerId, assignment, sinceMs } };
    } catch (error) {
      this.#context.onError(error);
      this.#recordFailure(assignment.topology_id, this.#generation);
      this.#context.reportError(assignment.topology_id, this.port, {
        componentId: "__system",
        ...formatLaunchError(error),
      });
      runtime.log.error(`SLOT ${this.port}: could not launch a worker: ${getErrorMessage(error)}`, { error });
    }
  }

  /** Downloads in the background, because the slot may be assigned a different topology in the meantime. */
  async #fetch(topologyId: string): Promise<void> {
    const { runtime, code } = this.#context;
    try {
      await code.fetch(topologyId);
      // Failed downloads must not delay the relaunch of a worker.
      this.#failures = 0;
    } catch (error) {
      this.#context.scope.signal.throwIfAborted();
      this.#context.onError(error);
      this.#recordFailure(topologyId, code.getGeneration(topologyId));
      runtime.log.warn(downloadFailure(topologyId, error));
      this.#context.reportError(topologyId, this.port, {
        componentId: "__system",
        error: `The supervisor could not download the topology: ${getErrorMessage(error)}`,
        headline_zh: `supervisor 无法下载 topology：${getErrorMessage(error)}`,
        kind: KeyNotFoundException.is(error) ? "missing-blob" : "download",
      });
    }
    await this.step();
  }

  #hasFailed(topologyId: string, generation: number): boolean {
    return this.#failed?.topologyId === topologyId && this.#failed.generation === generation;
  }

  #recordFailure(topologyId: string, generation: number): void {
    if (!this.#hasFailed(topologyId, generation)) this.#failures = 0;
    this.#failed = { topologyId, generation };
    const delayMs = backoffMs[Math.min(this.#failures, backoffMs.length - 1)] as number;
    this.#failures++;
    this.#notBeforeMs = this.#context.clock.monotonicMs() + delayMs;
  }
}
