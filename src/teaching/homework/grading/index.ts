/**
 * Marks the submissions for a lab: runs each in a sandbox on hidden inputs, and writes a table and a
 * page for each student.
 */

export { describeAttempts, listMarks } from "./attempts.ts";
export {
  getPoints,
  getStatus,
  getSummary,
  groupByCause,
  hasPassedInVain,
  listIdenticalGroups,
  type Status,
} from "./grade.ts";
export { identicalHeading } from "./grade-pages.ts";
export { type GradeResult, gradeSubmissions } from "./grade-submissions.ts";
export { describeStudents } from "./roster.ts";
export { readRoster } from "./roster-file.ts";
export { describeIsolation } from "./sandbox.ts";
