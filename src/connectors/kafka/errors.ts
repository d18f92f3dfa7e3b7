/** The errors of the Kafka spouts and KafkaBolt. */
import { defineError, exitCodes } from "../../platform/base/index.ts";

export const invalidOptionError = defineError({
  code: "SL-KAFKA-CONFIG",
  meaning: {
    en: "An option of a KafkaSpout has an unsupported value.",
    zh: "KafkaSpout 的某个选项的值无效。",
  },
  hint: { en: "Write one of the values that the error names.", zh: "请使用错误信息里列出的值。" },
  exitCode: exitCodes.usage,
  describe: (name: string, value: unknown, allowed: readonly string[]) => ({
    what: { en: `The ${name} of a KafkaSpout is ${String(value)}`, zh: `KafkaSpout 的 ${name} 是 ${String(value)}` },
    why: { en: "The spout does not support this value.", zh: "spout 不认识这个值。" },
    hint: { en: `Write ${allowed.join(" or ")}.`, zh: `请写 ${allowed.join(" 或 ")}。` },
  }),
});

export const missingTopicsError = defineError({
  code: "SL-KAFKA-TOPIC",
  canHeal: true,
  meaning: {
    en: "A topic of a KafkaSpout does not exist. The spout reads its other topics; without any, it does not start.",
    zh: "KafkaSpout 的某个 topic 不存在。spout 会读取其余的 topic；一个都没有时，它不会启动。",
  },
  hint: {
    en: "Correct the name, or create the topic. A running spout finds it within seconds.",
    zh: "改正名字，或者创建这个 topic。正在运行的 spout 几秒内就会发现它。",
  },
  retriable: true,
  describe: (topics: readonly string[]) => ({
    what: { en: `Kafka has no topic ${topics.join(", ")}`, zh: `Kafka 里没有 topic ${topics.join("、")}` },
    why: {
      en: "The name is misspelt, or nobody has created the topic yet. The spout needs at least one of its topics.",
      zh: "名字拼错了，或者还没有人创建这个 topic。spout 至少需要它的一个 topic 存在。",
    },
  }),
});

export const failingRecordError = defineError({
  code: "SL-KAFKA-RECORD-FAILS",
  canHeal: true,
  meaning: {
    en: "A record of a KafkaSpout fails again and again. The spout replays it, and commits no offset beyond it.",
    zh: "KafkaSpout 的一条记录一再失败。spout 会继续重发它，并且不会提交它之后的 offset。",
  },
  hint: {
    en: "To skip a bad record, ack it in the bolt. To see a FailedException's message, throw ReportedFailedException.",
    zh: "要跳过有问题的记录，请在 bolt 里 ack 它。想看到 FailedException 的信息，请改为抛出 ReportedFailedException。",
  },
  describe: (topic: string, partition: number, offset: number) => ({
    what: {
      en: `a record keeps failing (topic ${topic}, partition ${partition}, offset ${offset})`,
      zh: `一条记录一再失败（topic ${topic}，分区 ${partition}，offset ${offset}）`,
    },
    why: { en: "a bolt fails it, or does not ack it in time", zh: "有 bolt 让它失败，或者没有及时 ack" },
  }),
});

/** `partition` is the partition's name. The spout tried to read at `offset`, and continues at `earliest`. */
export const offsetOutOfRangeError = defineError({
  code: "SL-KAFKA-OFFSET",
  canHeal: false,
  meaning: {
    en: "Kafka no longer has the offset that a KafkaSpout wanted to read. The spout continues at the earliest record.",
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
          en: `Kafka has deleted the offsets ${offset} to ${earliest - 1} of ${partition} before the spout read them`,
          zh: `${partition} 的 offset ${offset} 到 ${earliest - 1} 还没有被 spout 读取，就被 Kafka 删除了`,
        },
        why: {
          en: "The topic's retention has run out, or somebody has deleted records. The spout continues after them.",
          zh: "超过了 topic 的保留期限，或者有人删除了记录。spout 会从它们之后继续。",
        },
        hint: {
          en: "Raise the topic's retention.ms and retention.bytes, or make the topology faster.",
          zh: "调大 topic 的 retention.ms 和 retention.bytes，或者让 topology 处理得更快。",
        },
      };
    return {
      what: {
        en: `The partition ${partition} ends before offset ${offset}, so the spout starts again at ${earliest}`,
        zh: `分区 ${partition} 在 offset ${offset} 之前就结束了，所以 spout 从 ${earliest} 重新开始`,
      },
      why: {
        en: "The topic was recreated, or Kafka has lost its last records.",
        zh: "这个 topic 被重新创建了，或者 Kafka 丢失了最后的记录。",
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
    en: "A spout's position belongs to an earlier topic of the same name. The spout reads the new topic from its start.",
    zh: "spout 的位置属于之前的同名 topic。spout 会从头读取新的 topic。",
  },
  hint: {
    en: "Check your results. They lack the old topic's unread records, and count a record twice if both topics have it.",
    zh: "请检查结果。结果里没有旧 topic 中未读的记录；两个 topic 里都有的记录会被统计两次。",
  },
  describe: (partition: string) => ({
    what: {
      en: `The topic of the partition ${partition} was recreated, so the spout reads it from its start`,
      zh: `分区 ${partition} 的 topic 被重新创建了，所以 spout 从头读取它`,
    },
    why: { en: "The topic's id has changed.", zh: "这个 topic 的 id 变了。" },
  }),
});

export const undecodableRecordError = defineError({
  code: "SL-KAFKA-ENCODING",
  canHeal: true,
  meaning: {
    en: "The key or value of a record is not valid in the spout's encoding. The spout stops there, so nothing is changed or lost.",
    zh: "一条记录的 key 或 value 不是 spout 所用编码的文本。spout 停在这里，所以数据不会被改动或丢失。",
  },
  hint: {
    en: 'Set the option encoding or keyEncoding of the spout to "bytes", or to an encoding such as "gbk".',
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
        en: `it is binary, or in another encoding; with ${option}: "bytes", the spout emits it unchanged`,
        zh: `它是二进制数据，或者用了别的编码；设置 ${option}: "bytes" 后，spout 会原样发出它`,
      },
    };
  },
});
