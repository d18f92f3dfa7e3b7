/** Finds the submission of each student on a class list. This code is pure. */
import { defineError, escapeControls, exitCodes, pluralize } from "../../../platform/base/index.ts";
import type { Text } from "../../../platform/i18n/index.ts";
import type { Submission } from "./submission-names.ts";

export interface RosterEntry {
  readonly number: string;
  /** The student's name, or "" if the roster has no names. */
  readonly name: string;
  /** The student's id on the course site, which Canvas and Moodle put into the names of files. It may be empty. */
  readonly siteId: string;
}

/** A submission has no parts if the student has handed in nothing. */
export interface ListedSubmission extends Submission {
  readonly rosterEntry?: RosterEntry | null;
}

const namesShown = 3;

/** Returns the count and the first students, so that a teacher can recognize a list. */
export function describeStudents(students: readonly Pick<RosterEntry, "number" | "name">[]): Text {
  const first = students.slice(0, namesShown).map(({ number, name }) => escapeControls(`${number} ${name}`.trim()));
  const names = [...first, ...(students.length > namesShown ? ["…"] : [])].join(", ");
  return {
    en: `${pluralize(students.length, "student")}${names && ` (${names})`}`,
    zh: `${students.length} 名学生${names && `（${names}）`}`,
  };
}

/** Returns one submission for each roster entry, in roster order, followed by the submissions that match no entry. */
export function applyRoster(roster: readonly RosterEntry[], submissions: readonly Submission[]): ListedSubmission[] {
  const groups = Map.groupBy(submissions, ({ student }) => findEntry(roster, student));
  const listed = roster.map((rosterEntry) => {
    const own = groups.get(rosterEntry) ?? [];
    return { student: own[0]?.student ?? rosterEntry.number, parts: own.flatMap(({ parts }) => parts), rosterEntry };
  });
  return [...listed, ...(groups.get(null) ?? []).map((submission) => ({ ...submission, rosterEntry: null }))];
}

export const rosterError = defineError({
  code: "SL-GRADE-ROSTER",
  meaning: { en: "The class list cannot be read.", zh: "无法读取学生名单。" },
  hint: {
    en: 'save the list as .xlsx or CSV, with the column headers "number" and "name" and one row per student',
    zh: "把名单另存为 .xlsx 或 CSV：表头是“学号”和“姓名”，每名学生一行",
  },
  exitCode: exitCodes.usage,
  describe: (path: string, why: Text, hint?: Text) => ({
    what: { en: `${path} cannot be used as a class list`, zh: `无法把 ${path} 用作学生名单` },
    why,
    ...(hint && { hint }),
  }),
});

/**
 * Finds the roster entry that a submission's file name refers to. If it contains both a known number and a known name,
 * they must agree, so that a mistyped number cannot give one student another's points.
 */
function findEntry(roster: readonly RosterEntry[], submission: string): RosterEntry | null {
  const words = listWords(submission);
  const byName = roster.filter(({ name }) => {
    const parts = listWords(name);
    return parts.length > 0 && (words.includes(parts.join("")) || parts.every((part) => words.includes(part)));
  });
  const nameWords = byName.flatMap(({ name }) => [...listWords(name), listWords(name).join("")]);
  const rest = words.filter((word) => !nameWords.includes(word));
  // A short number could be that of a lab, a group or a version, so it counts only if the file name has no other words.
  const byNumber = roster.filter(
    ({ number, siteId }) =>
      hasDistinctiveId(words, number) ||
      isId(rest, number) ||
      (isDistinctive(siteId) && hasDistinctiveId(words, siteId)) ||
      (byName.length > 0 && isId(rest, siteId)),
  );
  const hasBoth = byNumber.length > 0 && byName.length > 0;
  const found = hasBoth ? byNumber.filter((entry) => byName.includes(entry)) : [...byNumber, ...byName];
  return found.length === 1 ? (found[0] ?? null) : null;
}

/** Whether a text is unlikely to be in a file name by chance: it has at least four characters, and isn't a year. */
export function isDistinctive(text: string): boolean {
  return text.length >= 4 && !/^20\d\d$/.test(text);
}

function hasDistinctiveId(words: readonly string[], id: string): boolean {
  const { length } = listWords(id);
  return words.map((_, at) => words.slice(at, at + length)).some((run) => isDistinctive(run.join("")) && isId(run, id));
}

/** Ignores leading zeros, because spreadsheets drop them. */
function isId(words: readonly string[], id: string): boolean {
  const format = (parts: readonly string[]): string => parts.map((part) => part.replace(/^0+(?=\d)/, "")).join(" ");
  return words.length > 0 && format(words) === format(listWords(id));
}

/** Splits a text into lowercase words and numbers. */
function listWords(text: string): string[] {
  const normalized = text.normalize("NFKC").toLowerCase();
  return normalized.match(/\d+|\p{L}+/gu) ?? [];
}
