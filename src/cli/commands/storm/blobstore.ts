/**
 * `storm-lab blobstore` stores files in a cluster for its topologies, with the subcommands and options of `storm
 * blobstore`.
 */
import type { OptionSpec } from "../../command.ts";
import { defineCommand } from "../../define-command.ts";
import { integer } from "../shared/option-values.ts";
import { clientOptions } from "../shared/storm-conf.ts";

const keyArg = { name: "<key>", summary: { en: "the blob's key", zh: "blob 的 key" } } as const;

const contentOption = {
  flags: "-f, --file <file>",
  summary: { en: "the blob's content. Default: standard input", zh: "blob 的内容；默认读标准输入" },
} as const satisfies OptionSpec;

const replicationOption = {
  flags: "-r, --replication-factor <count>",
  type: integer(1),
  summary: { en: "how many copies a blob store in HDFS keeps", zh: "HDFS 上的 blob store 保存几个副本" },
} as const satisfies OptionSpec;

const aclSummary = {
  en: "who may read, write and administer it, such as u:alice:rwa,o::r",
  zh: "谁可以读、写和管理它，例如 u:alice:rwa,o::r",
};

const load = () => import("./blobstore-run.ts");

export const blobstoreCommand = defineCommand({
  name: "blobstore",
  summary: {
    en: "store files in the cluster, and make them available in the workers' working folder",
    zh: "把文件存进集群，worker 可以在自己的工作目录里找到它们",
  },
  description: {
    en:
      'A topology names its blobs in its conf: "topology.blobstore.map": {"stop-words": {"localname": "stop.txt"}}. ' +
      "The workers then read the file stop.txt, and get each update while they run. The cluster may be Apache Storm's. " +
      "storm-lab's own nimbus stores access lists, but does not check them.",
    zh:
      'topology 在配置里写明它需要的 blob："topology.blobstore.map": {"stop-words": {"localname": "stop.txt"}}。' +
      "它的 worker 就可以读取 stop.txt，运行期间也会收到每次更新。集群也可以是 Apache Storm 的。storm-lab 自己的 nimbus 会保存访问列表，但不检查它。",
  },
  subcommands: [
    defineCommand({
      name: "list",
      summary: { en: "show the blobs with their versions and access lists", zh: "显示 blob 及其版本和访问列表" },
      examples: [
        ["blobstore list", { en: "all blobs, including topology code", zh: "所有 blob，包括 topology 的代码" }],
      ],
      args: [{ name: "[keys...]", summary: { en: "only these blobs", zh: "只显示这些 blob" } }],
      options: clientOptions,
      run: async (context, input): Promise<void> => (await load()).runList(context, input),
    }),
    defineCommand({
      name: "cat",
      summary: { en: "print a blob's content", zh: "输出 blob 的内容" },
      examples: [["blobstore cat stop-words -f stop.txt", { en: "into a file", zh: "写到文件里" }]],
      args: [keyArg],
      options: [
        ...clientOptions,
        {
          flags: "-f, --file <file>",
          summary: { en: "write it into this file, which is replaced", zh: "写到这个文件里，覆盖原有内容" },
        },
      ],
      run: async (context, input): Promise<void> => (await load()).runCat(context, input),
    }),
    defineCommand({
      name: "create",
      summary: { en: "store a new blob", zh: "存入一个新的 blob" },
      examples: [["blobstore create stop-words -f stop.txt", { en: "from a file", zh: "内容来自文件" }]],
      args: [keyArg],
      options: [...clientOptions, contentOption, { flags: "-a, --acl <acl>", summary: aclSummary }, replicationOption],
      run: async (context, input): Promise<void> => (await load()).runCreate(context, input),
    }),
    defineCommand({
      name: "update",
      summary: { en: "replace a blob's content", zh: "替换 blob 的内容" },
      examples: [
        [
          "blobstore update stop-words -f stop.txt",
          { en: "running workers receive the update", zh: "正在运行的 worker 也会收到" },
        ],
      ],
      args: [keyArg],
      options: [...clientOptions, contentOption],
      run: async (context, input): Promise<void> => (await load()).runUpdate(context, input),
    }),
    defineCommand({
      name: "delete",
      summary: { en: "remove blobs that no topology uses", zh: "删除没有 topology 使用的 blob" },
      examples: [["blobstore delete stop-words", { en: "one blob", zh: "删除一个 blob" }]],
      args: [{ name: "<keys...>", summary: { en: "the blobs' keys", zh: "blob 的 key" } }],
      options: clientOptions,
      run: async (context, input): Promise<void> => (await load()).runDelete(context, input),
    }),
    defineCommand({
      name: "set-acl",
      summary: { en: "replace a blob's access list", zh: "替换 blob 的访问列表" },
      examples: [
        ["blobstore set-acl stop-words -s u:alice:rwa,o::r", { en: "others may only read it", zh: "其他人只能读" }],
      ],
      args: [keyArg],
      options: [...clientOptions, { flags: "-s, --set <acl>", summary: aclSummary }],
      run: async (context, input): Promise<void> => (await load()).runSetAcl(context, input),
    }),
    defineCommand({
      name: "replication",
      summary: { en: "show or change the number of a blob's copies", zh: "显示或修改 blob 的副本数" },
      examples: [
        [
          "blobstore replication --read stop-words",
          { en: "how many nimbuses have a copy", zh: "有几个 nimbus 保存着它" },
        ],
      ],
      args: [keyArg],
      options: [
        ...clientOptions,
        { flags: "--read", summary: { en: "show the number; this is the default", zh: "显示副本数；这是默认行为" } },
        {
          flags: "--update",
          summary: {
            en: "set the number to the value of -r; only for Apache Storm with HDFS",
            zh: "改成 -r 的值；只有使用 HDFS 的 Apache Storm 支持",
          },
        },
        replicationOption,
      ],
      run: async (context, input): Promise<void> => (await load()).runReplication(context, input),
    }),
  ],
});
