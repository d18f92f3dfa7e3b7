/**
 * Describes a topology of plain spouts and bolts, whose acks, fails and anchors follow scripts.
 * Each component declares the streams `default`, `side` and `direct`; the last one is direct.
 * Each stream has the fields `id`, `rows`, `turn` and `key`.
 *
 * - `id` is the tuple's path from its row, such as `s0.2/b1.0`.
 * - `rows` names the rows to whose trees the tuple belongs, with spaces between them.
 * - `turn` is the number of its row. It chooses a bolt's script, so a script does not depend on which
 *   task gets the tuple.
 * - `key` is the row's value.
 */
import type { EncodedValue } from "../values.ts";

export const streamIds = ["default", "side", "direct"] as const;
export const fieldNames = ["id", "rows", "turn", "key"] as const;

export interface AcksDescription {
  /** Spout number N is called `sN`. */
  readonly spouts: readonly SpoutDescription[];
  /** Bolt number N is called `bN`. It reads only spouts and earlier bolts. */
  readonly bolts: readonly BoltDescription[];
  readonly ackers: 0 | 1;
  /**
   * The number of workers on storm-lab. Apache Storm uses one worker for Java components and two for TypeScript
   * components. The results must not depend on this number.
   */
  readonly workers: number;
}

/** A spout has one task. */
export interface SpoutDescription {
  readonly rows: readonly Row[];
}

export interface Row extends Target {
  readonly key: EncodedValue;
  /** `given` emits the row with a message id, `null` passes null as the id, and `none` omits the argument. */
  readonly messageId: "given" | "null" | "none";
  /** `nextTuple` waits this long before it emits the row. Default: it does not wait. */
  readonly pauseMs?: number;
}

export interface Target {
  readonly stream: (typeof streamIds)[number];
  /** If set, the tuple is sent with `emitDirect` to task number `index` of `bolt`. Default: a plain `emit`. */
  readonly direct?: { readonly bolt: string; readonly index: number };
}

export interface BoltDescription {
  readonly tasks: number;
  /** `execute` waits this long before each script. Default: it does not wait. */
  readonly delayMs?: number;
  readonly inputs: readonly Input[];
  /** The bolt handles a tuple by running `scripts[turn % scripts.length]`. */
  readonly scripts: ReadonlyArray<readonly Action[]>;
}

export interface Input {
  readonly from: string;
  readonly stream: Target["stream"];
  readonly grouping: Grouping;
}

/** Depending on a tuple's `turn` field, the `custom` grouping picks no task, one task, or the same task twice. */
export type Grouping =
  | { readonly type: "shuffle" | "none" | "local-or-shuffle" | "all" | "global" | "direct" | "custom" }
  | { readonly type: "fields" | "partial-key"; readonly fields: readonly string[] };

/** The tuple that an action applies to. `previous` is the task's preceding input, and is skipped if there is none. */
export type Subject = "input" | "previous";

export type Action =
  | { readonly type: "ack" | "fail" | "reset-timeout"; readonly subject: Subject }
  | ({ readonly type: "emit"; readonly anchors: readonly Subject[] } & Target);

/** The result of a run once the topology is idle. Tuples do not time out, so a tree that is open then stays open. */
export interface AcksResult {
  /** The calls of the spouts' `ack` and `fail`, with their message ids. */
  readonly callbacks: ReadonlyArray<{ readonly type: "ack" | "fail"; readonly row: string | null }>;
  readonly executions: readonly Execution[];
  /** The ids of the tuples whose emit call threw. */
  readonly refusedEmits: readonly string[];
}

export interface Execution {
  readonly bolt: string;
  readonly taskIndex: number;
  readonly from: string;
  readonly stream: string;
  readonly id: string;
  readonly rows: string;
  readonly key: EncodedValue;
  /** The number of tuple trees that the tuple belongs to. */
  readonly roots: number;
  /** What was done with the tuple, in order. `emit` is an emit that was anchored to it and reached a task. */
  readonly history: Array<"ack" | "fail" | "emit">;
  /** Whether the bolt held the tuple, and acked, failed or anchored to it in a later `execute` call. */
  isHeld: boolean;
}
