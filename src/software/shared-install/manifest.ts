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
