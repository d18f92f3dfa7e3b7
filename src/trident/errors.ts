/** The errors that several files of this folder throw. */
import { defineError, exitCodes } from "../platform/base/index.ts";

export const tridentFieldError = defineError({
  code: "SL-TRIDENT-FIELD",
  meaning: {
    en: "A Trident field is duplicated, streams have different numbers of fields, or an operation has no list of input fields.",
    zh: "Trident stream 的字段对不上：某个字段出现两次，几个 stream 的字段数不同，或者某个操作缺少输入字段的列表。",
  },
  hint: {
    en: "Project the streams first, choose other names, or give the list.",
    zh: "先用 project 选取字段，换别的名字，或者给出这个列表。",
  },
  exitCode: exitCodes.usage,
});

/**
 * Another coordinator has overwritten the record: this worker was presumed dead, or two topologies share the stream.
 */
export const coordinatorReplacedError = defineError({
  code: "SL-TRIDENT-COORDINATOR",
  meaning: {
    en: "Another coordinator has taken over a Trident stream: nimbus has moved this worker's tasks, or two topologies share a stream name.",
    zh: "另一个 coordinator 接管了这个 Trident stream：原来的 worker 已被判定失效，或者两个 topology 用了同一个名字。",
  },
  hint: {
    en: "if two topologies share this name, change it in one newStream; after a move you need not do anything",
    zh: "如果两个 topology 用了同一个名字，在其中一个的 newStream 里改名；如果只是 task 被移走，你什么都不用做",
  },
  exitCode: exitCodes.refused,
  describe: (path: string) => ({
    what: {
      en: `another Trident coordinator has taken over the stream at ${path} in ZooKeeper`,
      zh: `另一个 Trident 协调器接管了 ZooKeeper 里 ${path} 处的 stream`,
    },
    why: {
      en: "nimbus has moved the tasks of this worker, or two topologies have a stream with the same name",
      zh: "nimbus 移走了这个 worker 的 task，或者两个 topology 有同名的 stream",
    },
  }),
});

export const smallerReplayError = defineError({
  code: "SL-TRIDENT-SMALLER-REPLAY",
  canHeal: false,
  meaning: {
    en: "A batch that may have reached a state of your own was replayed with fewer records. The state may count some twice.",
    zh: "一个可能已经到达你自己写的状态的批次，重发时记录变少了。状态可能把一部分记录算两次。",
  },
  hint: {
    en: "If the database kept nothing of the earlier attempts, the results are right. Otherwise correct the keys that they wrote.",
    zh: "如果数据库没有保留之前几次尝试写入的任何内容，结果就是对的。否则请更正它们写过的 key。",
  },
  describe: (stream: string, txid: number) => ({
    what: {
      en: `your state may count records of batch ${txid} of the stream ${stream} twice`,
      zh: `你的状态可能把 stream ${stream} 的批次 ${txid} 里的记录算两次`,
    },
    why: {
      en: "a lower topology.spout.max.batch.size has moved records to later batches, but the state may already have written them",
      zh: "topology.spout.max.batch.size 调小后，一部分记录移到了后面的批次，但状态可能已经写入过它们",
    },
  }),
});
