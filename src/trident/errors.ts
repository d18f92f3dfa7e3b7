/** The errors that several files of this folder throw. */
import { defineError, exitCodes } from "../platform/base/index.ts";

export const tridentFieldError = defineError({
  code: "SL-TRIDENT-FIELD",
  meaning: {
    en: "A Trident field is duplicated, streams have different numbers of fields, or an operation has no list of input fields.",
    zh: "Trident stream 的字段不匹配：字段重复、多个 stream 的字段数不同，或某个操作缺少输入字段列表。",
  },
  hint: {
    en: "Project the streams first, rename the fields, or pass the list of input fields.",
    zh: "请先用 project 选取字段、重命名字段，或传入输入字段列表。",
  },
  exitCode: exitCodes.usage,
});

/**
 * Another coordinator has overwritten the record: this worker was presumed dead, or two topologies share the stream.
 */
export const coordinatorReplacedError = defineError({
  code: "SL-TRIDENT-COORDINATOR",
  meaning: {
    en: "Another coordinator has taken over a Trident stream: nimbus moved this worker's tasks, or two topologies share a stream name.",
    zh: "另一个 coordinator 已接管该 Trident stream：nimbus 迁移了当前 worker 的 task，或两个 topology 使用了相同的 stream 名称。",
  },
  hint: {
    en: "if two topologies share this name, change it in one of the newStream calls; if the tasks were moved, no action is needed",
    zh: "如果两个 topology 使用了相同的名称，请在其中一个的 newStream 中修改；如果只是 task 被迁移，则无需处理",
  },
  exitCode: exitCodes.refused,
  describe: (path: string) => ({
    what: {
      en: `another Trident coordinator has taken over the stream at ${path} in ZooKeeper`,
      zh: `另一个 Trident 协调器接管了 ZooKeeper 里 ${path} 处的 stream`,
    },
    why: {
      en: "nimbus moved this worker's tasks, or two topologies have a stream with the same name",
      zh: "nimbus 移走了这个 worker 的 task，或者两个 topology 有同名的 stream",
    },
  }),
});

export const smallerReplayError = defineError({
  code: "SL-TRIDENT-SMALLER-REPLAY",
  canHeal: false,
  meaning: {
    en: "A batch that may already have reached a custom state was replayed with fewer records. The state may count some records twice.",
    zh: "某个可能已写入自定义状态的批次在重发时记录数变少，状态可能会重复统计部分记录。",
  },
  hint: {
    en: `If the database kept nothing from the earlier attempts, the results are correct. Otherwise correct the keys \
that those attempts wrote.`,
    zh: "如果数据库没有保留之前几次尝试写入的任何内容，结果就是对的。否则请更正它们写过的 key。",
  },
  describe: (stream: string, txid: number) => ({
    what: {
      en: `your state may count records from batch ${txid} of stream ${stream} twice`,
      zh: `状态可能会重复统计 stream ${stream} 批次 ${txid} 中的记录`,
    },
    why: {
      en: "lowering topology.spout.max.batch.size moved records to later batches, but the state may already have written them",
      zh: "topology.spout.max.batch.size 调小后，一部分记录移到了后面的批次，但状态可能已经写入过它们",
    },
  }),
});
