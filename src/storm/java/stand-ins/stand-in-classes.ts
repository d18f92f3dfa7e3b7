/** The Java classes of this folder let Storm's own worker run without daemons, for `local` and for `check`. */
import { must } from "../../../platform/base/index.ts";
import { accessFlags, ClassFile } from "../link/class-file.ts";
import { loadSupportClasses, type Toolchain } from "../support/support-classes.ts";

/** Works like `loadSupportClasses`. The classes below `org/` replace Storm's, if they come first on the class path. */
export async function loadWithStandIns(
  toolchain: Toolchain,
  jar: "local-mode" | "check-agent",
): Promise<Map<string, Buffer>> {
  const classes = await loadSupportClasses(toolchain, jar);
  // The class lacks most methods of its interfaces. The compiler refuses that, but Java does not.
  const localCluster = must(classes.get("org/apache/storm/LocalCluster.class"), "the stand-in for LocalCluster");
  const { flags, constantsEnd } = new ClassFile(localCluster);
  localCluster.writeUInt16BE(flags & ~accessFlags.abstract, constantsEnd);
  return classes;
}
