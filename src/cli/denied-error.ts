/** Converts a file permission error from any command into a user-facing error, instead of reporting it as a bug. */
import { defineError, exitCodes, type StormLabError } from "../platform/base/index.ts";
import type { Text } from "../platform/i18n/index.ts";

const forbidden: Text = {
  en: "you do not have permission to access this file or its folder",
  zh: "没有访问此文件或其所在文件夹的权限",
};
const reasons: Readonly<Record<string, Text>> = {
  EACCES: forbidden,
  EPERM: forbidden,
  EROFS: { en: "the file system is mounted read-only", zh: "文件系统以只读方式挂载" },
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
    en: "The command was denied permission to read or write a file, often because the current folder is read-only.",
    zh: "系统不允许命令读写某个文件。通常是因为当前文件夹是只读的。",
  },
  hint: {
    en: "run the command in a folder that you own, specify a file in such a folder, or fix the permissions",
    zh: "请在你有权限的文件夹中运行命令，或指定其中的文件，或修改权限",
  },
  exitCode: exitCodes.access,
  describe: ({ path, code, why, error }: { path: string; code: unknown; why: Text; error: Error }) => ({
    what: { en: `permission denied: ${path} (${code})`, zh: `无权访问 ${path}（${code}）` },
    why,
    cause: error,
  }),
});
