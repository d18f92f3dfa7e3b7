/** Where Trident differs from Apache Storm's. */
import type { DifferenceGroup } from "./difference.ts";

export const tridentDifferences: DifferenceGroup = {
  title: { en: "Trident", zh: "Trident" },
  rows: [
    {
      id: "trident-event-time",
      when: {
        en: "A Trident stream needs event-time windows or sessions, or a join across batches.",
        zh: "Trident stream 需要按事件时间划分的窗口或会话，或者跨批次的 join。",
      },
      storm: {
        en: "It has no such operations. Trident windows are based on count or processing time, and `join` works within a single batch.",
        zh: "没有这样的操作。它的 Trident 窗口按个数或时钟划分，`join` 只能看到一个批次。",
      },
      stormLab: {
        en: "It adds `windowAggregate` and `persistentJoin`, which are specific to storm-lab and not available in Java.",
        zh: "增加了 `windowAggregate` 和 `persistentJoin`。两者是 storm-lab 特有的操作，Java 中没有。",
      },
      reason: {
        en: "With Storm's windows, a replay can change the result.",
        zh: "使用 Storm 的窗口时，重发可能改变结果。",
      },
    },
    {
      id: "trident-exhausted",
      when: {
        en: "A source has no more tuples.",
        zh: "数据源已经没有数据。",
      },
      storm: {
        en: "It keeps emitting empty batches, and `Count` returns 0 for each.",
        zh: "继续发出空的批次，`Count` 在每个批次里得到 0。",
      },
      stormLab: {
        en: "It stops starting batches unless a time-based window is open.",
        zh: "不再开始新的批次，除非还有时间窗口没有结束。",
      },
      reason: {
        en: "A local run has to finish.",
        zh: "本地运行必须能够结束。",
      },
    },
    {
      id: "trident-opaque-replay",
      when: {
        en: "An opaque spout replays a committed batch without one of its keys, and a later batch contains that key.",
        zh: "opaque spout 重发一个已提交的批次，其中少了某个 key，而后面的批次又带来这个 key。",
      },
      storm: {
        en: "It rolls back only the keys in the replay, so it counts that tuple twice.",
        zh: "只撤销重发中出现的 key，因此该 tuple 会被统计两次。",
      },
      stormLab: {
        en: "It rolls back the whole earlier attempt.",
        zh: "撤销上一次尝试的全部修改。",
      },
      reason: {
        en: "Each tuple must be counted exactly once.",
        zh: "每个 tuple 只能算一次。",
      },
      isTrap: true,
    },
    {
      id: "trident-weak-state",
      when: {
        en: "A transactional state is written from a spout that may replay different tuples.",
        zh: "事务型状态的数据来自重发时可能发出不同 tuple 的 spout。",
      },
      storm: {
        en: "It runs the topology. After a replay, the counts may be wrong.",
        zh: "照常运行。重发之后计数可能出错。",
      },
      stormLab: {
        en: "It rejects the topology with SL-TRIDENT-GUARANTEE.",
        zh: "以 SL-TRIDENT-GUARANTEE 拒绝这个 topology。",
      },
      reason: {
        en: "A wrong result should never go unnoticed.",
        zh: "不应在没有任何提示的情况下产生错误结果。",
      },
      isTrap: true,
    },
    {
      id: "trident-window-replay",
      when: {
        en: "A batch that completed a window is replayed.",
        zh: "让窗口结束的那个批次被重发。",
      },
      storm: {
        en: "The tuples enter the windows again, and the first result is emitted again inside a list.",
        zh: "它的 tuple 再次进入窗口，而且原来的结果被包在一个列表里发出。",
      },
      stormLab: {
        en: "The replay produces the same windows.",
        zh: "重发得到同样的窗口。",
      },
      reason: {
        en: "Each tuple must be counted exactly once.",
        zh: "每个 tuple 只能算一次。",
      },
      isTrap: true,
    },
    {
      id: "trident-self-join",
      when: {
        en: "Both sides of a `join` are the same stream.",
        zh: "`join` 的两边是同一个 stream。",
      },
      storm: {
        en: "It sends all tuples to one side, so an inner join is empty.",
        zh: "把所有 tuple 都交给一边，所以 inner join 的结果是空的。",
      },
      stormLab: {
        en: "It joins the stream with itself.",
        zh: "把这个 stream 和它自己 join。",
      },
      reason: {
        en: "Data should never be lost silently.",
        zh: "数据不应静默丢失。",
      },
      isTrap: true,
    },
    {
      id: "trident-self-merge",
      when: { en: "The same stream is passed to `merge` twice.", zh: "`merge` 的参数里同一个 stream 出现两次。" },
      storm: { en: "It throws an IndexOutOfBoundsException.", zh: "抛出 IndexOutOfBoundsException。" },
      stormLab: { en: "It emits each tuple twice.", zh: "每个 tuple 发出两次。" },
      reason: { en: "A merge contains all tuples from each input.", zh: "merge 的结果包含每个输入的全部 tuple。" },
    },
    {
      id: "trident-two-groupings",
      when: {
        en: "One stream reaches the same bolt with two different partitionings, for example to update and query the same state.",
        zh: "同一个 stream 以两种不同的分区方式到达同一个 bolt，例如同一个状态的更新和查询。",
      },
      storm: {
        en: '`build` throws "no such vertex in graph".',
        zh: '`build` 抛出 "no such vertex in graph"。',
      },
      stormLab: {
        en: "It runs the topology.",
        zh: "照常运行。",
      },
      reason: {
        en: "Storm's planner is meant to allow this, but has a bug.",
        zh: "Storm 的规划器本意是允许这样做，只是那里有 bug。",
      },
    },
    {
      id: "trident-empty-extreme",
      when: {
        en: "`minBy` or `maxBy` has no value in a partition of a batch.",
        zh: "`minBy` 或 `maxBy` 在批次的某个分区里没有任何值。",
      },
      storm: {
        en: "The task throws a NullPointerException.",
        zh: "task 抛出 NullPointerException。",
      },
      stormLab: {
        en: "It emits nothing.",
        zh: "不发出任何 tuple。",
      },
      reason: {
        en: "Empty batches are normal.",
        zh: "空的批次是正常的。",
      },
    },
    {
      id: "trident-silent-chain",
      when: {
        en: "An aggregator of `chainedAgg` emits nothing.",
        zh: "`chainedAgg` 里的某个 aggregator 没有发出任何值。",
      },
      storm: {
        en: "The task throws an IndexOutOfBoundsException.",
        zh: "task 抛出 IndexOutOfBoundsException。",
      },
      stormLab: {
        en: "The chain emits nothing.",
        zh: "整条链不发出任何 tuple。",
      },
      reason: {
        en: "The chain emits every combination of the results, and there are none.",
        zh: "这条链发出各个结果的每一种组合，而这里一种也没有。",
      },
    },
    {
      id: "trident-null-zero",
      when: {
        en: "A combiner's `zero()` is null, and a partition or batch is empty.",
        zh: "combiner 的 `zero()` 是 null，而某个分区或批次是空的。",
      },
      storm: {
        en: "It may pass that null to `combine` as the second value.",
        zh: "可能把这个 null 作为第二个值传给 `combine`。",
      },
      stormLab: {
        en: "It skips the null.",
        zh: "跳过这个 null。",
      },
      reason: {
        en: "JavaScript would silently treat the null as 0.",
        zh: "JavaScript 会把 null 当作 0，而且不报错。",
      },
    },
    {
      id: "trident-failed-batch",
      when: {
        en: "An operation throws a `FailedException` in the middle of a batch.",
        zh: "某个操作在批次中途抛出 `FailedException`。",
      },
      storm: {
        en: "The task still processes the rest of the batch.",
        zh: "task 仍然处理这个批次剩下的 tuple。",
      },
      stormLab: {
        en: "The task skips the rest.",
        zh: "task 跳过剩下的 tuple。",
      },
      reason: {
        en: "The whole batch is replayed in either case.",
        zh: "两边都会重发整个批次。",
      },
    },
    {
      id: "trident-ordinary-spout",
      when: {
        en: "A regular spout is the source of a stream.",
        zh: "用普通 spout 作为 stream 的数据源。",
      },
      storm: {
        en: "It never calls `activate`. A batch may continue after a `nextTuple` call that emits nothing.",
        zh: "从不调用 `activate`。某次 `nextTuple` 没有发出 tuple 时，批次可能继续。",
      },
      stormLab: {
        en: "It calls `activate`. The batch ends at the first `nextTuple` call that emits nothing.",
        zh: "调用 `activate`。批次在这样的 `nextTuple` 处结束。",
      },
      reason: {
        en: "A spout that starts reading in `activate` then also works in Trident.",
        zh: "在 `activate` 里才开始读取的 spout 在 Trident 里也能用。",
      },
    },
    {
      id: "trident-drpc-ends",
      when: {
        en: "The stream of a DRPC function has several end points.",
        zh: "DRPC 函数的 stream 有多个末端。",
      },
      storm: {
        en: "It returns the result of the end point that was added last.",
        zh: "用最后添加的末端作为结果。",
      },
      stormLab: {
        en: "It rejects the topology with SL-TRIDENT-ANSWER.",
        zh: "以 SL-TRIDENT-ANSWER 拒绝这个 topology。",
      },
      reason: {
        en: "The result should not depend on the order of the lines of code.",
        zh: "结果不应该取决于代码行的顺序。",
      },
    },
    {
      id: "trident-drpc-state",
      when: {
        en: "The stream of a DRPC function writes to a state.",
        zh: "DRPC 函数的 stream 写入状态。",
      },
      storm: {
        en: "It writes without a transaction id.",
        zh: "写入时没有事务编号。",
      },
      stormLab: {
        en: "It rejects the topology with SL-TRIDENT-GUARANTEE.",
        zh: "以 SL-TRIDENT-GUARANTEE 拒绝这个 topology。",
      },
      reason: {
        en: "Calls have no order, and a failed call is not replayed.",
        zh: "调用没有顺序，失败的调用也不会重发。",
      },
    },
    {
      id: "fixed-batches-resubmitted",
      when: {
        en: "A topology with a `FixedBatchSpout` is submitted again, and its state is kept.",
        zh: "带 `FixedBatchSpout` 的 topology 再次提交，状态保留。",
      },
      storm: {
        en: "The spout starts over, so its tuples are counted again.",
        zh: "spout 从头开始，所以它的 tuple 会再计一次。",
      },
      stormLab: { en: "The spout resumes after its last batch.", zh: "spout 从上一个批次之后继续。" },
      reason: {
        en: "The transaction id determines the tuples, so a new worker replays the same batch.",
        zh: "tuple 由事务 id 决定，所以新的 worker 会重发同样的批次。",
      },
    },
    {
      id: "renamed-stream",
      when: {
        en: "A stream is renamed but still writes to its old transactional state.",
        zh: "stream 换了名字，仍写原来的事务型状态。",
      },
      storm: {
        en: "It keeps counting, but skips a batch for every key that already has that transaction id.",
        zh: "继续计数。如果某个 key 已有某个批次的事务 id，就对它跳过这个批次。",
      },
      stormLab: { en: "It rejects the state.", zh: "拒绝这个状态。" },
      reason: {
        en: "The transaction ids start over, so they no longer show what has been counted.",
        zh: "事务 id 会从头开始，无法再据此判断哪些数据已经统计。",
      },
      isTrap: true,
    },
    {
      id: "surplus-value",
      when: { en: "A function emits more values than it has output fields.", zh: "函数发出的值比它的输出字段多。" },
      storm: { en: "It drops the extra values.", zh: "丢弃多余的值。" },
      stormLab: { en: "It throws SL-EMIT-VALUES.", zh: "抛出 SL-EMIT-VALUES。" },
      reason: { en: "Data should never be lost silently.", zh: "数据不应静默丢失。" },
      isTrap: true,
    },
    {
      id: "replay-metadata",
      when: { en: "A batch from a custom spout is replayed.", zh: "自定义 spout 的某个批次被重发。" },
      storm: { en: "It calls `initializeTransaction` again.", zh: "再次调用 `initializeTransaction`。" },
      stormLab: { en: "It reuses the metadata from the first call.", zh: "使用第一次调用得到的元数据。" },
      reason: { en: "A replay should describe the same batch.", zh: "重发时描述的应当是同一个批次。" },
    },
    {
      id: "state-cycle",
      when: { en: "A stream loops back to a state that it has already used.", zh: "stream 回到了它用过的状态。" },
      storm: { en: "`build` does not check for this.", zh: "`build` 不检查这一点。" },
      stormLab: {
        en: "It rejects a cycle of components with SL-TRIDENT-CYCLE.",
        zh: "如果组件构成环，就以 SL-TRIDENT-CYCLE 拒绝。",
      },
      reason: {
        en: "All operations on a state run in the same tasks.",
        zh: "对同一个状态的所有操作都在同一组 task 里运行。",
      },
    },
  ],
};
