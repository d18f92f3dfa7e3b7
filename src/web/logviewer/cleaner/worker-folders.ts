/** Lists the workers' log folders and their contents. Symbolic links are ignored, because they may point elsewhere. */
import { type FileSystem, listFolderIfExists } from "../../../runtime/index.ts";

export interface Entry {
  readonly name: string;
  readonly path: string;
  readonly kind: "file" | "directory" | "other";
  /** The size in bytes, including a folder's contents. */
  readonly size: number;
  readonly modifiedMs: number;
}

export interface WorkerFolder {
  readonly path: string;
  /** The slot as `<topology id>/<port>`. */
  readonly slot: string;
}

/** The maximum depth for computing sizes. No log is nested deeper, and extreme nesting could be malicious. */
const depthMax = 16;

/** Lists the workers' log folders. `root` is the real path of a node's workers-artifacts folder. */
export async function listWorkerFolders(fs: FileSystem, root: string): Promise<WorkerFolder[]> {
  const found: WorkerFolder[] = [];
  for (const topology of await listDirectories(fs, root)) {
    for (const name of await listDirectories(fs, `${root}/${topology}`))
      if (/^\d{1,5}$/.test(name)) found.push({ path: `${root}/${topology}/${name}`, slot: `${topology}/${name}` });
  }
  return found;
}

/** Lists the entries of `folder`, which must be a real path. Skips entries that are deleted during the listing. */
export async function listEntries(fs: FileSystem, folder: string, depth = 0): Promise<Entry[]> {
  const found: Entry[] = [];
  for (const name of await listFolderIfExists(fs, folder)) {
    const path = `${folder}/${name}`;
    if ((await fs.realPath(path)) !== path) continue;
    const stat = await fs.stat(path);
    if (stat === null) continue;
    const size = stat.kind === "directory" ? await computeSize(fs, path, depth + 1) : stat.size;
    found.push({ name, path, kind: stat.kind, size, modifiedMs: stat.modifiedMs });
  }
  return found;
}

export async function computeSize(fs: FileSystem, folder: string, depth = 0): Promise<number> {
  if (depth > depthMax) return 0;
  const entries = await listEntries(fs, folder, depth);
  return entries.reduce((sum, { size }) => sum + size, 0);
}

async function listDirectories(fs: FileSystem, folder: string): Promise<string[]> {
  const found: string[] = [];
  for (const name of await listFolderIfExists(fs, folder)) {
    const path = `${folder}/${name}`;
    if ((await fs.realPath(path)) === path && (await fs.stat(path))?.kind === "directory") found.push(name);
  }
  return found;
}
