/** Describes a topology with one windowed bolt or one JoinBolt, and its result. */
import type { EncodedValue } from "../values.ts";

export type InputName = "a" | "b" | "c";

/**
 * A window's length or slide. Only windows by event time have milliseconds, since processing time is not reproducible.
 */
export type Extent = { readonly count: number } | { readonly ms: number };

export interface Row {
  readonly input: InputName;
  /** The event time, in milliseconds. */
  readonly time: number;
  readonly key: EncodedValue;
  /** If true, the topology's watermark interval passes after this row. Otherwise no time passes before the next one. */
  readonly pause: boolean;
  /** If true, the field `nested` is null. Otherwise it is a map of `id` to the key. */
  readonly isFlat?: boolean;
}

export interface EventTime {
  readonly lagMs: number;
  readonly hasLateStream: boolean;
  /** The bolt calls `withWatermarkInterval` with this many of the topology's intervals. */
  readonly intervals?: number;
}

export interface JoinClause {
  readonly type: "join" | "leftJoin";
  readonly input: string;
  readonly field: string;
  readonly prior: string;
}

/** The first input of a join is `a`. */
export interface Join {
  readonly field: string;
  readonly clauses: readonly JoinClause[];
  readonly select: string;
  readonly outputStream: string | null;
}

export interface WindowsDescription {
  readonly inputs: readonly InputName[];
  /** SOURCE: each input is a spout. STREAM: each is a stream of one spout. */
  readonly selector: "SOURCE" | "STREAM";
  readonly length: Extent;
  /** The window's slide, or null for Storm's default. */
  readonly slide: Extent | null;
  readonly eventTime: EventTime | null;
  /** The join to run. If null, the bolt emits the names of each window's rows as one list. */
  readonly join: Join | null;
  /** The input rows, in order of arrival. Each is named by its input and its index, such as `b3`. */
  readonly rows: readonly Row[];
  /** The last bolt fails each result that holds the name of the row with this index. */
  readonly failedRow: number | null;
}

export interface SeenWindow {
  readonly rows: readonly string[];
  readonly fresh: readonly string[];
  readonly expired: readonly string[];
  readonly start: number | null;
  readonly end: number | null;
}

export interface WindowsResult {
  readonly windows: readonly SeenWindow[];
  /** The values of what the bolt has emitted, in order. */
  readonly results: readonly (readonly EncodedValue[])[];
  /** The names of the results' fields, or empty if there is no result. */
  readonly fields: readonly string[];
  /** The rows on the stream for late tuples. `isTuple`: it came as a tuple, not as its values. */
  readonly late: readonly { readonly row: string; readonly isTuple: boolean }[];
  readonly acked: readonly string[];
  readonly failed: readonly string[];
}

/** The last field has the row's name again, and no other input has that field. */
export function listFields(input: string): readonly string[] {
  return ["name", "time", "key", "nested", input];
}

export function getRowName({ input }: Row, index: number): string {
  return `${input}${index}`;
}

export function getFailedName({ rows, failedRow }: WindowsDescription): string | undefined {
  return rows.map(getRowName)[failedRow ?? -1];
}
