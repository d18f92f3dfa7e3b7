/** Exports the task side of savepoints, their protocol and their file format. The command side is in `submit`. */

export { savepointFileError, savepointRestoreError } from "./errors.ts";
export { openSavepointFile, type SavepointFile, writeSavepointFile } from "./file.ts";
export {
  chooseTaskOfKey,
  formatEntries,
  getPendingPath,
  getReportsPath,
  getRequestPath,
  getRestorePath,
  getTopologyPath,
  getUnfinishedPath,
  hasState,
  isSavepointBlob,
  parseEntries,
  parsePosition,
  type RestorePlan,
  type SavepointRequest,
  type Section,
  type StoredSection,
  type TaskReport,
  takesPart,
  toBlobKey,
  toBlobPrefix,
} from "./protocol.ts";
export { TaskAgent } from "./task-agent.ts";
