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
        en: `"${path}" is not a ZooKeeper path: ${why.en}`,
        zh: `“${path}”不是 ZooKeeper 路径：${why.zh}`,
      },
    });
}

function findPathProblem(path: string): Text | null {
  if (!path.startsWith("/")) return { en: "it does not start with /", zh: "它不以 / 开头" };
  if (path === "/") return null;
  if (path.endsWith("/")) return { en: "it ends with /", zh: "它以 / 结尾" };
  if (forbidden.test(path))
    return { en: "it contains a character that ZooKeeper forbids", zh: "它含有 ZooKeeper 禁止的字符" };
  const parts = path.slice(1).split("/");
  if (parts.includes("")) return { en: "it contains an empty part", zh: "它含有空的一段" };
  return parts.includes(".") || parts.includes("..") ? { en: "it contains . or ..", zh: "它含有 . 或 .." } : null;
}

/** NUL, U+0001–1F, 7F–9F, D800–F8FF as single UTF-16 units, FFF0–FFFF (reference: client protocol, "Path rules"). */
// biome-ignore lint/suspicious/noControlCharactersInRegex: they are what is looked for
const forbidden = /[\u0000-\u001f\u007f-\u009f\ud800-\uf8ff\ufff0-\uffff]/;
