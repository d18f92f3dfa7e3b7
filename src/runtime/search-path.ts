/** Looks for programs in the folders of PATH. */
import { isWindows } from "../platform/base/index.ts";
import { delimiter, extname, join } from "../platform/base/paths.ts";
import type { FileSystem, Runtime } from "./runtime.ts";

type Environment = Readonly<Record<string, string | undefined>>;

/** The executable extensions on Windows. Files without one are skipped, such as the `sh` scripts of Maven and npm. */
const windowsEndings = [".com", ".exe", ".bat", ".cmd"];

/** Returns the folders in their order. Windows allows quotes around a folder. */
export function listPathFolders({ PATH = "" }: Environment): string[] {
  return PATH.split(delimiter).flatMap((folder) => (folder === "" ? [] : join(folder.replace(/^"(.*)"$/, "$1"))));
}

/** Returns the file that would be started for this name. Returns null if there is none. */
export async function findProgram(fs: FileSystem, environment: Environment, program: string): Promise<string | null> {
  const files = listPathFolders(environment).flatMap((folder) => listProgramFiles(join(folder, program)));
  // Best effort: like a shell, skip PATH folders that cannot be searched.
  const stats = await Promise.all(files.map((file) => fs.stat(file).catch(() => null)));
  return files.find((_, index) => stats[index]?.kind === "file") ?? null;
}

export async function isOnPath({ fs, processes }: Runtime, program: string): Promise<boolean> {
  return (await findProgram(fs, processes.environment, program)) !== null;
}

/** Returns the names that the file of a program may have, such as `bin/java.exe` for `bin/java`. */
export function listProgramFiles(path: string): string[] {
  const isComplete = !isWindows || windowsEndings.includes(extname(path).toLowerCase());
  return isComplete ? [path] : windowsEndings.map((ending) => `${path}${ending}`);
}
