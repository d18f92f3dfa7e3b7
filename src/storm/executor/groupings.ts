/**
 * Stream groupings choose the target tasks of a tuple. There is one route for each subscription.
 * `pick` returns an index into `targets`, or −1 if the choice is a list, which is then in `picked`.
 * Source of each rule: Storm, Concepts, "Stream groupings". The hash of fields grouping is in ../topology/java-hash.ts.
 */

import { requireSync } from "../../platform/base/index.ts";
import { type CustomStreamGrouping, chooseFieldsTask, hashString, javaHashCode } from "../topology/index.ts";
import type { EdgeIds } from "./edge-ids.ts";
import type { ExecutorQueue } from "./executor-queue.ts";
import { pickJavaRandomPair } from "./java-random.ts";

/**
 * A task that tuples are sent to. It is a class because object literals share V8's hidden classes. If an unrelated
 * literal deprecates the one of a long-lived object, every function that reads it is deoptimized again and again.
 */
export class Target {
  readonly taskId: number;
  /** Null if the task runs in another thread or worker. */
  queue: ExecutorQueue | null;
  /** True if the task belongs to this worker, whichever thread runs it. */
  readonly isNear: boolean;
  /** A preallocated `[taskId]`, which `emit` returns when there is a single target. */
  readonly only: readonly number[];

  constructor(taskId: number, queue: ExecutorQueue | null, isNear: boolean = queue !== null) {
    this.taskId = taskId;
    this.queue = queue;
    this.isNear = isNear;
    this.only = Object.freeze([taskId]);
  }
}

/** Returns the load of a task, from 0 to 1. */
export type LoadLookup = (taskId: number) => number;

export abstract class Route {
  readonly targets: readonly Target[];
  /** True if `pick` always returns an index. */
  readonly single: boolean;
  /** The choice after `pick` has returned −1, as indexes into `targets`. */
  picked: readonly number[] = [];

  constructor(targets: readonly Target[], single = true) {
    this.targets = targets;
    this.single = single;
  }

  abstract pick(values: readonly unknown[]): number;

  /** Called once a second. `busy` is the share of time that this worker was busy. */
  refreshLoad(_getLoad: LoadLookup, _busy: number): void {}
}

export class FieldsRoute extends Route {
  readonly #indexes: readonly number[];
  /** A bit mask for the common case of one field and a power-of-two task count. Otherwise −1. */
  readonly #mask: number;

  constructor(targets: readonly Target[], indexes: readonly number[]) {
    super(targets);
    this.#indexes = indexes;
    this.#mask = indexes.length === 1 && (targets.length & (targets.length - 1)) === 0 ? targets.length - 1 : -1;
  }

  pick(values: readonly unknown[]): number {
    if (this.#mask >= 0) {
      const value = values[this.#indexes[0] as number];
      if (typeof value === "string") return (31 + hashString(value)) & this.#mask;
    }
    return chooseFieldsTask(values, this.#indexes, this.targets.length);
  }
}

/** The shuffle with `topology.disable.loadaware.messaging`: round-robin over a list that is shuffled once. */
export class ShuffleRoute extends Route {
  readonly #order: number[];
  #next = 0;

  constructor(targets: readonly Target[], ids: EdgeIds) {
    super(targets);
    this.#order = shuffle(
      targets.map((_, index) => index),
      ids,
    );
  }

  pick(): number {
    const index = this.#order[this.#next] as number;
    this.#next = this.#next + 1 === this.#order.length ? 0 : this.#next + 1;
    return index;
  }
}

export class AllRoute extends Route {
  constructor(targets: readonly Target[]) {
    super(targets, false);
    this.picked = targets.map((_, index) => index);
  }

  pick(): number {
    return -1;
  }
}

/** Sends every tuple to the lowest task id. */
export class GlobalRoute extends Route {
  pick(): number {
    return 0;
  }
}

/** Chooses a task at random for each tuple. */
export class NoneRoute extends Route {
  readonly #ids: EdgeIds;

  constructor(targets: readonly Target[], ids: EdgeIds) {
    super(targets);
    this.#ids = ids;
  }

  pick(): number {
    return this.#ids.nextInt(this.targets.length);
  }
}

/** Each key has two candidate tasks. A tuple goes to the candidate that this sender has used less. */
export class PartialKeyRoute extends Route {
  readonly #indexes: readonly number[];
  readonly #sent: number[];

  constructor(targets: readonly Target[], indexes: readonly number[]) {
    super(targets);
    this.#indexes = indexes;
    this.#sent = targets.map(() => 0);
  }

  pick(values: readonly unknown[]): number {
    const [first, second] = pickJavaRandomPair(hashKey(values, this.#indexes), this.targets.length);
    const index = (this.#sent[first] as number) > (this.#sent[second] as number) ? second : first;
    this.#sent[index] = (this.#sent[index] as number) + 1;
    return index;
  }
}

export class CustomRoute extends Route {
  readonly #grouping: CustomStreamGrouping;
  readonly #taskId: number;
  readonly #indexByTask = new Map<number, number>();

  constructor(targets: readonly Target[], grouping: CustomStreamGrouping, taskId: number) {
    super(targets, false);
    this.#grouping = grouping;
    this.#taskId = taskId;
    for (const [index, target] of targets.entries()) this.#indexByTask.set(target.taskId, index);
  }

  pick(values: readonly unknown[]): number {
    const chosen = requireSync(this.#grouping.chooseTasks(this.#taskId, values), "CustomStreamGrouping.chooseTasks");
    this.picked = chosen.map((taskId) => {
      const index = this.#indexByTask.get(taskId);
      if (index === undefined)
        throw new RangeError(`the custom grouping chose task ${taskId}, which is not a target of the stream`);
      return index;
    });
    return -1;
  }

  override refreshLoad(getLoad: LoadLookup): void {
    this.#grouping.refreshLoad?.({ load: getLoad });
  }
}

export function shuffle<T>(items: readonly T[], ids: EdgeIds): T[] {
  const result = [...items];
  for (let last = result.length - 1; last > 0; last--) {
    const other = ids.nextInt(last + 1);
    const item = result[last] as T;
    result[last] = result[other] as T;
    result[other] = item;
  }
  return result;
}

/**
 * Returns Java's `Arrays.hashCode` of the values' hash codes as big-endian bytes. Source: PartialKeyGrouping of Storm
 * 2.8.
 */
function hashKey(values: readonly unknown[], indexes: readonly number[]): number {
  let hash = 1;
  for (const index of indexes) {
    const code = javaHashCode(values[index]);
    for (let bits = 0; bits < 32; bits += 8) hash = (Math.imul(31, hash) + ((code << bits) >> 24)) | 0;
  }
  return hash;
}
