/**
 * Removes what topologies leave behind: heartbeats, errors and back-pressure in ZooKeeper, and blobs. Data must have
 * been orphaned for a while, because a submission stores its blobs before it registers its topology. Source:
 * Nimbus.doCleanup of Storm 2.8.
 */

import { getErrorMessage } from "../../platform/base/index.ts";
import { Scope } from "../../runtime/index.ts";
import { getTopologyBlobKeys } from "../cluster-state/index.ts";
import { findBlobTopologyId } from "./blobs/blob-keys.ts";
import type { Term } from "./leader-role.ts";
import type { NimbusContext } from "./nimbus-context.ts";

export interface CleanupContext extends Pick<NimbusContext, "runtime" | "state" | "blobs" | "store" | "heartbeats"> {
  /** Topologies that are being submitted. */
  readonly inFlight: () => Iterable<string>;
  /** `nimbus.topology.blobstore.deletion.delay.ms`. */
  readonly delayMs: number;
  readonly everyMs: number;
}

export class Cleanup {
  readonly #context: CleanupContext;
  /** When each topology was first found dead (monotonic). */
  readonly #deadSinceMs = new Map<string, number>();
  #isSweeping = false;

  constructor(context: CleanupContext) {
    this.#context = context;
  }

  begin(term: Term): void {
    this.#deadSinceMs.clear();
    new Scope(this.#context.runtime, term.over).every(this.#context.everyMs, () => this.#sweep(term));
  }

  async #sweep(term: Term): Promise<void> {
    if (this.#isSweeping) return;
    this.#isSweeping = true;
    try {
      for (const id of await this.#listDue()) {
        this.#context.runtime.log.info(`Cleaning up ${id}`);
        await this.#clean(term, id);
      }
    } catch (error) {
      if (!term.over.aborted) this.#context.runtime.log.warn(`Could not clean up: ${getErrorMessage(error)}`);
    } finally {
      this.#isSweeping = false;
    }
  }

  async #listDue(): Promise<string[]> {
    const { runtime, state, blobs, heartbeats, delayMs } = this.#context;
    const coming = [...this.#context.inFlight()];
    const found = new Set([...(await state.listIdsWithData()), ...blobs.topologyIds, ...heartbeats.topologies]);
    // Another nimbus may have announced a blob again just after it was deleted.
    for (const key of await state.listBlobKeys()) found.add(findBlobTopologyId(key) ?? "");
    found.delete("");
    // The running topologies are read last, so that a new one does not count as dead.
    for (const id of [...coming, ...(await state.listTopologyIds())]) found.delete(id);
    const nowMs = runtime.clock.monotonicMs();
    for (const id of this.#deadSinceMs.keys()) if (!found.has(id)) this.#deadSinceMs.delete(id);
    for (const id of found) if (!this.#deadSinceMs.has(id)) this.#deadSinceMs.set(id, nowMs);
    return [...this.#deadSinceMs].filter(([, sinceMs]) => nowMs - sinceMs >= delayMs).map(([id]) => id);
  }

  async #clean(term: Term, id: string): Promise<void> {
    const { blobs, store, heartbeats } = this.#context;
    await term.writes.removeWorkerData(id);
    for (const key of Object.values(getTopologyBlobKeys(id))) {
      if (blobs.has(key)) await blobs.delete(key, term.writes);
      else await term.writes.removeBlob(key);
    }
    store.forget(id);
    heartbeats.forget(id);
    this.#deadSinceMs.delete(id);
  }
}
