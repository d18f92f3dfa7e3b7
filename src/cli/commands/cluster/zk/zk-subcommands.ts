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
      ["zk ls /storm", { en: "what Storm keeps there", zh: "Storm 在那里存了什么" }],
      ["zk ls -R /", { en: "everything", zh: "列出所有节点" }],
    ],
    args: [optionalPathArg, watchArg],
    options: [
      statOption,
      watchOption,
      {
        flags: "-R, --recursive",
        summary: { en: "list all descendants, one path per line", zh: "下面的所有节点，每行一个路径" },
      },
    ],
  }),
  define("ls2", {
    summary: { en: "ls -s, as ZooKeeper 3.4 calls it", zh: "即 ls -s，这是 ZooKeeper 3.4 的写法" },
    examples: [["zk ls2 /storm", { en: "the children and the stat", zh: "子节点和 stat 信息" }]],
    args: [pathArg, watchArg],
  }),
  define("get", {
    summary: { en: "print the data of a node", zh: "打印节点的数据" },
    examples: [["zk get -s /storm/supervisors", { en: "the data and the stat", zh: "连同它的 stat 信息" }]],
    args: [pathArg, watchArg],
    options: [
      statOption,
      watchOption,
      { flags: "-b, --base64", summary: { en: "print the bytes in Base64", zh: "以 Base64 打印" } },
      { flags: "-x, --hex", summary: { en: "print the bytes in hexadecimal", zh: "以十六进制打印" } },
      { flags: "--raw", summary: { en: "without unpacking and decoding", zh: "不解压，不解码" } },
    ],
  }),
  define("stat", {
    summary: { en: "print the stat of a node", zh: "打印节点的 stat 信息" },
    examples: [["zk stat /storm", { en: "versions, times, children", zh: "版本、时间、子节点" }]],
    args: [pathArg, watchArg],
    options: [watchOption],
  }),
  define("getAllChildrenNumber", {
    summary: { en: "count all nodes below a node", zh: "统计一个节点下面的所有节点" },
    examples: [["zk getAllChildrenNumber /storm", { en: "how many nodes Storm has", zh: "Storm 有多少个节点" }]],
    args: [pathArg],
  }),
  define("sync", {
    summary: { en: "wait until the server has caught up with the leader", zh: "等待所连的服务器与 leader 同步" },
    examples: [["zk sync /", { en: "before a read that must be up to date", zh: "在必须读到最新数据之前" }]],
    args: [pathArg],
  }),
] as const;

const deleteAllOptions = [
  yesOption,
  {
    flags: "-b, --batch <size>",
    type: integer(0),
    summary: { en: "accepted as in zkCli; it has no effect", zh: "为兼容 zkCli 而接受，没有作用" },
  },
] as const;

const writeCommands = [
  define("create", {
    summary: { en: "create a node", zh: "创建节点" },
    examples: [
      [
        "zk create -s -p /lab/task- hello",
        { en: "a sequential node and its missing parents", zh: "创建顺序节点，以及缺少的父节点" },
      ],
      ["zk create /notice hello world:anyone:r", { en: "a node that nobody can change", zh: "创建谁都不能修改的节点" }],
    ],
    args: [pathArg, dataArg, { ...aclArg, name: "[acl]" }],
    options: [
      {
        flags: "-s, --sequential",
        summary: { en: "ZooKeeper appends a number to the name", zh: "ZooKeeper 会在名字后面加上序号" },
      },
      {
        flags: "-e, --ephemeral",
        summary: { en: "the node is deleted when the session ends", zh: "临时节点：会话结束时自动删除" },
      },
      {
        flags: "-c, --container",
        summary: {
          en: "ZooKeeper deletes the node some time after its last child is deleted",
          zh: "最后一个子节点消失一段时间后自动删除",
        },
      },
      {
        flags: "-t, --ttl <ms>",
        type: integer(1),
        summary: {
          en: "ZooKeeper deletes the node when it has had no child and no change for this long",
          zh: "节点没有子节点，且在这段时间内没有被修改，就自动删除",
        },
      },
      { flags: "-p, --parents", summary: { en: "create missing parent nodes", zh: "同时创建缺少的父节点" } },
    ],
  }),
  define("set", {
    summary: { en: "replace the data of a node", zh: "替换节点的数据" },
    examples: [["zk set -v 0 /lab hello", { en: "only if nobody changed it", zh: "仅当没有别人改过它" }]],
    args: [pathArg, dataArg, versionArg],
    options: [
      statOption,
      versionOption,
      { flags: "-b, --base64", summary: { en: "the data are given in Base64", zh: "数据以 Base64 给出" } },
    ],
  }),
  define("delete", {
    summary: { en: "delete a node", zh: "删除节点" },
    examples: [["zk delete /lab", { en: "a node without children", zh: "删除没有子节点的节点" }]],
    args: [pathArg, versionArg],
    options: [
      versionOption,
      { flags: "-r, --recursive", summary: { en: "and everything below it", zh: "连同它下面的所有节点" } },
      yesOption,
    ],
  }),
  define("deleteall", {
    summary: { en: "delete a node and everything below it", zh: "删除节点和它下面的所有节点" },
    examples: [["zk deleteall /lab", { en: "outside the shell, it asks first", zh: "在 shell 之外，它会先询问" }]],
    args: [pathArg],
    options: deleteAllOptions,
  }),
  define("rmr", {
    summary: { en: "deleteall, as ZooKeeper 3.4 calls it", zh: "即 deleteall，这是 ZooKeeper 3.4 的写法" },
    examples: [["zk rmr /lab --yes", { en: "without confirmation", zh: "不询问，直接删除" }]],
    args: [pathArg],
    options: deleteAllOptions,
  }),
] as const;

