/** Finds the subfolders of a file spout's folder, which must not be skipped unless the pattern says so. */
import { defineError, exitCodes } from "../../platform/base/index.ts";
import { join } from "../../platform/base/paths.ts";
import { type FileSystem, ignoreDenied, listFolderIfExists } from "../../runtime/index.ts";

/** Hidden folders, and those that npm and macOS's archiver create, never hold a user's input. */
const foreignNames = /^(\.|node_modules$|__MACOSX$)/;
/** The path segments that have `**` and something else. */
const partialGlobstars = /(?<=^|\/)(?!\*\*(?:\/|$))[^/]*\*\*[^/]*/g;

const subfolderError = defineError({
  code: "SL-FILES-SUBFOLDER",
  canHeal: true,
  meaning: {
    en: "The folder of a FileSpout or FileBatchSpout has a subfolder, whose files the spout would skip.",
    zh: "FileSpout 或 FileBatchSpout 的文件夹中有子文件夹，spout 会跳过其中的文件。",
  },
  hint: {
    en: "End the path with /** to read the subfolders too, or with /* to read only the files in the folder itself.",
    zh: "如需同时读取子文件夹，请在路径末尾加上 /**；如果只读取该文件夹本身的文件，请加上 /*。",
  },
  exitCode: exitCodes.usage,
  describe: (folder: string, subfolder: string) => ({
    what: {
      en: `the file spout for ${folder} does not read the subfolder ${subfolder}`,
      zh: `读取 ${folder} 的文件 spout 不会读取子文件夹 ${subfolder}`,
    },
    why: {
      en: "a folder's path doesn't say whether its subfolders are input too",
      zh: "仅凭文件夹的路径，无法确定其子文件夹是否也属于输入",
    },
    hint: {
      en: `give the spout "${join(folder, "**")}" to read all subfolders, or "${join(folder, "*")}" to skip them`,
      zh: `如需读取所有子文件夹，请给 spout 传入 "${join(folder, "**")}"；如需跳过它们，请传入 "${join(folder, "*")}"`,
    },
  }),
});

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
  const paths = (await listOwnNames(fs, folder)).map((name) => join(folder, name));
  const stats = await Promise.all(paths.map((path) => fs.stat(path)));
  return paths.filter((_, index) => stats[index]?.kind === "directory");
}

/**
 * Returns SL-FILES-PATTERN for a `**` inside a name, SL-FILES-SUBFOLDER if the pattern is a folder with a subfolder
 * that isn't empty, and otherwise null.
 */
export async function findSubfolderError(fs: FileSystem, pattern: string) {
  if (pattern.match(partialGlobstars) !== null) return patternError(pattern);
  // An account may lack access to a folder that only the workers read, or to one such as lost+found.
  const orNone = (names: Promise<string[]>) => names.catch((error: unknown) => ignoreDenied(error, []));
  for (const subfolder of /[*?]/.test(pattern) ? [] : await orNone(listDataFolders(fs, pattern)))
    if ((await orNone(listOwnNames(fs, subfolder))).length > 0) return subfolderError(pattern, subfolder);
  return null;
}

async function listOwnNames(fs: FileSystem, folder: string): Promise<string[]> {
  return (await listFolderIfExists(fs, folder)).filter(isDataName);
}

function collapseStars(segment: string): string {
  return segment.replaceAll(/\*+/g, "*");
}

/** Stars at the end of a name, as in `logs**`, mean the folder's contents. Elsewhere, the name is that of the files. */
function separateGlobstar(segment: string): string {
  return /^[^*]+\*+$/.test(segment) ? `${collapseStars(segment)}/**` : `**/${collapseStars(segment)}`;
}
