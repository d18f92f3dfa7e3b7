/** A lightweight entry point for commands that need only the state helpers, so that they start quickly. */
export type { Conf } from "./config.ts";
export { type Consent, describeMemoryLoss, requireConsent } from "./consent.ts";
export { topologyHostKey } from "./data-host.ts";
export {
  clearLastingErrors,
  keepServiceError,
  type LastingRecords,
  lastingProblemCode,
  markStateReset,
  readLastingRecords,
} from "./lasting-errors.ts";
export type { Loss } from "./loss-store.ts";
export { describeLoss, lossCodes } from "./loss-texts.ts";
export { savepointKeys } from "./savepoint-parts.ts";
export {
  describeMissingFile,
  findAwaitedFiles,
  formatRecoveryOptions,
  formatSqliteFile,
  isFileOfTopology,
  isHostAway,
  listAllSqliteFiles,
  markSqliteFileLost,
  type SqliteFileRecord,
} from "./sqlite-files.ts";
export { adviseStall, describeStall, parseStall } from "./stalls.ts";
export { getStateKind, isInMemory, stateKeys } from "./state-generation.ts";
export type { TransactionalState } from "./transactional-state.ts";
