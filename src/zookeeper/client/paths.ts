/** Checks paths by ZooKeeper's rules before a request is sent, like Apache's client. */
import type { Text } from "../../platform/i18n/index.ts";
import { zkBadArgumentsError } from "./client-errors.ts";

/** Throws SL-ZK-BAD-ARGUMENTS. The path of a sequential node may end with `/`, since a number follows. */
export function checkPath(path: string, sequential = false): void {
  const fullPath = sequential ? `${path}1` : path;
  const why = findPathProblem(fullPath);
  if (why !== null)
    throw zkBadArgumentsError({
      what: {
        en: `"${path}" is not a valid ZooKeeper path: ${why.en}`,
        zh: `“${path}”不是有效的 ZooKeeper 路径：${why.zh}`,
      },
    });
}

function findPathProblem(path: string): Text | null {
  if (!path.startsWith("/")) return { en: "it must start with /", zh: "必须以 / 开头" };
  if (path === "/") return null;
  if (path.endsWith("/")) return { en: "it must not end with /", zh: "不能以 / 结尾" };
  if (forbidden.test(path))
    return { en: "it contains a character that ZooKeeper does not allow", zh: "含有 ZooKeeper 不允许的字符" };
  const parts = path.slice(1).split("/");
  if (parts.includes("")) return { en: "it contains an empty segment", zh: "含有空的路径段" };
  return parts.includes(".") || parts.includes("..")
    ? { en: 'it contains a "." or ".." segment', zh: "含有“.”或“..”路径段" }
    : null;
}

/** NUL, U+0001–1F, 7F–9F, D800–F8FF as single UTF-16 units, FFF0–FFFF (reference: client protocol, "Path rules"). */
// biome-ignore lint/suspicious/noControlCharactersInRegex: they are what is looked for
const forbidden = /[\u0000-\u001f\u007f-\u009f\ud800-\uf8ff\ufff0-\uffff]/;
