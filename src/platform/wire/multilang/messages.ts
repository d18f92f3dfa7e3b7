/**
 * The messages between a component's process and its worker.
 * Source: Storm, "Multi-Language Protocol"; the names are those of its messages.
 */

/** The first message to the child. The child answers `{pid}`, and creates an empty file of that name in `pidDir`. */
export interface Handshake {
  readonly conf: Readonly<Record<string, unknown>>;
  readonly pidDir: string;
  readonly context: HandshakeContext;
}

/** Storm's `TopologyContext`, as the child process receives it. */
export interface HandshakeContext {
  readonly taskid: number;
  readonly componentid: string;
  readonly "task->component": Readonly<Record<string, string>>;
  /** The streams that the component emits. */
  readonly streams: readonly string[];
  readonly "stream->outputfields": Readonly<Record<string, readonly string[]>>;
  /** Stream → component that reads it → grouping. */
  readonly "stream->target->grouping": Readonly<Record<string, Readonly<Record<string, HandshakeGrouping>>>>;
  /** Component → stream that is read here → grouping. */
  readonly "source->stream->grouping": Readonly<Record<string, Readonly<Record<string, HandshakeGrouping>>>>;
  readonly "source->stream->fields": Readonly<Record<string, Readonly<Record<string, readonly string[]>>>>;
}

export interface HandshakeGrouping {
  /** The grouping's name in Storm's Thrift, in capitals, such as `SHUFFLE`. */
  readonly type: string;
  /** The field names of a `FIELDS` grouping. */
  readonly fields?: readonly string[];
}

/**
 * A command to a spout. `ack` and `fail` carry the `id` exactly as it was emitted.
 * The spout answers each command with `sync`.
 */
export interface SpoutCommand {
  readonly command: "next" | "activate" | "deactivate" | "ack" | "fail";
  readonly id: unknown;
}

/** A tuple for a bolt. */
export interface TupleMessage {
  /** The child returns this id in `ack`, `fail` and `anchors`. */
  readonly id: string;
  readonly comp: string | null;
  readonly stream: string;
  /** The source task; −1 for tuples of the system. */
  readonly task: number;
  readonly tuple: readonly unknown[];
}

/** Tuples on this stream come from no component. The child answers `sync` to show that it is alive. */
export const heartbeatStream = "__heartbeat";

/** A message from the child. Absent fields have their defaults; further fields are ignored. */
export interface ChildMessage {
  readonly command: "emit" | "ack" | "fail" | "sync" | "log" | "error" | "metrics";
  readonly id?: unknown;
  readonly tuple?: readonly unknown[];
  /** The stream to emit to. Default: `default`. */
  readonly stream?: string;
  /** The target task of a direct emit; 0 or absent: the emit is not direct. */
  readonly task?: number;
  readonly anchors?: readonly string[] | string;
  /** Whether the worker answers an emit with a list of task ids. Default true; a direct emit gets no response. */
  readonly need_task_ids?: boolean;
  readonly msg?: unknown;
  /** The level of a log message: an index of `logLevels`. Default 2. */
  readonly level?: number;
  /** The name of a metric. */
  readonly name?: string;
  readonly params?: unknown;
}

/** The index is Storm's number of the level. */
export const logLevels = ["trace", "debug", "info", "warn", "error"] as const;
