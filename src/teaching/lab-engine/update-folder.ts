/** Brings a student's folder up to date with a lab that has changed, without losing any of the student's changes. */
import { type Runtime, readBytesIfExists, replaceFile } from "../../runtime/index.ts";
import { hashLabContent, installFiles, moveToBackup, readLabFiles, sourceFilePattern } from "./lab-files.ts";
import type { LabSession } from "./session.ts";

type Files = ReadonlyMap<string, Uint8Array>;

/** The paths are relative to the student's folder. */
export interface FolderUpdate {
  readonly added: readonly string[];
  /** The files that were replaced, because the student had not changed them. */
  readonly updated: readonly string[];
  /** Where the unchanged files that the lab no longer has were moved. */
  readonly removed: readonly string[];
  /** The files that stay as they are. The lab's new version of each has `newVersionSuffix`. */
  readonly kept: readonly string[];
}

/** Compilers ignore files with this suffix. */
export const newVersionSuffix = ".new";

/**
 * Compares the lab's starter with `given`, the starter that the student received, and applies the differences. If
 * `given` is unknown, every file that differs counts as the student's. Returns null if there was nothing to do.
 */
export async function updateLabFolder(
  runtime: Runtime,
  session: LabSession,
  given: Files | null,
): Promise<FolderUpdate | null> {
  const { fs } = runtime;
  const { lab, progress } = session;
  if (progress === null || (await fs.stat(progress.folder))?.kind !== "directory") return null;
  const { folder } = progress;
  const starter = await readLabFiles(runtime, lab, "starter", progress.portOffset);
  const isSameLab = progress.contentHash === (await hashLabContent(runtime, lab));
  const base = given ?? (isSameLab ? starter : new Map<string, Uint8Array>());
  const local = new Map<string, Uint8Array>();
  const gone = [...base.keys()].filter((path) => !starter.has(path) && sourceFilePattern.test(path));
  const changed = [...starter.keys()].filter((path) => !isSame(starter, base, path));
  for (const path of [...changed, ...gone]) {
    const bytes = await readBytesIfExists(fs, `${folder}/${path}`);
    if (bytes !== null) local.set(path, bytes);
  }
  // A file that the student has deleted or moved stays deleted.
  const added = changed.filter((path) => !local.has(path) && !base.has(path));
  // `given` may lack files, such as hidden ones. In an unchanged lab, a difference in those is the student's.
  const outdated = changed.filter(
    (path) => local.has(path) && !isSame(local, starter, path) && (base.has(path) || !isSameLab),
  );
  const obsolete = gone.filter((path) => local.has(path));
  const isEdited = (path: string) => !isSame(local, base, path);
  // The old and the new code need not fit together, so one edited file holds back all changes to existing code.
  const isCodeHeld = [...outdated, ...obsolete].some((path) => sourceFilePattern.test(path) && isEdited(path));
  const isKept = (path: string) => isEdited(path) || (isCodeHeld && sourceFilePattern.test(path));
  const kept = outdated.filter(isKept);
  const updated = outdated.filter((path) => !isKept(path));
  const unused = obsolete.filter((path) => !isKept(path));
  if (added.length + outdated.length + unused.length === 0) return null;

  const select = (paths: readonly string[], suffix = "") =>
    new Map([...starter].filter(([path]) => paths.includes(path)).map(([path, bytes]) => [path + suffix, bytes]));
  await session.saveCheckpoint({ kind: "replaced" });
  await installFiles(runtime, new Map([...select(added), ...select(kept, newVersionSuffix)]), folder);
  for (const [path, bytes] of select(updated)) await replaceFile(fs, `${folder}/${path}`, bytes);
  const removed: string[] = [];
  for (const path of unused) removed.push(await moveToBackup(fs, folder, path));
  // This comes last, so that an interrupted update is continued.
  await session.saveCheckpoint({ kind: "starter" }, starter);
  return { added, updated, removed, kept };
}

function isSame(a: Files, b: Files, path: string): boolean {
  const one = a.get(path);
  const other = b.get(path);
  return one !== undefined && other !== undefined && Buffer.compare(one, other) === 0;
}
