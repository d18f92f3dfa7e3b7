/** The subcommands of `storm-lab zk` and its shell: those of zkCli since ZooKeeper 3.4, and a few additions. */

import type { Text } from "../../../../platform/i18n/index.ts";
import type { ArgumentSpec, ExampleSpec, OptionSpec } from "../../../command.ts";
import type { Command, CommandInput, Input } from "../../../define-command.ts";
import { badOptionError, integer } from "../../shared/option-values.ts";
import {
  aclArg,
  connectionOptions,
  dataArg,
  optionalPathArg,
  pathArg,
  statOption,
  versionArg,
  versionOption,
  watchArg,
  watchOption,
  yesOption,
} from "./zk-options.ts";

export type ZkName = (typeof zkSubcommands)[number]["name"];
/** These commands need a session that outlasts them, so they work only in the shell. */
export type ShellOnlyName = (typeof shellOnlyCommands)[number]["name"];
export type ZkInputs = {
  readonly [Name in ZkName]: CommandInput<Extract<(typeof zkSubcommands)[number], { readonly name: Name }>>;
};

const readCommands = [
  define("ls", {
    summary: { en: "list the children of a node", zh: "列出一个节点的子节点" },
    examples: [
      ["zk ls /storm", { en: "see what Storm stores in ZooKeeper", zh: "查看 Storm 存储的内容" }],
      ["zk ls -R /", { en: "list all nodes", zh: "列出所有节点" }],
    ],
    args: [optionalPathArg, watchArg],
    options: [
      statOption,
      watchOption,
      {
        flags: "-R, --recursive",
        summary: { en: "list all descendants, one path per line", zh: "列出所有后代节点，每行一个路径" },
      },
    ],
  }),
  define("ls2", {
    summary: { en: "ZooKeeper 3.4 name for ls -s", zh: "即 ls -s，这是 ZooKeeper 3.4 的写法" },
    examples: [["zk ls2 /storm", { en: "show the children and the stat", zh: "显示子节点和 stat 信息" }]],
    args: [pathArg, watchArg],
  }),
  define("get", {
    summary: { en: "print a node's data", zh: "打印节点的数据" },
    examples: [["zk get -s /storm/supervisors", { en: "show the data and the stat", zh: "显示数据和 stat 信息" }]],
    args: [pathArg, watchArg],
    options: [
      statOption,
      watchOption,
      { flags: "-b, --base64", summary: { en: "print the data in Base64", zh: "以 Base64 打印" } },
      { flags: "-x, --hex", summary: { en: "print the data in hexadecimal", zh: "以十六进制打印" } },
      { flags: "--raw", summary: { en: "do not decompress or decode the data", zh: "不解压，不解码" } },
    ],
  }),
  define("stat", {
    summary: { en: "print a node's stat", zh: "打印节点的 stat 信息" },
    examples: [["zk stat /storm", { en: "show versions, timestamps and child count", zh: "显示版本、时间和子节点数" }]],
    args: [pathArg, watchArg],
    options: [watchOption],
  }),
  define("getAllChildrenNumber", {
    summary: { en: "count the descendants of a node", zh: "统计节点的后代数量" },
    examples: [["zk getAllChildrenNumber /storm", { en: "count Storm's nodes", zh: "统计 Storm 的节点数" }]],
    args: [pathArg],
  }),
  define("sync", {
    summary: { en: "wait until the server has caught up with the leader", zh: "等待所连的服务器与 leader 同步" },
    examples: [["zk sync /", { en: "sync before a read that must be up to date", zh: "在读取最新数据前先同步" }]],
    args: [pathArg],
  }),
] as const;

const deleteAllOptions = [
  yesOption,
  {
    flags: "-b, --batch <size>",
    type: integer(0),
    summary: { en: "accepted for zkCli compatibility; has no effect", zh: "仅为兼容 zkCli，没有实际作用" },
  },
] as const;

