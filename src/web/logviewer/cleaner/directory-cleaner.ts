/**
 * Deletes the oldest files from oversized folders, except files in use. Source: DirectoryCleaner of Storm 2.8. Unlike
 * Storm, it deletes only rotated logs of a running worker, because other files may belong to the user.
 */
import { getErrorMessage } from "../../../platform/base/index.ts";
import type { FileSystem, Runtime } from "../../../runtime/index.ts";
import { type Entry, listEntries, type WorkerFolder } from "./worker-folders.ts";

export interface DeletionTotals {
  readonly files: number;
  readonly bytes: number;
}

export interface Quota {
  readonly bytes: number;
  /** Names the folder in Storm's warning. */
  readonly of: string;
  readonly canDelete: (folder: WorkerFolder, entry: Entry) => boolean;
}

/** How many files one round of deletion considers, and the maximum rounds. Source: Storm's PQ_SIZE and MAX_ROUNDS. */
const roundFiles = 1024;
const roundsMax = 512;
/** Files that a worker has open, or that describe it. */
const active = /\.(?:log|err|out|current|yaml|pid|metrics)$/;
const meta = /\.(?:yaml|pid)$/;
const rolled = /\.log\.(?:\w+\.)*\d+(?:\.\w+)?$/;

/** Whether a file may be deleted to enforce the per-worker size limit. */
export function canDeleteForWorkerLimit(isAlive: boolean, { name, kind }: Entry): boolean {
  return !active.test(name) && (!isAlive || (kind === "file" && rolled.test(name)));
}

/** Whether a file may be deleted to enforce the total size limit. */
export function canDeleteForTotalLimit(isAlive: boolean, entry: Entry): boolean {
  return isAlive ? canDeleteForWorkerLimit(true, entry) : !meta.test(entry.name);
}

/** Deletes the oldest files while the folders are too large. */
export async function deleteOldest(
  { fs, log }: Runtime,
  stopped: AbortSignal,
  folders: readonly WorkerFolder[],
  quota: Quota,
): Promise<DeletionTotals> {
  let excess = -quota.bytes;
  for (const { path } of folders) for (const { size } of await listEntries(fs, path)) excess += size;
  const kept = new Set<string>();
  let files = 0;
  let bytes = 0;
  for (let round = 0; excess > 0 && !stopped.aborted; round++) {
    const oldest = await listOldest(fs, folders, quota, kept);
    if (oldest.length === 0 || round === roundsMax) {
      log.warn(
        `No more files eligible to be deleted this round, but ${quota.of} quota by ${(excess / 1024 / 1024).toFixed(3)} MB`,
      );
      break;
    }
    for (const entry of oldest) {
      if (excess <= 0 || stopped.aborted) break;
      if (await tryRemove(fs, log, entry)) {
        files++;
        bytes += entry.size;
        excess -= entry.size;
      } else kept.add(entry.path);
    }
  }
  return { files, bytes };
}

/** Returns the oldest files, at most `roundFiles` of them. */
async function listOldest(
  fs: FileSystem,
  folders: readonly WorkerFolder[],
  { canDelete }: Quota,
  kept: ReadonlySet<string>,
): Promise<Entry[]> {
  let found: Entry[] = [];
  for (const folder of folders) {
    for (const entry of await listEntries(fs, folder.path)) {
      if (kept.has(entry.path) || !canDelete(folder, entry)) continue;
      found.push(entry);
      if (found.length === 2 * roundFiles) found = found.sort(byAge).slice(0, roundFiles);
    }
  }
  return found.sort(byAge).slice(0, roundFiles);
}

/** Deletes a file. Returns false if it was modified since it was listed, or cannot be deleted. */
async function tryRemove(fs: FileSystem, log: Runtime["log"], { path, size, modifiedMs }: Entry): Promise<boolean> {
  try {
    const now = await fs.stat(path);
    if (now?.modifiedMs !== modifiedMs || (await fs.realPath(path)) !== path) return false;
    await fs.remove(path);
    log.info(`Delete file: ${path}, size: ${size}, lastModified: ${Math.floor(modifiedMs)}`);
    return true;
  } catch (error) {
    log.warn(`Could not delete ${path}: ${getErrorMessage(error)}`);
    return false;
  }
}

function byAge(a: Entry, b: Entry): number {
  return a.modifiedMs - b.modifiedMs || (a.path < b.path ? -1 : 1);
}
