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
    throw rosterError(path, { en: "the file does not exist", zh: "文件不存在" });
  return parseRoster(path, await fs.readFile(path), isNumber);
}