const writeCommands = [
  define("create", {
    summary: { en: "create a node", zh: "创建节点" },
    examples: [
      [
        "zk create -s -p /lab/task- hello",
        { en: "create a sequential node and any missing parents", zh: "创建顺序节点，以及缺少的父节点" },
      ],
      ["zk create /notice hello world:anyone:r", { en: "create a read-only node", zh: "创建只读节点" }],
    ],
    args: [pathArg, dataArg, { ...aclArg, name: "[acl]" }],
    options: [
      {
        flags: "-s, --sequential",
        summary: { en: "sequential node: append a sequence number to the name", zh: "顺序节点：在名称后追加序号" },
      },
      {
        flags: "-e, --ephemeral",
        summary: { en: "ephemeral node: delete it when the session ends", zh: "临时节点：会话结束时自动删除" },
      },
      {
        flags: "-c, --container",
        summary: {
          en: "container node: delete it some time after its last child is deleted",
          zh: "容器节点：最后一个子节点删除一段时间后自动删除",
        },
      },
      {
        flags: "-t, --ttl <ms>",
        type: integer(1),
        summary: {
          en: "TTL node: delete it after this long with no children and no changes",
          zh: "TTL 节点：没有子节点且在此时间内未被修改时自动删除",
        },
      },
      { flags: "-p, --parents", summary: { en: "create missing parent nodes", zh: "同时创建缺少的父节点" } },
    ],
  }),
  define("set", {
    summary: { en: "set a node's data", zh: "设置节点的数据" },
    examples: [
      ["zk set -v 0 /lab hello", { en: "update only if the node has not changed", zh: "仅当节点未被修改时更新" }],
    ],
    args: [pathArg, dataArg, versionArg],
    options: [
      statOption,
      versionOption,
      { flags: "-b, --base64", summary: { en: "the data is Base64-encoded", zh: "数据采用 Base64 编码" } },
    ],
  }),
  define("delete", {
    summary: { en: "delete a node", zh: "删除节点" },
    examples: [["zk delete /lab", { en: "delete a node that has no children", zh: "删除没有子节点的节点" }]],
    args: [pathArg, versionArg],
    options: [
      versionOption,
      { flags: "-r, --recursive", summary: { en: "also delete all descendants", zh: "同时删除所有后代节点" } },
      yesOption,
    ],
  }),
  define("deleteall", {
    summary: { en: "delete a node and all its descendants", zh: "删除节点及其所有后代节点" },
    examples: [
      ["zk deleteall /lab", { en: "asks for confirmation outside the shell", zh: "在 shell 之外会先请求确认" }],
    ],
    args: [pathArg],
    options: deleteAllOptions,
  }),
  define("rmr", {
    summary: { en: "ZooKeeper 3.4 name for deleteall", zh: "即 deleteall，这是 ZooKeeper 3.4 的写法" },
    examples: [["zk rmr /lab --yes", { en: "delete without confirmation", zh: "不询问，直接删除" }]],
    args: [pathArg],
    options: deleteAllOptions,
  }),
] as const;

const watchCommands = [
  define("addWatch", {
    summary: {
      en: "watch for changes continuously (until Ctrl-C outside the shell)",
      zh: "持续监听变化（在 shell 之外按 Ctrl-C 停止）",
    },
    examples: [["zk addWatch /lab", { en: "watch the node and all its descendants", zh: "监听节点及其所有后代节点" }]],
    args: [pathArg],
    options: [
      {
        flags: "-m, --mode <mode>",
        type: { parse: parseWatchMode },
        default: "PERSISTENT_RECURSIVE",
        summary: { en: "watch mode; PERSISTENT excludes descendants", zh: "监听模式；PERSISTENT 不监听后代节点" },
      },
    ],
  }),
  define("watch", {
    summary: {
      en: "like addWatch, but only watches the node itself by default",
      zh: "同 addWatch，但默认只监听节点本身",
    },
    examples: [
      [
        "zk watch /storm/supervisors -R",
        { en: "watch supervisors join and leave", zh: "监听 supervisor 的加入和退出" },
      ],
    ],
    args: [pathArg],
    options: [
      {
        flags: "-R, --recursive",
        summary: { en: "also watch all descendants", zh: "同时监听所有后代节点" },
      },
      {
        flags: "-n, --count <number>",
        type: integer(1),
        summary: {
          en: "outside the shell, exit after this many changes",
          zh: "在 shell 之外，收到指定次数的变化后退出",
        },
      },
    ],
  }),
] as const;

