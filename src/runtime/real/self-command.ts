/**
 * storm-lab is either a package that Node runs or one executable that carries everything.
 * Code that starts storm-lab again, or reads its files, asks here.
 */

import { isSea } from "node:sea";
import { basename, dirname, join, resolve, toSlashes } from "../../platform/base/paths.ts";
import { ensureUnpackedPackage } from "./unpacked-package.ts";

let folder: string | null = null;

/** True for the executable, which needs neither Node nor npm. */
export function isSingleFile(): boolean {
  return isSea();
}

/** The words that start this program again: the executable, or Node and the launcher. */
export function getSelfCommand(): string[] {
  const node = toSlashes(process.execPath);
  return isSea() ? [node] : [node, join(getPackageFolder(), "bin", "storm-lab.mjs")];
}

/** The package's files that are read by path: labs, the web page, package.json. Absolute. Throws SL-PACKAGE-UNPACK. */
export function getPackageFolder(): string {
  folder ??= isSea() ? ensureUnpackedPackage() : findInstalledPackage(import.meta.dirname);
  return folder;
}

/** In the bundle, this file is in dist/ itself. */
function findInstalledPackage(here: string): string {
  return basename(here) === "dist" ? dirname(here) : resolve(here, "../../..");
}
