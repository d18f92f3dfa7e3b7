/** Lets students share their progress in the labs with their class, and shows the teacher a board of it. */
export {
  type Board,
  type BoardLab,
  type BoardOrder,
  type BoardRow,
  buildBoard,
  findBusiestLab,
  type StepState,
} from "./board.ts";
export { ClassStore, type NewNote } from "./class-store.ts";
export { formatResultsCsv, formatStepsCsv } from "./csv.ts";
export { classLabError, createOffer, formatFingerprint, type LabOffer } from "./handout.ts";
export { parseClassAddress, toJoinCode } from "./join-code.ts";
export { ClassMember, type MemberContext } from "./member.ts";
export { type ClassFault, classFaults, type Note, noteLength, type SentNote } from "./note.ts";
export { openJoinedClass, openServedClass, readBoardLabs } from "./open-class.ts";
export { forgetClasses, serveClass } from "./server.ts";
export type { SharedProblem } from "./shared-event.ts";
export { createLocalStudent, type Student } from "./student.ts";
