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
      en: "comma-separated ZooKeeper servers, with an optional chroot suffix such as /app (default: from storm.yaml, or localhost:2181)",
      zh: "ZooKeeper 服务器，用逗号分隔，可带 /app 这样的 chroot 后缀（默认：取自 storm.yaml，否则为 localhost:2181）",
    },
  },
  {
    flags: "--auth <scheme:credentials>",
    type: { parse: parseAuth },
    summary: {
      en: "credentials to authenticate with, such as digest:user:password",
      zh: "认证信息，例如 digest:user:password",
    },
    repeatable: true,
  },
  {
    flags: "--timeout <milliseconds>",
    alias: "-timeout",
    type: integer(1, 2 ** 31 - 1),
    summary: { en: "session timeout (default: 30000)", zh: "会话超时时间（默认：30000）" },
  },
  ...clusterSelectionOptions,
] as const satisfies readonly OptionSpec[];

export const pathArg = {
  name: "<path>",
  summary: { en: "node path, such as /storm/supervisors", zh: "节点路径，例如 /storm/supervisors" },
} as const satisfies ArgumentSpec;

export const optionalPathArg = { ...pathArg, name: "[path]" } as const satisfies ArgumentSpec;

export const dataArg = {
  name: "[data]",
  summary: { en: "node data as text (default: empty)", zh: "节点的数据（文本）；省略时为空" },
} as const satisfies ArgumentSpec;

export const aclArg = {
  name: "<acl>",
  summary: {
    en: "access control list, such as world:anyone:r,auth::cdrwa",
    zh: "访问控制列表，例如 world:anyone:r,auth::cdrwa",
  },
} as const satisfies ArgumentSpec;

export const watchArg = {
  name: "[watch]",
  summary: {
    en: "any value is equivalent to -w (ZooKeeper 3.4 syntax)",
    zh: "任意值均相当于 -w（ZooKeeper 3.4 的语法）",
  },
} as const satisfies ArgumentSpec;

export const versionArg = {
  name: "[version]",
  summary: { en: "same as -v (ZooKeeper 3.4 syntax)", zh: "相当于 -v（ZooKeeper 3.4 的语法）" },
  type: {
    parse(text: string, name: string): number {
      if (/^-?\d+$/.test(text)) return versionType.parse(text, name);
      throw badOptionError(name, text, {
        en: 'a number; quote data that contains spaces, as in "two words"',
        zh: '数字；含空格的数据要加引号，例如 "two words"',
      });
    },
  },
} as const satisfies ArgumentSpec;

export const versionOption = {
  flags: "-v, --expect-version <version>",
  alias: "-v",
  type: versionType,
  summary: { en: "only if the node version matches", zh: "仅当节点版本匹配时执行" },
} as const satisfies OptionSpec;

export const statOption = {
  flags: "-s, --stat",
  summary: { en: "also print the node's stat", zh: "同时打印节点的 stat 信息" },
} as const satisfies OptionSpec;

export const watchOption = {
  flags: "-w, --watch",
  summary: {
    en: "watch for the next change; outside the shell, wait until it happens",
    zh: "监听下一次变化；在 shell 之外，命令会等到变化发生",
  },
} as const satisfies OptionSpec;

export const yesOption = {
  flags: "-y, --yes",
  summary: { en: "delete multiple nodes without confirmation", zh: "删除多个节点时跳过确认" },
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
