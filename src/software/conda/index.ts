/**
 * Programs from pinned conda-forge packages, for this machine, nodes, images and bundles (docs/design/packaging.md).
 */
export {
  downloadPackages,
  getDownloadsFolder,
  getPackagePath,
  getPackedSetPath,
  listMissingPackages,
} from "./download-packages.ts";
export { packageInstallError } from "./errors.ts";
export { installPackageSet, packPackageSet } from "./install-package-set.ts";
export {
  findJdkSet,
  findPackageSet,
  installMark,
  type PackageSet,
  pinnedSets,
} from "./package-set.ts";
export { readPackageSet } from "./read-package-set.ts";
export { type PackageSetName, selectionVersion } from "./select-files.ts";
