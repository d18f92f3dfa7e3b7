/** The errors of the Kafka spouts and KafkaBolt. */
import { defineError, exitCodes } from "../../platform/base/index.ts";

export const invalidOptionError = defineError({
  code: "SL-KAFKA-CONFIG",
  meaning: {
    en: "A KafkaSpout option has an unsupported value.",
    zh: "KafkaSpout 的某个选项的值无效。",
  },
  hint: { en: "Use one of the values listed in the error message.", zh: "请使用错误信息里列出的值。" },
  exitCode: exitCodes.usage,
  describe: (name: string, value: unknown, allowed: readonly string[]) => ({
    what: {
      en: `KafkaSpout option ${name} is set to ${String(value)}`,
      zh: `KafkaSpout 选项 ${name} 的值为 ${String(value)}`,
    },
    why: { en: "The spout does not support this value.", zh: "spout 不支持该值。" },
    hint: { en: `Use ${allowed.join(" or ")}.`, zh: `请使用 ${allowed.join(" 或 ")}。` },
  }),
});

export const missingTopicsError = defineError({
  code: "SL-KAFKA-TOPIC",
  canHeal: true,
  meaning: {
    en: `A topic that a KafkaSpout subscribes to does not exist. The spout reads the remaining topics, and does not \
start if none of them exists.`,
    zh: "KafkaSpout 的某个 topic 不存在。spout 会读取其余的 topic；一个都没有时，它不会启动。",
  },
  hint: {
    en: "Correct the name or create the topic. A running spout detects it within seconds.",
    zh: "请更正名称或创建该 topic。正在运行的 spout 会在几秒内检测到。",
  },
  retriable: true,
  describe: (topics: readonly string[]) => ({
    what: { en: `Kafka topic not found: ${topics.join(", ")}`, zh: `Kafka 中不存在 topic ${topics.join("、")}` },
    why: {
      en: "The name is misspelt, or the topic has not been created yet. At least one of the spout's topics must exist.",
      zh: "名称拼写有误，或该 topic 尚未创建。spout 订阅的 topic 中至少要有一个存在。",
    },
  }),
});

export const failingRecordError = defineError({
  code: "SL-KAFKA-RECORD-FAILS",
  canHeal: true,
  meaning: {
    en: "A record from a KafkaSpout keeps failing. The spout replays it and does not commit any offset beyond it.",
    zh: "KafkaSpout 的一条记录一再失败。spout 会继续重发它，并且不会提交它之后的 offset。",
  },
  hint: {
    en: "To skip a bad record, ack it in the bolt. To see a FailedException's message, throw ReportedFailedException.",
    zh: "要跳过有问题的记录，请在 bolt 里 ack 它。想看到 FailedException 的信息，请改为抛出 ReportedFailedException。",
  },
  describe: (topic: string, partition: number, offset: number) => ({
    what: {
      en: `a record keeps failing (topic ${topic}, partition ${partition}, offset ${offset})`,
      zh: `某条记录反复处理失败（topic ${topic}，分区 ${partition}，offset ${offset}）`,
    },
    why: {
      en: "a bolt fails the record or does not ack it in time",
      zh: "某个 bolt 对该记录调用了 fail，或未及时 ack",
    },
  }),
});

/** `partition` is the partition's name. The spout tried to read at `offset`, and continues at `earliest`. */
export const offsetOutOfRangeError = defineError({
  code: "SL-KAFKA-OFFSET",
  canHeal: false,
  meaning: {
    en: "The offset that a KafkaSpout requested no longer exists in Kafka. The spout resumes from the earliest record.",
    zh: "Kafka 里已经没有 KafkaSpout 要读取的 offset。spout 会从最早的记录继续。",
  },
  hint: {
    en: "If Kafka has deleted unread records, raise the topic's retention.ms and retention.bytes.",
    zh: "如果 Kafka 删除了还没读取的记录，请调大 topic 的 retention.ms 和 retention.bytes。",
  },
  describe: (partition: string, offset: number, earliest: number) => {
    if (earliest > offset)
      return {
        what: {
          en: `Kafka deleted offsets ${offset} to ${earliest - 1} of ${partition} before the spout read them`,
          zh: `${partition} 的 offset ${offset} 到 ${earliest - 1} 还没有被 spout 读取，就被 Kafka 删除了`,
        },
        why: {
          en: "The records exceeded the topic's retention limit or were deleted manually. The spout resumes after them.",
          zh: "记录已超过 topic 的保留期限，或被手动删除。spout 将从这些记录之后继续读取。",
        },
        hint: {
          en: "Raise the topic's retention.ms and retention.bytes, or make the topology faster.",
          zh: "调大 topic 的 retention.ms 和 retention.bytes，或者让 topology 处理得更快。",
        },
      };
    return {
      what: {
        en: `Partition ${partition} ends before offset ${offset}, so the spout is restarting from ${earliest}`,
        zh: `分区 ${partition} 在 offset ${offset} 之前就结束了，所以 spout 从 ${earliest} 重新开始`,
      },
      why: {
        en: "The topic was recreated, or Kafka lost its most recent records.",
        zh: "该 topic 已被重建，或 Kafka 丢失了最近的记录。",
      },
      hint: {
        en: "Check your results: the spout may emit records a second time.",
        zh: "请检查结果：spout 可能会再次发出一些记录。",
      },
    };
  },
});

export const topicRecreatedError = defineError({
  code: "SL-KAFKA-NEW-TOPIC",
  canHeal: false,
  meaning: {
    en: "A spout's saved position belongs to an earlier topic with the same name. The spout reads the new topic from the beginning.",
    zh: "spout 的位置属于之前的同名 topic。spout 会从头读取新的 topic。",
  },
  hint: {
    en: "Check your results. Unread records from the old topic are missing, and records that appear in both topics are counted twice.",
    zh: "请检查结果。结果里没有旧 topic 中未读的记录；两个 topic 里都有的记录会被统计两次。",
  },
  describe: (partition: string) => ({
    what: {
      en: `The topic of partition ${partition} was recreated, so the spout is reading it from the beginning`,
      zh: `分区 ${partition} 所属的 topic 已被重建，spout 将从头读取`,
    },
    why: { en: "The topic's id or its first record has changed.", zh: "topic 的 id 或第一条记录已改变。" },
  }),
});

export const undecodableRecordError = defineError({
  code: "SL-KAFKA-ENCODING",
  canHeal: true,
  meaning: {
    en: "The key or value of a record is not valid in the spout's encoding. The spout stops there, so nothing is changed or lost.",
    zh: "某条记录的 key 或 value 不符合 spout 使用的编码。spout 会停在该记录处，因此数据不会被改动或丢失。",
  },
  hint: {
    en: 'Set the spout\'s encoding or keyEncoding option to "bytes", or to an encoding such as "gbk".',
    zh: '请把 spout 的选项 encoding 或 keyEncoding 设为 "bytes"，或者 "gbk" 这样的编码。',
  },
  describe: (part: "key" | "value", partition: string, offset: number, encoding: string) => {
    const option = part === "key" ? "keyEncoding" : "encoding";
    return {
      what: {
        en: `the ${part} at offset ${offset} of ${partition} is not valid ${encoding}`,
        zh: `${partition} 的 offset ${offset} 的 ${part} 不是有效的 ${encoding}`,
      },
      why: {
        en: `the data is binary or uses another encoding; with ${option}: "bytes", the spout emits it unchanged`,
        zh: `数据是二进制格式或使用了其他编码；设置 ${option}: "bytes" 后，spout 会原样发出`,
      },
    };
  },
});
