/** Explains file system errors that occur when a cluster's folder is written, read or removed. */
import { defineError, exitCodes } from "../../src/platform/base/index.ts";
import type { Text } from "../../src/platform/i18n/index.ts";
import { FsError } from "../../src/runtime/index.ts";

interface Reason {
  readonly why: Text;
  readonly hint: Text;
}

const forbidden: Reason = {
  why: { en: "this user may not write there", zh: "这个用户没有那里的写权限" },
  hint: {
    en: "choose another folder with STORM_LAB_HOME, or correct its permissions",
    zh: "用 STORM_LAB_HOME 换一个文件夹，或改正它的权限",
  },
};
const moreSpace: Text = {
  en: "free some space, or choose another folder with STORM_LAB_HOME",
  zh: "腾出一些空间，或用 STORM_LAB_HOME 换一个文件夹",
};
const blockedByFile: Reason = {
  why: { en: "there is a file with the name of the folder", zh: "应该是文件夹的地方有一个文件" },
  hint: {
    en: "move the file away, or choose another folder with STORM_LAB_HOME",
    zh: "移走那个文件，或用 STORM_LAB_HOME 换一个文件夹",
  },
};
const reasons: Readonly<Record<string, Reason>> = {
  EACCES: forbidden,
  EPERM: forbidden,
  EROFS: {
    why: { en: "the file system is mounted read-only", zh: "文件系统是只读的" },
    hint: { en: "choose another folder with STORM_LAB_HOME", zh: "用 STORM_LAB_HOME 换一个文件夹" },
  },
  ENOSPC: { why: { en: "the disk is full", zh: "磁盘满了" }, hint: moreSpace },
  EDQUOT: { why: { en: "this user's disk quota is exceeded", zh: "这个用户的磁盘配额用完了" }, hint: moreSpace },
  ENOTDIR: blockedByFile,
  EEXIST: blockedByFile,
};

/** Runs `work`, and turns a file system's error into SL-CLUSTER-FOLDER. */
export async function withFolderErrors<T>(work: () => Promise<T>): Promise<T> {
  try {
    return await work();
  } catch (error) {
    if (!(error instanceof FsError)) throw error;
    const { why, hint } = reasons[error.code] ?? {
      why: { en: `the system reports ${error.code}`, zh: `系统返回 ${error.code}` },
      hint: { en: "check the folder and the disk", zh: "检查这个文件夹和磁盘" },
    };
    throw clusterFolderError(error, why, hint);
  }
}

const clusterFolderError = defineError({
  code: "SL-CLUSTER-FOLDER",
  meaning: {
    en: "The folder of a cluster cannot be written: permissions, a full disk, or a file in its place.",
    zh: "集群的文件夹无法写入：没有权限、磁盘已满，或已有同名的文件。",
  },
  hint: {
    en: "Choose another folder with STORM_LAB_HOME, or fix the reported problem.",
    zh: "用 STORM_LAB_HOME 换一个文件夹，或解决错误信息里指出的问题。",
  },
  exitCode: exitCodes.preflight,
  describe: (error: FsError, why: Text, hint: Text) => ({
    what: { en: `${error.path} cannot be written (${error.code})`, zh: `${error.path} 无法写入（${error.code}）` },
    why,
    hint,
    cause: error,
  }),
});