const watchCommands = [
  define("addWatch", {
    summary: {
      en: "report every change; outside the shell, until Ctrl-C",
      zh: "持续监听变化；在 shell 之外，直到 Ctrl-C",
    },
    examples: [["zk addWatch /lab", { en: "the node and everything below it", zh: "监听节点和它下面的所有节点" }]],
    args: [pathArg],
    options: [
      {
        flags: "-m, --mode <mode>",
        type: { parse: parseWatchMode },
        default: "PERSISTENT_RECURSIVE",
        summary: { en: "PERSISTENT leaves out the nodes below", zh: "PERSISTENT 表示不监听下面的节点" },
      },
    ],
  }),
  define("watch", {
    summary: { en: "addWatch for the node alone", zh: "即 addWatch，默认只监听节点自己" },
    examples: [
      ["zk watch /storm/supervisors -R", { en: "supervisors that come and go", zh: "supervisor 的出现和消失" }],
    ],
    args: [pathArg],
    options: [
      {
        flags: "-R, --recursive",
        summary: { en: "also report changes of all nodes below", zh: "同时监听它下面的所有节点" },
      },
      {
        flags: "-n, --count <number>",
        type: integer(1),
        summary: { en: "outside the shell: stop after this many changes", zh: "在 shell 之外：收到这么多次变化后退出" },
      },
    ],
  }),
] as const;

const aclCommands = [
  define("getAcl", {
    summary: { en: "print who may do what with a node", zh: "打印节点的 ACL：谁可以做什么" },
    examples: [["zk getAcl /storm", { en: "who may change Storm's nodes", zh: "谁可以修改 Storm 的节点" }]],
    args: [pathArg],
    options: [statOption],
  }),
  define("setAcl", {
    summary: { en: "replace the ACL of a node", zh: "替换节点的 ACL" },
    examples: [
      [
        "zk setAcl /lab world:anyone:ra",
        { en: "all may read it, and change its ACL", zh: "所有人都可以读它、修改它的 ACL" },
      ],
    ],
    args: [pathArg, aclArg, versionArg],
    options: [
      statOption,
      { ...versionOption, summary: { en: "only if the ACL still has this version", zh: "仅当 ACL 还是这个版本时" } },
      { flags: "-R, --recursive", summary: { en: "and of everything below it", zh: "连同它下面的所有节点" } },
    ],
  }),
  define("whoami", {
    summary: { en: "print the identities of the session", zh: "打印会话的身份" },
    examples: [["zk whoami", { en: "the address and the users", zh: "地址和用户" }]],
  }),
] as const;

