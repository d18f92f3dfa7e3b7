/** The errors of Kafka's client. */
import { defineError, suggestService } from "../../../platform/base/index.ts";
import { kafkaPort } from "../port.ts";
import { findRootCause } from "./kafka-reader.ts";

export const kafkaUnreachableError = defineError({
  code: "SL-KAFKA-AWAY",
  canHeal: true,
  meaning: {
    en: "A spout or a command cannot read topics: Kafka does not run, or cannot be reached.",
    zh: "spout 或命令无法读取 topic：Kafka 没有运行，或无法连接。",
  },
  hint: {
    en: "Check that Kafka runs. Check its advertised.listeners, too: clients connect to these addresses.",
    zh: "检查 Kafka 是否在运行，以及它的 advertised.listeners：客户端连接的就是这些地址。",
  },
  retriable: true,
  describe: (bootstrapServers: string, cause: unknown) => ({
    what: {
      en: `Kafka at ${bootstrapServers} did not list its topics and offsets: ${findRootCause(cause)}`,
      zh: `位于 ${bootstrapServers} 的 Kafka 没有返回 topic 和 offset：${findRootCause(cause)}`,
    },
    why: { en: "Kafka does not run, or cannot be reached.", zh: "Kafka 没有运行，或无法连接。" },
    ...suggestService("kafka", kafkaPort, bootstrapServers),
    cause,
  }),
});

export const groupInUse = defineError({
  code: "SL-KAFKA-GROUP",
  meaning: {
    en: "Other consumers use the group of a KafkaSpout, so Kafka does not save the spout's progress.",
    zh: "其他消费者正在使用 KafkaSpout 的消费者组，所以 Kafka 不保存这个 spout 的进度。",
  },
  hint: {
    en: "Give the spout a groupId of its own, or stop the other consumers.",
    zh: "给 spout 一个单独的 groupId，或者停止其他消费者。",
  },
  retriable: true,
  describe: (groupId: string) => ({
    what: {
      en: `Kafka refuses the spout's offsets, because other consumers use the group ${groupId}`,
      zh: `Kafka 拒绝了 spout 提交的 offset，因为其他消费者正在使用消费者组 ${groupId}`,
    },
    why: {
      en: "While a group has members, only they can commit. The spout never joins, because it would take their partitions.",
      zh: "消费者组有成员时，只有成员才能提交。spout 从不加入，否则会抢走它们的分区。",
    },
  }),
});

export const notWrittenError = defineError({
  code: "SL-KAFKA-WRITE",
  meaning: {
    en: "Kafka has not taken the records of a KafkaBolt or of kafka send. A bolt's tuples fail, so that a spout can replay them.",
    zh: "Kafka 没有接收 KafkaBolt 或 kafka send 的记录。bolt 的这些 tuple 会失败，spout 可以重发它们。",
  },
  hint: {
    en: "Check that Kafka runs, that the topic exists, and that no record is larger than its max.message.bytes.",
    zh: "检查 Kafka 是否在运行、topic 是否存在，以及记录是否超过了它的 max.message.bytes。",
  },
  retriable: true,
  describe: (bootstrapServers: string, topic: string, cause: unknown) => ({
    what: {
      en: `Kafka at ${bootstrapServers} has not taken records for the topic ${topic}: ${findRootCause(cause)}`,
      zh: `位于 ${bootstrapServers} 的 Kafka 没有接收发往 topic ${topic} 的记录：${findRootCause(cause)}`,
    },
    why: { en: "Kafka cannot be reached, or refuses the records.", zh: "无法连接 Kafka，或者 Kafka 拒绝了这些记录。" },
    cause,
  }),
});
