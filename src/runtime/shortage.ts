/** Recognizes errors caused by a full disk or too many open files, so that they are not reported as bugs. */
import { defineError, exitCodes, isWindows, type StormLabError } from "../platform/base/index.ts";
import type { Text } from "../platform/i18n/index.ts";

export function describeFullDisk(path: string): Text {
  return { en: `the disk is full: ${path}`, zh: `磁盘已满：${path}` };
}

const diskCodes = ["ENOSPC", "EDQUOT"];
const fileCodes = ["EMFILE", "ENFILE"];

/** Returns a user-facing error if `error` or one of its causes is a resource shortage, and otherwise null. */
export function toShortageError(error: unknown): StormLabError | null {
  for (let at = error; at instanceof Error; at = at.cause) {
    const { code, path = "" } = at as Error & { readonly code?: unknown; readonly path?: string };
    if (diskCodes.includes(String(code))) return diskFullError(path, at);
    if (fileCodes.includes(String(code))) return tooManyFilesError(code === "ENFILE", at);
  }
  return null;
}

const diskFullError = defineError({
  code: "SL-DISK-FULL",
  meaning: {
    en: "A disk has no space left, or your quota on it is used up.",
    zh: "磁盘没有空间了，或你的配额已用完。",
  },
  hint: {
    en: "Delete what you do not need. On Linux and macOS, df -h shows the disks, and du -sh ~/.storm-lab shows storm-lab's share.",
    zh: "删除不需要的文件。在 Linux 和 macOS 上，df -h 会列出各个磁盘，du -sh ~/.storm-lab 会显示 storm-lab 占用的空间。",
  },
  exitCode: exitCodes.preflight,
  describe: (path: string, cause: Error) => ({
    what: describeFullDisk(path),
    why: { en: "there is no space left, or your quota is used up", zh: "没有剩余空间，或你的配额已用完" },
    hint: isWindows
      ? {
          en: "delete what you do not need; Explorer shows the disks under This PC",
          zh: "删除不需要的文件；资源管理器的“此电脑”里会列出各个磁盘",
        }
      : { en: "delete what you do not need; df -h shows the disks", zh: "删除不需要的文件；df -h 会列出各个磁盘" },
    cause,
  }),
});

const tooManyFilesError = defineError({
  code: "SL-OPEN-FILES",
  meaning: {
    en: "A process, or the whole machine, has reached its limit of open files and connections.",
    zh: "一个进程或整台机器打开的文件和连接数已达上限。",
  },
  hint: {
    en: "raise the limit (LimitNOFILE= of a systemd unit, nofile in /etc/security/limits.conf), then restart the process",
    zh: "提高上限（systemd 单元的 LimitNOFILE=，或 /etc/security/limits.conf 的 nofile），然后重新启动",
  },
  exitCode: exitCodes.preflight,
  describe: (isMachine: boolean, cause: Error) => ({
    what: isMachine
      ? { en: "this machine has reached its limit of open files", zh: "这台机器打开的文件数已达上限" }
      : {
          en: "this process has reached its limit of open files and connections",
          zh: "这个进程打开的文件和连接数已达上限",
        },
    why: {
      en: "it has many connections, or its limit is low; ulimit -n shows the limit",
      zh: "连接太多，或上限太低；ulimit -n 会显示上限",
    },
    cause,
  }),
});
