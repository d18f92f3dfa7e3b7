/** The messages between the tasks on the paths to event-time windows. They keep their order with the tuples. */
import type { SourceReport } from "../../topology/index.ts";

/** Ends a round. Each bolt passes it on when the round's tuples have left it. */
export interface Marker extends SourceReport {
  /** Every message that the source first emitted up to this round has since been acked, or seen in a window. */
  readonly confirmedRound: number;
  /** The last `lost` message of each window's task, with the round in which it arrived. */
  readonly answers: readonly (readonly [requestId: number, round: number])[];
}

/** What one task tells another about a source. */
export interface MarkerMessage {
  readonly kind: "marker";
  readonly marker: Marker;
  /** The number of the run's tuples that the sender has sent to this task. */
  readonly sent: number;
  /** The newest round that the sender knows. Its tuples may overtake the marker. */
  readonly newestRound: number;
  /** The newest round that may have lost a tuple on its way so far. */
  readonly lossRound: number;
}

export type FlowMessage =
  | MarkerMessage
  /** A window's task may have lost tuples that it had confirmed, and asks which round the source is in. */
  | { readonly kind: "lost"; readonly requestId: number }
  | { readonly kind: "shared"; readonly content: unknown }
  | { readonly kind: "awaited"; readonly ids: readonly string[] };

export type SendMessage = (targetTask: number, message: FlowMessage) => void;

/** Counts the tuples of one run by the task that they were sent to or came from. */
export class TupleCounts {
  readonly #counts = new Map<number, number>();

  add(taskId: number): void {
    this.#counts.set(taskId, this.get(taskId) + 1);
  }

  get(taskId: number): number {
    return this.#counts.get(taskId) ?? 0;
  }
}
