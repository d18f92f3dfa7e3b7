/** Tells nimbus which workers of this node are alive. */
import { getErrorMessage } from "../../platform/base/index.ts";
import type { SupervisorWorkerHeartbeat } from "../../platform/wire/thrift/index.ts";
import type { Runtime } from "../../runtime/index.ts";
import { NimbusClient } from "../client/index.ts";
import type { StormConf } from "../conf/index.ts";
import type { Slot } from "./slot.ts";
import type { SlotWorker } from "./slot-state.ts";
import type { WorkerFiles } from "./worker-files.ts";

/** The timeout of a heartbeat call. It is short because an unanswered call delays the following heartbeats. */
const responseTimeoutMs = 5000;

export class WorkerHeartbeats {
  readonly #runtime: Runtime;
  /** Heartbeats use a dedicated connection, which is closed after a timeout. */
  readonly #nimbus: NimbusClient;
  readonly #files: WorkerFiles;
  #sending = false;

  constructor(runtime: Runtime, conf: StormConf, files: WorkerFiles) {
    this.#runtime = runtime;
    this.#nimbus = new NimbusClient({ runtime, conf, retryTimes: 0 });
    this.#files = files;
  }

  close(): Promise<void> {
    return this.#nimbus.close();
  }

  /** Reports the workers that have a local heartbeat, and those that are restarting. */
  async send(supervisorId: string, slots: Iterable<Slot>): Promise<void> {
    if (this.#sending) return;
    const running = [...slots].filter((slot) => slot.state.name === "RUNNING" || slot.isRestarting);
    if (running.length === 0) return;
    this.#sending = true;
    try {
      // Read concurrently: on a busy machine, fifty sequential reads take longer than nimbus's heartbeat timeout.
      const found = await Promise.all(running.map(({ worker }) => this.#readHeartbeat(worker)));
      const heartbeats = {
        supervisor_id: supervisorId,
        worker_heartbeats: found.filter((heartbeat) => heartbeat !== null),
      };
      await this.#nimbus.calls.sendSupervisorWorkerHeartbeats({ heartbeats }, { timeoutMs: responseTimeoutMs });
    } catch (error) {
      this.#runtime.log.debug(`Could not send worker heartbeats to nimbus: ${getErrorMessage(error)}`);
      await this.#nimbus.resetLeader();
    } finally {
      this.#sending = false;
    }
  }

  async #readHeartbeat(worker: SlotWorker | null): Promise<SupervisorWorkerHeartbeat | null> {
    if (worker === null) return null;
    const { topology_id, executors } = worker.assignment;
    const heartbeat = await this.#files.readHeartbeat(worker.workerId);
    // Fall back to the assigned executors: a worker's first heartbeats list none, and user code may block later ones.
    return {
      storm_id: topology_id,
      executors: heartbeat === null || heartbeat.executors.length === 0 ? executors : heartbeat.executors,
      time_secs: heartbeat?.time_secs ?? Math.floor(this.#runtime.clock.nowMs() / 1000),
    };
  }
}
