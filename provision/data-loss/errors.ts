/** The error of a topology whose service has lost data. */
import { defineError } from "../../src/platform/base/index.ts";
import type { DataLoss } from "./service-record.ts";

const events = {
  reverted: { en: "has reverted to an earlier copy of its data", zh: "的数据回退到了较早的副本" },
  wiped: {
    en: "has lost all data written while the topology was running",
    zh: "丢失了这个 topology 运行期间写入的全部数据",
  },
  flushed: { en: "was emptied by FLUSHALL or FLUSHDB", zh: "被 FLUSHALL 或 FLUSHDB 清空了" },
} as const;

export const dataLossError = defineError({
  code: "SL-SERVICE-LOSS",
  canHeal: false,
  meaning: {
    en:
      "The cluster's Kafka, Redis or MySQL has lost data, for example because node1 was reverted to a snapshot. A " +
      "topology that uses it may miss records or count them twice.",
    zh: "集群的 Kafka、Redis 或 MySQL 丢失了数据，比如因为 node1 恢复到了快照。使用它的 topology 可能漏掉记录，或者重复计算。",
  },
  hint: {
    en:
      "Recompute the results: in TypeScript, submit with --replace --fresh; in Java, use a new consumer group or " +
      "stream name and an empty key or table. Then acknowledge the problem with the command shown by `status`.",
    zh:
      "请重新计算结果：TypeScript 用 --replace --fresh 重新提交；Java 换用新的消费者组或 stream 名，以及空的 key 或表。" +
      "然后用 status 给出的命令确认这个问题。",
  },
  describe: (title: string, kind: DataLoss["kind"]) => ({
    what: { en: `${title} ${events[kind].en}`, zh: `${title} ${events[kind].zh}` },
    why: {
      en: "the topology's positions and results may no longer match",
      zh: "topology 的读取位置和结果可能不再一致",
    },
  }),
});
