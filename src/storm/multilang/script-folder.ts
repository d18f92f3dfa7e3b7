/**
 * Chooses the folder in which a component's program works. Node reads a `.js` file as the nearest package.json says.
 * On a cluster, `resources` has left its project, so a script in CommonJS runs there whatever the project says.
 * Elsewhere a copy of the folder has the same effect. A project for Maven has its scripts in `multilang/resources`,
 * and gets Storm's Python module from a library.
 */
import { basename, dirname, join, resolve } from "../../platform/base/paths.ts";
import {
  createTemporaryFolder,
  type FileSystem,
  getPackageFolder,
  listFiles,
  listFolderIfExists,
  type Runtime,
  readTextIfExists,
  type TemporaryFolder,
} from "../../runtime/index.ts";

const pythonModule = "storm.py";
const importsModule = /^(import storm\b|from storm import\b)/m;

/**
 * `usual`: the folder `resources` beside a topology's file.
 * Returns it, unless it is missing and the project has the other one.
 */
export async function findScriptFolder(fs: FileSystem, usual: string): Promise<string> {
  if ((await fs.stat(usual)) !== null) return usual;
  // A project has its Flux files in its own folder, or in one of these.
  const project = dirname(resolve(usual)).replace(/(\/src\/main)?\/resources$/, "");
  const folder = join(project, "multilang", "resources");
  return (await fs.stat(folder))?.kind === "directory" ? folder : usual;
}

/**
 * Returns storm-lab's `storm.py` by its name if a script of the folder imports that module, and the folder lacks it.
 */
export async function supplyModules(fs: FileSystem, folder: string): Promise<Map<string, Uint8Array>> {
  const names = await listFolderIfExists(fs, folder);
  if (names.includes(pythonModule) || names.includes("storm")) return new Map();
  for (const name of names.filter((each) => each.endsWith(".py")))
    if (importsModule.test((await readTextIfExists(fs, join(folder, name))) ?? ""))
      return new Map([
        [pythonModule, await fs.readFile(`${getPackageFolder()}/labs/12-python/starter/resources/storm.py`)],
      ]);
  return new Map();
}

/** Returns the user's own folder where it can. Disposing removes only a copy. `args`: the program's command line. */
export async function openScriptFolder(
  runtime: Runtime,
  usual: string,
  args: readonly string[],
): Promise<TemporaryFolder> {
  const { fs } = runtime;
  const folder = await findScriptFolder(fs, usual);
  const supplied = args.some((arg) => arg.endsWith(".py"))
    ? await supplyModules(fs, folder)
    : new Map<string, Uint8Array>();
  const hasScript = basename(folder) === "resources" && args.some((arg) => arg.endsWith(".js"));
  const needsCopy = supplied.size > 0 || (hasScript && (await inheritsModuleType(fs, resolve(folder))));
  const paths = needsCopy ? await listFiles(fs, folder) : [];
  if (paths.length === 0) return { path: folder, [Symbol.asyncDispose]: () => Promise.resolve() };
  const copy = await createTemporaryFolder(runtime, "storm-lab-resources-");
  try {
    for (const path of paths) {
      const source = join(folder, path);
      await fs.makeDirectory(dirname(join(copy.path, path)));
      await fs.writeFile(join(copy.path, path), await fs.readFile(source), (await fs.stat(source))?.mode);
    }
    for (const [name, bytes] of supplied) await fs.writeFile(join(copy.path, name), bytes);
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
