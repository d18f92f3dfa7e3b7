/** The errors of `storm-lab bundle`. */
import {
  apacheMavenError,
  defineError,
  exitCodes,
  type StormLabError,
  verbatim,
} from "../../src/platform/base/index.ts";
import type { Text } from "../../src/platform/i18n/index.ts";
import { FsError } from "../../src/runtime/index.ts";

const invalidBundleError = defineError({
  code: "SL-BUNDLE-DAMAGED",
  meaning: {
    en: "A bundle is truncated, corrupted or unreadable, or contains a file that export does not write.",
    zh: "离线包无法读取、在传输中被截断或改动，或含有不是 export 写入的内容。",
  },
  hint: { en: "copy it again, and compare the file sizes", zh: "再复制一次，并比较文件大小" },
});

export function bundleDamagedError(file: string, why: Text): StormLabError {
  return invalidBundleError({
    what: { en: `${file} was not unpacked: ${why.en}`, zh: `没有解压 ${file}：${why.zh}` },
    why: {
      en: "it was truncated or corrupted in transfer, or storm-lab bundle export did not write it",
      zh: "它在传输中被截断或改动了，或者它不是 storm-lab bundle export 生成的",
    },
    exitCode: exitCodes.preflight,
  });
}

export const pathOccupiedError = defineError({
  code: "SL-BUNDLE-EXISTS",
  meaning: { en: "The file for a bundle already exists.", zh: "离线包的目标文件已经存在。" },
  hint: {
    en: "move it away, or choose another file name",
    zh: "把它移走，或者换一个文件名",
  },
  exitCode: exitCodes.conflict,
  describe: (path: string) => ({
    what: { en: `${path} already exists`, zh: `${path} 已经存在` },
    why: { en: "the bundle command never overwrites files", zh: "bundle 不会覆盖任何东西" },
  }),
});

export function notBuiltError(why: Text): StormLabError {
  return apacheMavenError({
    what: { en: "Maven could not get the files for Java projects", zh: "Maven 无法获取 Java 项目需要的文件" },
    why,
    hint: {
      en: "check the network, and the mirror in ~/.m2/settings.xml",
      zh: "检查网络，以及 ~/.m2/settings.xml 里的镜像",
    },
  });
}

export function bundleUnreadableError(file: string, error: NodeJS.ErrnoException): StormLabError {
  return invalidBundleError({
    what: { en: `${file} cannot be read (${error.code})`, zh: `无法读取 ${file}（${error.code}）` },
    why: {
      en: "it does not exist, is a folder, or belongs to another user",
      zh: "它不存在、是个文件夹，或者属于别的用户",
    },
    hint: { en: "give the path of the archive that bundle export wrote", zh: "给出 bundle export 生成的压缩包的路径" },
    exitCode: exitCodes.usage,
  });
}

export const noSpaceError = defineError({
  code: "SL-BUNDLE-SPACE",
  meaning: { en: "A disk has too little free space for a bundle.", zh: "磁盘的可用空间放不下离线包。" },
  hint: {
    en: "free some space, or use another disk; STORM_LAB_HOME names the folder for downloads",
    zh: "腾出一些空间，或者换一个磁盘；存放下载文件的文件夹由 STORM_LAB_HOME 指定",
  },
  exitCode: exitCodes.preflight,
  describe: (folder: string, neededBytes: number, freeBytes: number) => {
    const needed = Math.ceil(neededBytes / 1e6);
    const free = Math.floor(freeBytes / 1e6);
    return {
      what: { en: `the disk of ${folder} has only ${free} MB free`, zh: `${folder} 所在的磁盘只剩 ${free} MB` },
      why: { en: `the bundle needs at least ${needed} MB there`, zh: `离线包在那里至少需要 ${needed} MB` },
    };
  },
});

const sharedFolderProblems = {
  writable: (path: string) => ({
    en: `other accounts can modify ${path}, and could replace the programs that students run`,
    zh: `其他账户可以修改 ${path}，从而替换学生运行的程序`,
  }),
  closed: (path: string) => ({ en: `other accounts cannot access ${path}`, zh: `其他账户无法访问 ${path}` }),
  occupied: (path: string) => ({
    en: `it already contains other files, such as ${path}`,
    zh: `其中已有其他文件，例如 ${path}`,
  }),
  system: () => ({ en: "a shared installation needs Linux or macOS", zh: "共享安装需要 Linux 或 macOS" }),
};

export const sharedFolderError = defineError({
  code: "SL-BUNDLE-SHARED",
  meaning: {
    en: "The folder given to --into is not suitable for an installation that all accounts share.",
    zh: "--into 指定的文件夹不适合存放供所有账户共用的安装。",
  },
  hint: {
    en: "choose a new folder that everyone can read and only you can write, such as /opt/storm-lab with sudo",
    zh: "请选择一个所有人可读、只有你可写的新文件夹，例如用 sudo 安装到 /opt/storm-lab",
  },
  exitCode: exitCodes.preflight,
  describe: (folder: string, problem: keyof typeof sharedFolderProblems, path: string) => ({
    what: { en: `cannot create a shared installation in ${folder}`, zh: `无法在 ${folder} 创建共享安装` },
    why: sharedFolderProblems[problem](path),
  }),
});

/** Throws SL-BUNDLE-WRITE for an error of the file system, and any other error unchanged. */
export function rethrowWriteError(error: unknown): never {
  throw error instanceof FsError ? bundleWriteError(error) : error;
}

export const bundleWriteError = defineError({
  code: "SL-BUNDLE-WRITE",
  meaning: {
    en: "The files of a bundle cannot be written: the disk is full, or the folder belongs to somebody else.",
    zh: "无法写入离线包里的文件：磁盘已满，或者文件夹属于别的用户。",
  },
  hint: {
    en: "check that folder's permissions and free space, then run the command again",
    zh: "检查那个文件夹的权限和可用空间，然后再运行一次",
  },
  exitCode: exitCodes.preflight,
  describe: (cause: Error) => ({
    what: { en: "the bundle's files cannot be copied", zh: "无法复制离线包的文件" },
    why: verbatim(cause.message),
    cause,
  }),
});
