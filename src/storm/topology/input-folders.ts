/** Decides which subfolders `**` in a file spout's pattern stands for, and where it may be written. */
import { defineError, exitCodes } from "../../platform/base/index.ts";
import { join } from "../../platform/base/paths.ts";
import { type FileSystem, listFolderIfExists } from "../../runtime/index.ts";

/** Hidden folders, and those that npm and macOS's archiver create, never hold a user's input. */
const foreignNames = /^(\.|node_modules$|__MACOSX$)/;
/** The path segments that have `**` and something else. */
const partialGlobstars = /(?<=^|\/)(?!\*\*(?:\/|$))[^/]*\*\*[^/]*/g;

const patternError = defineError({
  code: "SL-FILES-PATTERN",
  canHeal: false,
  meaning: {
    en: "The pattern of a FileSpout or FileBatchSpout has ** inside a name, where it wouldn't match subfolders.",
    zh: "FileSpout 或 FileBatchSpout 的模式把 ** 写在了名称中间，这样它不会匹配子文件夹。",
  },
  hint: {
    en: "Put ** between slashes to read subfolders, or use a single * to skip them.",
    zh: "如需读取子文件夹，请把 ** 单独写在两个斜杠之间；如需跳过它们，请只用一个 *。",
  },
  exitCode: exitCodes.usage,
  describe: (pattern: string) => {
    const deep = pattern.replaceAll(partialGlobstars, separateGlobstar);
    const flat = pattern.replaceAll(partialGlobstars, collapseStars);
    return {
      what: { en: `the file pattern ${pattern} has ** inside a name`, zh: `文件模式 ${pattern} 把 ** 写在了名称中间` },
      why: {
        en: "** matches subfolders only if it is a whole path segment",
        zh: "** 只有单独作为路径中的一段时，才会匹配子文件夹",
      },
      hint: {
        en: `give the spout "${deep}" to read all subfolders, or "${flat}" to skip them`,
        zh: `如需读取所有子文件夹，请给 spout 传入 "${deep}"；如需跳过它们，请传入 "${flat}"`,
      },
    };
  },
});

/** Returns whether a file or folder with this name may hold input. */
export function isDataName(name: string): boolean {
  return !foreignNames.test(name);
}

/** Returns the paths of the direct subfolders that may hold input. */
export async function listDataFolders(fs: FileSystem, folder: string): Promise<string[]> {
  const paths = (await listFolderIfExists(fs, folder)).filter(isDataName).map((name) => join(folder, name));
  const stats = await Promise.all(paths.map((path) => fs.stat(path)));
  return paths.filter((_, index) => stats[index]?.kind === "directory");
}

/** Throws SL-FILES-PATTERN for a `**` inside a name. */
export function requireValidPattern(pattern: string): void {
  if (pattern.match(partialGlobstars) !== null) throw patternError(pattern);
}

function collapseStars(segment: string): string {
  return segment.replaceAll(/\*+/g, "*");
}

/** Stars at the end of a name, as in `logs**`, mean the folder's contents. Elsewhere, the name is that of the files. */
function separateGlobstar(segment: string): string {
  return /^[^*]+\*+$/.test(segment) ? `${collapseStars(segment)}/**` : `**/${collapseStars(segment)}`;
}
