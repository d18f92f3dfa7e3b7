/** The class archive of the JVMs that `local` and `check` start. It holds no class of the program. */
import { dirname } from "../platform/base/paths.ts";
import type { Runtime } from "../runtime/index.ts";
import { type ClassArchive, openClassArchive } from "./class-archive.ts";

/** `java`: the path of that program. `classPath`: the start of the program's class path, up to Storm's last jar. */
export function openLocalArchive(
  runtime: Runtime,
  labHome: string,
  java: string,
  classPath: readonly string[],
): Promise<ClassArchive> {
  const prefix = `${labHome}/java/local/classes`;
  return openClassArchive(runtime, { javaHome: dirname(dirname(java)), prefix, classPath, isDetached: true });
}
