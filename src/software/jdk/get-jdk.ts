/** Installs a JDK in `~/.jdks`: the pinned one, or Eclipse Temurin where none is pinned. */
import { createTemporaryFolder, type Runtime, thisSystem } from "../../runtime/index.ts";
import type { DownloadProgress } from "../download/download-files.ts";
import { downloadJdk } from "./download-jdk.ts";
import { getUserJdksFolder, installJdk } from "./install-jdk.ts";

/** Installs the major `version` and returns its folder. Throws SL-DOWNLOAD, SL-CONDARC and SL-PACKAGE-INSTALL. */
export async function getJdk(
  runtime: Runtime,
  labHome: string,
  version: number,
  progress: DownloadProgress,
  system = thisSystem,
): Promise<string> {
  const { findJdkSet, installPackageSet } = await import("../conda/index.ts");
  const set = findJdkSet(version, system);
  if (set !== undefined) {
    const folder = `${getUserJdksFolder(runtime)}/${set.folderName}`;
    await installPackageSet(runtime, labHome, set, folder, progress);
    return folder;
  }
  await using work = await createTemporaryFolder(runtime, "storm-lab-");
  const request = { ...progress, version, system, folder: work.path };
  return await installJdk(runtime, await downloadJdk(runtime, request));
}
