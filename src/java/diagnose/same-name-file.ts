/**
 * Finds a missing file in the project by its name, because programs often hard-code a path on their author's machine.
 */
import { relative } from "../../platform/base/paths.ts";
import type { FileSystem } from "../../runtime/index.ts";
import { SourceTree } from "../build/source-tree.ts";
import type { UnmetNeed } from "./unmet-need.ts";

/**
 * Returns the relative path of the file in `folder` whose path suffix best matches `wanted`, which may be a Windows
 * path.
 */
export async function findSameNameFile(fs: FileSystem, folder: string, wanted: string): Promise<string | undefined> {
  const paths = (await new SourceTree(fs).listBelow(folder)).map((path) => relative(folder, path));
  const parts = wanted.split(/[/\\]+/);
  const endings = parts.map((_, index) => `/${parts.slice(index).join("/")}`);
  return endings.flatMap((ending) => paths.filter((path) => `/${path}`.endsWith(ending)))[0];
}

/** Adds to `need` a project file with the same name as the missing file. `folder`: the project's folder, or null. */
export async function addSameNameFile(fs: FileSystem, folder: string | null, need: UnmetNeed): Promise<UnmetNeed> {
  if (need.kind !== "file" || folder === null) return need;
  return { ...need, sameNameFile: await findSameNameFile(fs, folder, need.path) };
}
