/**
 * Sends the worker's heartbeats every `worker.heartbeat.frequency.secs`. Each is written to a file and sent to the
 * supervisor, or to nimbus while the supervisor is down. Source: Worker.doHeartBeat of Storm 2.8.
 */

import { connectThrift, type ThriftClient } from "../../../network/rpc/index.ts";
import { getErrorMessage } from "../../../platform/base/index.ts";
import { type Assignment, LSWorkerHeartbeat, Supervisor } from "../../../platform/wire/thrift/index.ts";
import { listenHost, type Runtime, Scope } from "../../../runtime/index.ts";
import { NimbusClient } from "../../client/index.ts";
import { LocalState, localStateKeys, type NodePaths } from "../../cluster-state/index.ts";
import type { StormConf } from "../../conf/index.ts";
import type { ExecutorRange } from "../../executor/index.ts";
import { toExecutorInfo } from "./executor-stats.ts";
import { getLocalHostname, type WorkerSlot } from "./registration.ts";

export interface HeartbeatsOptions {
  readonly runtime: Runtime;
  readonly conf: StormConf;
  readonly paths: NodePaths;
  readonly slot: WorkerSlot;
  /** Returns the worker's executors, or an empty list until they are known. */
  readonly executors: () => readonly ExecutorRange[];
  /** Called when the worker must exit, because its heartbeat cannot be written or its supervisor has abandoned it. */
  readonly failed: (error: unknown) => void;
  /** Rejects if the worker is no longer registered with its supervisor. */
  readonly check: () => Promise<void>;
}

/** A short timeout is enough, because a local supervisor either responds immediately or is hung. */
const requestTimeoutMs = 2000;

export class Heartbeats {
  readonly #options: HeartbeatsOptions;
  readonly #scope: Scope;
  readonly #file: LocalState;
  readonly #nimbus: NimbusClient;
  #supervisor: ThriftClient<typeof Supervisor.methods> | null = null;
  #isWriting = false;
  #isReporting = false;
  #isSupervisorUp = true;

  constructor(options: HeartbeatsOptions) {
    const { runtime, conf, paths, slot } = options;
    this.#options = options;
    this.#file = new LocalState(runtime, paths.workerHeartbeats(slot.workerId), { synced: false });
    this.#scope = new Scope(runtime);
    this.#nimbus = this.#scope.use(new NimbusClient({ runtime, conf, retryTimes: 0 }));
    this.#scope.defer(() => this.#supervisor?.close());
  }

  /** True if the supervisor accepted the last heartbeat. */
  get isSupervisorUp(): boolean {
    return this.#isSupervisorUp;
  }

  /**
   * Asks the supervisor for the topology's assignment, when ZooKeeper does not respond. Returns null if the supervisor
   * does not know it, or does not respond.
   */
  async fetchLocalAssignment(): Promise<Assignment | null> {
    const { slot, runtime } = this.#options;
    try {
      const { calls } = await this.#getClient();
      return await calls.getLocalAssignmentForStorm({ id: slot.topologyId }, { timeoutMs: requestTimeoutMs });
    } catch (error) {
      runtime.log.debug(`Could not get the assignment from the supervisor: ${getErrorMessage(error)}`);
      return null;
    }
  }

  /** Resolves when the first heartbeat is written. */
  async start(): Promise<void> {
    const { conf } = this.#options;
    await this.#write();
    const everyMs = conf.getNumber("worker.heartbeat.frequency.secs") * 1000;
    this.#report();
    this.#scope.every(everyMs, () => this.send());
  }

  /** Sends a heartbeat. Writes never overlap, so a slow disk reduces their frequency. */
  send(): void {
    if (this.#isWriting) return;
    this.#scope.spawn(async () => {
      this.#isWriting = true;
      await this.#write().catch(this.#options.failed);
      this.#isWriting = false;
    });
    this.#report();
  }

  close(): Promise<void> {
    return this.#scope.close();
  }

  async #write(): Promise<void> {
    await this.#options.check();
    const { port } = this.#options.slot;
    await this.#file.put(localStateKeys.workerHeartbeat, LSWorkerHeartbeat, { ...this.#createHeartbeat(), port });
  }

  #report(): void {
    if (this.#isReporting) return;
    this.#scope.spawn(async () => {
      this.#isReporting = true;
      await this.#sendToSupervisor();
      this.#isReporting = false;
    });
  }

  async #sendToSupervisor(): Promise<void> {
    const { topology_id: storm_id, executors, time_secs } = this.#createHeartbeat();
    const heartbeat = { storm_id, executors, time_secs };
    try {
      await (await this.#getClient()).calls.sendSupervisorWorkerHeartbeat(
        { heartbeat },
        { timeoutMs: requestTimeoutMs },
      );
      this.#isSupervisorUp = true;
    } catch (error) {
      if (this.#scope.signal.aborted) return;
      this.#logFailure("Exception when send heartbeat to local supervisor", error);
      this.#isSupervisorUp = false;
      await this.#supervisor?.close();
      this.#supervisor = null;
      await this.#nimbus.calls
        .sendSupervisorWorkerHeartbeat({ heatbeat: heartbeat }, { timeoutMs: requestTimeoutMs })
        .catch((other: unknown) => {
          if (this.#scope.signal.aborted) return;
          this.#options.runtime.log.debug(`Exception when send heartbeat to master: ${getErrorMessage(other)}`);
          return this.#nimbus.resetLeader();
        });
    }
  }

  /** Logs once per supervisor outage, whereas Storm logs every second. */
  #logFailure(message: string, error: unknown): void {
    if (this.#isSupervisorUp) this.#options.runtime.log.warn(`${message}: ${getErrorMessage(error)}`);
  }

  async #getClient(): Promise<ThriftClient<typeof Supervisor.methods>> {
    if (this.#supervisor?.isOpen === true) return this.#supervisor;
    const { runtime, conf } = this.#options;
    const host = listenHost(getLocalHostname(conf) ?? "") ?? "127.0.0.1";
    const port = conf.getNumber("supervisor.thrift.port");
    this.#supervisor = await connectThrift({
      runtime,
      host,
      port,
      service: Supervisor,
      connectTimeoutMs: requestTimeoutMs,
      signal: this.#scope.signal,
    });
    return this.#supervisor;
  }

  #createHeartbeat() {
    const { runtime, slot, executors } = this.#options;
    return {
      time_secs: Math.floor(runtime.clock.nowMs() / 1000),
      topology_id: slot.topologyId,
      executors: executors().map(toExecutorInfo),
    };
  }
}
