/**
 * Restarts a Java worker when its node, or a node of its peers, gets a new address. Apache Storm's worker resolves the
 * name of a peer once, and keeps using the old address. Source: the netty Client of Storm 2.8. Workers of storm-lab
 * reconnect automatically.
 */

import type { Assignment } from "../../platform/wire/thrift/index.ts";
import type { Runtime, Timer } from "../../runtime/index.ts";
import { readJavaComponents } from "../java/worker/index.ts";
import type { CodeStore } from "./code-store.ts";
import type { SlotWorker } from "./slot-state.ts";
import type { WorkerLauncher } from "./worker-launcher.ts";

interface JavaRoutesOptions {
  readonly runtime: Runtime;
  readonly code: Pick<CodeStore, "getDirectory">;
  readonly launcher: Pick<WorkerLauncher, "terminate">;
}

export class JavaRoutes {
  readonly #options: JavaRoutesOptions;
  /** The watches by worker id and host. */
  readonly #watches = new Map<string, Timer | undefined>();

  constructor(options: JavaRoutesOptions) {
    this.#options = options;
  }

  /** Watches the routes from these workers to the hosts of their topologies, and no others. */
  update(workers: readonly SlotWorker[], assignments: ReadonlyMap<string, Assignment>): void {
    const { net } = this.#options.runtime;
    const unused = new Set(this.#watches.keys());
    for (const worker of workers) {
      const assignment = assignments.get(worker.assignment.topology_id);
      for (const host of assignment?.node_host.values() ?? []) {
        const key = `${worker.workerId} ${host}`;
        unused.delete(key);
        if (this.#watches.has(key)) continue;
        // The restart can fail only if the worker and its files are already gone.
        const watch = net.watchRoute?.(host, (reason) => void this.#restart(worker, reason).catch(() => {}));
        this.#watches.set(key, watch);
      }
    }
    for (const key of unused) {
      this.#watches.get(key)?.cancel();
      this.#watches.delete(key);
    }
  }

  close(): void {
    this.update([], new Map());
  }

  /** Stops the worker, so that its slot starts a new one. */
  async #restart({ workerId, assignment }: SlotWorker, reason: string): Promise<void> {
    const { runtime, code, launcher } = this.#options;
    if ((await readJavaComponents(runtime, code.getDirectory(assignment.topology_id))) === null) return;
    runtime.log.warn(`Restarting the Java worker ${workerId}: ${reason}`);
    await launcher.terminate(workerId);
  }
}
