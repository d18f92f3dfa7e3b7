/**
 * Decides when a bolt's task has received a whole round of a source: when the marker has come from every task before
 * it. It also notices lost tuples, because each marker says how many were sent. This code is pure.
 */
import { findMax, findMin } from "../../../platform/base/index.ts";
import { noRun, type Origin } from "../../topology/index.ts";
import { type Marker, type MarkerMessage, TupleCounts } from "./messages.ts";

/** What the task knows about one run of a source. */
export class RunProgress {
  readonly received = new TupleCounts();
  readonly sent = new TupleCounts();
  /** By sender: its last round, and how many of its tuples never arrived. */
  readonly senders = new Map<number, { readonly round: number; readonly missing: number }>();
  /** The markers that have arrived from some sender, by round. */
  readonly waiting = new Map<number, Marker>();
  sourceTask = 0;
  passedRound = 0;
  newestRound = 0;
  lossRound = 0;
  /** How often this task itself has lost or failed tuples. */
  ownLosses = 0;
}

export class MarkerGate {
  readonly #countSenders: (sourceTask: number) => number;
  readonly #runs = new Map<number, RunProgress>();

  constructor(countSenders: (sourceTask: number) => number) {
    this.#countSenders = countSenders;
  }

  getRun(run: number): RunProgress {
    const known = this.#runs.get(run);
    if (known !== undefined) return known;
    const progress = new RunProgress();
    this.#runs.set(run, progress);
    return progress;
  }

  addTuple([run, round]: Origin, senderTask: number): void {
    if (run === noRun) return;
    const progress = this.getRun(run);
    progress.received.add(senderTask);
    if (round > progress.newestRound) progress.newestRound = round;
  }

  /** Call it when the task fails a tuple, or gives it up. */
  noteFailure([run]: Origin): void {
    const progress = this.getRun(run);
    progress.ownLosses++;
    progress.lossRound = Math.max(progress.lossRound, progress.newestRound);
  }

  /** Returns the marker that may pass now, if any. `openRound` is the oldest round that the bolt still works on. */
  addMarker(message: MarkerMessage, senderTask: number, openRound: number): Marker | undefined {
    const { marker } = message;
    const progress = this.getRun(marker.run);
    const { senders, waiting } = progress;
    const missing = message.sent - progress.received.get(senderTask);
    progress.sourceTask = marker.taskId;
    progress.newestRound = Math.max(progress.newestRound, message.newestRound);
    const hasLost = missing !== (senders.get(senderTask)?.missing ?? 0);
    progress.lossRound = Math.max(progress.lossRound, message.lossRound, hasLost ? progress.newestRound : 0);
    if (hasLost) progress.ownLosses++;
    senders.set(senderTask, { round: marker.round, missing });
    if (marker.round > progress.passedRound) waiting.set(marker.round, marker);
    if (senders.size < this.#countSenders(marker.taskId)) return undefined;
    const lastRound = findMin(Array.from(senders.values(), ({ round }) => round).concat(openRound - 1));
    const complete = [...waiting.keys()].filter((round) => round <= lastRound);
    const passing = waiting.get(findMax(complete));
    if (passing === undefined) return undefined;
    for (const round of complete) waiting.delete(round);
    progress.passedRound = passing.round;
    for (const [run, other] of this.#runs)
      if (other !== progress && other.sourceTask === marker.taskId) this.#runs.delete(run);
    return passing;
  }
}
