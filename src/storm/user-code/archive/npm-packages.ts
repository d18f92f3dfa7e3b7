/**
 * Finds the npm packages that a topology uses, with all their files. A package reads dictionaries, WebAssembly,
 * libraries and other modules by paths that it computes at run time, so no scan of its sources can tell which files it
 * needs.
 */
import { basename, dirname, join } from "../../../platform/base/paths.ts";
import { type FileSystem, readTextIfExists } from "../../../runtime/index.ts";
import { codeFilesMax } from "./code-limits.ts";

export interface NpmPackage {
  /** The name under which the package is installed. */
  readonly name: string;
  /** An absolute path without links. */
  readonly folder: string;
  /** The version range of each optional dependency, whether or not it is installed. */
  readonly optionalDependencies: Readonly<Record<string, string>>;
  readonly files: readonly PackageFile[];
}

interface PackageFile {
  readonly path: string;
  /** The file's size in bytes. */
  readonly size: number;
  readonly isExecutable: boolean;
}

type Dependencies = Partial<Record<"dependencies" | "optionalDependencies", Readonly<Record<string, string>>>>;

/**
 * Matches the files that are not packed. Types, source maps, documents and addon sources are not needed at run time,
 * and hidden files may hold secrets.
 */
const unneeded =
  /^\.|^node_modules$|\.d\.[cm]?ts$|\.([cm]?[jt]s|css)\.map$|^(readme|changelog|history)\b.*\.md$|\.(c|cc|cpp|h|hpp|o)$/i;

/**
 * Returns the packages that hold `files`, and the installed packages that they depend on, sorted by folder. A package
 * that holds `entry` is the user's project, and is omitted. So is storm-lab, which every worker has.
 */
export async function findPackages(fs: FileSystem, entry: string, files: readonly string[]): Promise<NpmPackage[]> {
  const folders = new Set(files.flatMap((path) => findPackageFolder(path) ?? []));
  const found: NpmPackage[] = [];
  for (const folder of folders) {
    const name = folder.split("/node_modules/").at(-1) as string;
    if (name === "storm-lab" || entry.startsWith(`${folder}/`)) continue;
    const { dependencies, optionalDependencies = {} } = await readDependencies(fs, folder);
    for (const dependency of Object.keys({ ...dependencies, ...optionalDependencies })) {
      const installed = dependency.startsWith("@types/") ? null : await findInstalled(fs, dependency, folder);
      if (installed !== null) folders.add(installed);
    }
    found.push({ name, folder, optionalDependencies, files: await listPackageFiles(fs, folder) });
  }
  return found.sort((a, b) => (a.folder < b.folder ? -1 : 1));
}

/** Returns null if the path is in no `node_modules`, such as the user's own files and those of linked packages. */
function findPackageFolder(path: string): string | null {
  return /^.*\/node_modules\/(?:@[^/]+\/)?[^/@][^/]*(?=\/)/.exec(path)?.[0] ?? null;
}

async function readDependencies(fs: FileSystem, folder: string): Promise<Dependencies> {
  const text = await readTextIfExists(fs, join(folder, "package.json"));
  try {
    return (JSON.parse(text ?? "{}") as Dependencies | null) ?? {};
  } catch {
    // Ignore an invalid package.json. Node reports it if the file is ever needed.
    return {};
  }
}

/**
 * Resolves a package as Node does. Returns null if the package is not installed, or is a link to a folder outside
 * `node_modules`.
 */
async function findInstalled(fs: FileSystem, name: string, from: string): Promise<string | null> {
  for (let folder = from; folder !== dirname(folder); folder = dirname(folder)) {
    if (basename(folder) === "node_modules") continue;
    const real = await fs.realPath(join(folder, "node_modules", name));
    if (real !== null) return findPackageFolder(`${real}/`) === real ? real : null;
  }
  return null;
}

/**
 * Stops once the archive's file limit is exceeded. Ignores links to folders, and links that point outside the package.
 */
async function listPackageFiles(fs: FileSystem, root: string): Promise<PackageFile[]> {
  const files: PackageFile[] = [];
  const folders = [root];
  for (const folder of folders) {
    if (files.length > codeFilesMax) break;
    const paths = (await fs.list(folder)).filter((name) => !unneeded.test(name)).map((name) => join(folder, name));
    const entries = paths.map(async (path) => ({ path, real: await fs.realPath(path), stat: await fs.stat(path) }));
    for (const { path, real, stat } of await Promise.all(entries)) {
      if (stat?.kind === "directory" && real === path) folders.push(path);
      if (stat?.kind === "file" && real?.startsWith(`${root}/`))
        files.push({ path, size: stat.size, isExecutable: ((stat.mode ?? 0) & 0o100) !== 0 });
    }
  }
  return files;
}
