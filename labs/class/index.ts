/** Lets students share their progress in the labs with their class, and shows the teacher a board of it. */
export {
  type Board,
  type BoardLab,
  type BoardOrder,
  type BoardRow,
  boardOf,
  busiestLab,
  type StepState,
} from "./board.ts";
export { ClassBook, type NewNote } from "./class-book.ts";
export { joinWord, meetingOf } from "./join-word.ts";
export { ClassMember, type MemberPlace } from "./member.ts";
export { type ClassFault, classFaults, type Note, noteLength, type ToldNote } from "./note.ts";
export { openJoinedClass, openServedClass, readBoardLabs } from "./open-class.ts";
export { forgetClasses, serveClass } from "./server.ts";
export { type Student, studentAlone } from "./student.ts";
export { classTable, resultsTable } from "./table.ts";
