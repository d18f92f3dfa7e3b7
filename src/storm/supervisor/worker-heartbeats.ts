/** Tells nimbus which workers of this node are alive. */
import { getErrorMessage } from "../../platform/base/index.ts";
import type { SupervisorWorkerHeartbeat } from "../../platform/wire/thrift/index.ts";
import type { Runtime } from "../../runtime/index.ts";
import { NimbusClient } from "../client/index.ts";
import type { StormConf } from "../conf/index.ts";
import type { Slot } from "./slot.ts";
import type { SlotWorker } from "./slot-state.ts";
import type { WorkerFiles } from "./worker-files.ts";

/** A heartbeat comes every second, so one without an answer must not hold up the next ones for long. */
const responseTimeoutMs = 5000;

export class WorkerHeartbeats {
  readonly #runtime: Runtime;
  /** Heartbeats have their own connection, which is closed when one gets no answer. */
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

  /** Reports workers whose own heartbeats have arrived here, and those that start again. */
  async send(supervisorId: string, slots: Iterable<Slot>): Promise<void> {
    if (this.#sending) return;
    const running = [...slots].filter((slot) => slot.state.name === "RUNNING" || slot.isRestarting);
    if (running.length === 0) return;
    this.#sending = true;
    try {
      // All heartbeats are read at the same time.
      // On a busy machine, reading fifty one after the other takes longer than nimbus waits.
      const beats = await Promise.all(running.map(({ worker }) => this.#readBeat(worker)));
      const heartbeats = { supervisor_id: supervisorId, worker_heartbeats: beats.filter((beat) => beat !== null) };
      await this.#nimbus.calls.sendSupervisorWorkerHeartbeats({ heartbeats }, { timeoutMs: responseTimeoutMs });
    } catch (error) {
      this.#runtime.log.debug(`Could not send worker heartbeats to nimbus: ${getErrorMessage(error)}`);
      await this.#nimbus.resetLeader();
    } finally {
      this.#sending = false;
    }
  }

  async #readBeat(worker: SlotWorker | null): Promise<SupervisorWorkerHeartbeat | null> {
    if (worker === null) return null;
    const { topology_id, executors } = worker.assignment;
    const beat = await this.#files.readHeartbeat(worker.workerId);
    // The worker's first heartbeats come before it has read its assignment, and user code may block
    // it right after them.
    return {
      storm_id: topology_id,
      executors: beat === null || beat.executors.length === 0 ? executors : beat.executors,
      time_secs: beat?.time_secs ?? Math.floor(this.#runtime.clock.nowMs() / 1000),
    };
  }
}
