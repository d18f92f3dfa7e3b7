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
/** A shorter number among other words could be that of a lab, a course, a photo or a date. */
const longIdLengthMin = 5;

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
  const groups = Map.groupBy(submissions, (submission) => findEntry(roster, submission));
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
function findEntry(roster: readonly RosterEntry[], { student, parts }: Submission): RosterEntry | null {
  // Browsers and file managers add "(2)" to the name of a copy.
  const words = listWords(student.normalize("NFKC").replaceAll(/\(\d\d?\)/g, " "));
  const runs = new Set(
    words.flatMap((_, from) => words.slice(from).map((_, at) => words.slice(from, from + at + 1).join(""))),
  );
  const byName = roster.filter(({ name }) => listSpellings(name).some((spelling) => runs.has(spelling)));
  const rest = words.filter((word) => !byName.some(({ name }) => joinWords(name).includes(word)));
  // Only a course site's own file names end with its id. A short one may be a row counter, so it needs the name too.
  const writtenId = parts.every(({ entry, name }) => entry !== name) ? words.slice(-1) : [];
  const byNumber = roster.filter(
    (entry) =>
      hasLongId(words, entry.number) ||
      hasLongId(words, entry.siteId) ||
      isId(rest, entry.number) ||
      (isId(writtenId, entry.siteId) && (isDistinctive(entry.siteId) || byName.includes(entry))),
  );
  const mentioned = listMentioned(roster, byName, words);
  const found =
    byNumber.length === 0 ? byName : byNumber.filter((entry) => mentioned.length === 0 || mentioned.includes(entry));
  return found.length === 1 ? (found[0] ?? null) : null;
}

/** Returns a name without its spaces, beginning at each of its words, because the family name may be first or last. */
function listSpellings(name: string): string[] {
  const words = listWords(name);
  return words.map((_, at) => [...words.slice(at), ...words.slice(0, at)].join(""));
}

/** Adds the Chinese names that are part of a longer word, and drops the names that are only part of another one. */
function listMentioned(
  roster: readonly RosterEntry[],
  byName: readonly RosterEntry[],
  words: readonly string[],
): RosterEntry[] {
  const isInWord = (name: string) => /^\p{sc=Han}{2,}$/u.test(name) && words.some((word) => word.includes(name));
  const all = roster.filter((entry) => byName.includes(entry) || isInWord(entry.name));
  const names = all.map(({ name }) => joinWords(name));
  return all.filter(({ name }) => !names.some((other) => other !== joinWords(name) && other.includes(joinWords(name))));
}

/** Whether an id is neither a row counter nor a year. */
export function isDistinctive(text: string): boolean {
  return text.length >= 4 && !/^20\d\d$/.test(text);
}

function hasLongId(words: readonly string[], id: string): boolean {
  const { length } = listWords(id);
  const isWritten = (run: readonly string[]) => run.join("").length >= longIdLengthMin && isId(run, id);
  return id.length >= longIdLengthMin && words.some((_, at) => isWritten(words.slice(at, at + length)));
}

function joinWords(text: string): string {
  return listWords(text).join("");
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
