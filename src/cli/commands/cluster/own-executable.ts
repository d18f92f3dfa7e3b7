/** Finds the single-file build of this program, which is copied to hosts and containers. */
import { existsSync } from "node:fs";
import { join, resolve } from "../../../platform/base/paths.ts";
import { executableNames, getPackageFolder, isSingleFile, thisSystem } from "../../../runtime/index.ts";

/**
 * Returns the path of the executable for Linux nodes: the file that an environment variable specifies, this process, or
 * the file in dist/. Returns null if there is none. Call `requireProgram` before reading it.
 */
export function findOwnExecutable(): string | null {
  const { STORM_LAB_EXECUTABLE: named = "" } = process.env;
  if (named !== "") return resolve(named);
  if (isSingleFile()) return thisSystem.startsWith("linux") ? process.execPath : getBuiltPath("linux-x64");
  return [`linux-${process.arch}`, "linux-x64"].map(getBuiltPath).find(existsSync) ?? null;
}

/** Returns where `npm run build:binary` writes the file for a system, such as `win32-x64`. */
export function getBuiltPath(system: string): string {
  return join(getPackageFolder(), "dist", executableNames[system] ?? system);
}

/** The build scripts exist only in a git clone. An executable may carry one of them, if a document links to it. */
export function isClone(): boolean {
  return !isSingleFile() && existsSync(join(getPackageFolder(), "scripts", "binary.ts"));
}
