/** Finds the topology file of a project's folder. */
import { join } from "../../../platform/base/paths.ts";
import { type FileSystem, listFolderIfExists, readTextIfExists } from "../../../runtime/index.ts";

/** `storm-lab new` and the labs use this name. */
const usualName = /^topology\.([cm]?[jt]s|ya?ml)$/;
const fluxName = /^topology\.ya?ml$/;
const scriptName = /^(?!\.).*(?<!\.(test|spec|d))\.[cm]?[jt]s$/;
const buildsTopology = /\bnew (TopologyBuilder|TridentTopology|LinearDRPCTopologyBuilder)\b/;

/**
 * Looks into the folder and its `src`, and for a Flux file into its `resources`.
 * Returns the files with the usual name, or else the scripts that build a topology, without tests.
 */
export async function findTopologyFiles(fs: FileSystem, folder: string): Promise<string[]> {
  const files: { name: string; path: string }[] = [];
  for (const each of [folder, join(folder, "src")])
    for (const name of (await listFolderIfExists(fs, each)).toSorted()) files.push({ name, path: join(each, name) });
  for (const name of await listFolderIfExists(fs, join(folder, "resources")))
    if (fluxName.test(name)) files.push({ name, path: join(folder, "resources", name) });
  const usual = files.filter(({ name }) => usualName.test(name));
  if (usual.length > 0) return usual.map(({ path }) => path);
  const found: string[] = [];
  for (const { path } of files.filter(({ name }) => scriptName.test(name)))
    if ((await fs.stat(path))?.kind === "file" && buildsTopology.test((await readTextIfExists(fs, path)) ?? ""))
      found.push(path);
  return found;
}
