/** Reads a roster from a file, for `grade` and `class serve`. */

import type { FileSystem } from "../../../runtime/index.ts";
import { parseRoster } from "./parse-roster.ts";
import { type RosterEntry, rosterError } from "./roster.ts";

/** Reads and parses a roster file. `isNumber` restricts the student numbers. Throws SL-GRADE-ROSTER. */
export async function readRoster(
  fs: FileSystem,
  path: string,
  isNumber?: (text: string) => boolean,
): Promise<RosterEntry[]> {
  if ((await fs.stat(path))?.kind !== "file")
    throw rosterError(path, { en: "there is no such file", zh: "没有这个文件" });
  return parseRoster(path, await fs.readFile(path), isNumber);
}
