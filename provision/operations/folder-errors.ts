/** Explains file system errors that occur when a cluster's folder is written, read or removed. */
import { defineError, exitCodes } from "../../src/platform/base/index.ts";
import type { Text } from "../../src/platform/i18n/index.ts";
import { FsError } from "../../src/runtime/index.ts";

interface Reason {
  readonly why: Text;
  readonly hint: Text;
}

const forbidden: Reason = {
  why: { en: "you do not have write permission for that location", zh: "当前用户没有该位置的写权限" },
  hint: {
    en: "set STORM_LAB_HOME to another folder, or fix the permissions",
    zh: "请通过 STORM_LAB_HOME 指定其他文件夹，或修改权限",
  },
};
const moreSpace: Text = {
  en: "free up some space, or set STORM_LAB_HOME to another folder",
  zh: "请释放磁盘空间，或通过 STORM_LAB_HOME 指定其他文件夹",
};
const blockedByFile: Reason = {
  why: { en: "a file with the same name as the folder already exists", zh: "已存在与该文件夹同名的文件" },
  hint: {
    en: "move the file, or set STORM_LAB_HOME to another folder",
    zh: "请移走该文件，或通过 STORM_LAB_HOME 指定其他文件夹",
  },
};
const reasons: Readonly<Record<string, Reason>> = {
  EACCES: forbidden,
  EPERM: forbidden,
  EROFS: {
    why: { en: "the file system is mounted read-only", zh: "文件系统是只读的" },
    hint: { en: "set STORM_LAB_HOME to another folder", zh: "请通过 STORM_LAB_HOME 指定其他文件夹" },
  },
  ENOSPC: { why: { en: "the disk is full", zh: "磁盘已满" }, hint: moreSpace },
  EDQUOT: { why: { en: "your disk quota has been exceeded", zh: "已超出当前用户的磁盘配额" }, hint: moreSpace },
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
      why: { en: `the system reported ${error.code}`, zh: `系统返回 ${error.code}` },
      hint: { en: "check the folder and the disk", zh: "检查这个文件夹和磁盘" },
    };
    throw clusterFolderError(error, why, hint);
  }
}

const clusterFolderError = defineError({
  code: "SL-CLUSTER-FOLDER",
  meaning: {
    en: "The cluster folder cannot be written because of its permissions, a full disk, or a file with the same name.",
    zh: "集群的文件夹无法写入：没有权限、磁盘已满，或已有同名的文件。",
  },
  hint: {
    en: "Set STORM_LAB_HOME to another folder, or fix the reported problem.",
    zh: "请通过 STORM_LAB_HOME 指定其他文件夹，或解决错误信息中指出的问题。",
  },
  exitCode: exitCodes.preflight,
  describe: (error: FsError, why: Text, hint: Text) => ({
    what: { en: `cannot write ${error.path} (${error.code})`, zh: `无法写入 ${error.path}（${error.code}）` },
    why,
    hint,
    cause: error,
  }),
});
