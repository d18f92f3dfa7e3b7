/**
 * `storm-lab blobstore` stores files in a cluster for its topologies, with the subcommands and options of `storm
 * blobstore`.
 */
import type { OptionSpec } from "../../command.ts";
import { defineCommand } from "../../define-command.ts";
import { integer } from "../shared/option-values.ts";
import { clientOptions } from "../shared/storm-conf.ts";

const keyArg = { name: "<key>", summary: { en: "blob key", zh: "blob 的 key" } } as const;

const contentOption = {
  flags: "-f, --file <file>",
  summary: { en: "file with the blob's content (default: standard input)", zh: "blob 的内容；默认读标准输入" },
} as const satisfies OptionSpec;

const replicationOption = {
  flags: "-r, --replication-factor <count>",
  type: integer(1),
  summary: { en: "replication factor for an HDFS blob store", zh: "HDFS blob store 的副本数" },
} as const satisfies OptionSpec;

const aclSummary = {
  en: "access control list (read, write, admin), such as u:alice:rwa,o::r",
  zh: "访问控制列表（读、写、管理），例如 u:alice:rwa,o::r",
};

export const blobstoreCommand = defineCommand({
  name: "blobstore",
  summary: {
    en: "store files in the cluster and make them available to workers",
    zh: "将文件存入集群，供 worker 在工作目录中读取",
  },
  description: {
    en:
      'A topology lists its blobs in its configuration: "topology.blobstore.map": {"stop-words": {"localname": ' +
      '"stop.txt"}}. Its workers can then read the file stop.txt, and receive updates while they run. Also works with ' +
      "Apache Storm clusters. storm-lab's own nimbus stores ACLs but does not enforce them.",
    zh:
      'topology 在配置中声明所需的 blob："topology.blobstore.map": {"stop-words": {"localname": "stop.txt"}}。之后 worker 即可读取 ' +
      "stop.txt，并在运行期间收到更新。也适用于 Apache Storm 集群。storm-lab 自带的 nimbus 会保存 ACL，但不会据此校验权限。",
  },
  subcommands: [
    defineCommand({
      name: "list",
      summary: { en: "list blobs with their versions and ACLs", zh: "列出 blob 及其版本和 ACL" },
      examples: [
        ["blobstore list", { en: "list all blobs, including topology code", zh: "所有 blob，包括 topology 的代码" }],
      ],
      args: [{ name: "[keys...]", summary: { en: "only list these blobs", zh: "只显示这些 blob" } }],
      options: clientOptions,
    }),
    defineCommand({
      name: "cat",
      summary: { en: "print a blob's content", zh: "输出 blob 的内容" },
      examples: [
        ["blobstore cat stop-words -f stop.txt", { en: "save the content to a file", zh: "将内容保存到文件" }],
      ],
      args: [keyArg],
      options: [
        ...clientOptions,
        {
          flags: "-f, --file <file>",
          summary: { en: "write to this file, overwriting it", zh: "写入此文件，覆盖原有内容" },
        },
      ],
    }),
    defineCommand({
      name: "create",
      summary: { en: "create a blob", zh: "创建 blob" },
      examples: [
        ["blobstore create stop-words -f stop.txt", { en: "create a blob from a file", zh: "从文件创建 blob" }],
      ],
      args: [keyArg],
      options: [...clientOptions, contentOption, { flags: "-a, --acl <acl>", summary: aclSummary }, replicationOption],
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
    }),
    defineCommand({
      name: "delete",
      summary: { en: "delete blobs that no topology is using", zh: "删除没有 topology 使用的 blob" },
      examples: [["blobstore delete stop-words", { en: "delete one blob", zh: "删除一个 blob" }]],
      args: [{ name: "<keys...>", summary: { en: "blob keys", zh: "blob 的 key" } }],
      options: clientOptions,
    }),
    defineCommand({
      name: "set-acl",
      summary: { en: "set a blob's ACL", zh: "设置 blob 的 ACL" },
      examples: [
        [
          "blobstore set-acl stop-words -s u:alice:rwa,o::r",
          { en: "give others read-only access", zh: "其他人只有读权限" },
        ],
      ],
      args: [keyArg],
      options: [...clientOptions, { flags: "-s, --set <acl>", summary: aclSummary }],
    }),
    defineCommand({
      name: "replication",
      summary: { en: "show or change a blob's replication factor", zh: "显示或修改 blob 的副本数" },
      examples: [
        [
          "blobstore replication --read stop-words",
          { en: "show how many nimbuses have a copy", zh: "查看保存有副本的 nimbus 数" },
        ],
      ],
      args: [keyArg],
      options: [
        ...clientOptions,
        { flags: "--read", summary: { en: "show the replication factor (default)", zh: "显示副本数（默认）" } },
        {
          flags: "--update",
          summary: {
            en: "set the replication factor to the value of -r (Apache Storm with HDFS only)",
            zh: "将副本数设为 -r 的值（仅限使用 HDFS 的 Apache Storm）",
          },
        },
        replicationOption,
      ],
    }),
  ],
});
