/**
 * Places the executors of one topology one after the other, each in the first slot where it fits. When an executor fits
 * nowhere, the search backtracks to the previous executor. Source: Storm's BaseResourceAwareStrategy and
 * SchedulingSearcherState, 2.8 (DefaultResourceAwareStrategy adds nothing).
 */
import { assert, must } from "../../../platform/base/index.ts";
import type { Text } from "../../../platform/i18n/index.ts";
import { type Cluster, computeSharedMemory, createWorker, type Node, toSlotKey, type Worker } from "../cluster.ts";
import type { PlannedExecutor, PlannedTopology } from "../planned-topology.ts";
import { canHold, sumMemory, toOffer } from "../resources.ts";
import type { Slot } from "../snapshot.ts";
import { ackerId, isAcker, sortExecutors } from "./executor-order.ts";
import { type Candidates, type LiveNodes, selectCandidates, sortNodes } from "./node-order.ts";

export interface SearchResult {
  readonly success: boolean;
  /** Describes the search effort, using Storm's wording. */
  readonly message: Text;
}

/**
 * The search gives up after looking at this many nodes without progress. This replaces Storm's time limit, because the
 * scheduler has no clock.
 */
const visitsMax = 200_000;

/** A backtracking search. It modifies `cluster` even if it fails. */
export class Search {
  readonly #cluster: Cluster;
  readonly #topology: PlannedTopology;
  readonly #statesMax: number;
  readonly #executors: readonly PlannedExecutor[];
  readonly #candidates: Candidates;
  /** Slots that were free when the search began, for each node that it has reached. */
  readonly #slots = new Map<string, readonly Slot[]>();
  /** For each executor, its slot, and the slots that were tried since the executor before it was placed. */
  readonly #placed: Slot[] = [];
  readonly #tried: Set<string>[] = [];
  readonly #ackers: BoundAckers;
  #index = 0;
  #states = 0;
  #backtracks = 0;
  #furthest = 0;
  #visits = 0;

  constructor(cluster: Cluster, neighbourhood: LiveNodes, topology: PlannedTopology, statesMax: number) {
    this.#cluster = cluster;
    this.#topology = topology;
    this.#statesMax = statesMax;
    this.#executors = sortExecutors(topology, cluster.listUnassigned(topology));
    this.#candidates = selectCandidates(neighbourhood, cluster, topology);
    this.#ackers = new BoundAckers(topology, this.#executors.filter(isAcker));
  }

