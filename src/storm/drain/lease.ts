/** Deactivates a topology with a lease, so that nimbus activates it again if this command is killed. */
import { isApplicationError, type TopologyInfo } from "../../platform/wire/thrift/index.ts";
import type { Runtime, Timer } from "../../runtime/index.ts";
import type { NimbusCalls } from "../client/index.ts";

/** Long enough for a busy command to miss several renewals, or to find a new leader. */
export const drainLeaseMs = 15_000;
const renewalsPerLease = 5;

export class DrainLease {
  /** The topology before its drain. */
  readonly topology: TopologyInfo;
  /** False for Apache's nimbus, which has no leases. */
  lapses = true;
  readonly #runtime: Runtime;
  readonly #calls: NimbusCalls;
  #isHeld = false;
  #renewals: Timer | null = null;

  /** `calls` must still work after an interruption. */
  constructor(runtime: Runtime, calls: NimbusCalls, topology: TopologyInfo) {
    this.#runtime = runtime;
    this.#calls = calls;
    this.topology = topology;
  }

  /** Leaves an inactive topology as it is, and so does `release`. */
  async deactivate(): Promise<void> {
    const { id, name, status } = this.topology;
    if (status !== "ACTIVE" || this.#isHeld) return;
    this.#isHeld = true;
    try {
      await this.#calls.beginDrain({ id });
    } catch (error) {
      if (!isApplicationError(error, "UNKNOWN_METHOD")) throw error;
      this.lapses = false;
      return this.#calls.deactivate({ name });
    }
    // Best effort: the command may be restarting nimbus, which then restarts the lease.
    const renew = () => void this.#calls.renewDrain({ id }).catch(() => {});
    this.#renewals = this.#runtime.timers.every(drainLeaseMs / renewalsPerLease, renew);
  }

  /** Stops renewing the lease. This is enough once the topology has been killed. */
  [Symbol.dispose](): void {
    this.#renewals?.cancel();
  }

  /** Activates the topology again. Pass other `calls` if the address of nimbus may have changed. */
  async release(calls: NimbusCalls = this.#calls): Promise<void> {
    this.#renewals?.cancel();
    const { id, name } = this.topology;
    if (this.#isHeld) await (this.lapses ? calls.endDrain({ id }) : calls.activate({ name }));
  }
}
