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
    en: "A disk is full, or you have exceeded your quota on it.",
    zh: "磁盘空间不足，或你的配额已用完。",
  },
  hint: {
    en: `Delete files that you don't need. On Linux and macOS, \`df -h\` shows disk usage, and \`du -sh ~/.storm-lab\` \
shows how much space storm-lab uses.`,
    zh: "请删除不需要的文件。在 Linux 和 macOS 上，可用 `df -h` 查看磁盘用量，用 `du -sh ~/.storm-lab` 查看 storm-lab 占用的空间。",
  },
  exitCode: exitCodes.preflight,
  describe: (path: string, cause: Error) => ({
    what: describeFullDisk(path),
    why: { en: "there is no space left, or you have exceeded your quota", zh: "没有剩余空间，或你的配额已用完" },
    hint: isWindows
      ? {
          en: "delete files that you don't need; File Explorer shows disk usage under This PC",
          zh: "请删除不需要的文件；可在资源管理器的“此电脑”中查看磁盘用量",
        }
      : {
          en: "delete files that you don't need; run `df -h` to see disk usage",
          zh: "请删除不需要的文件；运行 `df -h` 查看磁盘用量",
        },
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
    en: "raise the limit (LimitNOFILE= in a systemd unit, or nofile in /etc/security/limits.conf), then restart the process",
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
      en: "there are too many connections, or the limit is too low; run `ulimit -n` to see the limit",
      zh: "连接过多或上限过低；运行 `ulimit -n` 查看上限",
    },
    cause,
  }),
});
