/** Decides whether a command's file is a Java program. It loads no code for Java unless the path is a folder. */
import { realFileSystem } from "../../../runtime/index.ts";

/** Returns true for a jar, a Java source file, and a folder with a pom.xml or with Java sources. */
export async function isJavaProgram(path: string): Promise<boolean> {
  if (/\.(jar|java)$/.test(path)) return true;
  if ((await realFileSystem.stat(path))?.kind !== "directory") return false;
  return (await import("../../../java/build/index.ts")).isJavaSource(realFileSystem, path);
}