const aclCommands = [
  define("getAcl", {
    summary: { en: "print a node's ACL", zh: "打印节点的 ACL" },
    examples: [["zk getAcl /storm", { en: "see who can change Storm's nodes", zh: "查看谁可以修改 Storm 的节点" }]],
    args: [pathArg],
    options: [statOption],
  }),
  define("setAcl", {
    summary: { en: "set a node's ACL", zh: "设置节点的 ACL" },
    examples: [
      [
        "zk setAcl /lab world:anyone:ra",
        { en: "let anyone read the node and change its ACL", zh: "允许所有人读取节点和修改其 ACL" },
      ],
    ],
    args: [pathArg, aclArg, versionArg],
    options: [
      statOption,
      { ...versionOption, summary: { en: "only if the ACL version matches", zh: "仅当 ACL 版本匹配时执行" } },
      { flags: "-R, --recursive", summary: { en: "also apply to all descendants", zh: "同时应用于所有后代节点" } },
    ],
  }),
  define("whoami", {
    summary: { en: "print the session's identities", zh: "打印会话的身份" },
    examples: [["zk whoami", { en: "show the address and the users", zh: "显示地址和用户" }]],
  }),
] as const;

const quotaCommands = [
  define("setquota", {
    summary: { en: "limit the number of nodes or bytes in a subtree", zh: "限制一棵子树的节点数或字节数" },
    examples: [["zk setquota -n 10 /lab", { en: "set a soft limit of 10 nodes", zh: "将软限制设为 10 个节点" }]],
    args: [pathArg],
    options: [
      {
        flags: "-n, --count <n>",
        type: integer(1),
        summary: { en: "a soft limit on the number of nodes; not enforced", zh: "节点数的软限制，超出也不拒绝" },
      },
      {
        flags: "-b, --bytes <n>",
        type: integer(0),
        summary: { en: "a soft limit on the number of bytes; not enforced", zh: "字节数的软限制，超出也不拒绝" },
      },
      {
        flags: "-N, --count-hard-limit <n>",
        type: integer(1),
        summary: {
          en: "a hard limit on the number of nodes; requires enforceQuota=true in zoo.cfg",
          zh: "节点数的硬限制；需要在 zoo.cfg 中设置 enforceQuota=true",
        },
      },
      {
        flags: "-B, --byte-hard-limit <n>",
        type: integer(0),
        summary: {
          en: "a hard limit on the number of bytes; requires enforceQuota=true in zoo.cfg",
          zh: "字节数的硬限制；需要在 zoo.cfg 中设置 enforceQuota=true",
        },
      },
    ],
  }),
  define("listquota", {
    summary: { en: "print a quota and its current usage", zh: "打印配额及当前用量" },
    examples: [["zk listquota /lab", { en: "-1 means no limit", zh: "-1 表示没有限制" }]],
    args: [pathArg],
  }),
  define("delquota", {
    summary: { en: "delete a quota, or some of its limits", zh: "删除配额，或其中的几项限制" },
    examples: [["zk delquota /lab", { en: "delete the whole quota", zh: "删除整个配额" }]],
    args: [pathArg],
    options: [
      {
        flags: "-n, --count",
        summary: { en: "only delete the limit set by setquota -n", zh: "只删除 setquota -n 的限制" },
      },
      {
        flags: "-b, --bytes",
        summary: { en: "only delete the limit set by setquota -b", zh: "只删除 setquota -b 的限制" },
      },
      {
        flags: "-N, --count-hard-limit",
        summary: { en: "only delete the limit set by setquota -N", zh: "只删除 setquota -N 的限制" },
      },
      {
        flags: "-B, --byte-hard-limit",
        summary: { en: "only delete the limit set by setquota -B", zh: "只删除 setquota -B 的限制" },
      },
    ],
  }),
] as const;

const serverCommands = [
  define("config", {
    summary: { en: "list the servers in the ensemble", zh: "列出 ensemble 中的服务器" },
    examples: [["zk config", { en: "print one line per server", zh: "每个服务器一行" }]],
    options: [statOption, watchOption],
  }),
  define("four-letter", {
    summary: {
      en: "send one of ZooKeeper's four-letter-word commands to a server",
      zh: "向服务器发送 ZooKeeper 的四字命令",
    },
    examples: [
      [
        "zk four-letter srvr",
        { en: "check whether the server is a leader or a follower", zh: "查看服务器是 leader 还是 follower" },
      ],
      ["zk four-letter mntr --server 127.0.0.1:2182", { en: "show server metrics", zh: "查看服务器的监控指标" }],
    ],
    args: [
      {
        name: "<word>",
        type: { parse: parseWord },
        summary: { en: "the command, such as srvr, mntr or ruok", zh: "四字命令，例如 srvr、mntr、ruok" },
      },
    ],
  }),
] as const;

