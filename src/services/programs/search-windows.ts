/** Searches Windows for the programs of the services. It has no `sh`, and its installers have folders of their own. */
import { delimiter, join } from "../../platform/base/paths.ts";
import { type FileSystem, findProgram, listFolderIfExists, type Runtime } from "../../runtime/index.ts";
import { allPrograms, type FoundProgram, programNames } from "./search.ts";
import { getPackagesFolder } from "./user-packages.ts";

export async function searchWindows(
  { fs, processes: { environment } }: Runtime,
  labHome: string,
): Promise<FoundProgram[]> {
  const { LOCALAPPDATA: data, PATH = "", ProgramFiles: root = environment.PROGRAMFILES } = environment;
  const listInstalled = async (parent: string, prefixes: readonly string[]) =>
    (await listFolderIfExists(fs, parent))
      .filter((name) => prefixes.some((prefix) => name.startsWith(prefix)))
      .map((name) => join(parent, name));
  // Search winget's folders directly, because its change to PATH affects only terminals that are opened later.
  const ids = allPrograms.map(({ packages }) => packages.winget);
  const ofWinget = data === undefined ? [] : await listInstalled(join(data, "Microsoft/WinGet/Packages"), ids);
  // The installers create folders such as `MariaDB 11.4`, and leave PATH as it is.
  const products = allPrograms.map(({ product }) => product);
  const installed = root === undefined ? [] : await listInstalled(join(root), products);
  const packages = [...(await listSubfolders(fs, getPackagesFolder(labHome))), ...ofWinget];
  // Windows unpacks an archive into a folder of its name, so the archive's own folder is one level deeper.
  const below = (await Promise.all(packages.map((folder) => listSubfolders(fs, folder)))).flat();
  const withBin = (folder: string) => [folder, `${folder}/bin`];
  const folders = [...packages, ...below.flatMap(withBin), PATH, ...installed.flatMap(withBin)];
  const found = programNames.map(async (name) => {
    const path = await findProgram(fs, { PATH: folders.join(delimiter) }, name);
    return path === null ? [] : [{ name, path, version: "" }];
  });
  return (await Promise.all(found)).flat();
}

async function listSubfolders(fs: FileSystem, parent: string): Promise<string[]> {
  // Skip hidden folders, which are still being unpacked. Sort in reverse, so that newer versions come first.
  const names = (await listFolderIfExists(fs, parent)).filter((name) => !name.startsWith(".")).toReversed();
  const paths = names.map((name) => `${parent}/${name}`);
  const stats = await Promise.all(paths.map((path) => fs.stat(path)));
  return paths.filter((_, index) => stats[index]?.kind === "directory");
}
