/** Describes a Trident topology as data. interpreter.ts and TridentInterpreter.java read it. */
import type { EncodedValue } from "../values.ts";

export type Row = readonly EncodedValue[];

export interface TridentDescription {
  /** The number of workers on storm-lab. Apache Storm always uses one worker. */
  readonly workers: number;
  /** `topology.max.spout.pending` */
  readonly pending: number;
  /** The number of batches per spout. If a spout lists fewer, its remaining batches are empty. */
  readonly batches: number;
  /** Each operation makes one stream. Later operations name that stream by its index in this list. */
  readonly operations: readonly Operation[];
}

/** `hint` is the parallelism hint of the operation's output stream. */
export type Operation = (Spout | TupleOperation | Repartition | BatchOperation | StateOperation) & {
  readonly hint?: number;
};

/** A spout whose tasks divide the rows of each batch round-robin. */
export interface Spout {
  readonly type: "spout";
  readonly fields: readonly string[];
  readonly batches: readonly (readonly Row[])[];
  /** The rows emitted instead of `batches` on a replay. Setting this makes the spout opaque. */
  readonly replays?: readonly (readonly Row[])[];
  /** Whether the spout sets `topology.max.task.parallelism` to 1. */
  readonly isSingle?: boolean;
  /** Whether the spout is a `FixedBatchSpout`. All batches but the last must have the same size. */
  readonly isFixed?: boolean;
}

/** Per-tuple operations, whose behaviour depends on a value's weight; see `weigh`. */
export type TupleOperation = { readonly input: number } & (
  | { readonly type: "filter"; readonly field: string; readonly keeps: "odd" | "not-null" }
  /** Emits the numbers 0 to n - 1, where n is (weight + 1) % 3. */
  | { readonly type: "each"; readonly field: string; readonly output: string }
  /** Reverses the values. */
  | { readonly type: "map"; readonly outputs: readonly string[] }
  /** Emits the tuple (weight + 1) % 3 times, using the weight of its first value. */
  | { readonly type: "flatMap" }
  | { readonly type: "project"; readonly fields: readonly string[] }
  /** Throws a FailedException once, on tuple number `at`, counted across all tasks. */
  | {
      readonly type: "failure";
      readonly at: number;
    }
);

export interface Repartition {
  readonly type: "repartition";
  readonly input: number;
  /** `custom` picks the partition from the weight of the tuple's first field. */
  readonly by: "shuffle" | "localOrShuffle" | "broadcast" | "global" | "batchGlobal" | "custom" | readonly string[];
}

export type BatchOperation =
  /** Several aggregations are chained. */
  | {
      readonly type: "aggregate";
      readonly input: number;
      readonly groupBy?: readonly string[];
      readonly aggregations: readonly Aggregation[];
    }
  | { readonly type: "partitionAggregate"; readonly input: number; readonly aggregation: Aggregation }
  /** Storm emits null for a partition without a value. If `isGuarded` is set, the Java interpreter drops that null. */
  | { readonly type: "minBy" | "maxBy"; readonly input: number; readonly field: string; readonly isGuarded: boolean }
  | { readonly type: "merge"; readonly inputs: readonly number[] }
  | { readonly type: "join"; readonly sides: readonly JoinSide[]; readonly outputs: readonly string[] };

export interface JoinSide {
  readonly input: number;
  readonly key: readonly string[];
  readonly isOuter: boolean;
}

/**
 * An operation that uses a state. If it writes the state, its output is the stream of new values. Each task has its own
 * state.
 */
export type StateOperation = { readonly input: number } & (
  | {
      readonly type: "persistentAggregate";
      readonly groupBy?: readonly string[];
      readonly aggregation: Aggregation;
      readonly guarantee: "opaque" | "transactional" | "none";
    }
  /** Emits the txid passed to `beginCommit`, the number of earlier commits, and the number of tuples. */
  | {
      readonly type: "partitionPersist";
      readonly outputs: readonly [string, string, string];
    }
  /** `state` is the index of a `persistentAggregate`. */
  | {
      readonly type: "stateQuery";
      readonly state: number;
      readonly key: readonly string[];
      readonly isGrouped: boolean;
      readonly output: string;
    }
  /** If `isByTime` is set, length and slide are in milliseconds, and the run on Storm ends at the first result. */
  | {
      readonly type: "window";
      readonly length: number;
      readonly slide: number;
      readonly isByTime?: boolean;
      readonly aggregation: Aggregation;
    }
);

/**
 * `count` and `sum` are Trident's own. `least` and `strict-least` find the smallest weight, and their zero is null. In
 * Java, `least` accepts a null argument and `strict-least` does not.
 */
type CombinerKind = "count" | "sum" | "least" | "strict-least";
/** `total` adds the weights. `checksum` depends on their order. */
type ReducerKind = "total" | "checksum";
/**
 * `echo` emits each odd weight at once, and the number of tuples at the end. `sequence` emits the list of the weights.
 */
type AggregatorKind = "echo" | "sequence" | "silent";

export interface Aggregation {
  readonly kind: CombinerKind | ReducerKind | AggregatorKind;
  readonly field: string;
  readonly output: string;
}

/** What one task of an operation has emitted in the last attempt at a batch. A repartitioning has no tasks. */
export interface Output {
  readonly operation: number;
  readonly txid: number;
  readonly partition: number;
  readonly rows: readonly Row[];
}

export type TridentResult = readonly Output[];

function listInputs(operation: Operation): readonly number[] {
  if (operation.type === "spout") return [];
  if (operation.type === "merge") return operation.inputs;
  return operation.type === "join" ? operation.sides.map(({ input }) => input) : [operation.input];
}

/** Returns `index` and the indexes of all operations upstream of it. */
export function listUpstream(operations: readonly Operation[], index: number): readonly number[] {
  const found = new Set([index]);
  // The set grows during the loop.
  for (const each of found) for (const input of listInputs(operations[each] as Operation)) found.add(input);
  return [...found];
}

/** Returns the operation that produces a stream's tuples, skipping repartitionings. */
export function findOrigin(operations: readonly Operation[], index: number): number {
  const operation = operations[index] as Operation;
  return operation.type === "repartition" ? findOrigin(operations, operation.input) : index;
}

/**
 * Returns whether the operation may make the bolt before it wait for the commit. A `persistentAggregate` always begins
 * a bolt of its own.
 */
export function delaysItsInput({ type }: Operation): boolean {
  return type === "partitionPersist" || type === "stateQuery" || type === "window";
}

/** Returns whether a batch may fail after a state has been written. */
export function mayFailInCommit(operations: readonly Operation[]): boolean {
  const immediate = ["spout", "each", "filter", "map", "flatMap", "project", "failure"];
  // A bolt reports its failure only when the bolt before it has finished the batch.
  if (!operations.some(delaysItsInput)) immediate.push("repartition", "merge");
  const isImmediate = (index: number) => immediate.includes((operations[index] as Operation).type);
  return operations.some(
    ({ type }, index) => type === "failure" && !listUpstream(operations, index).every(isImmediate),
  );
}
