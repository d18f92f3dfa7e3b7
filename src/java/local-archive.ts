/** The class archive of the JVMs that `local`, `check` and `submit` start. It holds no class of the program. */
import { dirname } from "../platform/base/paths.ts";
import type { Runtime } from "../runtime/index.ts";
import { type ClassArchive, type ClassArchiveOptions, openClassArchive } from "../software/index.ts";

/**
 * Opens the class archive for the `java` executable. `classPath` is the start of the program's class path, up to
 * Storm's last jar. For `requiredClass`, see `ClassArchiveOptions`.
 */
export function openLocalArchive(
  runtime: Runtime,
  labHome: string,
  java: string,
  classPath: readonly string[],
  requiredClass?: string,
): Promise<ClassArchive> {
  return openClassArchive(runtime, { ...describeLocalArchive(labHome, java, classPath), requiredClass });
}

export function describeLocalArchive(labHome: string, java: string, classPath: readonly string[]): ClassArchiveOptions {
  return { javaHome: dirname(dirname(java)), prefix: `${labHome}/java/local/classes`, classPath, isDetached: true };
}
