/**
 * Runs a class over a whole term. Students sign in on any computer and get their work back, and the teacher sees
 * everybody's progress on a board.
 */

export { resetPin } from "./accounts.ts";
export {
  type Board,
  type BoardLab,
  type BoardOrder,
  type BoardRow,
  buildBoard,
  findBusiestLab,
  type StepState,
} from "./board.ts";
export { createCheckpointSaver, readLastStarter } from "./checkpoints.ts";
export { ClassStore, type Removal } from "./class-store.ts";
export { encodeTable, formatResultsCsv, formatStepsCsv } from "./csv.ts";
export { type Delivery, listUnsentLabs } from "./delivery.ts";
export {
  type DeliveryStatus,
  deliveryMessages,
  describeDelivery,
  describeReceipt,
  describeSignedOut,
  describeVersions,
  formatStudent,
} from "./delivery-text.ts";
export { exportWork } from "./export-work.ts";
export { classLabError, formatFingerprint, type LabOffer } from "./handout.ts";
export { getHistory, listHandIns } from "./history.ts";
export { derivePinProof, findByNumber, isStudentNumber, pinLengthMin } from "./identity.ts";
export { type JoinResult, joinClass, type Lookup, lookUpStudent } from "./join.ts";
export { type ClassAddress, parseClassAddress, toJoinCode } from "./join-code.ts";
export { type Mark, readMarks, saveMarks } from "./marks.ts";
export { ClassMember } from "./member.ts";
export { type ClassFault, classFaults, type NewNote, type Note, noteLength, type SentNote } from "./note.ts";
export { listClasses, openJoinedClass, openServedClass, readBoardLabs } from "./open-class.ts";
export { manyClaims } from "./quotas.ts";
export { type RestoredLab, restoreVersion, type Starter } from "./restore.ts";
export { type ClassAccess, forgetClasses, serveClass } from "./server.ts";
export {
  type Computer,
  findCurrentStudent,
  getProfileFolder,
  readSession,
  readSyncState,
  type Session,
} from "./session.ts";
export type { SharedProblem } from "./shared-event.ts";
export { readSources } from "./source-files.ts";
export { isSourcePath } from "./source-paths.ts";
export { createEmptyStudent, type Student } from "./student.ts";
