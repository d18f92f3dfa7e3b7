/**
 * Collects the folder `resources` beside a topology's file.
 * It holds what the topology's processes need, as in Storm's jar.
 */
import { dirname, join } from "../../../platform/base/paths.ts";
import type { Runtime } from "../../../runtime/index.ts";
import { findScriptFolder, supplyModules } from "../../multilang/index.ts";
import { codeTooLargeError } from "../errors/code-errors.ts";
import { codeBytesMax, codeFilesMax } from "./code-limits.ts";
import { resourcesFolder } from "./manifest.ts";

/** Folders that interpreters and tools leave beside sources. */
const leftBehind = new Set(["__pycache__", ".git"]);

/** Returns the files by path; none when there is no such folder. Throws SL-CODE-TOO-LARGE. */
export async function collectResources({ fs }: Runtime, modulePath: string): Promise<Map<string, Uint8Array>> {
  const root = await findScriptFolder(fs, join(dirname(modulePath), resourcesFolder));
  const files = await supplyModules(fs, root);
  let bytes = 0;
  const waiting = [""];
  for (let folder = waiting.pop(); folder !== undefined; folder = waiting.pop()) {
    if ((await fs.stat(join(root, folder)))?.kind !== "directory") continue;
    for (const name of await fs.list(join(root, folder))) {
      if (leftBehind.has(name)) continue;
      const path = join(folder, name);
      const kind = (await fs.stat(join(root, path)))?.kind;
      if (kind === "directory") waiting.push(path);
      if (kind !== "file") continue;
      const content = await fs.readFile(join(root, path));
      files.set(path, content);
      bytes += content.length;
      if (bytes > codeBytesMax || files.size > codeFilesMax) throw codeTooLargeError(modulePath, files);
    }
  }
  return new Map([...files].sort(([a], [b]) => (a < b ? -1 : 1)));
}

/** Returns the collected files that have the owner's execute permission. */
export async function listExecutables(
  { fs }: Runtime,
  modulePath: string,
  paths: readonly string[],
): Promise<string[]> {
  const root = await findScriptFolder(fs, join(dirname(modulePath), resourcesFolder));
  const stats = await Promise.all(paths.map((path) => fs.stat(join(root, path))));
  return paths.filter((_, index) => ((stats[index]?.mode ?? 0) & 0o100) !== 0);
}
