/** The keys of the schedulers and of the blacklist. Source: Storm's defaults.yaml, Config and DaemonConfig, 2.8. */
import type { ConfRule as Rule } from "../../topology/index.ts";
import {
  atLeastOne,
  boolean,
  count,
  ignored,
  type Keys,
  mapping,
  notNegative,
  nullable,
  oneOf,
  positive,
  supported,
  text,
  texts,
  unsupported,
} from "../key.ts";
import { findSchedulerFile } from "../scheduler-file.ts";

const machines: Rule = {
  wants: { en: "a mapping of names to positive integers", zh: "从名字到不小于 1 的整数的映射" },
  isValid: (value) => mapping.isValid(value) && Object.values(value as object).every((one) => atLeastOne.isValid(one)),
};
const amounts: Rule = {
  wants: { en: "a mapping of names to non-negative numbers", zh: "从名字到不小于 0 的数的映射" },
  isValid: (value) => mapping.isValid(value) && Object.values(value as object).every((one) => notNegative.isValid(one)),
};
const pools: Rule = {
  wants: { en: "a mapping of users to { cpu: …, memory: … }", zh: "从用户到 { cpu: …, memory: … } 的映射" },
  isValid: (value) => mapping.isValid(value) && Object.values(value as object).every((one) => amounts.isValid(one)),
};

const stormsOwn = oneOf(
  "org.apache.storm.scheduler.DefaultScheduler",
  "org.apache.storm.scheduler.EvenScheduler",
  "org.apache.storm.scheduler.IsolationScheduler",
  "org.apache.storm.scheduler.resource.ResourceAwareScheduler",
);

const byResources = { en: "resource-aware scheduler: ", zh: "资源感知调度器：" };

