/** Checks that the services and files that a program needs are available, and reports any that are missing. */

import { dirname } from "../../platform/base/paths.ts";
import type { Text } from "../../platform/i18n/index.ts";
import { type Runtime, systemFeatures } from "../../runtime/index.ts";
import { isService, type Service } from "../../services/index.ts";
import { SourceTree } from "../build/source-tree.ts";
import { findSameNameFile } from "../diagnose/same-name-file.ts";
import type { FileNeed, Needs } from "./find-needs.ts";

export interface NeedsReport {
  /** Warnings about missing files, and about services that storm-lab does not provide. */
  readonly warnings: readonly Text[];
  /** The services that the program uses, and that storm-lab could add. */
  readonly wanted: readonly Service[];
  /** The project's SQL files, as absolute paths, if the program uses MySQL. */
  readonly sqlFiles: readonly string[];
}

const sqlFilesMax = 3;

/** Compares a program's needs with the `present` services and the file system. `folder` is its project, or null. */
export async function checkNeeds(
  runtime: Runtime,
  needs: Needs,
  present: readonly Service[],
  folder: string | null,
): Promise<NeedsReport> {
  return {
    warnings: await listNeedWarnings(runtime, needs, folder),
    wanted: needs.servers.filter(isService).filter((each) => !present.includes(each)),
    sqlFiles: needs.servers.includes("mysql") && folder !== null ? await listSqlFiles(runtime, folder) : [],
  };
}

/** Returns the `warnings` of a `NeedsReport`. */
export async function listNeedWarnings(runtime: Runtime, needs: Needs, folder: string | null): Promise<Text[]> {
  const files = await Promise.all(needs.files.map((file) => checkFile(runtime, file, folder)));
  return [...needs.others.map(describeOther), ...files.filter((text) => text !== null)];
}

/** Returns the absolute paths of a project's first few SQL files. */
export async function listSqlFiles({ fs }: Runtime, folder: string): Promise<string[]> {
  const paths = await new SourceTree(fs).listBelow(folder);
  return paths.filter((path) => path.endsWith(".sql")).slice(0, sqlFilesMax);
}

function describeOther(name: string): Text {
  return {
    en: `The program uses ${name}, which storm-lab does not provide.`,
    zh: `程序使用了 ${name}，但 storm-lab 不提供该服务。`,
  };
}

/** Returns a warning about a missing file or folder, or null. */
async function checkFile({ fs }: Runtime, { path, use, site }: FileNeed, folder: string | null): Promise<Text | null> {
  const slashed = systemFeatures.hasDrives || use === "writes" ? path.replaceAll("\\", "/") : path;
  // Best effort: if `stat` fails for any reason, the program cannot use the path either.
  const exists = async (each: string) => (await fs.stat(each).catch(() => null)) !== null;
  if (await exists(use === "writes" ? dirname(slashed) : slashed)) return null;
  // Outside Windows, a path with backslashes is just a file name in the working directory.
  if (use === "writes" && !systemFeatures.hasDrives && !path.includes("/")) return null;
  if (use === "writes")
    return {
      en: `${site} writes ${path}, but the parent folder does not exist.`,
      zh: `${site} 要写入 ${path}，但它所在的文件夹不存在。`,
    };
  const sameNameFile = folder === null ? undefined : await findSameNameFile(fs, folder, path);
  // Do not warn if the file's folder exists, because the program may be about to create the file.
  if (sameNameFile === undefined && use === "names" && (await exists(dirname(path.replaceAll("\\", "/"))))) return null;
  const missing = {
    en: `${site} ${use} ${path}, which does not exist.`,
    zh: `${site} ${use === "reads" ? "要读取" : "用到了"} ${path}，但它不存在。`,
  };
  if (sameNameFile === undefined) return missing;
  return {
    en: `${missing.en} The project contains ${sameNameFile}; use that path instead.`,
    zh: `${missing.zh}项目里有 ${sameNameFile}，请改用这个路径。`,
  };
}
