/** The suggested fix for each kind of mistake. docs/check.md summarizes them. */
import type { Text } from "../../../platform/i18n/index.ts";
import type { Cause } from "../report.ts";
import type { Diagnosis } from "./diagnosis.ts";

const advice: Readonly<Record<Cause, Text>> = {
  "input-read-twice": {
    en: "Give the spout one task, or have each task read only its share based on its index.",
    zh: "请只为 spout 配置一个 task，或让每个 task 按序号只读取其中一部分。",
  },
  "key-split": {
    en: "Use a fields grouping on the key of your totals.",
    zh: "按统计所用的 key 使用 fields grouping。",
  },
  "order-changed": {
    en: "Use a fields grouping on that key at every step from the spout onwards.",
    zh: "请从 spout 开始，在每一步都按该 key 使用 fields grouping。",
  },
  "shared-variable": {
    en: "Put the data in the tuples or in a field of the bolt.",
    zh: "把数据放进 tuple，或者放进 bolt 自己的字段。",
  },
  "changed-after-emit": {
    en: "Emit a new object or a copy each time.",
    zh: "每次都发出新的对象或副本。",
  },
  "no-message-id": {
    en: "Pass a message id with every emit in the spout, including replays, and ack in every bolt.",
    zh: "spout 每次 emit（包括重发）都要带上 message id，并在每个 bolt 中 ack。",
  },
  "missing-ack": {
    en: "Ack or fail the tuple on every path through execute, or use a basic bolt.",
    zh: "在 execute 的每条路径上都 ack 或 fail，或者改用 basic bolt。",
  },
  "no-replay": {
    en: "Keep each tuple under a unique id until it is acked, and emit it again after each fail.",
    zh: "用各不相同的 id 保留每个 tuple，直到收到 ack；每次 fail 之后都重发。",
  },
  "replay-changed": {
    en: "Keep a copy of each tuple's values under its id, and replay that copy.",
    zh: "按 id 保留每个 tuple 的值的副本，重发这个副本。",
  },
  "unanchored-emit": {
    en: "Anchor the new tuple to every input that it was derived from.",
    zh: "emit 时，请将生成该 tuple 所用的每个输入都作为锚点传入。",
  },
  "early-ack": {
    en: "Ack last, after the emit and after every write has completed.",
    zh: "最后再 ack：先 emit，并等每次写入结束。",
  },
  "replay-ignored": {
    en: "Store every id together with the result, not in a field or an earlier bolt. A replay can arrive after higher ids.",
    zh: "把每一个 id 和结果保存在一起，不要放在字段或上游的 bolt 里。重发的 tuple 可能晚于更大的 id 到达。",
  },
  "late-replay": {
    en: "Also count the late tuple stream. If the window is a join, keep its unmatched tuples in a state instead.",
    zh: "请将迟到 tuple 的 stream 也纳入统计。如果该窗口用于 join，请改为将未配对的 tuple 保存在状态中。",
  },
  "file-overwritten": {
    en: "Open the file in append mode, and don't truncate it at startup.",
    zh: "用追加方式打开文件，启动时不要清空它。",
  },
  "state-in-memory": {
    en: "Keep the state outside the worker: use a stateful bolt whose provider isn't in memory, or Trident with a database.",
    zh: "把状态放在 worker 之外：使用有状态的 bolt（provider 不能是内存），或使用 Trident 并配上数据库。",
  },
  "state-not-put": { en: "Call put every time you change a value.", zh: "每次修改值之后都调用 put。" },
  "replay-counted": {
    en: "Store each tuple's id together with the result and skip known ids, or use Trident.",
    zh: "把每个 tuple 的 id 和结果一起保存，并跳过已知的 id；或者使用 Trident。",
  },
  unknown: {
    en: "Check what this component does with the tuples in the diagram.",
    zh: "请检查该组件如何处理图中的 tuple。",
  },
};

const tridentAdvice: Partial<typeof advice> = {
  "key-split": {
    en: "Add groupBy or partitionBy on the key before this operation.",
    zh: "在这个操作之前按 key 加上 groupBy 或 partitionBy。",
  },
  "no-replay": {
    en: "Make the spout emit the same tuples when a batch is replayed.",
    zh: "重发批次时，spout 应发出相同的 tuple。",
  },
  "replay-ignored": {
    en: "Make spouts, filters and functions produce the same tuples for a replayed batch. Keep data only in a state.",
    zh: "请确保 spout、filter 和函数对重发的批次产生相同的 tuple，并且只在状态中保存数据。",
  },
  "state-in-memory": { en: "Use a state that is stored in a database.", zh: "改用保存在数据库里的状态。" },
  "replay-counted": {
    en: "Keep the result in a transactional or an opaque state. Functions and peek run again for a replayed batch.",
    zh: "把结果保存在事务型或 opaque 状态里。批次重发时，函数和 peek 会再运行一次。",
  },
};

const databaseAdvice: typeof tridentAdvice = {
  "early-ack": {
    en: "Hold the tuples of a batch and ack them after the batch is written and committed.",
    zh: "请保留这一批 tuple，待写入并提交之后再 ack。",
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
      en: "Give each task its own file, or give the bolt only one task.",
      zh: "请让每个 task 使用单独的文件，或只为该 bolt 配置一个 task。",
    };
  if (cause === "early-ack" && file !== undefined)
    return { en: "Write and flush the line before the ack.", zh: "先写入这一行并 flush，再 ack。" };
  if (cause === "no-message-id" && emit?.event.messageId != null)
    return {
      en: "Remove topology.acker.executors from the configuration, or set it to 1.",
      zh: "从配置里删掉 topology.acker.executors，或把它设为 1。",
    };
  if (cause === "missing-ack" && run.hasFault)
    return {
      en: "Ack replayed tuples too, even if they have already been processed.",
      zh: "重发的 tuple 也必须 ack，即使之前已经处理过。",
    };
  const isSpout = run.nodes.some(({ id, kind }) => id === component && kind === "spout");
  if (cause === "state-in-memory" && property === "nothing-twice" && run.hasBatches && isSpout)
    return {
      en: "Derive a batch's tuples from its id, not from a position stored in a field.",
      zh: "请根据批次 id 确定其中的 tuple，不要依赖字段中保存的位置。",
    };
  return (run.hasBatches ? tridentAdvice[cause] : undefined) ?? advice[cause];
}
