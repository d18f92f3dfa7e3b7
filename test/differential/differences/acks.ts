/** Where acks and groupings differ from Apache Storm's. */
import type { DifferenceGroup } from "./difference.ts";

export const ackDifferences: DifferenceGroup = {
  title: { en: "Acks and groupings", zh: "ack 与 grouping" },
  rows: [
    {
      id: "direct-mismatch",
      when: {
        en: "A bolt subscribes to a direct stream with another grouping, or to a regular stream with `directGrouping`.",
        zh: "bolt 用别的 grouping 订阅 direct stream，或者用 `directGrouping` 订阅普通的 stream。",
      },
      storm: {
        en: "It accepts the topology. Only the grouping matters, and a mismatched emit crashes the worker later.",
        zh: "接受该 topology。只有 grouping 起作用，不匹配的 emit 会在之后导致 worker 退出。",
      },
      stormLab: {
        en: "It rejects the topology with SL-GROUPING-DIRECT.",
        zh: "以 SL-GROUPING-DIRECT 拒绝这个 topology。",
      },
      reason: {
        en: "Storm's documentation requires the two to match, so a topology that runs on storm-lab also runs on Storm.",
        zh: "Storm 的文档要求两者一致，因此能在 storm-lab 上运行的 topology 也能在 Storm 上运行。",
      },
    },
    {
      id: "paused-bolt",
      when: {
        en: "A tuple of `FileSpout`, `KafkaSpout` or Trident, or a checkpoint, waits at a slow or paused bolt for longer than the timeout.",
        zh: "`FileSpout`、`KafkaSpout`、Trident 的 tuple 或 checkpoint 在缓慢或暂停的 bolt 处等待，超过了超时时间。",
      },
      storm: { en: "It times out, and is processed twice.", zh: "它会超时，并被处理两次。" },
      stormLab: {
        en: "It does not time out while it is queued or being executed.",
        zh: "只要还在排队或正在处理，它就不会超时。",
      },
      reason: { en: "Nothing has failed, so nothing should count twice.", zh: "没有发生故障，就不应重复计数。" },
      isTrap: true,
    },
    {
      id: "direct-to-stranger",
      when: {
        en: "`emitDirect` specifies a task that does not subscribe to the stream.",
        zh: "`emitDirect` 指定的 task 没有订阅这个 stream。",
      },
      storm: { en: "It drops the tuple, and the spout receives an ack.", zh: "丢弃这个 tuple，spout 却收到 ack。" },
      stormLab: { en: "It throws SL-EMIT-DIRECT.", zh: "抛出 SL-EMIT-DIRECT。" },
      reason: { en: "Data should never be lost silently.", zh: "数据不应静默丢失。" },
      isTrap: true,
    },
    {
      id: "linear-drpc-no-grouping",
      when: {
        en: "A `LinearDRPCTopologyBuilder` bolt other than the first has no grouping.",
        zh: "`LinearDRPCTopologyBuilder` 里第一个之后的 bolt 没有 grouping。",
      },
      storm: {
        en: "The bolt receives no tuples, so a count returns 0.",
        zh: "该 bolt 收不到 tuple，因此计数结果为 0。",
      },
      stormLab: { en: "It uses `noneGrouping` and prints a warning.", zh: "使用 `noneGrouping`，并给出警告。" },
      reason: { en: "A wrong result should never go unnoticed.", zh: "不应在没有任何提示的情况下产生错误结果。" },
      isTrap: true,
    },
  ],
};
