/** Brings a running topology to rest, before its workers end or for a savepoint. Nimbus and the commands share it. */
export {
  type DrainEvent,
  openSavepointContext,
  type SavepointContext,
  type SavepointProgress,
} from "./context.ts";
export { drainInactive, drainTopology, keepsProgress } from "./drain.ts";
export { interrupted } from "./errors.ts";
export { javaWindowsKey, readSavedHeaders } from "./java-windows.ts";
export { DrainLease, drainLeaseMs } from "./lease.ts";
export { discardLeftoverBlobs } from "./leftover-blobs.ts";
export { listUnsavedStates } from "./memory-states.ts";
export { oldWorkersExitMs, waitForMoves } from "./moves.ts";
export { Request } from "./request.ts";
export {
  canSave,
  describeRunning,
  listComponents,
  type Reports,
  type Running,
  requireStill,
  waitForRest,
  waitForSections,
} from "./rest.ts";
