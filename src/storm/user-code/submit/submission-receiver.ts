/**
 * Intercepts the topologies that a program submits when storm-lab has loaded it for a submission, a local run or a
 * worker. A program that is run directly has no receiver, and submits the topology itself.
 */
import type { ConfLike, StormTopology } from "../../topology/index.ts";

export interface Submission {
  readonly name: string;
  readonly conf: ConfLike | null;
  readonly topology: StormTopology;
  /** True for Storm's `submitTopologyWithProgressBar`. */
  readonly progressBar: boolean;
}

/** The program awaits the returned promise, so a promise that never settles suspends it. */
export type SubmissionReceiver = (submission: Submission) => Promise<void>;

let receiver: SubmissionReceiver | null = null;
let receivesLocalRuns = false;

/** The receiver is never removed, so that a late call cannot submit to a real cluster. */
export function receiveSubmissions(next: SubmissionReceiver): void {
  receiver = next;
}

export function getSubmissionReceiver(): SubmissionReceiver | null {
  return receiver;
}

/** From now on, a LocalCluster of this process runs nothing, and gives its topology to the receiver. */
export function receiveLocalSubmissions(): void {
  receivesLocalRuns = true;
}

export function getLocalSubmissionReceiver(): SubmissionReceiver | null {
  return receivesLocalRuns ? receiver : null;
}
