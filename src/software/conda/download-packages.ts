/** Downloads pinned packages. They are cached under STORM_LAB_HOME for other nodes, clusters and bundles. */
import { hash } from "node:crypto";
import { suggest } from "../../platform/base/index.ts";
import type { Runtime } from "../../runtime/index.ts";
import { type DownloadProgress, downloadFiles } from "../download/download-files.ts";
import { computeChecksum } from "../local-file.ts";
import type { CondaPackage, PackageSet } from "./package-set.ts";
import { selectionVersion } from "./select-files.ts";

const hint = suggest(
  {
    en: "check the network, or set STORM_LAB_CONDA_MIRROR to a conda-forge mirror. Without internet access, import a bundle with `{0}`",
    zh: "请检查网络，或通过 STORM_LAB_CONDA_MIRROR 指定 conda-forge 镜像站。没有网络时，请用 `{0}` 导入离线包",
  },
  "storm-lab docs install",
);

/** Returns the download cache, which has the channel's layout so that it can serve as a mirror. */
export function getDownloadsFolder(labHome: string): string {
  return `${labHome}/downloads`;
}

export function getPackagePath(labHome: string, { file }: CondaPackage): string {
  return `${getDownloadsFolder(labHome)}/${file}`;
}

/** Returns the path of the `.tar.gz` with the set's files, which `packPackageSet` or a bundle provides. */
export function getPackedSetPath(labHome: string, set: PackageSet): string {
  const digest = hash("sha256", JSON.stringify([selectionVersion, set]));
  return `${getDownloadsFolder(labHome)}/packed/${set.folderName}-${digest.slice(0, 12)}.tar.gz`;
}

/**
 * Returns the packages of these sets that this machine lacks, each once. A damaged file counts as missing. A set that
 * is packed needs no packages.
 */
export async function listMissingPackages(
  runtime: Runtime,
  labHome: string,
  sets: readonly PackageSet[],
): Promise<CondaPackage[]> {
  const missing: CondaPackage[] = [];
  const needed = new Map<string, CondaPackage>();
  for (const set of sets)
    if ((await runtime.fs.stat(getPackedSetPath(labHome, set))) === null)
      for (const one of set.packages) needed.set(one.file, one);
  for (const one of needed.values()) {
    const path = getPackagePath(labHome, one);
    const isThere = (await runtime.fs.stat(path)) !== null && (await computeChecksum(runtime, path)) === one.sha256;
    if (!isThere) missing.push(one);
  }
  return missing;
}

/** Downloads the missing packages. Throws SL-DOWNLOAD, SL-CONDARC, and the reason of `signal`. */
export async function downloadPackages(
  runtime: Runtime,
  labHome: string,
  sets: readonly PackageSet[],
  progress: DownloadProgress = {},
): Promise<void> {
  const missing = await listMissingPackages(runtime, labHome, sets);
  if (missing.length === 0) return;
  const { url, proxy } = await (await import("./channel-settings.ts")).readChannelSettings(runtime);
  const files = missing.map((one) => ({ ...one, url: `${url}/${one.file}`, path: getPackagePath(labHome, one) }));
  await downloadFiles(runtime, files, { ...progress, proxy, hint });
}
