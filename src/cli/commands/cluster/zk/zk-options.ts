/** The arguments and options that several `zk` commands take. */

import type { ArgumentSpec, OptionSpec } from "../../../command.ts";
import { badOptionError, integer } from "../../shared/option-values.ts";
import { clusterSelectionOptions } from "../../shared/storm-conf.ts";

/** A version is a Java int, and −1 matches every version. */
const versionType = integer(-1, 2 ** 31 - 1);

export const connectionOptions = [
  {
    flags: "--server <host:port>",
    alias: "-server",
    summary: {
      en: "the ZooKeeper servers, separated by commas; a suffix like /app is the root of paths. Default: storm.yaml, else localhost:2181",
      zh: "ZooKeeper 服务器，用逗号分开；后面加 /app，路径就从那里开始。默认用 storm.yaml 里的，否则是 localhost:2181",
    },
  },
  {
    flags: "--auth <scheme:credentials>",
    type: { parse: parseAuth },
    summary: { en: "authenticate first, such as digest:user:password", zh: "先认证，例如 digest:user:password" },
    repeatable: true,
  },
  {
    flags: "--timeout <milliseconds>",
    alias: "-timeout",
    type: integer(1, 2 ** 31 - 1),
    summary: { en: "the session's timeout. Default: 30000", zh: "会话的超时；默认 30000" },
  },
  ...clusterSelectionOptions,
] as const satisfies readonly OptionSpec[];

export const pathArg = {
  name: "<path>",
  summary: { en: "the node's path, such as /storm/supervisors", zh: "节点的路径，例如 /storm/supervisors" },
} as const satisfies ArgumentSpec;

export const optionalPathArg = { ...pathArg, name: "[path]" } as const satisfies ArgumentSpec;

export const dataArg = {
  name: "[data]",
  summary: { en: "the node's data as text. Default: no data", zh: "节点的数据（文本）；省略时为空" },
} as const satisfies ArgumentSpec;

export const aclArg = {
  name: "<acl>",
  summary: {
    en: "who may do what, such as world:anyone:r,auth::cdrwa",
    zh: "谁可以做什么，例如 world:anyone:r,auth::cdrwa",
  },
} as const satisfies ArgumentSpec;

export const watchArg = {
  name: "[watch]",
  summary: {
    en: "any word here means -w, as in ZooKeeper 3.4",
    zh: "这里写任意一个词就相当于 -w，这是 ZooKeeper 3.4 的写法",
  },
} as const satisfies ArgumentSpec;

export const versionArg = {
  name: "[version]",
  summary: { en: "the same as -v, as in ZooKeeper 3.4", zh: "相当于 -v，这是 ZooKeeper 3.4 的写法" },
  type: {
    parse(text: string, name: string): number {
      if (/^-?\d+$/.test(text)) return versionType.parse(text, name);
      throw badOptionError(name, text, {
        en: 'a number; data with spaces need quotes, as in "two words"',
        zh: '数字；含空格的数据要加引号，例如 "two words"',
      });
    },
  },
} as const satisfies ArgumentSpec;

export const versionOption = {
  flags: "-v, --expect-version <version>",
  alias: "-v",
  type: versionType,
  summary: { en: "only if the node still has this version", zh: "仅当节点还是这个版本时" },
} as const satisfies OptionSpec;

export const statOption = {
  flags: "-s, --stat",
  summary: { en: "also print the node's stat", zh: "同时打印节点的 stat 信息" },
} as const satisfies OptionSpec;

export const watchOption = {
  flags: "-w, --watch",
  summary: {
    en: "report the next change; outside the shell, wait for it",
    zh: "监听下一次变化；在 shell 之外，命令会等到变化发生",
  },
} as const satisfies OptionSpec;

export const yesOption = {
  flags: "-y, --yes",
  summary: { en: "do not ask before several nodes are deleted", zh: "删除多个节点之前不再询问" },
} as const satisfies OptionSpec;

function parseAuth(text: string, name: string): { readonly scheme: string; readonly auth: Buffer } {
  const colon = text.indexOf(":");
  if (colon < 1)
    throw badOptionError(name, text, {
      en: "SCHEME:DATA, such as digest:user:password",
      zh: "SCHEME:DATA，比如 digest:user:password",
    });
  return { scheme: text.slice(0, colon), auth: Buffer.from(text.slice(colon + 1)) };
}
