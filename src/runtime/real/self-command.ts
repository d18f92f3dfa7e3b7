/** Locates storm-lab's own command and files, whether it runs as an npm package or as a single executable. */

import { isSea } from "node:sea";
import { basename, dirname, join, resolve, toSlashes } from "../../platform/base/paths.ts";
import { ensureUnpackedPackage } from "./unpacked-package.ts";

let folder: string | null = null;

/** True for the executable, which needs neither Node nor npm. */
export function isSingleFile(): boolean {
  return isSea();
}

/** Returns the command that starts this program again: the executable, or Node and the launcher. */
export function getSelfCommand(): string[] {
  const node = toSlashes(process.execPath);
  return isSea() ? [node] : [node, join(getPackageFolder(), "bin", "storm-lab.mjs")];
}

/** Returns the absolute folder that contains the labs, the web page and package.json. Throws SL-PACKAGE-UNPACK. */
export function getPackageFolder(): string {
  folder ??= isSea() ? ensureUnpackedPackage() : findInstalledPackage(import.meta.dirname);
  return folder;
}

/** Finds the package root from this file's folder, which in the built program is dist/. */
function findInstalledPackage(here: string): string {
  return basename(here) === "dist" ? dirname(here) : resolve(here, "../../..");
}
