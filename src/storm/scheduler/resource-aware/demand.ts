/**
 * Estimates whether a topology can fit, and which resources a failed search lacked. The scheduler uses this to skip
 * hopeless searches and to decide how many topologies to evict. Source: Storm's ResourceAwareScheduler, 2.8.
 */

import type { Text } from "../../../platform/i18n/index.ts";
import { type Cluster, computeSharedMemory, type Worker } from "../cluster.ts";
import type { PlannedExecutor, PlannedTopology } from "../planned-topology.ts";
import { addOffers, canHold, emptyOffer, isOverZero, type Offer, subtractOffers, toOffer } from "../resources.ts";

/** Returns the requests of all executors and the memory that they share. */
export function computeRequired(topology: PlannedTopology): Offer {
  const { cpu, memory, generic } = sumRequests(topology, topology.executors);
  return { cpu, memory: memory + sumSharedMemory(topology), generic };
}

export class Demand {
  readonly #topology: PlannedTopology;
  readonly #required: Offer;
  readonly #requiredMemory: number;
  #available: Offer;
  #availableMemory: number;
  /** The resources of the executors that are already assigned. */
  #placed: Offer = emptyOffer;
  #placedMemory = 0;
  /** Undefined until a search has failed. */
  #missing: { readonly resources: Offer; readonly memory: number } | undefined;

  constructor(cluster: Cluster, topology: PlannedTopology) {
    this.#topology = topology;
    this.#required = sumRequests(topology, topology.executors);
    this.#requiredMemory = this.#required.memory + sumSharedMemory(topology);
    this.#available = [...cluster.nodes]
      .filter(({ supervisor, open }) => supervisor !== undefined && open)
      .reduce((sum, { available }) => addOffers(sum, available), emptyOffer);
    this.#availableMemory = this.#available.memory;
    this.#measurePlaced(cluster);
  }

  /** Returns false when a search cannot succeed. */
  mayFit(): boolean {
    if (!canHold(addOffers(this.#available, this.#placed), this.#required)) return false;
    if (this.#availableMemory + this.#placedMemory < this.#requiredMemory) return false;
    return this.#missing === undefined || (!isOverZero(this.#missing.resources) && this.#missing.memory <= 0);
  }

  /** Records a failed search. `trial` contains its partial placement. */
  onSearchFailed(trial: Cluster): void {
    this.#measurePlaced(trial);
    this.#missing = {
      resources: subtractOffers(this.#required, this.#placed),
      memory: this.#requiredMemory - this.#placedMemory,
    };
  }

  /** Call before each new search. */
  onSearchStart(): void {
    this.#missing = undefined;
  }

  onEvicted(topology: PlannedTopology, workers: readonly Worker[]): void {
    const freed = sumRequests(
      topology,
      workers.flatMap(({ executors }) => executors),
    );
    const memory = sumWorkerMemory(workers);
    this.#available = addOffers(this.#available, freed);
    this.#availableMemory += memory;
    if (this.#missing === undefined) return;
    this.#missing = {
      resources: subtractOffers(this.#missing.resources, freed),
      memory: this.#missing.memory - memory,
    };
  }

  /** Describes the shortage, using Storm's wording. */
  describeShortage(): Text {
    const { resources, memory } = this.#missing ?? { resources: emptyOffer, memory: 0 };
    const left = subtractOffers(this.#available, this.#placed);
    const parts: Text[] = [];
    if (memory > 0)
      parts.push({
        en: `Additional Memory Required: ${memory} MB (Available: ${left.memory} MB).`,
        zh: `还需要 ${memory} MB 内存（可用 ${left.memory} MB）。`,
      });
    if (resources.cpu > 0)
      parts.push({
        en: `Additional CPU Required: ${resources.cpu}% CPU (Available: ${left.cpu} % CPU).`,
        zh: `还需要 ${resources.cpu}% CPU（可用 ${left.cpu}%）。`,
      });
    for (const [name, amount] of resources.generic)
      if (amount > 0)
        parts.push({
          en: `Additional ${name} Required: ${amount} (Available: ${left.generic.get(name) ?? 0}).`,
          zh: `还需要 ${amount} 个 ${name}（可用 ${left.generic.get(name) ?? 0} 个）。`,
        });
    return { en: parts.map(({ en }) => en).join(" "), zh: parts.map(({ zh }) => zh).join("") };
  }

  #measurePlaced(cluster: Cluster): void {
    const workers = cluster.getWorkers(this.#topology);
    this.#placed = sumRequests(
      this.#topology,
      workers.flatMap(({ executors }) => executors),
    );
    this.#placedMemory = sumWorkerMemory(workers);
  }
}

function sumRequests(topology: PlannedTopology, executors: readonly PlannedExecutor[]): Offer {
  return executors.reduce((sum, executor) => addOffers(sum, toOffer(topology.getRequest(executor))), emptyOffer);
}

function sumSharedMemory({ details }: PlannedTopology): number {
  return Object.values(details.sharedMemory ?? {}).reduce(
    (sum, { onHeap, offHeapWorker, offHeapNode }) => sum + onHeap + offHeapWorker + offHeapNode,
    0,
  );
}

/** Returns the total memory of one topology's workers, including shared memory. */
function sumWorkerMemory(workers: readonly Worker[]): number {
  const byNode = Map.groupBy(workers, ({ slot }) => slot.node);
  let memory = 0;
  for (const { total } of workers) memory += total.onHeap + total.offHeap;
  for (const theirs of byNode.values()) memory += computeSharedMemory(theirs);
  return memory;
}
