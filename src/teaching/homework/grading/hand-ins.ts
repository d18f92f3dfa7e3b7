/** Selects the versions to grade among those that a class has received from a student. */
import { join } from "../../../platform/base/paths.ts";
import type { FileSystem } from "../../../runtime/index.ts";
import { type FileTree, readLimitedFile, readZip } from "../file-tree.ts";
import type { Grade, ReceivedVersion } from "./grade.ts";
import { hashChanges } from "./identical-changes.ts";
import type { ListedSubmission, RosterEntry } from "./roster.ts";
import type { Submission } from "./submission-names.ts";

/** A student's history in a class. Each list is newest first. */
export interface HandIn extends Required<Pick<Grade, "hasPassed" | "lateMs">> {
  readonly rosterEntry: RosterEntry;
  readonly versions: readonly ReceivedVersion[];
  /** The versions that passed the highest step. */
  readonly furthest: readonly ReceivedVersion[];
  /** The starters that the student was given. The teacher may have changed the lab's since. */
  readonly starters: readonly ReceivedVersion[];
}

/** A row of the table, before it is graded. */
export interface Row extends ListedSubmission, Pick<Grade, "hasPassed" | "lateMs"> {
  /** The versions of which the best counts. Absent for a submission from a folder. */
  readonly candidates?: readonly ReceivedVersion[];
}

/**
 * Selects the last version whose code differs from the starter's, and those that got furthest. A student who resets a
 * lab uploads the starter again, and must not lose their answer that way.
 */
export async function selectVersions(fs: FileSystem, folder: string, starter: FileTree, handIn: HandIn): Promise<Row> {
  const { versions, furthest, starters, ...rest } = handIn;
  // Best effort: an unreadable version is selected, and its row then says what is wrong.
  const read = ({ entry }: ReceivedVersion) =>
    readLimitedFile(fs, join(folder, entry))
      .then((zip) => readZip(zip, entry))
      .catch(() => null);
  const given = new Map(starter);
  for (const each of starters)
    for (const [path, bytes] of (await read(each)) ?? []) given.set(`${each.digest}/${path}`, bytes);
  let last = versions.slice(0, 1);
  for (const version of versions) {
    const files = await read(version);
    if (files !== null && hashChanges(given, files) === null) continue;
    last = [version];
    break;
  }
  const candidates = [...last, ...furthest.filter(({ program }) => program !== last[0]?.program)];
  const student = rest.rosterEntry.number;
  return { ...rest, student, given, candidates, parts: last.map((each) => toPart(student, each)) };
}

/** Returns what can be graded for a row, in the order in which to try it. */
export function listCandidates(row: Row): (Submission & { readonly version?: ReceivedVersion })[] {
  return row.candidates?.map((version) => ({ ...row, version, parts: [toPart(row.student, version)] })) ?? [row];
}

function toPart(student: string, { entry }: ReceivedVersion) {
  return { entry, name: `${student}.zip` };
}
