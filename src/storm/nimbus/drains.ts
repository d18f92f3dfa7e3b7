/**
 * Keeps a topology deactivated for as long as a command drains it. The command holds a lease, so the topology is
 * activated again even if the command is killed. A mark in the StormBase tells this from a user's deactivation.
 */
import { getErrorMessage } from "../../platform/base/index.ts";
import type { StormBase } from "../../platform/wire/thrift/index.ts";
import { type Runtime, stretchTimeout, type Timer } from "../../runtime/index.ts";
import type { ClusterState } from "../cluster-state/index.ts";
import { drainLeaseMs } from "../drain/index.ts";
import type { Term } from "./leader-role.ts";
import type { TopologyActions } from "./topology-actions.ts";
import { readTopologyBases } from "./topology-names.ts";

export class Drains {
  readonly #runtime: Runtime;
  readonly #state: ClusterState;
  readonly #actions: TopologyActions;
  readonly #leases = new Map<string, Timer>();

  constructor(runtime: Runtime, state: ClusterState, actions: TopologyActions) {
    this.#runtime = runtime;
    this.#state = state;
    this.#actions = actions;
  }

  /** Restarts the leases that the previous leader has granted. */
  async takeOver(term: Term): Promise<void> {
    term.over.addEventListener("abort", () => this.#cancelAll(), { once: true });
    for (const [id, base] of await readTopologyBases(this.#state)) if (base.is_drained === true) this.renew(term, id);
  }

  /** Leaves a topology that is not active as it is. */
  async begin(term: Term, id: string): Promise<void> {
    // The lease comes first, because a write that fails may still have taken effect.
    this.renew(term, id);
    await this.#actions.change(term, id, (base) =>
      base.status === "ACTIVE" ? { ...base, status: "INACTIVE", is_drained: true } : base,
    );
  }

  renew(term: Term, id: string): void {
    if (term.over.aborted) return;
    const { timers, log } = this.#runtime;
    this.#leases.get(id)?.cancel();
    const lease = timers.after(stretchTimeout(timers, drainLeaseMs), () => {
      this.#leases.delete(id);
      this.end(term, id).catch((error: unknown) => {
        log.warn(`Could not end the drain of ${id}, trying again: ${getErrorMessage(error)}`);
        this.renew(term, id);
      });
    });
    this.#leases.set(id, lease);
  }

  /** Activates the topology, unless a user has set its status since the drain began. */
  async end(term: Term, id: string): Promise<void> {
    await this.#actions.change(term, id, (base) => {
      if (base.is_drained !== true) return base;
      this.#runtime.log.info(`The drain of ${id} has ended`);
      if (base.status === "REBALANCING") return { ...unmark(base), prev_status: "ACTIVE" };
      return { ...unmark(base), status: base.status === "INACTIVE" ? "ACTIVE" : base.status };
    });
  }

  /** Call it before a user's deactivation, which must outlast the drain. */
  async forget(term: Term, id: string): Promise<void> {
    await this.#actions.change(term, id, (base) =>
      base.is_drained === true && base.status !== "REBALANCING" ? unmark(base) : base,
    );
  }

  #cancelAll(): void {
    for (const lease of this.#leases.values()) lease.cancel();
    this.#leases.clear();
  }
}

function unmark({ is_drained: _, ...base }: StormBase): StormBase {
  return base;
}
