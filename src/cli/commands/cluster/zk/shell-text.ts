/** Text handling for the `zk` shell: line splitting, help, and zkCli's error messages. */

import {
  type ErrorCode,
  fromErrorData,
  isStormLabError,
  toErrorData,
  verbatim,
  wrongUsageError,
} from "../../../../platform/base/index.ts";
import type { Language, Text } from "../../../../platform/i18n/index.ts";
import type { CommandSpec } from "../../../command.ts";
import { connectionOptions } from "./zk-options.ts";

/**
 * Splits a line as zkCli does: quotes are special only at the start of a word, so `{"a":1}` is unchanged, and
 * backslashes are literal. Accepts a leading `storm-lab zk`. Throws SL-USAGE for an unclosed quote.
 */
export function splitLine(line: string): string[] {
  const words = line.replace(/^\s*storm-lab\s+zk(?=\s|$)/, "").match(/"[^"]*"|'[^']*'|\S+/g) ?? [];
  return words.map((word) => {
    if (!/^["']/.test(word)) return word;
    if (word.length > 1 && word.at(-1) === word[0]) return word.slice(1, -1);
    throw wrongUsageError({
      what: { en: `unclosed quote before ${word.slice(1)}`, zh: `${word.slice(1)} 前面的引号没有闭合` },
      why: {
        en: "an argument that starts with a quote must end with the same quote",
        zh: "以引号开头的参数必须以相同的引号结尾",
      },
      hint: { en: `add ${word[0]} after the data`, zh: `在数据后面加上 ${word[0]}` },
    });
  });
}

/** Removes the `storm-lab zk` prefix from the command in a hint, so that it can be typed in the `zk` shell. */
export function toShellLine(commandLine: string): string {
  return commandLine.replace(/^storm-lab zk --help$/, "help").replace(/^storm-lab zk /, "");
}

export function formatShellHelp(commands: readonly CommandSpec[], language: Language): string {
  const rows = commands.map((spec) => ({ usage: formatUsage(spec), summary: spec.summary[language] }));
  const lines = rows.map(({ usage, summary }) =>
    usage.length < usageColumns
      ? `${usage.padEnd(usageColumns)}${summary}`
      : `${usage}\n${" ".repeat(usageColumns)}${summary}`,
  );
  const footer = {
    en: "Run `help COMMAND` to see the options for a command.",
    zh: "运行 `help 命令名` 查看该命令的选项。",
  };
  return `${lines.join("\n")}\n\n${footer[language]}\n`;
}

const usageColumns = 30;

function formatUsage({ name, args = [], options = [] }: CommandSpec): string {
  const own = options.filter((option) => !connectionOptions.some((shared) => shared === option));
  const flags = own.map((option) => `[${option.flags.replace(/, --[\w-]+/, "").replaceAll(/[<>]/g, "")}]`);
  return [name, ...flags, ...args.map((arg) => arg.name.replaceAll(/[<>]/g, ""))].join(" ");
}

/** zkCli's error messages, which are the ones that tutorials quote and users search for. */
const zkCliMessages: ReadonlyMap<ErrorCode, string> = new Map([
  ["SL-ZK-NO-NODE", "Node does not exist: "],
  ["SL-ZK-NODE-EXISTS", "Node already exists: "],
  ["SL-ZK-NOT-EMPTY", "Node not empty: "],
  ["SL-ZK-EPHEMERAL-CHILDREN", "Ephemerals cannot have children: "],
  ["SL-ZK-BAD-VERSION", "version No is not valid : "],
  ["SL-ZK-NO-AUTH", "Insufficient permission : "],
  ["SL-ZK-INVALID-ACL", "Acl is not valid : "],
  ["SL-ZK-QUOTA", "Quota has exceeded : "],
]);

/** Hints specific to the shell, which does not use the cluster's password and has its own login command. */
const shellHints: ReadonlyMap<ErrorCode, Text> = new Map([
  [
    "SL-ZK-NO-AUTH",
    {
      en: "run `getAcl PATH` to see the permissions, or `addauth digest USER:PASSWORD` to authenticate",
      zh: "运行 `getAcl 路径` 查看权限，或运行 `addauth digest 用户名:密码` 进行认证",
    },
  ],
  [
    "SL-ZK-NOT-EMPTY",
    {
      en: "use `deleteall PATH` to delete the node and its children",
      zh: "使用 `deleteall 路径` 可连同子节点一起删除",
    },
  ],
  [
    "SL-ZK-AUTH-FAILED",
    {
      en: "run `connect` to open a new session; the usual scheme is digest",
      zh: "运行 `connect` 建立新会话；常用的 scheme 是 digest",
    },
  ],
]);

/** Replaces the first line of a server error with zkCli's. The cause and the hint stay in the user's language. */
export function toShellError(error: unknown): unknown {
  if (!isStormLabError(error)) return error;
  const data = toErrorData(error);
  const message = zkCliMessages.get(error.code);
  const { path } = error.details;
  const what = message === undefined || path === undefined ? data.what : verbatim(`${message}${path}`);
  return fromErrorData({ ...data, what, hint: shellHints.get(error.code) ?? data.hint });
}
