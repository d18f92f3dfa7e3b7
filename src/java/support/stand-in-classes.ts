/** Loads the classes that replace Storm's daemons, for `local`, `check` and `submit`. */
import { must } from "../../platform/base/index.ts";
import { dirname } from "../../platform/base/paths.ts";
import { replaceFile } from "../../runtime/index.ts";
import { findSupportSources, type SupportJar } from "../../software/javac/index.ts";
import { accessFlags, ClassFile } from "../bridge/class-file.ts";
import { loadSupportClasses, type Toolchain } from "./support-classes.ts";

/** Works like `loadSupportClasses`. The classes below `org/` replace Storm's, if they come first on the class path. */
export async function loadWithStandIns(
  toolchain: Toolchain,
  jar: "local-mode" | "submitter" | "check-agent",
): Promise<Map<string, Buffer>> {
  const classes = await loadSupportClasses(toolchain, jar);
  // Our LocalCluster is declared abstract, because it omits most interface methods. The JVM does not need them, so
  // clear the flag to allow instances.
  const localCluster = must(classes.get("org/apache/storm/LocalCluster.class"), "the stand-in for LocalCluster");
  const { flags, constantsEnd } = new ClassFile(localCluster);
  localCluster.writeUInt16BE(flags & ~accessFlags.abstract, constantsEnd);
  return classes;
}

/** Returns a jar of these classes, which must come before Storm's on the class path. */
export function writeStandInJar(toolchain: Toolchain, jar: "local-mode" | "submitter"): Promise<string> {
  return writeSupportJar(toolchain, jar, () => loadWithStandIns(toolchain, jar));
}

/**
 * Returns the path of a cached jar. `load` is called only if it is missing.
 * `suffix` distinguishes several jars that are made from the same sources.
 */
export async function writeSupportJar(
  toolchain: Toolchain,
  jar: SupportJar,
  load = () => loadSupportClasses(toolchain, jar),
  suffix = "",
): Promise<string> {
  const { fs, random } = toolchain.runtime;
  const file = `${toolchain.labHome}/java/local/${(await findSupportSources(fs, jar)).id}${suffix}.jar`;
  if ((await fs.stat(file)) !== null) return file;
  const { zip } = await import("../../platform/base/zip.ts");
  await fs.makeDirectory(dirname(file));
  await replaceFile(fs, file, zip(await load()), `.${random.uint32()}`);
  return file;
}
