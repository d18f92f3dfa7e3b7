/** Decides which program `local`, `submit` and `dev` run when the user names a project. */

import { fileDirectoryError, quoteTypedArg, type StormLabError } from "../../../platform/base/index.ts";
import { basename, dirname } from "../../../platform/base/paths.ts";
import { realFileSystem } from "../../../runtime/index.ts";
import { isJavaProgram } from "./java-program.ts";

/**
 * Resolves a pom.xml or package.json to its folder, and a non-Java folder to its topology file. Other paths are
 * unchanged. Throws SL-FILE-DIRECTORY if the folder has several topology files.
 */
export async function resolveProgramPath(given: string): Promise<string> {
  const kind = (await realFileSystem.stat(given))?.kind;
  const isManifest = kind === "file" && ["pom.xml", "package.json"].includes(basename(given));
  if (!isManifest && kind !== "directory") return given;
  const folder = isManifest ? dirname(given) : given;
  if (basename(given) !== "package.json" && (await isJavaProgram(folder))) return folder;
  const { findTopologyFiles } = await import("../../../storm/user-code/index.ts");
  const files = await findTopologyFiles(realFileSystem, folder);
  if (files.length > 1) throw severalTopologiesError(folder, files);
  return files[0] ?? folder;
}

function severalTopologiesError(folder: string, files: readonly string[]): StormLabError {
  const names = files.map(quoteTypedArg).join("   ");
  return fileDirectoryError({
    what: { en: `folder ${folder} contains several topology files`, zh: `文件夹 ${folder} 里有多个 topology 文件` },
    why: { en: "the command needs exactly one", zh: "这条命令只接受其中一个" },
    hint: { en: `specify one of these files instead of the folder: ${names}`, zh: `请改为指定其中一个文件：${names}` },
  });
}
