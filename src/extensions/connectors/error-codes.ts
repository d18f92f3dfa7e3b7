/** The codes of this module's errors. */
import type { ErrorCodes } from "../../platform/base/index.ts";

export const connectorsErrorCodes: ErrorCodes = {
  "SL-FILES-NONE": {
    meaning: "A FileSpout or FileBatchSpout finds no file. It keeps looking, and reads a file that appears later.",
    hint: "If the file exists, check the path: a relative path begins in the folder where you submitted the topology.",
    zh: {
      meaning: "FileSpout 或 FileBatchSpout 没有找到文件。它会继续查找：以后出现的文件也会读取。",
      hint: "如果一直没有，请检查路径：相对路径从提交 topology 的文件夹算起。",
    },
  },
  "SL-FILES-UNMATCHED": {
    meaning:
      "A savepoint has a position in a file, but the restored spout finds no file with the same text up to there.",
    hint: "Copy the file unchanged, and submit again with --replace and --from. Otherwise lines may count twice, or be missing.",
    zh: {
      meaning: "savepoint 里有某个文件的位置，但恢复后的 spout 找不到在这个位置之前内容相同的文件。",
      hint: "请原样复制这个文件，再用 --replace 和 --from 重新提交。否则有些行可能被重复计算或遗漏。",
    },
  },
  "SL-KAFKA-AWAY": {
    meaning: "A KafkaSpout could not start: Kafka does not run, or cannot be reached.",
    hint: "Check that Kafka runs. Check its advertised.listeners, too: clients connect to these addresses.",
    zh: {
      meaning: "KafkaSpout 无法启动：Kafka 没有运行，或无法连接。",
      hint: "检查 Kafka 是否在运行，以及它的 advertised.listeners：客户端连接的就是这些地址。",
    },
  },
  "SL-KAFKA-CONFIG": {
    meaning: "An option of a KafkaSpout has a value that the spout does not know.",
    hint: "Write one of the values that the error names.",
    zh: { meaning: "KafkaSpout 的某个选项的值无效。", hint: "请使用错误信息里列出的值。" },
  },
  "SL-KAFKA-GROUP": {
    meaning: "Other consumers use the group of a KafkaSpout, so Kafka does not save the spout's progress.",
    hint: "Give the spout a groupId of its own, or stop the other consumers.",
    zh: {
      meaning: "其他消费者正在使用 KafkaSpout 的消费者组，所以 Kafka 不保存这个 spout 的进度。",
      hint: "给 spout 一个单独的 groupId，或者停止其他消费者。",
    },
  },
  "SL-KAFKA-OFFSET": {
    meaning:
      "Kafka no longer has the offset that a KafkaSpout wanted to read. The spout continues at the earliest record.",
    hint: "If Kafka has deleted unread records, raise the topic's retention.ms and retention.bytes.",
    zh: {
      meaning: "Kafka 里已经没有 KafkaSpout 要读取的 offset。spout 会从最早的记录继续。",
      hint: "如果 Kafka 删除了还没读取的记录，请调大 topic 的 retention.ms 和 retention.bytes。",
    },
  },
  "SL-KAFKA-TOPIC": {
    meaning:
      "A topic of a KafkaSpout does not exist. The spout reads its other topics; without any, it does not start.",
    hint: "Correct the name, or create the topic.",
    zh: {
      meaning: "KafkaSpout 的某个 topic 不存在。spout 会读取其余的 topic；一个都没有时，它不会启动。",
      hint: "改正名字，或者创建这个 topic。",
    },
  },
  "SL-REDIS-MAPPER": {
    meaning:
      "The mapper of a RedisStoreBolt uses a Redis type with many entries, such as HASH, but names no key to keep them under.",
    hint: 'Give it as the second argument: new RedisDataTypeDescription("HASH", "wordCount").',
    zh: {
      meaning: "RedisStoreBolt 的 mapper 使用了 HASH 这类集合类型，却没有指定存放条目的键（additionalKey）。",
      hint: '把它作为第二个参数：new RedisDataTypeDescription("HASH", "wordCount")。',
    },
  },
};