const quotaCommands = [
  define("setquota", {
    summary: { en: "limit the nodes or the bytes of a subtree", zh: "限制一棵子树的节点数或字节数" },
    examples: [["zk setquota -n 10 /lab", { en: "a soft limit of ten nodes", zh: "软限制为 10 个节点" }]],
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
          en: "refuse more nodes, if zoo.cfg has enforceQuota=true",
          zh: "节点数超过它就拒绝；需要 zoo.cfg 里有 enforceQuota=true",
        },
      },
      {
        flags: "-B, --byte-hard-limit <n>",
        type: integer(0),
        summary: {
          en: "refuse more bytes, if zoo.cfg has enforceQuota=true",
          zh: "字节数超过它就拒绝；需要 zoo.cfg 里有 enforceQuota=true",
        },
      },
    ],
  }),
  define("listquota", {
    summary: { en: "print a quota, and how much of it is used", zh: "打印配额和已用的数量" },
    examples: [["zk listquota /lab", { en: "-1 means no limit", zh: "-1 表示没有限制" }]],
    args: [pathArg],
  }),
  define("delquota", {
    summary: { en: "delete a quota, or some of its limits", zh: "删除配额，或其中的几项限制" },
    examples: [["zk delquota /lab", { en: "the whole quota", zh: "删除整个配额" }]],
    args: [pathArg],
    options: [
      { flags: "-n, --count", summary: { en: "only the limit of setquota -n", zh: "只删除 setquota -n 的限制" } },
      { flags: "-b, --bytes", summary: { en: "only the limit of setquota -b", zh: "只删除 setquota -b 的限制" } },
      {
        flags: "-N, --count-hard-limit",
        summary: { en: "only the limit of setquota -N", zh: "只删除 setquota -N 的限制" },
      },
      {
        flags: "-B, --byte-hard-limit",
        summary: { en: "only the limit of setquota -B", zh: "只删除 setquota -B 的限制" },
      },
    ],
  }),
] as const;

const serverCommands = [
  define("config", {
    summary: { en: "print the servers of the ensemble", zh: "打印 ensemble 的服务器" },
    examples: [["zk config", { en: "one line for each server", zh: "每个服务器一行" }]],
    options: [statOption, watchOption],
  }),
  define("four-letter", {
    summary: {
      en: "send one of ZooKeeper's four-letter-word commands to a server",
      zh: "向服务器发送 ZooKeeper 的四字命令",
    },
    examples: [
      ["zk four-letter srvr", { en: "is it leader or follower?", zh: "它是 leader 还是 follower？" }],
      ["zk four-letter mntr --server 127.0.0.1:2182", { en: "the server's metrics", zh: "它的监控指标" }],
    ],
    args: [
      {
        name: "<word>",
        type: { parse: parseWord },
        summary: { en: "such as srvr, mntr, ruok", zh: "例如 srvr、mntr、ruok" },
      },
    ],
  }),
] as const;

const shellOnlyCommands = [
  define("addauth", {
    summary: { en: "add an identity to the session", zh: "给会话添加一个身份" },
    args: [
      { name: "<scheme>", summary: { en: "such as digest", zh: "例如 digest" } },
      { name: "<auth>", summary: { en: "such as user:password", zh: "例如 user:password" } },
    ],
  }),
  define("getEphemerals", {
    summary: { en: "list the ephemeral nodes of the session", zh: "列出本会话的临时节点" },
    args: [optionalPathArg],
  }),
  define("removewatches", {
    summary: { en: "remove the session's watches on a node", zh: "移除本会话在节点上的监听" },
    args: [pathArg],
    options: [
      { flags: "-c, --children", summary: { en: "only the watch set by ls -w", zh: "只移除 ls -w 的" } },
      {
        flags: "-d, --data",
        summary: { en: "only the watch set by get -w or stat -w", zh: "只移除 get -w 和 stat -w 的" },
      },
      { flags: "-a, --any", summary: { en: "all of them, which is the default", zh: "全部移除，这是默认做法" } },
    ],
  }),
  define("printwatches", {
    summary: { en: "switch the printing of events on or off", zh: "打开或关闭事件的打印" },
    args: [{ name: "[state]", type: { parse: parseSwitch }, summary: { en: "on or off", zh: "on 或 off" } }],
  }),
  define("history", { summary: { en: "list the last commands with their numbers", zh: "列出最近的命令和它们的编号" } }),
  define("redo", {
    summary: { en: "run a command of the history again", zh: "再次运行历史中的一条命令" },
    args: [
      {
        name: "<number>",
        type: integer(0),
        summary: { en: "the command's number in the history", zh: "history 显示的编号" },
      },
    ],
  }),
  define("connect", {
    summary: { en: "close the session, and open a new one", zh: "关闭当前会话，打开新的会话" },
    args: [
      { name: "[servers]", summary: { en: "host:port. Default: the current servers", zh: "host:port；默认不变" } },
    ],
  }),
  define("close", {
    summary: { en: "close the session, which deletes its ephemeral nodes", zh: "关闭会话，它的临时节点随即被删除" },
  }),
  define("version", { summary: { en: "print the version of this shell", zh: "打印这个 shell 的版本" } }),
  define("quit", { summary: { en: "close the session, and leave the shell", zh: "关闭会话并退出 shell" } }),
  define("exit", { summary: { en: "the same as quit", zh: "与 quit 相同" } }),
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
    run: async (context, input): Promise<void> => (await import("./run-once.ts")).runOnce(context, name, input),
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
