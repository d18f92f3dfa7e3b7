/**
 * Receives the topology that a program submits. When storm-lab has loaded the program,
 * to submit it or to run it locally or on a worker, storm-lab takes the topology.
 * When the program was started by itself, nobody does, and it submits the topology itself.
 */
import type { ConfLike, StormTopology } from "../../topology/index.ts";

export interface Submission {
  readonly name: string;
  readonly conf: ConfLike | null;
  readonly topology: StormTopology;
  /** True for Storm's `submitTopologyWithProgressBar`. */
  readonly progressBar: boolean;
}

/** The program waits for the promise. One that never settles stops the program there. */
export type SubmissionReceiver = (submission: Submission) => Promise<void>;

let receiver: SubmissionReceiver | null = null;
let receivesLocalRuns = false;

/** Stays in force as long as the process, since a late call must not really submit. */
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
