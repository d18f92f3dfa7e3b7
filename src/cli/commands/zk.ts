/** `storm-lab zk …` reads and changes the data of a ZooKeeper by hand, storm-lab's or Apache's. */

import type { Text } from "../../platform/i18n/index.ts";
import type { ArgumentSpec, ExampleSpec, OptionSpec } from "../command.ts";
import { type Command, defineCommand, type Input, type SubcommandInput } from "../define-command.ts";
import { integer } from "./option-values.ts";
import { clusterSelectionOptions } from "./storm-conf.ts";

export type ZkAction = "ls" | "get" | "stat" | "create" | "set" | "delete" | "watch";
export type ZkInputs = { readonly [Name in ZkAction]: SubcommandInput<typeof zkCommand, Name> };
type SharedOption = typeof server | typeof auth | (typeof clusterSelectionOptions)[number];

const server = {
  flags: "--server <host:port>",
  summary: {
    en: "the ZooKeeper servers, separated by commas; a suffix like /app is the root of paths. Default: storm.yaml, else localhost:2181",
    zh: "ZooKeeper 服务器，用逗号分开；后面加 /app，路径就从那里开始。默认用 storm.yaml 里的，否则是 localhost:2181",
  },
} as const satisfies OptionSpec;
const auth = {
  flags: "--auth <scheme:credentials>",
  summary: { en: "authenticate first, such as digest:user:password", zh: "先认证，例如 digest:user:password" },
  repeatable: true,
} as const satisfies OptionSpec;
const version = {
  flags: "--expect-version <number>",
  type: integer(0),
  summary: { en: "only if the node still has this version", zh: "仅当节点还是这个版本时" },
} as const satisfies OptionSpec;
const path = {
  name: "<path>",
  summary: { en: "the node's path, such as /storm/supervisors", zh: "节点的路径，例如 /storm/supervisors" },
} as const satisfies ArgumentSpec;
const data = {
  name: "[data]",
  summary: { en: "the node's data as text. Default: no data", zh: "节点的数据（文本）；省略时为空" },
} as const satisfies ArgumentSpec;

const zkExamples: Readonly<Record<ZkAction, readonly ExampleSpec[]>> = {
  ls: [
    ["zk ls /storm", { en: "what Storm keeps there", zh: "Storm 在那里存了什么" }],
    ["zk ls / -R", { en: "everything", zh: "列出所有节点" }],
  ],
  get: [["zk get /storm/supervisors -s", { en: "the data and the stat", zh: "连同它的 stat 信息" }]],
  stat: [["zk stat /storm", { en: "versions, times, children", zh: "版本、时间、子节点" }]],
  create: [
    [
      "zk create /lab/task- hello -s -p",
      { en: "create a sequential node and its missing parents", zh: "创建顺序节点，以及缺少的父节点" },
    ],
  ],
  set: [["zk set /lab hello --expect-version 0", { en: "only if nobody changed it", zh: "仅当没有别人改过它" }]],
  delete: [["zk delete /lab -r", { en: "and everything below it", zh: "连同它下面的所有节点" }]],
  watch: [["zk watch /storm/supervisors -R", { en: "supervisors that come and go", zh: "supervisor 的出现和消失" }]],
};

export const zkCommand = defineCommand({
  name: "zk",
  summary: {
    en: "look into ZooKeeper: ls, get, stat, create, set, delete, watch, four-letter",
    zh: "查看 ZooKeeper：ls、get、stat、create、set、delete、watch、four-letter",
  },
  subcommands: [
    createZkSubcommand(
      "ls",
      { en: "list the children of a node", zh: "列出一个节点的子节点" },
      [{ ...path, name: "[path]" }],
      [
        {
          flags: "-R, --recursive",
          summary: { en: "everything below, one path a line", zh: "下面的所有节点，每行一个路径" },
        },
      ],
    ),
    createZkSubcommand(
      "get",
      { en: "print the data of a node", zh: "打印节点的数据" },
      [path],
      [
        { flags: "-s, --stat", summary: { en: "also print the node's stat", zh: "同时打印节点的 stat 信息" } },
        { flags: "--raw", summary: { en: "without unpacking and decoding", zh: "不解压，不解码" } },
      ],
    ),
    createZkSubcommand("stat", { en: "print the stat of a node", zh: "打印节点的 stat 信息" }, [path], []),
    createZkSubcommand(
      "create",
      { en: "create a node", zh: "创建节点" },
      [path, data],
      [
        {
          flags: "-s, --sequential",
          summary: { en: "ZooKeeper appends a number to the name", zh: "ZooKeeper 会在名字后面加上序号" },
        },
        {
          flags: "-c, --container",
          summary: {
            en: "ZooKeeper deletes the node some time after its last child",
            zh: "最后一个子节点消失一段时间后自动删除",
          },
        },
        {
          flags: "-t, --ttl <milliseconds>",
          type: integer(0),
          summary: {
            en: "ZooKeeper deletes the node when it has had no child and no change for this long",
            zh: "节点没有子节点，且在这段时间内没有被修改，就自动删除",
          },
        },
        { flags: "-p, --parents", summary: { en: "create missing nodes above it", zh: "同时创建缺少的父节点" } },
      ],
    ),
    createZkSubcommand("set", { en: "replace the data of a node", zh: "替换节点的数据" }, [path, data], [version]),
    createZkSubcommand(
      "delete",
      { en: "delete a node", zh: "删除节点" },
      [path],
      [
        version,
        { flags: "-r, --recursive", summary: { en: "and everything below it", zh: "连同它下面的所有节点" } },
        { flags: "-y, --yes", summary: { en: "with -r: do not ask", zh: "与 -r 一起用：不再询问" } },
      ],
    ),
    createZkSubcommand(
      "watch",
      { en: "print changes until Ctrl-C", zh: "监听节点的变化，直到 Ctrl-C" },
      [path],
      [
        {
          flags: "-R, --recursive",
          summary: { en: "also report changes of all nodes below", zh: "同时监听它下面的所有节点" },
        },
        {
          flags: "-n, --count <number>",
          type: integer(0),
          summary: { en: "stop after this many changes", zh: "收到这么多次变化后退出" },
        },
      ],
    ),
    defineCommand({
      name: "four-letter",
      examples: [
        ["zk four-letter srvr", { en: "is it leader or follower?", zh: "它是 leader 还是 follower？" }],
        ["zk four-letter mntr --server 127.0.0.1:2182", { en: "the server's metrics", zh: "它的监控指标" }],
      ],
      summary: { en: "ask a server one of ZooKeeper's four-letter words", zh: "向服务器发送 ZooKeeper 的四字命令" },
      args: [{ name: "<word>", summary: { en: "such as srvr, mntr, ruok", zh: "例如 srvr、mntr、ruok" } }],
      options: [server, ...clusterSelectionOptions],
      run: async (context, input): Promise<void> => (await import("./zk-actions.ts")).runFourLetter(context, input),
    }),
  ],
});

function createZkSubcommand<
  Name extends ZkAction,
  const Arg extends ArgumentSpec,
  const Option extends OptionSpec = never,
>(
  name: Name,
  summary: Text,
  args: readonly Arg[],
  options: readonly Option[],
): NoInfer<Command<Name, Input<Arg, Option | SharedOption>>> {
  return {
    name,
    summary,
    examples: zkExamples[name],
    args,
    options: [server, auth, ...options, ...clusterSelectionOptions],
    run: async (context, input) =>
      (await import("./zk-actions.ts")).runZk(name, context, input as unknown as ZkInputs[Name]),
  };
}
