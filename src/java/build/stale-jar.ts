/** Finds out whether a jar is older than the sources of its Maven project. */
import { basename, dirname, resolve } from "../../platform/base/paths.ts";
import type { FileSystem } from "../../runtime/index.ts";
import { listJavaSources } from "./program.ts";

export interface StaleJar {
  /** The folder with the pom, an absolute path. */
  readonly folder: string;
  /** The file that was changed last, an absolute path. */
  readonly source: string;
}

/** Returns null for a jar that is up to date, missing, or not in the folder `target` beside a pom.xml. */
export async function findStaleJar(fs: FileSystem, jar: string): Promise<StaleJar | null> {
  const target = dirname(resolve(jar));
  const folder = dirname(target);
  if (basename(target) !== "target" || (await fs.stat(`${folder}/pom.xml`)) === null) return null;
  const source = await findNewer(fs, await listJavaSources(fs, folder), jar);
  return source === null ? null : { folder, source };
}

/** Returns the newest of `paths` if it is newer than the existing file `than`. */
export async function findNewer(fs: FileSystem, paths: readonly string[], than: string): Promise<string | null> {
  let newest = { path: null as string | null, modifiedMs: (await fs.stat(than))?.modifiedMs ?? Infinity };
  for (const path of paths) {
    const modifiedMs = (await fs.stat(path))?.modifiedMs ?? 0;
    if (modifiedMs > newest.modifiedMs) newest = { path, modifiedMs };
  }
  return newest.path;
}
