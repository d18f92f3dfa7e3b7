/**
 * Storm 2's load-aware shuffle grouping: a ring of slots, filled by weight and refreshed each second.
 * It starts with the targets in this worker. When their mean load passes the higher bound it uses all targets,
 * and when the local mean falls below the lower bound it uses only the local ones again.
 * Source: Storm's LoadAwareShuffleGrouping (weights 100, +1 near the lowest load, −10 otherwise).
 */
import { findMin } from "../../platform/base/index.ts";
import type { EdgeIds } from "./edge-ids.ts";
import { type LoadLookup, Route, shuffle, type Target } from "./groupings.ts";

const weightMax = 100;
const weightGain = 1;
const weightLoss = 10;
/** A target gains weight if its load is within this distance of the lowest load. */
const nearLowest = 0.05;
const ringSizeMin = 1000;
const slotsPerTarget = 5;

export interface LocalityBounds {
  /** `topology.localityaware.higher.bound` */
  readonly higher: number;
  /** `topology.localityaware.lower.bound` */
  readonly lower: number;
}

export class LoadAwareShuffleRoute extends Route {
  readonly #ids: EdgeIds;
  readonly #bounds: LocalityBounds;
  readonly #all: readonly number[];
  readonly #local: readonly number[];
  readonly #weights: number[];
  #scope: readonly number[];
  #ring: readonly number[] = [];
  #next = 0;

  constructor(targets: readonly Target[], ids: EdgeIds, bounds: LocalityBounds) {
    super(targets);
    this.#ids = ids;
    this.#bounds = bounds;
    this.#all = targets.map((_, index) => index);
    this.#local = this.#all.filter((index) => targets[index]?.isNear);
    this.#weights = targets.map(() => weightMax);
    this.#scope = this.#local.length > 0 ? this.#local : this.#all;
    this.#fillRing();
  }

  pick(): number {
    const index = this.#ring[this.#next] as number;
    this.#next = this.#next + 1 === this.#ring.length ? 0 : this.#next + 1;
    return index;
  }

  override refreshLoad(getLoad: LoadLookup, busy: number): void {
    const loads = this.targets.map((target) => getLoad(target.taskId));
    this.#moveScope(loads, busy);
    const lowest = findMin(this.#scope.map((index) => loads[index] as number));
    for (const index of this.#scope) {
      const near = (loads[index] as number) <= lowest + nearLowest;
      const weight = (this.#weights[index] as number) + (near ? weightGain : -weightLoss);
      this.#weights[index] = Math.min(weightMax, Math.max(1, weight));
    }
    this.#fillRing();
  }

  /**
   * In Storm, an overloaded thread has a long queue. Here the executors share a thread, which stops polling spouts
   * before queues grow. The tasks of a saturated thread therefore count as loaded even if their queues are short.
   */
  #moveScope(loads: readonly number[], busy: number): void {
    if (this.#local.length === 0 || this.#local.length === this.#all.length) return;
    const queueMean = this.#local.reduce((sum, index) => sum + (loads[index] as number), 0) / this.#local.length;
    const localMean = Math.max(queueMean, busy);
    if (this.#scope === this.#local && localMean > this.#bounds.higher) this.#scope = this.#all;
    else if (this.#scope === this.#all && localMean < this.#bounds.lower) this.#scope = this.#local;
  }

  #fillRing(): void {
    const size = Math.max(ringSizeMin, this.#scope.length * slotsPerTarget);
    const total = this.#scope.reduce((sum, index) => sum + (this.#weights[index] as number), 0);
    const slots: number[] = [];
    for (const index of this.#scope) {
      const share = Math.max(1, Math.floor((size * (this.#weights[index] as number)) / total));
      for (let slot = 0; slot < share; slot++) slots.push(index);
    }
    this.#ring = shuffle(slots, this.#ids);
    this.#next = 0;
  }
}
