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
    en: "A bundle is truncated, corrupted or unreadable, or contains a file that was not created by `bundle export`.",
    zh: "离线包无法读取、在传输中被截断或改动，或含有不是 export 写入的内容。",
  },
  hint: { en: "copy the bundle again and compare the file sizes", zh: "请重新复制离线包，并比较文件大小" },
});

export function bundleDamagedError(file: string, why: Text): StormLabError {
  return invalidBundleError({
    what: { en: `could not unpack ${file}: ${why.en}`, zh: `无法解压 ${file}：${why.zh}` },
    why: {
      en: "the file was truncated or corrupted in transfer, or was not created by `storm-lab bundle export`",
      zh: "文件在传输中被截断或损坏，或不是由 `storm-lab bundle export` 生成的",
    },
    exitCode: exitCodes.preflight,
  });
}

export const pathOccupiedError = defineError({
  code: "SL-BUNDLE-EXISTS",
  meaning: { en: "The output file for the bundle already exists.", zh: "离线包的目标文件已经存在。" },
  hint: {
    en: "move the existing file or choose a different file name",
    zh: "请移走已有的文件，或改用其他文件名",
  },
  exitCode: exitCodes.conflict,
  describe: (path: string) => ({
    what: { en: `${path} already exists`, zh: `${path} 已存在` },
    why: { en: "the bundle command never overwrites files", zh: "bundle 命令不会覆盖已有的文件" },
  }),
});

export function notBuiltError(why: Text): StormLabError {
  return apacheMavenError({
    what: {
      en: "Maven could not download the files needed for Java projects",
      zh: "Maven 无法获取 Java 项目需要的文件",
    },
    why,
    hint: {
      en: "check your network connection and the mirror in ~/.m2/settings.xml",
      zh: "检查网络，以及 ~/.m2/settings.xml 里的镜像",
    },
  });
}

export function bundleUnreadableError(file: string, error: NodeJS.ErrnoException): StormLabError {
  return invalidBundleError({
    what: { en: `cannot read ${file} (${error.code})`, zh: `无法读取 ${file}（${error.code}）` },
    why: {
      en: "the path does not exist, is a folder, or belongs to another user",
      zh: "该路径不存在、是文件夹，或属于其他用户",
    },
    hint: {
      en: "specify the path of an archive created by `bundle export`",
      zh: "请指定由 `bundle export` 生成的压缩包路径",
    },
    exitCode: exitCodes.usage,
  });
}

export const noSpaceError = defineError({
  code: "SL-BUNDLE-SPACE",
  meaning: { en: "There is not enough free disk space for the bundle.", zh: "磁盘可用空间不足，无法存放离线包。" },
  hint: {
    en: "free up some space or use another disk; set STORM_LAB_HOME to change the download folder",
    zh: "请释放磁盘空间或改用其他磁盘；可通过 STORM_LAB_HOME 指定下载文件夹",
  },
  exitCode: exitCodes.preflight,
  describe: (folder: string, neededBytes: number, freeBytes: number) => {
    const needed = Math.ceil(neededBytes / 1e6);
    const free = Math.floor(freeBytes / 1e6);
    return {
      what: { en: `the disk containing ${folder} has only ${free} MB free`, zh: `${folder} 所在的磁盘只剩 ${free} MB` },
      why: { en: `the bundle needs at least ${needed} MB`, zh: `离线包至少需要 ${needed} MB` },
    };
  },
});

const sharedFolderProblems = {
  writable: (path: string) => ({
    en: `other accounts can modify ${path} and could replace the programs that students run`,
    zh: `其他账户可以修改 ${path}，从而替换学生运行的程序`,
  }),
  closed: (path: string) => ({ en: `other accounts cannot access ${path}`, zh: `其他账户无法访问 ${path}` }),
  occupied: (path: string) => ({
    en: `it already contains other files, such as ${path}`,
    zh: `其中已有其他文件，例如 ${path}`,
  }),
  system: () => ({ en: "a shared installation requires Linux or macOS", zh: "共享安装需要 Linux 或 macOS" }),
};

export const sharedFolderError = defineError({
  code: "SL-BUNDLE-SHARED",
  meaning: {
    en: "The folder passed to --into is not suitable for an installation shared by all accounts.",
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
    en: "The bundle's files cannot be written because the disk is full or the folder belongs to another user.",
    zh: "无法写入离线包中的文件：磁盘已满，或文件夹属于其他用户。",
  },
  hint: {
    en: "check that folder's permissions and free space, then run the command again",
    zh: "请检查该文件夹的权限和可用空间，然后重试",
  },
  exitCode: exitCodes.preflight,
  describe: (cause: Error) => ({
    what: { en: "cannot copy the bundle's files", zh: "无法复制离线包的文件" },
    why: verbatim(cause.message),
    cause,
  }),
});
