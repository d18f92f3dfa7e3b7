/** Names the files that show whether a shared installation exists. Every command checks them. */

/** Returns the path of the manifest, which also marks `folder` as an installation. */
export function getSharedManifestPath(folder: string): string {
  return `${folder}/shared-install.json`;
}

/** Returns the path of the link from a student's STORM_LAB_HOME to the installation that it uses. */
export function getSharedLinkPath(labHome: string): string {
  return `${labHome}/shared`;
}

/** Returns the path of the student's copy of the manifest, which records the links that were made. */
export function getLinkRecordPath(labHome: string): string {
  return `${labHome}/shared.json`;
}
