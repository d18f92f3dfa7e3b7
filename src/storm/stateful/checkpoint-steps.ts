/** The three phases of a checkpoint, and how to resume after a failure. Source: CheckPointState of Storm 2.8. */

/** The actions that a marker can ask of the bolts. */
export type CheckpointAction = "PREPARE" | "COMMIT" | "ROLLBACK" | "INITSTATE";

/** The progress of the checkpoint `txid`. It is stored, and outlives the spout. */
export interface CheckpointStep {
  readonly txid: number;
  readonly phase: "PREPARING" | "COMMITTING" | "COMMITTED";
}

/** The step before the first checkpoint. */
export const firstStep: CheckpointStep = { txid: -1, phase: "COMMITTED" };

/** `isRecovering` is true after a failure, and when the spout has just started. */
export function getAction({ phase }: CheckpointStep, isRecovering: boolean): CheckpointAction {
  if (phase === "COMMITTING") return "COMMIT";
  if (phase === "PREPARING") return isRecovering ? "ROLLBACK" : "PREPARE";
  return isRecovering ? "INITSTATE" : "PREPARE";
}

/** Returns the step that follows once all bolts have completed the given step. */
export function stepAfter({ txid, phase }: CheckpointStep, isRecovering: boolean): CheckpointStep {
  if (phase === "COMMITTING") return { txid, phase: "COMMITTED" };
  if (phase === "PREPARING")
    return isRecovering ? { txid: txid - 1, phase: "COMMITTED" } : { txid, phase: "COMMITTING" };
  return isRecovering ? { txid, phase } : { txid: txid + 1, phase: "PREPARING" };
}
