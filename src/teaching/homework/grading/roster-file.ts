/** Reads a roster from a file, for `grade` and `class serve`. */

import type { FileSystem } from "../../../runtime/index.ts";
import { parseRoster } from "./parse-roster.ts";
import { type RosterEntry, rosterError } from "./roster.ts";
import { readRosterRows, requireRosterSize } from "./roster-table.ts";

/** Reads and parses a roster file. `isNumber` restricts the student numbers. Throws SL-GRADE-ROSTER. */
export async function readRoster(
  fs: FileSystem,
  path: string,
  isNumber?: (text: string) => boolean,
): Promise<RosterEntry[]> {
  const stat = await fs.stat(path);
  if (stat?.kind !== "file") throw rosterError(path, { en: "the file does not exist", zh: "文件不存在" });
  requireRosterSize(path, stat.size);
  return parseRoster(path, await readRosterRows(path, await fs.readFile(path)), isNumber);
}
