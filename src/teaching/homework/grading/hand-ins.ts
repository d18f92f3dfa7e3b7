/** Selects the version to grade among those that a class has received from a student. */
import { join } from "../../../platform/base/paths.ts";
import type { FileSystem } from "../../../runtime/index.ts";
import { type FileTree, readLimitedFile, readZip } from "../file-tree.ts";
import { hashChanges } from "./identical-changes.ts";
import type { ListedSubmission } from "./roster.ts";
import type { SubmissionPart } from "./submission-names.ts";

/** `parts` has the latest version, if there is one. Each version is a zip. */
export interface HandIn extends ListedSubmission {
  /** Newest first. */
  readonly earlier: readonly SubmissionPart[];
}

/**
 * Returns the latest version whose code differs from the starter's, or else the latest.
 * Resetting or restarting a lab hands in the starter, which must not replace a finished answer.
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
