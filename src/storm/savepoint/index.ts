/** Savepoints: the tasks' side, what they and the command tell each other, and the file. `src/storm/submit/savepoint` is the command's side. */
export { openSavepointFile, type SavepointFile, type SavepointHeader, writeSavepointFile } from "./file.ts";
export {
  formatEntries,
  getPendingPath,
  getReportsPath,
  getRequestPath,
  getRestorePath,
  getTopologyPath,
  isSavepointBlob,
  parseEntries,
  type RestorePlan,
  type SavepointRequest,
  type Section,
  type StoredSection,
  type TaskReport,
  takesPart,
  toBlobKey,
} from "./protocol.ts";
export { TaskAgent } from "./task-agent.ts";
