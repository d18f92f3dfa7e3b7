/** `storm-lab kafka` writes and reads the topics of the Kafka on this machine, or of a cluster. */

import type { ArgumentSpec } from "../../command.ts";
import { defineCommand } from "../../define-command.ts";
import { clusterOption } from "../cluster/provision-context.ts";
import { positiveNumber } from "../shared/option-values.ts";

const topicArg = {
  name: "<topic>",
  summary: { en: "the topic's name", zh: "topic 的名字" },
} as const satisfies ArgumentSpec;

export const kafkaCommand = defineCommand({
  name: "kafka",
  summary: {
    en: "send lines to the Kafka of --with kafka, and read its topics",
    zh: "向 --with kafka 的 Kafka 发送数据，并读取它的 topic",
  },
  description: {
    en:
      "These commands talk to your Kafka on this machine, or else on node1 of your cluster. " +
      "local, dev and up start one with --with kafka (storm-lab docs services).",
    zh:
      "这些命令连接你在本机的 Kafka；如果没有，就连接集群 node1 上的。" +
      "local、dev 和 up 加上 --with kafka 就会启动它（storm-lab docs services）。",
  },
  subcommands: [
    defineCommand({
      name: "send",
      examples: [
        ["kafka send lines", { en: "each line that you type", zh: "发送你输入的每一行" }],
        ["kafka send lines access.log --rate 10", { en: "a file, ten lines a second", zh: "发送一个文件，每秒十行" }],
      ],
      summary: {
        en: "send each line as a record; a missing topic is created",
        zh: "把每一行作为一条记录发送；topic 不存在时会创建它",
      },
      args: [
        topicArg,
        {
          name: "[file]",
          summary: { en: "a text file; without it, standard input", zh: "文本文件；不写则读标准输入" },
          completes: "file",
        },
      ],
      options: [
        {
          flags: "--rate <lines>",
          type: positiveNumber,
          summary: { en: "the number of lines per second", zh: "每秒发送的行数" },
        },
        clusterOption,
      ],
      run: async (context, input): Promise<void> => (await import("./kafka-run.ts")).runSend(context, input),
    }),
    defineCommand({
      name: "read",
      examples: [
        ["kafka read lines", { en: "all records of the topic", zh: "这个 topic 的所有记录" }],
        ["kafka read counts --follow", { en: "and new ones, until Ctrl-C", zh: "并继续显示新记录，直到 Ctrl-C" }],
      ],
      summary: { en: "print the records of a topic, from the beginning", zh: "从第一条开始，打印一个 topic 的记录" },
      args: [topicArg],
      options: [{ flags: "-f, --follow", summary: { en: "wait for new records", zh: "等待新的记录" } }, clusterOption],
      run: async (context, input): Promise<void> => (await import("./kafka-run.ts")).runRead(context, input),
    }),
    defineCommand({
      name: "topics",
      examples: [["kafka topics", { en: "list all topics", zh: "有哪些 topic？" }]],
      summary: { en: "list the topics, with their partitions and records", zh: "列出 topic，以及它们的分区数和记录数" },
      options: [clusterOption],
      run: async (context, input): Promise<void> => (await import("./kafka-run.ts")).runTopics(context, input),
    }),
  ],
});
