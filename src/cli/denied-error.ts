/** Converts a file permission error from any command into a user-facing error, instead of reporting it as a bug. */
import { defineError, exitCodes, type StormLabError } from "../platform/base/index.ts";
import type { Text } from "../platform/i18n/index.ts";

const forbidden: Text = {
  en: "you have no permission for this file or its folder",
  zh: "你没有这个文件或它所在文件夹的权限",
};
const reasons: Readonly<Record<string, Text>> = {
  EACCES: forbidden,
  EPERM: forbidden,
  EROFS: { en: "its file system is mounted read-only", zh: "它所在的文件系统是只读的" },
};

/** Accepts a Node file system error or an `FsError`. Returns null unless it is a permission error. */
export function toDeniedError(error: unknown): StormLabError | null {
  if (!(error instanceof Error)) return null;
  const { code, path } = error as Error & { readonly code?: unknown; readonly path?: unknown };
  const why = reasons[String(code)];
  if (why === undefined || typeof path !== "string") return null;
  return fileDeniedError({ path, code, why, error });
}

const fileDeniedError = defineError({
  code: "SL-FILE-DENIED",
  meaning: {
    en: "The system does not let the command read or write a file. Often the current folder is read-only.",
    zh: "系统不允许命令读写某个文件。通常是因为当前文件夹是只读的。",
  },
  hint: {
    en: "run the command in a folder of your own, or name a file there; or correct the permissions",
    zh: "请在你自己的文件夹里运行这个命令，或指定那里的文件；或者改正权限",
  },
  exitCode: exitCodes.access,
  describe: ({ path, code, why, error }: { path: string; code: unknown; why: Text; error: Error }) => ({
    what: { en: `the system denies access to ${path} (${code})`, zh: `系统拒绝访问 ${path}（${code}）` },
    why,
    cause: error,
  }),
});
