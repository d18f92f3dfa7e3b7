/** Savepoints: the tasks' side, what they and the command tell each other, and the file. The command's side is in `submit`. */
export { openSavepointFile, type SavepointFile, writeSavepointFile } from "./file.ts";
export {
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
