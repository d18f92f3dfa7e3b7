/** Describes the read-only installation that `bundle import --into` creates for all accounts of a machine. */
import { type FileSystem, readTextIfExists } from "../../runtime/index.ts";
import { isSafePath } from "../unpack-tar.ts";

/** The files and folders that students link to. */
export interface SharedManifest {
  /** Paths that are the same below the installation and below a student's STORM_LAB_HOME. */
  readonly home: readonly string[];
  /** Paths that are the same below the installation's folder `maven` and below a student's Maven repository. */
  readonly maven: readonly string[];
}

/** The folder of an installation that has the layout of a Maven repository. */
export const sharedMavenFolder = "maven";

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

/** Returns null if the file is missing or is not a manifest. */
export async function readSharedManifest(fs: FileSystem, path: string): Promise<SharedManifest | null> {
  const text = await readTextIfExists(fs, path);
  try {
    const { home, maven } = JSON.parse(text ?? "");
    return isPathList(home) && isPathList(maven) ? { home, maven } : null;
  } catch {
    return null;
  }
}

function isPathList(value: unknown): value is string[] {
  return Array.isArray(value) && value.every((path) => typeof path === "string" && isSafePath(path));
}
