/** Compares a student's source files with the starter, line by line. This code is pure. */
import { diff } from "node:util";
import { decodeDamagedText } from "../../platform/base/index.ts";

export interface FileChange {
  readonly path: string;
  readonly kind: "added" | "changed" | "deleted" | "skipped";
  /** Groups of adjacent changed lines, with context. Null means that the file cannot be printed. */
  readonly hunks: readonly (readonly DiffLine[])[] | null;
}

export interface DiffLine {
  readonly sign: "+" | "-" | " ";
  /** The line's number in the student's file, or null for a removed line. */
  readonly number: number | null;
  readonly text: string;
}

type Files = ReadonlyMap<string, Uint8Array>;

const contextLines = 3;
/** The maximum lines of a printed file (about 15 pages). It also limits the diff's memory, which can be quadratic. */
const linesMax = 1000;

/** Returns the files that differ, sorted by path. Encoding, line endings and trailing spaces are ignored. */
export function listChanges(starter: Files, current: Files): FileChange[] {
  return [...new Set([...starter.keys(), ...current.keys()])].sort().flatMap((path): FileChange[] => {
    if (!current.has(path)) return [{ path, kind: "deleted", hunks: [] }];
    const before = decodeLines(starter.get(path));
    const after = decodeLines(current.get(path));
    if (before.join("\n") === after.join("\n")) return [];
    const isPrintable = Math.max(before.length, after.length) <= linesMax && !after.some((line) => line.includes("\0"));
    return [
      { path, kind: starter.has(path) ? "changed" : "added", hunks: isPrintable ? findHunks(before, after) : null },
    ];
  });
}

function decodeLines(bytes: Uint8Array = new Uint8Array()): string[] {
  const text = decodeDamagedText(bytes).trimEnd();
  return text === "" ? [] : text.split("\n").map((line) => line.trimEnd());
}

function findHunks(before: string[], after: string[]): DiffLine[][] {
  let number = 0;
  // Node's `diff` marks removed lines with 1, and added lines with -1.
  const lines = diff(before, after).map(([operation, text]): DiffLine => {
    if (operation === 1) return { sign: "-", number: null, text };
    return { sign: operation === 0 ? " " : "+", number: ++number, text };
  });
  const hunks: DiffLine[][] = [[]];
  for (const [index, line] of lines.entries()) {
    const nearby = lines.slice(Math.max(0, index - contextLines), index + contextLines + 1);
    if (nearby.some(({ sign }) => sign !== " ")) hunks.at(-1)?.push(line);
    else hunks.push([]);
  }
  return hunks.filter((hunk) => hunk.length > 0);
}
