/** Deactivates a topology with a lease, so that nimbus activates it again if this command is killed. */
import { isApplicationError } from "../../platform/wire/thrift/index.ts";
import type { Runtime, Timer } from "../../runtime/index.ts";
import type { NimbusCalls } from "../client/index.ts";
import { drainLeaseMs } from "../nimbus/index.ts";

const renewalsPerLease = 5;

export class DrainLease {
  readonly name: string;
  /** False for Apache's nimbus, which has no leases. */
  lapses = true;
  readonly #runtime: Runtime;
  readonly #calls: NimbusCalls;
  readonly #id: string;
  #renewals: Timer | null = null;

  /** `calls` must still work after an interruption. */
  constructor(runtime: Runtime, calls: NimbusCalls, { id, name }: { readonly id: string; readonly name: string }) {
    this.#runtime = runtime;
    this.#calls = calls;
    this.#id = id;
    this.name = name;
  }

  async deactivate(): Promise<void> {
    const id = this.#id;
    try {
      await this.#calls.beginDrain({ id });
    } catch (error) {
      if (!isApplicationError(error, "UNKNOWN_METHOD")) throw error;
      this.lapses = false;
      return this.#calls.deactivate({ name: this.name });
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
    await (this.lapses ? calls.endDrain({ id: this.#id }) : calls.activate({ name: this.name }));
  }
}
