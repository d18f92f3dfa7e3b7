/** A program often names a file by its path on the author's machine, while the project has that file. */
import { relative } from "../../platform/base/paths.ts";
import type { FileSystem } from "../../runtime/index.ts";
import { SourceTree } from "../build/source-tree.ts";
import type { UnmetNeed } from "./unmet-need.ts";

/**
 * Returns the file below `folder` whose path ends most like `wanted`, as a path from `folder`.
 * `wanted` may be a path of Windows.
 */
export async function findNamesake(fs: FileSystem, folder: string, wanted: string): Promise<string | undefined> {
  const paths = (await new SourceTree(fs).listBelow(folder)).map((path) => relative(folder, path));
  const parts = wanted.split(/[/\\]+/);
  const endings = parts.map((_, index) => `/${parts.slice(index).join("/")}`);
  return endings.flatMap((ending) => paths.filter((path) => `/${path}`.endsWith(ending)))[0];
}

/** Returns `need` with the namesake of its missing file. `folder`: that of the project; null if there is none. */
export async function addNamesake(fs: FileSystem, folder: string | null, need: UnmetNeed): Promise<UnmetNeed> {
  if (need.kind !== "file" || folder === null) return need;
  return { ...need, namesake: await findNamesake(fs, folder, need.path) };
}
