/** The suggested fix for each kind of mistake. docs/check.md contains the same table. */
import type { Text } from "../../../platform/i18n/index.ts";
import type { Cause } from "../report.ts";
import type { Diagnosis } from "./diagnosis.ts";

const advice: Readonly<Record<Cause, Text>> = {
  "input-read-twice": {
    en: "Give the spout one task, or let each task take its share by its index.",
    zh: "只给 spout 一个 task，或者让每个 task 按自己的序号取一份。",
  },
  "key-split": {
    en: "Use a fields grouping on the key of your totals.",
    zh: "按统计所用的 key 使用 fields grouping。",
  },
  "order-changed": {
    en: "Use a fields grouping on that key, at every step from the spout.",
    zh: "从 spout 开始，一路按这个 key 使用 fields grouping。",
  },
  "shared-variable": {
    en: "Put the data into the tuples, or into a field of the bolt.",
    zh: "把数据放进 tuple，或者放进 bolt 自己的字段。",
  },
  "no-message-id": {
    en: "Give each emit of the spout a message id, including replays. Ack in every bolt.",
    zh: "给 spout 的每次 emit 一个 message id，重发时也要给。在每个 bolt 里 ack。",
  },
  "missing-ack": {
    en: "Ack or fail the tuple on every path through execute, or use a basic bolt.",
    zh: "在 execute 的每条路径上都 ack 或 fail，或者改用 basic bolt。",
  },
  "no-replay": {
    en: "Keep each tuple under an id of its own until ack, and emit it again after each fail.",
    zh: "用各不相同的 id 保留每个 tuple，直到收到 ack；每次 fail 之后都重发。",
  },
  "replay-changed": {
    en: "Keep a copy of each tuple's values under its id, and replay that copy.",
    zh: "按 id 保留每个 tuple 的值的副本，重发这个副本。",
  },
  "unanchored-emit": {
    en: "Pass all inputs that the new tuple derives from to emit as anchors.",
    zh: "把这个 tuple 来自的每个输入都作为锚点传给 emit。",
  },
  "early-ack": {
    en: "Ack last: after the emit, and after each write has ended.",
    zh: "最后再 ack：先 emit，并等每次写入结束。",
  },
  "replay-ignored": {
    en: "Remove duplicates by their ids, in the bolt that stores the result.",
    zh: "在保存结果的那个 bolt 里按 id 去重。",
  },
  "late-replay": {
    en: "Count the stream of late tuples, too. If the window is a join, keep its unmatched tuples in a state instead.",
    zh: "把迟到 tuple 的 stream 也统计进去。如果这个窗口是 join，则改为把还没配对的一半放进状态。",
  },
  "file-overwritten": {
    en: "Open the file for appending, and do not empty it at the start.",
    zh: "用追加方式打开文件，启动时不要清空它。",
  },
  "state-in-memory": {
    en: "Keep the state outside of the worker: use a stateful bolt or Trident, with a database.",
    zh: "把状态放在 worker 之外：使用有状态的 bolt 或 Trident，并配上数据库。",
  },
  "state-not-put": { en: "Call put after each change of a value.", zh: "每次修改值之后都调用 put。" },
  "replay-counted": {
    en: "Store each tuple's id together with the result and skip known ids, or use Trident.",
    zh: "把每个 tuple 的 id 和结果一起保存，并跳过已知的 id；或者使用 Trident。",
  },
  unknown: {
    en: "Look at what this component does with the tuples in the diagram.",
    zh: "看看这个组件对图中的 tuple 做了什么。",
  },
};

const tridentAdvice: Partial<typeof advice> = {
  "key-split": {
    en: "Put groupBy or partitionBy on the key before this operation.",
    zh: "在这个操作之前按 key 加上 groupBy 或 partitionBy。",
  },
  "no-replay": {
    en: "Make the spout emit the same tuples when a batch is replayed.",
    zh: "再次被要求发出同一个批次时，让 spout 发出同样的 tuple。",
  },
  "replay-ignored": {
    en: "Make spouts, filters and functions produce the same tuples for a replayed batch. Keep data only in a state.",
    zh: "让 spout、filter 和函数对重发的批次给出同样的 tuple。要记住的东西只放在状态里。",
  },
  "state-in-memory": { en: "Use a state that is kept in a database.", zh: "改用保存在数据库里的状态。" },
  "replay-counted": {
    en: "Keep the result in a transactional or an opaque state. Functions and peek run again for a replayed batch.",
    zh: "把结果保存在事务型或 opaque 状态里。批次重发时，函数和 peek 会再运行一次。",
  },
};

const databaseAdvice: typeof tridentAdvice = {
  "early-ack": {
    en: "Keep the tuples of a batch, and ack them when it is written and committed.",
    zh: "留着这一批的 tuple，等写入并提交之后再 ack。",
  },
  "replay-ignored": {
    en: "Write the id and the result in one transaction.",
    zh: "把 id 和结果放在同一个事务里写入。",
  },
  "file-overwritten": {
    en: "Remove old results before you submit the topology, not in prepare.",
    zh: "在提交 topology 之前删除旧的结果，不要在 prepare 里删。",
  },
};

export function chooseAdvice({ cause, component, property, file, database, emit, run }: Diagnosis): Text {
  if (database !== undefined) return databaseAdvice[cause] ?? advice[cause];
  if (cause === "file-overwritten" && property === "same-in-parallel")
    return {
      en: "Give each task a file of its own, or give the bolt one task.",
      zh: "给每个 task 一个自己的文件，或者只给这个 bolt 一个 task。",
    };
  if (cause === "early-ack" && file !== undefined)
    return { en: "Write and flush the line before the ack.", zh: "先写入这一行并 flush，再 ack。" };
  if (cause === "no-message-id" && emit?.event.messageId != null)
    return {
      en: "Remove topology.acker.executors from the conf, or set it to 1.",
      zh: "从配置里删掉 topology.acker.executors，或把它设为 1。",
    };
  if (cause === "missing-ack" && run.hasFault)
    return {
      en: "Ack a replayed tuple, too, even if its work is already done.",
      zh: "重发的 tuple 也要 ack，即使它的工作已经做完。",
    };
  const isSpout = run.nodes.some(({ id, kind }) => id === component && kind === "spout");
  if (cause === "state-in-memory" && property === "nothing-twice" && run.hasBatches && isSpout)
    return {
      en: "Derive a batch's tuples from its id, not from a position stored in a field.",
      zh: "让批次的 id 决定它的 tuple，而不是字段里记的位置。",
    };
  return (run.hasBatches ? tridentAdvice[cause] : undefined) ?? advice[cause];
}