  run(): SearchResult {
    let order: Iterable<string> | undefined;
    for (;;) {
      if (this.#index === this.#executors.length) return this.#buildResult(true);
      if (this.#states > this.#statesMax || this.#visits > visitsMax) return this.#buildResult(false);
      const executor = must(this.#executors[this.#index], "executor");
      if (this.#ackers.has(executor)) {
        this.#index++;
        continue;
      }
      // Storm re-sorts the nodes when the next executor belongs to the same component as the last one, and keeps the
      // order otherwise.
      if (order === undefined || this.#isSameComponentAsLast()) {
        this.#visits += this.#cluster.nodeCount;
        order = sortNodes(this.#candidates, this.#cluster, this.#topology, this.#topology.getRequest(executor));
      }
      if (this.#place(executor, order)) continue;
      order = undefined;
      if (!this.#backtrack()) return this.#buildResult(false);
    }
  }

  /** Uses the first slot that fits and was not tried for this executor. Returns false when there is none. */
  #place(executor: PlannedExecutor, order: Iterable<string>): boolean {
    this.#tried[this.#index] ??= new Set();
    const tried = must(this.#tried[this.#index], "tried slots");
    for (const id of order) {
      this.#visits++;
      if (!this.#canEverFit(this.#cluster.getNode(id), executor)) continue;
      for (const slot of this.#listSlots(id)) {
        // A node's empty slots are equivalent, so only one of them needs to be tried.
        const choice = this.#cluster.findWorker(slot) === undefined ? id : toSlotKey(slot);
        if (tried.has(choice)) continue;
        tried.add(choice);
        if (!this.#canFit(slot, executor)) continue;
        this.#states++;
        this.#add(slot, executor);
        this.#ackers.bind(slot, executor, (acker) => this.#canFit(slot, acker) && this.#add(slot, acker));
        this.#placed[this.#index++] = slot;
        if (this.#index > this.#furthest) {
          this.#furthest = this.#index;
          this.#visits = 0;
        }
        return true;
      }
    }
    return false;
  }

  #listSlots(node: string): readonly Slot[] {
    const known = this.#slots.get(node);
    if (known !== undefined) return known;
    // Caching is safe, because only this search assigns slots, and it lists a node's slots before using any.
    const isClosed = this.#topology.details.closedNodes?.has(node) === true;
    const slots = isClosed ? [] : this.#cluster.getNode(node).free.map((port) => ({ node, port }));
    this.#slots.set(node, slots);
    return slots;
  }

  /** Returns false if there is no earlier placement to undo. */
  #backtrack(): boolean {
    this.#tried[this.#index]?.clear();
    do this.#index--;
    while (this.#index >= 0 && this.#ackers.has(must(this.#executors[this.#index], "executor")));
    if (this.#index < 0) return false;
    this.#backtracks++;
    const executor = must(this.#executors[this.#index], "executor");
    const slot = must(this.#placed[this.#index], "slot");
    this.#remove(slot, [executor, ...this.#ackers.release(slot, executor)]);
    return true;
  }

  #isSameComponentAsLast(): boolean {
    const last = this.#executors[this.#index - 1];
    return last === undefined || last.component === this.#executors[this.#index]?.component;
  }

  #canEverFit({ open, supervisor, available }: Node, executor: PlannedExecutor): boolean {
    if (!open || supervisor === undefined) return false;
    const request = toOffer(this.#topology.getRequest(executor));
    // Each worker reserves a minimum of CPU, so the executor may fit into the unused part of that reservation.
    const cpu = Math.max(0, request.cpu - this.#cluster.minWorkerCpu);
    return canHold(available, { ...request, cpu });
  }

  #canFit(slot: Slot, executor: PlannedExecutor): boolean {
    const { conf } = this.#topology.details;
    const node = this.#cluster.getNode(slot.node);
    if (!this.#canEverFit(node, executor)) return false;
    const before = node.workers.get(slot.port);
    const after = this.#with(slot, before, executor);
    if (after.total.cpu - (before?.total.cpu ?? 0) > node.available.cpu) return false;
    const worker = sumMemory(after.total) - (before === undefined ? 0 : sumMemory(before.total));
    const memory = worker + this.#computeExtraShared(node, after);
    if (memory > node.available.memory || after.total.onHeap > getMaxHeap(this.#topology)) return false;
    if (before === undefined) return true;
    if (conf["topology.ras.one.executor.per.worker"] === true) return false;
    return (
      conf["topology.ras.one.component.per.worker"] !== true ||
      before.executors.every(({ component }) => component === executor.component)
    );
  }

  /** Returns how much the node's shared memory grows if `after` replaces the worker in its slot. */
  #computeExtraShared(node: Node, after: Worker): number {
    if (this.#topology.details.sharedMemory === undefined) return 0;
    const workers = new Map([...node.workers, [after.slot.port, after]]);
    return computeSharedMemory(workers.values()) - computeSharedMemory(node.workers.values());
  }

  #with(slot: Slot, before: Worker | undefined, executor: PlannedExecutor): Worker {
    return createWorker(this.#topology, slot, [...(before?.executors ?? []), executor], this.#cluster.minWorkerCpu);
  }

  #add(slot: Slot, executor: PlannedExecutor): boolean {
    const before = this.#cluster.findWorker(slot);
    if (before !== undefined) this.#cluster.free(slot);
    this.#cluster.assign(slot, this.#topology, [...(before?.executors ?? []), executor]);
    return true;
  }

  #remove(slot: Slot, executors: readonly PlannedExecutor[]): void {
    const { executors: before } = must(this.#cluster.findWorker(slot), "worker");
    const rest = before.filter((executor) => !executors.includes(executor));
    this.#cluster.free(slot);
    if (rest.length > 0) this.#cluster.assign(slot, this.#topology, rest);
  }

  #buildResult(success: boolean): SearchResult {
    const strategy = "DefaultResourceAwareStrategy";
    const placed = Math.max(0, this.#index);
    const all = this.#executors.length;
    const tried = {
      en: `${this.#states} states traversed, backtracked ${this.#backtracks} times`,
      zh: `搜索了 ${this.#states} 个状态，回溯 ${this.#backtracks} 次`,
    };
    const message = success
      ? { en: `Fully Scheduled by ${strategy} (${tried.en})`, zh: `已由 ${strategy} 全部调度（${tried.zh}）` }
      : {
          en: `Cannot schedule by ${strategy} (${tried.en}, ${placed} of ${all} executors scheduled)`,
          zh: `${strategy} 无法调度（${tried.zh}，已调度 ${placed}/${all} 个 executor）`,
        };
    return { success, message };
  }
}

function getMaxHeap({ details }: PlannedTopology): number {
  const max = details.conf["topology.worker.max.heap.size.mb"];
  return typeof max === "number" ? max : stormMaxHeapMb;
}

const stormMaxHeapMb = 768;

/** Gives each new worker its share of ackers, together with its first executor. */
class BoundAckers {
  readonly #topology: PlannedTopology;
  readonly #perWorker: number;
  readonly #free: PlannedExecutor[];
  readonly #bound = new Set<PlannedExecutor>();
  readonly #bySlot = new Map<string, { readonly to: PlannedExecutor; readonly ackers: readonly PlannedExecutor[] }>();

  constructor(topology: PlannedTopology, ackers: readonly PlannedExecutor[]) {
    const { conf } = topology.details;
    const perWorker = conf["topology.ras.acker.executors.per.worker"];
    const apart = ["topology.ras.one.executor.per.worker", "topology.ras.one.component.per.worker"];
    this.#topology = topology;
    if (apart.some((key) => conf[key] === true)) this.#perWorker = 0;
    else this.#perWorker = typeof perWorker === "number" ? perWorker : 1;
    this.#free = [...ackers];
  }

  has(executor: PlannedExecutor): boolean {
    return this.#bound.has(executor);
  }

  /** `add` returns whether there was room for the acker. */
  bind(slot: Slot, to: PlannedExecutor, add: (acker: PlannedExecutor) => boolean): void {
    const [first] = this.#free;
    if (first === undefined || to.component.id === ackerId || this.#bySlot.has(toSlotKey(slot))) return;
    const heap = getMaxHeap(this.#topology) - this.#topology.getRequest(to).onHeap;
    const capacity = Math.floor(heap / this.#topology.getRequest(first).onHeap);
    const ackers: PlannedExecutor[] = [];
    for (const acker of this.#free.slice(0, Math.max(0, Math.min(capacity, this.#perWorker)))) {
      if (!add(acker)) break;
      ackers.push(acker);
    }
    if (ackers.length === 0) return;
    this.#free.splice(0, ackers.length);
    for (const acker of ackers) this.#bound.add(acker);
    this.#bySlot.set(toSlotKey(slot), { to, ackers });
  }

  /** Frees the ackers that were placed with this executor, and returns them in their old order. */
  release(slot: Slot, executor: PlannedExecutor): readonly PlannedExecutor[] {
    const binding = this.#bySlot.get(toSlotKey(slot));
    if (binding?.to !== executor) return [];
    this.#bySlot.delete(toSlotKey(slot));
    for (const acker of binding.ackers) assert(this.#bound.delete(acker), "a bound acker");
    this.#free.unshift(...binding.ackers);
    return binding.ackers;
  }
}