const shellOnlyCommands = [
  define("addauth", {
    summary: { en: "add an identity to the session", zh: "给会话添加一个身份" },
    args: [
      { name: "<scheme>", summary: { en: "authentication scheme, such as digest", zh: "认证方式，例如 digest" } },
      { name: "<auth>", summary: { en: "credentials, such as user:password", zh: "认证信息，例如 user:password" } },
    ],
  }),
  define("getEphemerals", {
    summary: { en: "list the session's ephemeral nodes", zh: "列出本会话的临时节点" },
    args: [optionalPathArg],
  }),
  define("removewatches", {
    summary: { en: "remove the session's watches on a node", zh: "移除本会话在节点上的监听" },
    args: [pathArg],
    options: [
      { flags: "-c, --children", summary: { en: "only remove the watch set by ls -w", zh: "只移除 ls -w 设置的监听" } },
      {
        flags: "-d, --data",
        summary: { en: "only remove the watch set by get -w or stat -w", zh: "只移除 get -w 或 stat -w 设置的监听" },
      },
      { flags: "-a, --any", summary: { en: "remove all watches (default)", zh: "移除所有监听（默认）" } },
    ],
  }),
  define("printwatches", {
    summary: { en: "turn printing of watch events on or off", zh: "开启或关闭监听事件的输出" },
    args: [{ name: "[state]", type: { parse: parseSwitch }, summary: { en: "on or off", zh: "on 或 off" } }],
  }),
  define("history", { summary: { en: "list recent commands with their numbers", zh: "列出最近的命令及其编号" } }),
  define("redo", {
    summary: { en: "rerun a command from the history", zh: "再次运行历史中的一条命令" },
    args: [
      {
        name: "<number>",
        type: integer(0),
        summary: { en: "the command's number in the history", zh: "history 显示的编号" },
      },
    ],
  }),
  define("connect", {
    summary: { en: "close the session and open a new one", zh: "关闭当前会话，打开新的会话" },
    args: [
      {
        name: "[servers]",
        summary: { en: "host:port (default: the current servers)", zh: "host:port（默认：当前的服务器）" },
      },
    ],
  }),
  define("close", {
    summary: { en: "close the session, which deletes its ephemeral nodes", zh: "关闭会话，并删除其临时节点" },
  }),
  define("version", { summary: { en: "print the shell version", zh: "打印这个 shell 的版本" } }),
  define("quit", { summary: { en: "close the session and exit the shell", zh: "关闭会话并退出 shell" } }),
  define("exit", { summary: { en: "same as quit", zh: "与 quit 相同" } }),
] as const;

export const zkSubcommands = [
  ...readCommands,
  ...writeCommands,
  ...watchCommands,
  ...aclCommands,
  ...quotaCommands,
  ...serverCommands,
  ...shellOnlyCommands,
] as const;

interface Declaration<Arg, Option> {
  readonly summary: Text;
  /** A command without examples works only in the shell, and only the shell's help lists it. */
  readonly examples?: readonly ExampleSpec[];
  readonly args?: readonly Arg[];
  readonly options?: readonly Option[];
}

function define<
  const Name extends string,
  const Arg extends ArgumentSpec = never,
  const Option extends OptionSpec = never,
>(
  name: Name,
  declaration: Declaration<Arg, Option>,
): NoInfer<Command<Name, Input<Arg, Option | (typeof connectionOptions)[number]>>> {
  return {
    ...declaration,
    name,
    hidden: declaration.examples === undefined,
    options: [...(declaration.options ?? []), ...connectionOptions],
  };
}

function parseWatchMode(text: string, name: string): "persistent" | "persistentRecursive" {
  if (/^persistent(_recursive)?$/i.test(text)) return text.includes("_") ? "persistentRecursive" : "persistent";
  throw badOptionError(name, text, {
    en: "PERSISTENT or PERSISTENT_RECURSIVE",
    zh: "PERSISTENT 或 PERSISTENT_RECURSIVE",
  });
}

function parseSwitch(text: string, name: string): boolean {
  if (text === "on" || text === "off") return text === "on";
  throw badOptionError(name, text, { en: "on or off", zh: "on 或 off" });
}

function parseWord(text: string, name: string): string {
  if (/^[a-z]{4}$/.test(text)) return text;
  throw badOptionError(name, text, { en: "four lowercase letters, such as srvr", zh: "四个小写字母，例如 srvr" });
}
