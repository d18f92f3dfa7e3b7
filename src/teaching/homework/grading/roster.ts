/** Reads a class list, and finds each student's submission. This code is pure. */
import { decodeText, defineError, escapeControls, exitCodes, parseCsv } from "../../../platform/base/index.ts";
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

const siteIdHead = /^(id|identifier)$/i;
/** The recognized headers of the student number column, in order of preference. */
const numberHeads = [/^学号|^(student[ _]?(number|id|no\.?)|id number|sis user id)$/i, /^number$/i, siteIdHead];
const nameHead = /姓名$|^((full|student|first|last)[ _]?)?name$|^(student|surname)$/i;

/**
 * Parses a roster. Without a header row, it must have two columns: numbers and names. `path` appears in error messages.
 * Throws SL-GRADE-ROSTER.
 */
export function parseRoster(path: string, bytes: Uint8Array): RosterEntry[] {
  const text = decodeText(bytes);
  if (text.includes("\0")) throw rosterError(path, { en: "it is not a text file", zh: "它不是文本文件" });
  const rows = parseCsv(text).map((row) => row.map((cell) => cell.trim()));
  const findNumberColumn = (row: readonly string[]) =>
    numberHeads.map((head) => row.findIndex((cell) => head.test(cell))).find((index) => index >= 0);
  // Search for the header row, because a title may precede it.
  const headsAt = rows.findIndex((row) => findNumberColumn(row) !== undefined);
  const heads = rows[headsAt] ?? ["number", "name"];
  const entries = rows
    .slice(headsAt + 1)
    .map((row) => {
      const read = (head: RegExp) => row.filter((_, index) => head.test(heads[index] ?? "")).join(" ");
      return {
        number: row[findNumberColumn(heads) ?? 0] ?? "",
        name: read(nameHead),
        siteId: /\d+$/.exec(read(siteIdHead))?.[0] ?? "",
      };
    })
    .filter(({ number }) => number !== "");
  const isPlain =
    rows.every((row) => row.length <= 2) && entries.every(({ number }) => /^[\w-]*\d[\w-]*$/.test(number));
  if (entries.length === 0 || (headsAt < 0 && !isPlain))
    throw rosterError(path, { en: "no column of student numbers was found", zh: "没有找到学号这一列" });
  const repeated = entries.find((entry) => entries.find(({ number }) => number === entry.number) !== entry);
  if (repeated === undefined) return entries;
  const number = escapeControls(repeated.number);
  throw rosterError(path, { en: `it has the number ${number} twice`, zh: `学号 ${number} 出现了两次` });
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
    en: 'save the list as CSV, with the heads "number" and "name", and one line for each student',
    zh: "把名单另存为 CSV：表头是“学号”和“姓名”，每名学生一行",
  },
  exitCode: exitCodes.usage,
  describe: (path: string, why: Text) => ({
    what: { en: `${path} cannot be used as a class list`, zh: `无法把 ${path} 用作学生名单` },
    why,
  }),
});

/**
 * Finds the roster entry that a submission's file name refers to. If it contains both a known number and a known name,
 * they must agree, so that a mistyped number cannot give one student another's points.
 */
function findEntry(roster: readonly RosterEntry[], submission: string): RosterEntry | null {
  const words = listWords(submission);
  const hasId = (id: string) => id !== "" && ` ${words.join(" ")} `.includes(` ${listWords(id).join(" ")} `);
  const byNumber = roster.filter(({ number, siteId }) => hasId(number) || hasId(siteId));
  const byName = roster.filter(({ name }) => {
    const parts = listWords(name);
    return parts.length > 0 && (words.includes(parts.join("")) || parts.every((part) => words.includes(part)));
  });
  const hasBoth = byNumber.length > 0 && byName.length > 0;
  const found = hasBoth ? byNumber.filter((entry) => byName.includes(entry)) : [...byNumber, ...byName];
  return found.length === 1 ? (found[0] ?? null) : null;
}

/** Splits a text into lowercase words and numbers. Removes leading zeros, because spreadsheets drop them. */
function listWords(text: string): string[] {
  const words =
    text
      .normalize("NFKC")
      .toLowerCase()
      .match(/\d+|\p{L}+/gu) ?? [];
  return words.map((word) => word.replace(/^0+(?=\d)/, ""));
}
