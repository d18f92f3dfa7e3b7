/** Makes the jar with which a local run needs no daemons. */
import { dirname } from "../../../platform/base/paths.ts";
import { replaceFile } from "../../../runtime/index.ts";
import { loadWithStandIns } from "../stand-ins/stand-in-classes.ts";
import type { Toolchain } from "../support/support-classes.ts";
import { findSupportSources } from "../support/support-sources.ts";

/** Returns the jar, which must come before Storm's on the class path. */
export async function writeStandInJar(toolchain: Toolchain): Promise<string> {
  const { fs, random } = toolchain.runtime;
  const file = `${toolchain.labHome}/java/local/${(await findSupportSources(fs, "local-mode")).id}.jar`;
  if ((await fs.stat(file)) !== null) return file;
  const { zipFiles } = await import("../../user-code/index.ts");
  await fs.makeDirectory(dirname(file));
  await replaceFile(fs, file, await zipFiles(await loadWithStandIns(toolchain, "local-mode")), `.${random.uint32()}`);
  return file;
}
