/** What the archives of classes for workers, for the local mode and for javac have in common. */
import { createHash } from "node:crypto";
import type { FileSystem } from "../../runtime/index.ts";

/** A worker loads this class when it runs its first executor. */
export const runningClass = "org/apache/storm/executor/Executor";

/**
 * Returns a name for the archive of this Java with this class path. An update of Java keeps its folder, and changes the name. Returns null
 * if this Java has no archive of its own classes, and may have other options, as OpenJ9 has.
 */
export async function identifyJava(
  fs: FileSystem,
  javaHome: string,
  classPath: readonly string[] = [],
): Promise<string | null> {
  if ((await fs.stat(`${javaHome}/lib/server/classes.jsa`)) === null) return null;
  const modules = await fs.stat(`${javaHome}/lib/modules`);
  const parts = [javaHome, modules?.size, modules?.modifiedMs, ...classPath];
  return createHash("sha1").update(parts.map(String).join(" ")).digest("hex").slice(0, 8);
}
