/** Finds the files that belong to a Java source file or folder. */
import { pushAll } from "../../../platform/base/index.ts";
import { dirname, join, relative, resolve } from "../../../platform/base/paths.ts";
import { type FileSystem, listFiles, readTextIfExists } from "../../../runtime/index.ts";
import { type Pom, parsePom } from "./pom.ts";
import { listIdentifiers, listPackages, parseSourceFile, type SourceFile } from "./source-file.ts";

export interface Project {
  /** The folder of the pom, or else that of the sources. An absolute path. */
  readonly folder: string;
  /** Null: the sources have none. */
  readonly pom: Pom | null;
  readonly sources: readonly SourceFile[];
  /** The absolute path of each further file, by its path in the jar. */
  readonly resources: ReadonlyMap<string, string>;
}

/** These folders hold what tools have made, or tests. The paths count from the project's folder. */
const skipped = /(^|\/)(node_modules|src\/test|target)$|^(build|out)$/;
/** Matches a path in Maven's folder for sources. The group is the folder of its pom. */
const inStandardFolder = /^(.*)\/src\/main\/java(?:\/|$)/;
/** A search ends here, so that it ends soon in a home folder, too. */
const foldersMax = 2000;

/** Returns true for a file `.java`, and for a folder with a pom.xml or with Java sources. */
export async function isJavaSource(fs: FileSystem, path: string): Promise<boolean> {
  if (path.endsWith(".java")) return true;
  if ((await fs.stat(path).catch(() => null))?.kind !== "directory") return false;
  return (await fs.stat(join(path, "pom.xml"))) !== null || (await findSourcePaths(fs, path)).length > 0;
}

/** Returns the absolute paths of all files that a build reads: sources, resources and poms. An edit may change the list. */
export async function listJavaSources(fs: FileSystem, path: string): Promise<string[]> {
  return listInputs(fs, await readProject(fs, path));
}

export async function listInputs(fs: FileSystem, { folder, pom, sources, resources }: Project): Promise<string[]> {
  const inputs = [...sources.map(({ path }) => path), ...resources.values()];
  if (pom === null) return inputs;
  inputs.push(join(folder, "pom.xml"));
  // Each module has a pom and resources of its own.
  for (const module of new Set(sources.flatMap(({ path }) => inStandardFolder.exec(path)?.[1] ?? []))) {
    if (module === folder || (await fs.stat(join(module, "pom.xml"))) === null) continue;
    const files = await listFiles(fs, join(module, "src/main/resources"));
    pushAll(inputs, [join(module, "pom.xml"), ...files.map((file) => join(module, "src/main/resources", file))]);
  }
  return inputs;
}

/** A file below `src/main/java` of a pom stands for that whole project. Another file brings only the sources that it needs. */
export async function readProject(fs: FileSystem, given: string): Promise<Project> {
  const path = resolve(given);
  const kind = (await fs.stat(path))?.kind;
  const own = kind === "directory" ? path : dirname(path);
  const above = inStandardFolder.exec(own)?.[1];
  const pomText = await readTextIfExists(fs, join(above ?? own, "pom.xml"));
  const pom = pomText === null ? null : parsePom(pomText);
  const folder = pom === null ? own : (above ?? own);
  const standard = join(folder, "src/main/java");
  const resources = new Map<string, string>();
  // A ShellBolt finds its programs in the jar's folder `resources`.
  for (const [from, to] of [
    [join(own, "resources"), "resources"],
    [join(above ?? own, "src/main/resources"), ""],
  ] as const)
    for (const file of await listFiles(fs, from)) resources.set(join(to, file), join(from, file));
  if (kind === undefined) return { folder, pom, sources: [], resources };
  if (kind === "file" && (pom === null || above === undefined))
    return { folder, pom, sources: await collectNeeded(fs, await readSource(fs, path)), resources };
  const isStandard = pom?.needsMaven === false && (await fs.stat(standard)) !== null;
  const paths = await findSourcePaths(fs, isStandard ? standard : folder);
  return { folder, pom, sources: await Promise.all(paths.map((each) => readSource(fs, each))), resources };
}

async function readSource(fs: FileSystem, path: string): Promise<SourceFile> {
  return parseSourceFile(path, await fs.readFile(path));
}

async function findSourcePaths(fs: FileSystem, root: string): Promise<string[]> {
  const found: string[] = [];
  const folders = [root];
  for (const folder of folders) {
    const entries = await listEntries(fs, folder);
    pushAll(found, entries.sources);
    // Below `src/main/java`, each folder is a package.
    const isSkipped = (path: string) => !inStandardFolder.test(path) && skipped.test(relative(root, path));
    if (folders.length < foldersMax)
      pushAll(
        folders,
        entries.folders.filter((path) => !isSkipped(path)),
      );
  }
  return found.sort();
}

/** Editors keep locks and copies under names with a dot in front. */
async function listEntries(fs: FileSystem, folder: string): Promise<{ sources: string[]; folders: string[] }> {
  const names = (await fs.list(folder).catch(() => [])).filter((name) => !name.startsWith("."));
  const paths = names.map((name) => join(folder, name));
  const kinds = await Promise.all(paths.map(async (path) => (await fs.stat(path).catch(() => null))?.kind));
  return {
    sources: paths.filter(
      (path, at) => kinds[at] === "file" && path.endsWith(".java") && !path.endsWith("/module-info.java"),
    ),
    folders: paths.filter((_, at) => kinds[at] === "directory"),
  };
}

/** Follows the names in the code. So another program in the same folder may be broken, or have a class of the same name. */
async function collectNeeded(fs: FileSystem, first: SourceFile): Promise<SourceFile[]> {
  const needed = [first];
  const inFolder = new Map<string, SourceFile[]>();
  const readFolder = async (folder: string) => {
    if (!inFolder.has(folder))
      inFolder.set(
        folder,
        await Promise.all((await listEntries(fs, folder)).sources.map((path) => readSource(fs, path))),
      );
    return inFolder.get(folder) ?? [];
  };
  for (const source of needed) {
    const names = listIdentifiers(source);
    for (const packageName of new Set([source.packageName, ...listPackages(source)])) {
      const nearby: SourceFile[] = [];
      for (const folder of listPackageFolders(source, packageName)) pushAll(nearby, await readFolder(folder));
      const members = nearby.filter((each) => each.packageName === packageName);
      for (const type of members.flatMap(({ types }) => types).filter((name) => names.has(name))) {
        if (needed.some((each) => each.packageName === packageName && each.types.includes(type))) continue;
        const declaring = members.filter(({ types }) => types.includes(type));
        pushAll(needed, [declaring.find(({ name }) => name === type) ?? declaring[0] ?? []].flat());
      }
    }
  }
  return needed;
}

/** A package is in the source's own folder, or where its name leads from there. */
function listPackageFolders({ path, packageName: own }: SourceFile, packageName: string): Set<string> {
  const toPath = (name: string) => `/${name.replaceAll(".", "/")}`;
  const folder = dirname(path);
  return new Set([folder, join(folder, relative(toPath(own), toPath(packageName))), join(folder, toPath(packageName))]);
}
