/**
 * What a worker has seen of one task, in any language. The diagnosis finds the mistakes that throw nothing in it. Each
 * `site` is `file:line` in the user's code. The package `stormlab.evidence` writes null for a missing value.
 */

export type Site = string | null | undefined;

export interface TaskEvidence {
  readonly componentId: string;
  /** In Java, the first line of `execute` or `nextTuple`. In TypeScript, the call of `setSpout` or `setBolt`. */
  readonly site?: Site;
  /** The number of input tuples, without ticks. A Java worker on a cluster estimates it from samples. */
  readonly received: number;
  /** The time since the task first received or emitted a tuple. */
  readonly activeSecs: number;
  /** The time since it last received a tuple or, for a spout, emitted one. */
  readonly idleSecs: number;
  /** 0 if it gets no ticks. */
  readonly tickSecs: number;
  readonly streams: readonly StreamEvidence[];
  /** Empty for a spout. */
  readonly inputs?: readonly InputEvidence[];
  readonly acks?: AckEvidence | null;
  /** The maps and sets in the fields of a bolt that has several tasks. */
  readonly tables?: readonly TableEvidence[];
  /** Absent if the component's code is not known, as for that of a library. */
  readonly code?: CodeEvidence | null;
  readonly change?: ValueChange | null;
  readonly call?: EndlessCall | null;
  readonly window?: WindowEvidence | null;
}

export interface CodeEvidence {
  /** False if the component neither calls `emit` nor hands its collector to other code. */
  readonly mayEmit: boolean;
  /** True if it does more with a tick than skip it. */
  readonly handlesTicks: boolean;
  /** The first site of each mark that the code has, or null if its line is not known. */
  readonly marks?: Readonly<Partial<Record<CodeMark, string | null>>>;
}

export type CodeMark =
  /** `execute` acks or fails its own input. */
  | "acks"
  | "fails"
  /** Other code may ack, or `execute` acks tuples that it has kept. */
  | "acksLater"
  /** `execute` can return without ack or fail. The site may list several lines. */
  | "ackGap"
  /** It adds to a number in a field, to the values of a map in a field, or to either in a static field. */
  | "total"
  | "keyedTotal"
  | "staticTotal"
  | "clearsTable"
  /** It never asks where a tuple comes from or which fields it has, so it cannot recognize a tick. */
  | "ignoresSource"
  | "readsSourceTask"
  /** It calls `getNew` or `getExpired`. */
  | "readsWindowChanges"
  /** Only in Java: `==` on strings or boxed numbers. */
  | "identityTest"
  /** Only in Java: the quotient of two integers is converted to a fraction. */
  | "wholeDivision"
  | "printsInCleanup"
  /** It prints elsewhere. */
  | "prints";

/** A value in abridged form. A long string ends with its hash, and null stands for any object. */
export type Cell = string | number | null;

export interface InputEvidence {
  readonly componentId: string;
  readonly streamId: string;
  /** Such as `shuffle`, `fields`, `all` or `global`. */
  readonly grouping: string;
  readonly fields?: readonly string[] | null;
  /** The call of the grouping. */
  readonly site?: Site;
}

export interface AckEvidence {
  readonly acked: number;
  readonly failed: number;
  /** The tuples that are neither acked nor failed: a bolt's inputs, or a spout's tracked emits. */
  readonly open: number;
  /** The number of tuples that one sample stands for, which is 1 if the counts are exact. */
  readonly step: number;
}

export interface TableEvidence {
  /** True if the code adds to its values, unlike those of a cache or a price list. */
  readonly isTotal: boolean;
  /** The first entries. A set has no values. */
  readonly entries: readonly (readonly [key: Cell, value: Cell])[];
}

/** A stream that the task's component declares. */
export interface StreamEvidence {
  readonly id: string;
  readonly fields: readonly string[];
  /** The ids of the bolts that subscribe to it. */
  readonly readers: readonly string[];
  readonly isFed: boolean;
  readonly emitted?: number;
  /** The first tuples on it. */
  readonly sample?: readonly (readonly Cell[])[];
  /** The first emit on it. */
  readonly site?: Site;
  /** Whether the component's code names the stream outside its declaration. Absent if that cannot be told. */
  readonly isInCode?: boolean | null | undefined;
  /** The target of a direct emit that Storm has dropped, because that task does not subscribe. */
  readonly strayTask?: number | null;
  /** Only in Java: the class of a grouping's key that is hashed by identity, and the bolt that groups by it. */
  readonly identityKey?: { readonly type: string; readonly reader: string } | null;
}

/** An object whose contents changed after it was emitted. */
export interface ValueChange {
  /** The name of its class. */
  readonly type: string;
  /** True if it is the tuple's list of values, and false if it is within that list. */
  readonly isValues: boolean;
  readonly site?: Site;
}

/** A call of `nextTuple`, `open`, `activate` or `prepare` that has not returned for a second or more. */
export interface EndlessCall {
  readonly method: string;
  readonly seconds: number;
  readonly site?: Site;
  /** True if it has emitted after its first second. */
  readonly isEmitting: boolean;
  /** True if the spout has tuples for which `ack` or `fail` has yet to be called. */
  readonly holdsAcks: boolean;
}

export interface WindowEvidence {
  /** True once the bolt has been given a window. */
  readonly hasClosed: boolean;
  /** A window closes after this time, or after this number of tuples. With neither, each tuple closes one. */
  readonly slideMs?: number | null;
  readonly slideCount?: number | null;
  readonly lengthMs?: number | null;
  readonly lengthCount?: number | null;
  readonly lagMs: number;
  /** Until the first window closes: the number of waiting tuples. */
  readonly held?: number;
  /** The earliest timestamp of the first tuples. */
  readonly earliestMs?: number | null;
  /** Only in a local Java run. */
  readonly overtaken?: OvertakenTuples | null;
  /** True if a silent input holds the watermark back only until it counts as idle. */
  readonly skipsIdleInputs?: boolean;
  /** Empty unless the windows are in event time. */
  readonly inputs: readonly WindowInput[];
}

export interface WindowInput {
  readonly componentId: string;
  readonly streamId: string;
  /** The highest timestamp, or null if no tuple has arrived. */
  readonly latestMs: number | null;
  /** For how long that has not changed. */
  readonly stillSecs: number;
}

/** Reads the field `evidence` of an executor's statistics. */
export function parseEvidence(stats: { readonly evidence?: string | undefined } | undefined): TaskEvidence[] {
  return JSON.parse(stats?.evidence ?? "[]") as TaskEvidence[];
}

/** The tuples that a window has dropped although they were in order within their partition. */
interface OvertakenTuples {
  readonly count: number;
  /** For the one that was furthest behind: by how much, its partition, and that of the stream's latest timestamp. */
  readonly behindMs: number;
  readonly partition: string;
  readonly leader: string;
}
