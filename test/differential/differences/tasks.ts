/** Where the lifecycle of tasks, their counters and their hooks differ from Apache Storm's. */
import type { DifferenceGroup } from "./difference.ts";

export const taskDifferences: DifferenceGroup = {
  title: { en: "Tasks, counters and hooks", zh: "task、计数器与 hook" },
  rows: [
    {
      id: "counters-without-ackers",
      when: { en: "A topology has no ackers.", zh: "topology 没有 acker。" },
      storm: {
        en: "It shows 0 acked and 0 failed, and does not call the `boltAck` or `boltFail` hooks.",
        zh: "acked 和 failed 都显示 0，也不调用 hook 的 `boltAck` 和 `boltFail`。",
      },
      stormLab: { en: "It counts each ack and fail and calls the hooks.", zh: "统计每次 ack 和 fail，并调用 hook。" },
      reason: {
        en: "You can see when a bolt fails tuples that are never replayed.",
        zh: "这样可以发现 bolt 将 tuple 标记为失败却不会重发的情况。",
      },
    },
    {
      id: "hook-latencies",
      when: { en: "A hook reads a latency.", zh: "hook 读取延迟。" },
      storm: {
        en: "Only sampled tuples have a latency (5% by default).",
        zh: "只有被采样的 tuple 才有：默认每 100 个里有 5 个。",
      },
      stormLab: { en: "It measures every tuple of a task with a hook.", zh: "对带 hook 的 task，每个 tuple 都测量。" },
      reason: {
        en: "A short run would otherwise have almost no measurements.",
        zh: "否则，较短的运行几乎得不到延迟数据。",
      },
    },
    {
      id: "worker-tasks",
      when: { en: "A task asks which tasks are in its worker.", zh: "task 查询所在 worker 里有哪些 task。" },
      storm: {
        en: "`getThisWorkerTasks()` also includes -1, the id of Storm's own `__system` task.",
        zh: "`getThisWorkerTasks()` 里还有 -1，这是 Storm 自己的 `__system` task 的 id。",
      },
      stormLab: { en: "`thisWorkerTasks` does not include -1.", zh: "`thisWorkerTasks` 里没有 -1。" },
      reason: { en: "storm-lab workers have no such task.", zh: "storm-lab 的 worker 中没有该 task。" },
    },
    {
      id: "cleanup-order",
      when: { en: "A topology is killed.", zh: "topology 被终止。" },
      storm: {
        en: "It cleans up components in reverse order of their ids. A tuple emitted in `cleanup` may be delivered.",
        zh: "按 id 的逆序清理。在 `cleanup` 里发出的 tuple 可能到达。",
      },
      stormLab: {
        en: "It cleans up components in data flow order. A tuple emitted in `cleanup` is dropped.",
        zh: "按数据流动的顺序清理。在 `cleanup` 里发出的 tuple 会被丢弃。",
      },
      reason: { en: "A result should not depend on the names of the bolts.", zh: "结果不应取决于 bolt 的名字。" },
    },
    {
      id: "default-state",
      when: {
        en: "The worker of a stateful bolt restarts, and no state provider is set.",
        zh: "有状态 bolt 的 worker 重启，且没有设置 state provider。",
      },
      storm: { en: "The state was only in memory, so it's lost.", zh: "状态只在内存里，因此会丢失。" },
      stormLab: { en: "It loads the state from ZooKeeper.", zh: "从 ZooKeeper 加载状态。" },
      reason: {
        en: "The sources keep their positions, so an empty state would give totals that are too low.",
        zh: "数据源保留着读取位置，状态如果从空开始，总数就会偏小。",
      },
      isTrap: true,
    },
    {
      id: "drain",
      when: {
        en: "A topology with a state or a stored position is killed or rebalanced.",
        zh: "带有状态或读取位置的 topology 被终止或 rebalance。",
      },
      storm: { en: "It stops the workers after the wait time.", zh: "等待时间一过就停止 worker。" },
      stormLab: {
        en: "It first lets the pending tuples finish, even if the wait time is 0.",
        zh: "先等剩余的 tuple 处理完，即使等待时间是 0。",
      },
      reason: {
        en: "The next workers would process those tuples again.",
        zh: "否则之后的 worker 会再次处理这些 tuple。",
      },
    },
    {
      id: "rebalance-activate",
      when: { en: "A topology is rebalanced.", zh: "topology 被 rebalance。" },
      storm: { en: "It reactivates the old spout before closing it.", zh: "关闭旧的 spout 之前会再激活它一次。" },
      stormLab: { en: "It closes the old spout without reactivating it.", zh: "直接关闭旧的 spout。" },
      reason: {
        en: "Tuples emitted at that point would be lost with its worker.",
        zh: "那时 spout 发出的 tuple 会随它的 worker 一起消失。",
      },
    },
  ],
};
