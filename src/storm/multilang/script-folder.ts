/**
 * Chooses the folder in which a component's program works. Node reads a `.js` file as the nearest package.json says. On a cluster,
 * `resources` has left its project, so a script in CommonJS runs there whatever the project says. Elsewhere a copy of the folder
 * has the same effect.
 */
import { basename, dirname, join, resolve } from "../../platform/base/paths.ts";
import {
  createTemporaryFolder,
  type FileSystem,
  listFiles,
  type Runtime,
  readTextIfExists,
  type TemporaryFolder,
} from "../../runtime/index.ts";

/** Returns `folder` itself where it can. Disposing removes only a copy. `args`: the program's command line. */
export async function openScriptFolder(
  runtime: Runtime,
  folder: string,
  args: readonly string[],
): Promise<TemporaryFolder> {
  const { fs } = runtime;
  const hasScript = basename(folder) === "resources" && args.some((arg) => arg.endsWith(".js"));
  const paths = hasScript && (await inheritsModuleType(fs, resolve(folder))) ? await listFiles(fs, folder) : [];
  if (paths.length === 0) return { path: folder, [Symbol.asyncDispose]: () => Promise.resolve() };
  const copy = await createTemporaryFolder(runtime, "storm-lab-resources-");
  try {
    for (const path of paths) {
      const source = join(folder, path);
      await fs.makeDirectory(dirname(join(copy.path, path)));
      await fs.writeFile(join(copy.path, path), await fs.readFile(source), (await fs.stat(source))?.mode);
    }
  } catch (error) {
    await fs.remove(copy.path);
    throw error;
  }
  return copy;
}

/** Returns true if the nearest package.json is outside of the folder, and makes each `.js` file an ES module. */
async function inheritsModuleType(fs: FileSystem, folder: string): Promise<boolean> {
  for (let above = folder; ; above = dirname(above)) {
    const text = await readTextIfExists(fs, join(above, "package.json"));
    if (text !== null) return above !== folder && /"type"\s*:\s*"module"/.test(text);
    if (dirname(above) === above) return false;
  }
}