export const schedulerKeys: Keys = {
  "storm.scheduler": supported(
    "org.apache.storm.scheduler.DefaultScheduler",
    {
      wants: {
        en: `${stormsOwn.wants.en}, or the path of a .ts or .js file`,
        zh: `${stormsOwn.wants.zh}，或一个 .ts 或 .js 文件的路径`,
      },
      isValid: (value) => stormsOwn.isValid(value) || findSchedulerFile({ "storm.scheduler": value }) !== null,
    },
    {
      en: "class that assigns executors to slots, or a file with [a scheduler of your own](cluster/07-scheduler.md)",
      zh: "把 executor 分配到 slot 的类，或者一个文件，里面是[你自己的调度器](cluster/07-scheduler.zh.md)",
    },
  ),
  "isolation.scheduler.machines": supported({}, machines, {
    en: "isolation scheduler: topology name → number of machines dedicated to it",
    zh: "隔离调度器：topology 名称 → 独占的机器数",
  }),
  "multitenant.scheduler.user.pools": unsupported(
    {},
    machines,
    { en: "number of machines for each user", zh: "每个用户的机器数" },
    { en: "storm-lab has no multitenant scheduler", zh: "storm-lab 没有多租户调度器" },
  ),
  "blacklist.scheduler.tolerance.time.secs": supported(300, positive, {
    en: "time window in which the blacklist counts a supervisor's failures",
    zh: "黑名单统计 supervisor 故障的时间范围",
  }),
  "blacklist.scheduler.tolerance.count": supported(3, atLeastOne, {
    en: "number of scheduling rounds with a failure after which a supervisor is blacklisted",
    zh: "supervisor 被列入黑名单前出现故障的调度轮数",
  }),
  "blacklist.scheduler.resume.time.secs": supported(1800, positive, {
    en: "how long a supervisor stays blacklisted, unless its slots are needed",
    zh: "supervisor 在黑名单中的保留时间；需要其 slot 时会提前移出",
  }),
  "blacklist.scheduler.assume.supervisor.bad.based.on.bad.slot": supported(true, boolean, {
    en: "whether a dead worker counts as a failure of its supervisor",
    zh: "worker 崩溃是否计为其 supervisor 的一次故障",
  }),
  "blacklist.scheduler.strategy": unsupported(
    "org.apache.storm.scheduler.blacklist.strategies.DefaultBlacklistStrategy",
    text,
    { en: "class that decides which supervisors are blacklisted", zh: "决定哪些 supervisor 列入黑名单的类" },
    { en: "storm-lab only supports the default", zh: "storm-lab 仅支持默认值" },
  ),
  "blacklist.scheduler.reporter": ignored(
    "org.apache.storm.scheduler.blacklist.reporters.LogReporter",
    text,
    { en: "class that reports blacklisted supervisors", zh: "报告黑名单里的 supervisor 的类" },
    { en: "nimbus writes them to its log", zh: "nimbus 会将其写入日志" },
  ),
  "blacklist.scheduler.enable.send.assignment.failures": ignored(
    undefined,
    boolean,
    {
      en: "whether a failure to send assignments counts as a failure of the supervisor",
      zh: "发送分配失败是否计为 supervisor 的一次故障",
    },
    { en: "storm-lab counts only missing znodes and heartbeats", zh: "storm-lab 只统计缺失的 znode 和心跳" },
  ),
  "resource.aware.scheduler.user.pools": supported(undefined, pools, {
    en: `${byResources.en}CPU and memory that each user is guaranteed`,
    zh: `${byResources.zh}保证给每个用户的 CPU 和内存`,
  }),
  "resource.aware.scheduler.priority.strategy": unsupported(
    "org.apache.storm.scheduler.resource.strategies.priority.DefaultSchedulingPriorityStrategy",
    text,
    {
      en: `${byResources.en}class that decides which topology is scheduled first`,
      zh: `${byResources.zh}决定哪个 topology 优先的类`,
    },
    { en: "storm-lab only supports the default", zh: "storm-lab 仅支持默认值" },
  ),
  "resource.aware.scheduler.max.topology.scheduling.attempts": supported(undefined, atLeastOne, {
    en: `${byResources.en}maximum attempts to place a topology; each attempt evicts topologies of lower priority; default 5`,
    zh: `${byResources.zh}尝试放置一个 topology 的次数；每次都会驱逐优先级更低的 topology；默认 5`,
  }),
  "resource.aware.scheduler.constraint.max.state.search": supported(100_000, atLeastOne, {
    en: `${byResources.en}cluster-wide limit on the number of placements tried per topology`,
    zh: `${byResources.zh}每个 topology 尝试的放置方案数上限，对整个集群生效`,
  }),
  "topology.ras.constraint.max.state.search": supported(10_000, atLeastOne, {
    en: `${byResources.en}maximum number of placements tried for this topology`,
    zh: `${byResources.zh}此 topology 尝试的放置方案数上限`,
  }),
  "scheduling.timeout.seconds.per.topology": ignored(
    undefined,
    positive,
    { en: "maximum scheduling time per topology", zh: "每个 topology 的调度时间上限" },
    { en: "storm-lab limits the number of placements, not the time", zh: "storm-lab 限制的是放置的数量，而不是时间" },
  ),
  "topology.ras.constraint.max.time.secs": ignored(
    undefined,
    positive,
    { en: "maximum scheduling time for this topology", zh: "此 topology 的调度时间上限" },
    { en: "storm-lab limits the number of placements, not the time", zh: "storm-lab 限制的是放置的数量，而不是时间" },
  ),
  "storm.worker.min.cpu.pcore.percent": supported(0, notNegative, {
    en: "minimum CPU charged per worker; 100 is one core",
    zh: "每个 worker 计入的最小 CPU；100 表示一个核",
  }),
  "topology.ras.acker.executors.per.worker": supported(1, count, {
    en: `${byResources.en}number of ackers per worker`,
    zh: `${byResources.zh}每个 worker 的 acker 数`,
  }),
  "topology.ras.one.executor.per.worker": supported(false, boolean, {
    en: `${byResources.en}run each executor in its own worker`,
    zh: `${byResources.zh}每个 executor 独占一个 worker`,
  }),
  "topology.ras.one.component.per.worker": supported(false, boolean, {
    en: `${byResources.en}run only one component's executors in each worker`,
    zh: `${byResources.zh}一个 worker 只运行一个组件的 executor`,
  }),
  "topology.ras.order.executors.by.proximity.needs": supported(undefined, boolean, {
    en: `${byResources.en}place components in topological order, starting at the spouts`,
    zh: `${byResources.zh}从 spout 开始按顺序放置组件`,
  }),
  "topology.ras.constraints": unsupported(
    undefined,
    mapping,
    { en: "components that must not share a worker or node", zh: "不能共用 worker 或节点的组件" },
    { en: "storm-lab has no constraint solver", zh: "storm-lab 没有约束求解器" },
  ),
  "topology.spread.components": unsupported(
    undefined,
    texts,
    { en: "components whose executors must run on different nodes", zh: "executor 必须运行在不同节点上的组件" },
    { en: "storm-lab has no constraint solver", zh: "storm-lab 没有约束求解器" },
  ),
  "topology.scheduler.favored.nodes": supported(undefined, texts, {
    en: `${byResources.en}hosts to use first`,
    zh: `${byResources.zh}优先使用的主机`,
  }),
  "topology.scheduler.unfavored.nodes": supported(undefined, texts, {
    en: `${byResources.en}hosts to use last`,
    zh: `${byResources.zh}最后才使用的主机`,
  }),
  "topology.isolate.machines": ignored(
    undefined,
    atLeastOne,
    { en: "number of machines dedicated to the topology", zh: "此 topology 独占的机器数" },
    { en: "set isolation.scheduler.machines instead", zh: "请改为设置 isolation.scheduler.machines" },
  ),
  "topology.component.resources.map": supported(undefined, amounts, {
    en: `${byResources.en}other resources that an executor needs: name → amount`,
    zh: `${byResources.zh}一个 executor 需要的其他资源：名字 → 数量`,
  }),
  "topology.component.resources.onheap.memory.mb": supported(128, notNegative, {
    en: `${byResources.en}heap memory that an executor needs, in MB`,
    zh: `${byResources.zh}一个 executor 需要的堆内存，单位 MB`,
  }),
  "topology.component.resources.offheap.memory.mb": supported(0, notNegative, {
    en: `${byResources.en}off-heap memory that an executor needs, in MB`,
    zh: `${byResources.zh}一个 executor 需要的堆外内存，单位 MB`,
  }),
  "topology.component.cpu.pcore.percent": supported(10, notNegative, {
    en: `${byResources.en}CPU that an executor needs; 100 is one core`,
    zh: `${byResources.zh}一个 executor 需要的 CPU；100 是一个核`,
  }),
  "topology.acker.resources.onheap.memory.mb": supported(undefined, notNegative, {
    en: "heap memory per acker, in MB",
    zh: "一个 acker 的堆内存，单位 MB",
  }),
  "topology.acker.resources.offheap.memory.mb": supported(undefined, notNegative, {
    en: "off-heap memory per acker, in MB",
    zh: "一个 acker 的堆外内存，单位 MB",
  }),
  "topology.acker.cpu.pcore.percent": supported(undefined, notNegative, {
    en: "CPU per acker; 100 is one core",
    zh: "一个 acker 的 CPU；100 是一个核",
  }),
  "topology.metrics.consumer.resources.onheap.memory.mb": supported(undefined, notNegative, {
    en: "heap memory per metrics consumer, in MB",
    zh: "一个指标消费者的堆内存，单位 MB",
  }),
  "topology.metrics.consumer.resources.offheap.memory.mb": supported(undefined, notNegative, {
    en: "off-heap memory per metrics consumer, in MB",
    zh: "一个指标消费者的堆外内存，单位 MB",
  }),
  "topology.metrics.consumer.cpu.pcore.percent": supported(undefined, notNegative, {
    en: "CPU per metrics consumer; 100 is one core",
    zh: "一个指标消费者的 CPU；100 是一个核",
  }),
  "topology.worker.max.heap.size.mb": supported(768, positive, {
    en: `${byResources.en}maximum memory for all executors of a worker, in MB`,
    zh: `${byResources.zh}单个 worker 中所有 executor 的内存上限，单位 MB`,
  }),
  "topology.priority": supported(29, count, {
    en: `${byResources.en}priority among a user's topologies; 0 is the highest`,
    zh: `${byResources.zh}在同一用户的 topology 中的优先级；0 最优先`,
  }),
  "topology.scheduler.strategy": supported(
    "org.apache.storm.scheduler.resource.strategies.scheduling.DefaultResourceAwareStrategy",
    text,
    {
      en: `${byResources.en}class that places executors; GenericResourceAwareStrategy does the same`,
      zh: `${byResources.zh}放置 executor 的类；GenericResourceAwareStrategy 的效果相同`,
    },
  ),
  "nimbus.scheduler.strategy.class.whitelist": ignored(
    undefined,
    nullable(texts),
    { en: "scheduling strategies that a topology may choose", zh: "topology 可以选择的调度策略" },
    { en: "storm-lab only has one strategy", zh: "storm-lab 只有一种策略" },
  ),
  "storm.network.topography.plugin": unsupported(
    "org.apache.storm.networktopography.DefaultRackDNSToSwitchMapping",
    text,
    { en: "class that maps a host to its rack", zh: "判断主机在哪个机架的类" },
    { en: "storm-lab treats all hosts as one rack", zh: "storm-lab 把所有主机看作同一个机架" },
  ),
  "scheduler.display.resource": supported(false, boolean, {
    en: "whether the UI shows resources even if the scheduler ignores them",
    zh: "即使调度器不考虑资源，UI 也显示资源",
  }),
};
