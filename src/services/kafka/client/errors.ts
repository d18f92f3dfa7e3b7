/** The errors of Kafka's client. */
import { defineError, exitCodes, suggestService } from "../../../platform/base/index.ts";
import { kafkaPort } from "../port.ts";
import { findRootCause } from "./kafka-reader.ts";

export const kafkaUnreachableError = defineError({
  code: "SL-KAFKA-UNREACHABLE",
  canHeal: true,
  meaning: {
    en: "A spout or a command cannot read topics: Kafka is not running, or cannot be reached.",
    zh: "spout 或命令无法读取 topic：Kafka 没有运行，或无法连接。",
  },
  hint: {
    en: "Check that Kafka 2.1 or later is running. Also check its advertised.listeners, because clients connect to those addresses.",
    zh: "检查 Kafka（2.1 或更新的版本）是否在运行，以及它的 advertised.listeners：客户端连接的就是这些地址。",
  },
  retriable: true,
  describe: (bootstrapServers: string, cause: unknown) => ({
    what: {
      en: `Kafka at ${bootstrapServers} did not list its topics and offsets: ${findRootCause(cause)}`,
      zh: `位于 ${bootstrapServers} 的 Kafka 没有返回 topic 和 offset：${findRootCause(cause)}`,
    },
    why: /authorization failed/i.test(findRootCause(cause))
      ? {
          en: "Kafka is running but denied you access. A broker started by storm-lab accepts only its owner's account.",
          zh: "Kafka 正在运行，但拒绝了你的访问。storm-lab 启动的 broker 只接受其所有者的账号。",
        }
      : { en: "Kafka is not running, or cannot be reached.", zh: "Kafka 没有运行，或无法连接。" },
    ...suggestService("kafka", kafkaPort, bootstrapServers),
    cause,
  }),
});

export const groupInUse = defineError({
  code: "SL-KAFKA-GROUP",
  meaning: {
    en: "Other consumers are using a KafkaSpout's consumer group, so Kafka does not save the spout's progress.",
    zh: "其他消费者正在使用 KafkaSpout 的消费者组，所以 Kafka 不保存这个 spout 的进度。",
  },
  hint: {
    en: "Give the spout a unique groupId, or stop the other consumers.",
    zh: "给 spout 一个单独的 groupId，或者停止其他消费者。",
  },
  retriable: true,
  describe: (groupId: string) => ({
    what: {
      en: `Kafka rejected the spout's offsets because other consumers are using group ${groupId}`,
      zh: `Kafka 拒绝了 spout 提交的 offset，因为其他消费者正在使用消费者组 ${groupId}`,
    },
    why: {
      en: `While a group has members, only they can commit offsets. The spout never joins the group, because it would take \
over their partitions.`,
      zh: "消费者组有成员时，只有成员才能提交 offset。spout 不会加入该组，以免占用其他成员的分区。",
    },
  }),
});

export const notWrittenError = defineError({
  code: "SL-KAFKA-WRITE",
  meaning: {
    en: "Kafka did not accept records from a KafkaBolt or from `kafka send`. The bolt fails its tuples so that a spout can replay them.",
    zh: "Kafka 没有接收 KafkaBolt 或 kafka send 的记录。bolt 的这些 tuple 会失败，spout 可以重发它们。",
  },
  hint: {
    en: "Check that Kafka is running, that the topic exists, and that no record exceeds the topic's max.message.bytes.",
    zh: "检查 Kafka 是否在运行、topic 是否存在，以及记录是否超过了它的 max.message.bytes。",
  },
  retriable: true,
  /** `stored` is the number of lines that `kafka send` had already written. */
  describe: (bootstrapServers: string, topic: string, cause: unknown, stored: number = 0) => ({
    ...(stored > 0 && {
      hint: {
        en: `Kafka has confirmed the first ${stored} non-empty lines. Once it works, look at the end of the topic, and send only the rest.`,
        zh: `Kafka 已确认前 ${stored} 个非空行。恢复后，请查看 topic 的末尾，只发送其余的行。`,
      },
    }),
    what: {
      en: `Kafka at ${bootstrapServers} did not accept records for topic ${topic}: ${findRootCause(cause)}`,
      zh: `位于 ${bootstrapServers} 的 Kafka 没有接收发往 topic ${topic} 的记录：${findRootCause(cause)}`,
    },
    why: { en: "Kafka is unreachable or rejected the records.", zh: "无法连接 Kafka，或者 Kafka 拒绝了这些记录。" },
    cause,
  }),
});

export const oldBrokerError = defineError({
  code: "SL-KAFKA-VERSION",
  meaning: {
    en: "The broker is running but is too old for the storm-lab client, which requires Kafka 2.1 or later.",
    zh: "broker 在运行，但对 storm-lab 的客户端来说太旧。Kafka 必须是 2.1 或更新的版本。",
  },
  hint: {
    en: "Use a newer Kafka, such as the one that --with kafka starts. A Java topology can bundle its own older client.",
    zh: "请使用更新的 Kafka，例如 --with kafka 启动的那个。Java topology 可以自带旧版客户端。",
  },
  exitCode: exitCodes.unsupported,
  describe: (bootstrapServers: string) => ({
    what: {
      en: `the broker at ${bootstrapServers} is too old: Kafka must be 2.1 or later`,
      zh: `位于 ${bootstrapServers} 的 broker 太旧：Kafka 必须是 2.1 或更新的版本`,
    },
    why: {
      en: "The broker responds but does not support the requests that storm-lab sends.",
      zh: "broker 有响应，但不支持 storm-lab 发送的请求。",
    },
  }),
});

export const oldFormatError = defineError({
  code: "SL-KAFKA-FORMAT",
  canHeal: true,
  meaning: {
    en: "A partition has records in the format of Kafka 0.10 or earlier, which storm-lab cannot read. Reading stops at them.",
    zh: "分区里有 Kafka 0.10 或更早格式的记录，storm-lab 无法读取。读取会停在这里。",
  },
  hint: {
    en: "Copy the records with Kafka's own tools into a topic whose message.format.version is 0.11 or later.",
    zh: "请用 Kafka 自带的工具，把记录复制到 message.format.version 为 0.11 或更新的 topic 里。",
  },
  describe: (partition: string, offset: number) => ({
    what: {
      en: `the records in ${partition} from offset ${offset} onwards use an old format; the format of Kafka 0.11 or later is required`,
      zh: `${partition} 从 offset ${offset} 起的记录格式太旧：必须是 Kafka 0.11 或更新版本的格式`,
    },
    why: {
      en: "The records were written by an old broker, or the topic has an old message.format.version.",
      zh: "这些记录是旧版 broker 写入的，或者 topic 的 message.format.version 太旧。",
    },
  }),
});
