/** The records of a trace. Emits, executions and spout messages refer to each other. */
import type { MessageRef, TaskEvent } from "../runner.ts";

export interface Message extends MessageRef {
  /** The first emit, and then the replays. */
  readonly emits: Emit[];
}

/** An emit in the trace. In this file, `at` is always an index into the run's events. */
export interface Emit {
  readonly at: number;
  readonly event: TaskEvent & { readonly kind: "emit" };
  readonly component: string;
  /**
   * The anchors, or else the input that was being executed. Empty for a spout, and for an emit in a timer or on a tick.
   */
  readonly parents: readonly Execution[];
  /** The components that subscribe to the stream, and that the tuple has not reached. */
  unreached: readonly string[];
  /** The spout message, or null for a bolt's emit. */
  message: Message | null;
  /** Only for a spout's message: its ack or its failure. */
  response: { readonly at: number; readonly isAck: boolean } | null;
}

export interface Execution {
  readonly at: number;
  readonly event: TaskEvent & { readonly kind: "execute" };
  readonly component: string;
  readonly emit: Emit | null;
  /** The indexes of this execution's events: emits, prints, writes, and the ack or fail. */
  readonly steps: number[];
  ackedAt: number | null;
  isSettled: boolean;
  hasReturned: boolean;
  /** True if the tuple was already acked or failed when `execute` returned. */
  isSettledOnReturn: boolean;
  /** The event index of the task's next crash. */
  diedAt: number | null;
}
