/** Decides whether code may be run from a shared folder. */
import { dirname } from "../../platform/base/paths.ts";
import type { FileSystem } from "../../runtime/index.ts";

const writableByOthers = 0o022;

/**
 * Returns the first of `paths` or of their parent folders that an account other than root and `owners` could change,
 * or null if there is none. Links are followed, and missing paths are skipped. A sticky parent folder such as /tmp is
 * accepted outside `folder`, because nobody can replace another account's entry there.
 */
export async function findUntrustedPath(
  fs: FileSystem,
  folder: string,
  paths: readonly string[],
  owners: readonly number[],
): Promise<string | null> {
  const all = new Set<string>();
  for (const path of paths)
    for (const start of [path, (await fs.realPath(path)) ?? path])
      for (let at = start; !all.has(at); at = dirname(at)) all.add(at);
  for (const path of all) {
    const stat = await fs.stat(path);
    if (stat === null) continue;
    const { mode = writableByOthers, ownerId = -1, isSticky = false } = stat;
    const isProtected = (mode & writableByOthers) === 0 || (isSticky && !`${path}/`.startsWith(`${folder}/`));
    if (!isProtected || (ownerId !== 0 && !owners.includes(ownerId))) return path;
  }
  return null;
}
