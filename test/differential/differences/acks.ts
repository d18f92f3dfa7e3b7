/** Where acks and groupings differ from Apache Storm's. */
import type { DifferenceGroup } from "./difference.ts";

export const ackDifferences: DifferenceGroup = {
  title: { en: "Acks and groupings", zh: "ack 与 grouping" },
  rows: [
    {
      id: "direct-mismatch",
      when: {
        en: "A bolt reads a direct stream by another grouping, or an ordinary stream by `directGrouping`.",
        zh: "bolt 用别的 grouping 订阅 direct stream，或者用 `directGrouping` 订阅普通的 stream。",
      },
      storm: {
        en: "It accepts the topology. Only the grouping counts, and a wrong emit ends the worker later.",
        zh: "接受这个 topology。只有 grouping 起作用，用错的 emit 以后才让 worker 退出。",
      },
      stormLab: {
        en: "It refuses the topology with SL-GROUPING-DIRECT.",
        zh: "以 SL-GROUPING-DIRECT 拒绝这个 topology。",
      },
      reason: {
        en: "Storm's documentation requires both to match. What runs here also runs there.",
        zh: "Storm 的文档要求两者一致。在这里能运行的，在那里也能运行。",
      },
    },
    {
      id: "direct-to-stranger",
      when: {
        en: "`emitDirect` names a task that does not read the stream.",
        zh: "`emitDirect` 指定的 task 没有订阅这个 stream。",
      },
      storm: { en: "It drops the tuple, and the spout gets an ack.", zh: "丢弃这个 tuple，spout 却收到 ack。" },
      stormLab: { en: "It throws SL-EMIT-DIRECT.", zh: "抛出 SL-EMIT-DIRECT。" },
      reason: { en: "No loss may be silent.", zh: "数据不能悄悄丢失。" },
      isTrap: true,
    },
    {
      id: "linear-drpc-no-grouping",
      when: {
        en: "A bolt of `LinearDRPCTopologyBuilder` after the first has no grouping.",
        zh: "`LinearDRPCTopologyBuilder` 里第一个之后的 bolt 没有 grouping。",
      },
      storm: {
        en: "The bolt gets no tuples, so a count answers 0.",
        zh: "这个 bolt 收不到 tuple，所以计数的答案是 0。",
      },
      stormLab: { en: "It uses `noneGrouping`, and warns.", zh: "使用 `noneGrouping`，并给出警告。" },
      reason: { en: "No wrong result may be silent.", zh: "错误的结果不能悄悄出现。" },
      isTrap: true,
    },
  ],
};
