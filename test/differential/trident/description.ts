/** Describes a Trident topology as data. interpreter.ts and TridentInterpreter.java read it. */
import type { EncodedValue } from "../values.ts";

export type Row = readonly EncodedValue[];

export interface TridentDescription {
  /** Only storm-lab spreads its tasks over these workers. Storm runs one. */
  readonly workers: number;
  /** `topology.max.spout.pending` */
  readonly pending: number;
  /** How many batches every spout has. Those that it does not list are empty. */
  readonly batches: number;
  /** Each operation makes one stream. Later operations name that stream by its index in this list. */
  readonly operations: readonly Operation[];
}

/** `hint` is given to `parallelismHint` of the operation's stream. */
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
  /** Emits the numbers from 0 to below (weight + 1) % 3. */
  | { readonly type: "each"; readonly field: string; readonly output: string }
  /** Reverses the values. */
  | { readonly type: "map"; readonly outputs: readonly string[] }
  /** Emits the tuple (weight + 1) % 3 times, by its first value. */
  | { readonly type: "flatMap" }
  | { readonly type: "project"; readonly fields: readonly string[] }
  /** Throws a FailedException once, at the tuple with this index among those of all tasks. */
  | {
      readonly type: "failure";
      readonly at: number;
    }
);

export interface Repartition {
  readonly type: "repartition";
  readonly input: number;
  /** `custom` chooses by the weight of the first field. */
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
  /** `isGuarded`: Java drops the null that Storm emits for a partition without a value. */
  | { readonly type: "minBy" | "maxBy"; readonly input: number; readonly field: string; readonly isGuarded: boolean }
  | { readonly type: "merge"; readonly inputs: readonly number[] }
  | { readonly type: "join"; readonly sides: readonly JoinSide[]; readonly outputs: readonly string[] };

export interface JoinSide {
  readonly input: number;
  readonly key: readonly string[];
  readonly isOuter: boolean;
}

/** The stream of an operation that writes a state is that of its new values. Each task has a state of its own. */
export type StateOperation = { readonly input: number } & (
  | {
      readonly type: "persistentAggregate";
      readonly groupBy?: readonly string[];
      readonly aggregation: Aggregation;
      readonly guarantee: "opaque" | "transactional" | "none";
    }
  /** Emits the txid of `beginCommit`, the number of commits before, and the number of tuples. */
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
  /** `isByTime`: length and slide are milliseconds. The run on Storm ends with the first result. */
  | {
      readonly type: "window";
      readonly length: number;
      readonly slide: number;
      readonly isByTime?: boolean;
      readonly aggregation: Aggregation;
    }
);

/**
 * `count` and `sum` are Trident's own. `least` and `strict-least` find the smallest weight, and their zero is null.
 * In Java only `least` takes a null.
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

/** Returns the index of an operation, and those of all operations whose tuples reach it. */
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
