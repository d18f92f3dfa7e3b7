/**
 * Exports the code that lists a topology's states and checks them against their sources' positions
 * (docs/design/state.md).
 */
export { needsReleasedTuples } from "../windowing/window-change.ts";
export { readWindowShape } from "../windowing/window-conf.ts";
export {
  findResizedWindows,
  findUnfitRecords,
  findWindowsWithNewSpout,
  fitsInputs,
  isResized,
  listWindowInputs,
  type RecordHeader,
} from "../windowing/window-records.ts";
export {
  compareIdentities,
  isRenamed,
  parseIdentity,
  ranInMemory,
  type StateIdentity,
} from "./compare.ts";
export { inheritStateConf } from "./inherit.ts";
export { clearMarks, forgetLoss, hasMarks, MemorySnapshot, wasLost } from "./memory-snapshot.ts";
export { explainMismatch } from "./mismatch-error.ts";
export { formatDatabase, homeVariable, resolveHome, toSqliteFileKey } from "./state-address.ts";
export {
  getStreamName,
  hasStoredPosition,
  listIdentityFolders,
  listSources,
  listSpoutsWithoutPosition,
  listStates,
  type Source,
  type StateSpec,
} from "./state-spec.ts";
