/** Lets tests share the pinned packages, so that each is downloaded and packed only once on a machine. */
import { mkdirSync, symlinkSync } from "node:fs";
import { must } from "../../src/platform/base/index.ts";
import { createRealRuntime } from "../../src/runtime/index.ts";
import {
  downloadPackages,
  findPackageSet,
  getDownloadsFolder,
  type PackageSetName,
} from "../../src/software/conda/index.ts";
import { repositoryRoot } from "./index.ts";

/** A STORM_LAB_HOME that has only downloads. The test hosts can read it, too. */
export const sharedLabHome = `${repositoryRoot}/node_modules/.cache/storm-lab`;

/** Downloads the named package sets, and returns their location as a value for STORM_LAB_CONDA_MIRROR. */
export async function provideMirror(names: readonly PackageSetName[], system = "linux-x64"): Promise<string> {
  const sets = names.map((name) => must(findPackageSet(name, system), name));
  await downloadPackages(createRealRuntime({ name: "downloads", self: { command: [] } }), sharedLabHome, sets);
  return `file://${getDownloadsFolder(sharedLabHome)}`;
}

/** Makes `labHome` use the shared folder for its downloads. */
export function shareDownloads(labHome: string): void {
  for (const folder of [labHome, getDownloadsFolder(sharedLabHome)]) mkdirSync(folder, { recursive: true });
  symlinkSync(getDownloadsFolder(sharedLabHome), getDownloadsFolder(labHome));
}
