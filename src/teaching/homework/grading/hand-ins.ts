/** Selects the version to grade among those that a class has received from a student. */
import { join } from "../../../platform/base/paths.ts";
import type { FileSystem } from "../../../runtime/index.ts";
import { type FileTree, readLimitedFile, readZip } from "../file-tree.ts";
import { hashChanges } from "./identical-changes.ts";
import type { ListedSubmission } from "./roster.ts";
import type { SubmissionPart } from "./submission-names.ts";

/** A student's uploads to the class, each a zip. `parts` contains the latest upload, if there is one. */
export interface HandIn extends ListedSubmission {
  /** The earlier uploads, newest first. */
  readonly earlier: readonly SubmissionPart[];
}

/**
 * Returns the latest version whose code differs from the starter's, or else the latest. A student who resets a finished
 * lab uploads the starter again, and must not lose their answer that way.
 */
export async function selectVersion(
  fs: FileSystem,
  folder: string,
  starter: FileTree,
  { earlier, ...latest }: HandIn,
): Promise<ListedSubmission> {
  for (const part of [...latest.parts, ...earlier]) {
    const read = async () => readZip(await readLimitedFile(fs, join(folder, part.entry)), part.name);
    // Best effort: an unreadable version is selected, and its row then says what is wrong.
    const files = await read().catch(() => null);
    if (files === null || hashChanges(starter, files) !== null) return { ...latest, parts: [part] };
  }
  return latest;
}
