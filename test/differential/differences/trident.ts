/** Where Trident differs from Apache Storm's. */
import type { DifferenceGroup } from "./difference.ts";

export const tridentDifferences: DifferenceGroup = {
  title: { en: "Trident", zh: "Trident" },
  rows: [
    {
      id: "trident-event-time",
      when: {
        en: "A Trident stream needs windows or sessions in event time, or a join across batches.",
        zh: "Trident stream 需要按事件时间划分的窗口或会话，或者跨批次的 join。",
      },
      storm: {
        en: "It has no such operations. Its Trident windows go by count or by the clock, and `join` sees one batch.",
        zh: "没有这样的操作。它的 Trident 窗口按个数或时钟划分，`join` 只能看到一个批次。",
      },
      stormLab: {
        en: "It adds `windowAggregate` and `persistentJoin`. They are storm-lab's own, and Java has neither.",
        zh: "增加了 `windowAggregate` 和 `persistentJoin`。它们是 storm-lab 自己的操作，Java 里没有。",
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
        en: "It continues with empty batches. `Count` finds 0 in each.",
        zh: "继续发出空的批次，`Count` 在每个批次里得到 0。",
      },
      stormLab: {
        en: "It begins no more batches, unless a window by time is open.",
        zh: "不再开始新的批次，除非还有时间窗口没有结束。",
      },
      reason: {
        en: "A local run needs an end.",
        zh: "本地运行需要有结束的时候。",
      },
    },
    {
      id: "trident-opaque-replay",
      when: {
        en: "An opaque spout replays a committed batch without one of its keys, and a later batch brings that key.",
        zh: "opaque spout 重发一个已提交的批次，其中少了某个 key，而后面的批次又带来这个 key。",
      },
      storm: {
        en: "It undoes only the keys of the replay, so it counts that tuple twice.",
        zh: "只撤销重发中出现的 key，所以这个 tuple 被数了两次。",
      },
      stormLab: {
        en: "It undoes the whole earlier attempt.",
        zh: "撤销上一次尝试的全部修改。",
      },
      reason: {
        en: "Each tuple must count once.",
        zh: "每个 tuple 只能算一次。",
      },
      isTrap: true,
    },
    {
      id: "trident-weak-state",
      when: {
        en: "A transactional state is written from a spout that may replay other tuples.",
        zh: "transactional 状态的数据来自重发时可能换成别的 tuple 的 spout。",
      },
      storm: {
        en: "It runs the topology. After a replay the counts may be wrong.",
        zh: "照常运行。重发之后计数可能出错。",
      },
      stormLab: {
        en: "It refuses the topology with SL-TRIDENT-GUARANTEE.",
        zh: "以 SL-TRIDENT-GUARANTEE 拒绝这个 topology。",
      },
      reason: {
        en: "No wrong result may be silent.",
        zh: "错误的结果不能悄悄出现。",
      },
      isTrap: true,
    },
    {
      id: "trident-window-replay",
      when: {
        en: "A batch that has completed a window is replayed.",
        zh: "让窗口结束的那个批次被重发。",
      },
      storm: {
        en: "The tuples enter the windows again, and the first result comes back inside a list.",
        zh: "它的 tuple 再次进入窗口，而且原来的结果被包在一个列表里发出。",
      },
      stormLab: {
        en: "The replay gives the same windows.",
        zh: "重发得到同样的窗口。",
      },
      reason: {
        en: "Each tuple must count once.",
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
        en: "It gives all tuples to one side, so an inner join is empty.",
        zh: "把所有 tuple 都交给一边，所以 inner join 的结果是空的。",
      },
      stormLab: {
        en: "It joins the stream with itself.",
        zh: "把这个 stream 和它自己 join。",
      },
      reason: {
        en: "No loss may be silent.",
        zh: "数据不能悄悄丢失。",
      },
      isTrap: true,
    },
    {
      id: "trident-self-merge",
      when: { en: "A `merge` has the same stream twice.", zh: "`merge` 的参数里同一个 stream 出现两次。" },
      storm: { en: "It throws an IndexOutOfBoundsException.", zh: "抛出 IndexOutOfBoundsException。" },
      stormLab: { en: "It gives each tuple twice.", zh: "每个 tuple 给出两次。" },
      reason: { en: "A merge has all tuples of each input.", zh: "merge 的结果包含每个输入的全部 tuple。" },
    },
    {
      id: "trident-two-groupings",
      when: {
        en: "One stream reaches the same bolt with two different partitionings, as for an update and a query of one state.",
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
        en: "Storm's planner means to allow it, and has a bug there.",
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
        en: "The chain emits each combination of the results, and there is none.",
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
        en: "It leaves the null out.",
        zh: "跳过这个 null。",
      },
      reason: {
        en: "JavaScript would treat the null as 0, without an error.",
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
        en: "The whole batch is replayed in both.",
        zh: "两边都会重发整个批次。",
      },
    },
    {
      id: "trident-ordinary-spout",
      when: {
        en: "An ordinary spout begins a stream.",
        zh: "用普通的 spout 开始一个 stream。",
      },
      storm: {
        en: "It never calls `activate`. A batch may continue after a `nextTuple` without an emit.",
        zh: "从不调用 `activate`。某次 `nextTuple` 没有发出 tuple 时，批次可能继续。",
      },
      stormLab: {
        en: "It calls `activate`. The batch ends at such a `nextTuple`.",
        zh: "调用 `activate`。批次在这样的 `nextTuple` 处结束。",
      },
      reason: {
        en: "A spout that starts to read in `activate` works in Trident, too.",
        zh: "在 `activate` 里才开始读取的 spout 在 Trident 里也能用。",
      },
    },
    {
      id: "trident-drpc-ends",
      when: {
        en: "The stream of a DRPC function has several ends.",
        zh: "DRPC 函数的 stream 有多个末端。",
      },
      storm: {
        en: "It answers with the end that was added last.",
        zh: "用最后添加的末端作为结果。",
      },
      stormLab: {
        en: "It refuses the topology with SL-TRIDENT-ANSWER.",
        zh: "以 SL-TRIDENT-ANSWER 拒绝这个 topology。",
      },
      reason: {
        en: "The answer should not depend on the order of the lines.",
        zh: "结果不应该取决于代码行的顺序。",
      },
    },
    {
      id: "trident-drpc-state",
      when: {
        en: "The stream of a DRPC function writes a state.",
        zh: "DRPC 函数的 stream 写入状态。",
      },
      storm: {
        en: "It writes without a transaction id.",
        zh: "写入时没有事务编号。",
      },
      stormLab: {
        en: "It refuses the topology with SL-TRIDENT-GUARANTEE.",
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
        en: "The spout begins again, so its tuples count once more.",
        zh: "spout 从头开始，所以它的 tuple 会再计一次。",
      },
      stormLab: { en: "The spout resumes after its last batch.", zh: "spout 从上一个批次之后继续。" },
      reason: {
        en: "The transaction id chooses the tuples, so a new worker replays the same batch.",
        zh: "tuple 由事务 id 决定，所以新的 worker 会重发同样的批次。",
      },
    },
    {
      id: "renamed-stream",
      when: {
        en: "A stream gets another name, and writes its old transactional state.",
        zh: "stream 换了名字，仍写原来的事务型状态。",
      },
      storm: {
        en: "It keeps counting. It skips a batch for each key that has that transaction id already.",
        zh: "继续计数。如果某个 key 已有某个批次的事务 id，就对它跳过这个批次。",
      },
      stormLab: { en: "It refuses the state.", zh: "拒绝这个状态。" },
      reason: {
        en: "The transaction ids begin again, so they no longer tell what is counted.",
        zh: "事务 id 重新开始，无法再说明哪些已经计过。",
      },
      isTrap: true,
    },
    {
      id: "surplus-value",
      when: { en: "A function emits more values than it has output fields.", zh: "函数发出的值比它的输出字段多。" },
      storm: { en: "It drops the extra values.", zh: "丢弃多余的值。" },
      stormLab: { en: "It throws SL-EMIT-VALUES.", zh: "抛出 SL-EMIT-VALUES。" },
      reason: { en: "No loss may be silent.", zh: "数据不能悄悄丢失。" },
      isTrap: true,
    },
    {
      id: "replay-metadata",
      when: { en: "A batch of your own spout is replayed.", zh: "你自己的 spout 的一个批次被重发。" },
      storm: { en: "It calls `initializeTransaction` again.", zh: "再次调用 `initializeTransaction`。" },
      stormLab: { en: "It uses the metadata of the first call.", zh: "使用第一次调用得到的元数据。" },
      reason: { en: "A replay should describe the same batch.", zh: "重发时描述的应当是同一个批次。" },
    },
    {
      id: "state-cycle",
      when: { en: "A stream comes back to a state that it has used.", zh: "stream 回到了它用过的状态。" },
      storm: { en: "`build` does not check that.", zh: "`build` 不检查这一点。" },
      stormLab: {
        en: "It refuses a cycle of components with SL-TRIDENT-CYCLE.",
        zh: "如果组件构成环，就以 SL-TRIDENT-CYCLE 拒绝。",
      },
      reason: {
        en: "All operations on a state run in the same tasks.",
        zh: "对同一个状态的所有操作都在同一组 task 里运行。",
      },
    },
  ],
};
