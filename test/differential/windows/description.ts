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
  /** If true, the field `nested` is null. Otherwise it is the map `{ id: key }`. */
  readonly isFlat?: boolean;
}

export interface EventTime {
  readonly lagMs: number;
  readonly hasLateStream: boolean;
  /** The bolt's own watermark interval (`withWatermarkInterval`), as a multiple of the topology's interval. */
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
  /** The index of a row. The last bolt fails every result that contains this row. */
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
  /** The values of the tuples that the bolt emitted, in order. */
  readonly results: readonly (readonly EncodedValue[])[];
  /** The names of the results' fields, or empty if there is no result. */
  readonly fields: readonly string[];
  /**
   * The rows on the late tuple stream. `isTuple` is true if a row arrived as a Tuple object, not as a list of values.
   */
  readonly late: readonly { readonly row: string; readonly isTuple: boolean }[];
  readonly acked: readonly string[];
  readonly failed: readonly string[];
}

/** Returns an input's fields. The last field is unique to this input, and repeats the row's name. */
export function listFields(input: string): readonly string[] {
  return ["name", "time", "key", "nested", input];
}

export function getRowName({ input }: Row, index: number): string {
  return `${input}${index}`;
}

export function getFailedName({ rows, failedRow }: WindowsDescription): string | undefined {
  return rows.map(getRowName)[failedRow ?? -1];
}
