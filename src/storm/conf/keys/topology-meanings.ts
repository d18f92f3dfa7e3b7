/** Explains in a few words each key that `src/storm/topology` declares. */
import type { Text } from "../../../platform/i18n/index.ts";

export const topologyMeanings: Readonly<Record<string, Text>> = {
  "topology.workers": {
    en: "number of worker processes for the topology",
    zh: "运行 topology 的 worker 进程数",
  },
  "topology.acker.executors": {
    en: "number of ackers that track tuple trees; 0: no tracking; null: one per worker",
    zh: "跟踪 tuple 树的 acker 个数；0：不跟踪；null：和 worker 一样多",
  },
  "topology.eventlogger.executors": {
    en: "number of event loggers that write sampled tuples to a log; null: one per worker",
    zh: "把抽样的 tuple 写进日志的 event logger 个数；null：和 worker 一样多",
  },
  "topology.debug": { en: "whether workers log every tuple", zh: "worker 是否把每个 tuple 写进日志" },
  "topology.tasks": {
    en: "number of tasks for a component; null: same as its parallelism hint",
    zh: "一个组件的 task 数；null：等于它的并行度",
  },
  "topology.max.task.parallelism": {
    en: "maximum number of tasks per component; null: no limit",
    zh: "每个组件的 task 数上限；null：不限",
  },
  "topology.message.timeout.secs": {
    en: "time in seconds after which an incomplete tuple tree fails",
    zh: "tuple 树的处理超时时间（秒），超时即视为失败",
  },
  "topology.enable.message.timeouts": {
    en: "false: tuples never time out",
    zh: "false：tuple 不会因为超时而失败",
  },
  "topology.max.spout.pending": {
    en: "maximum number of unacked tuples per spout task; null: no limit, or 1 batch in Trident",
    zh: "每个 spout task 等待 ack 的 tuple 数上限；null：不限，在 Trident 中为 1 个批次",
  },
  "topology.tick.tuple.freq.secs": {
    en: "interval between tick tuples sent to a bolt, in seconds; null: no ticks",
    zh: "bolt 收到 tick tuple 的间隔（秒）；null：不发送 tick",
  },
  "topology.stats.sample.rate": {
    en: "the fraction of tuples whose latency is measured; on a cluster, a slow TypeScript task measures all",
    zh: "测量延迟的 tuple 所占的比例；在集群上，低速的 TypeScript task 会全部测量",
  },
  "topology.executor.receive.buffer.size": {
    en: "number of tuples that an executor's queue holds before its senders must wait; storm-lab uses at most 2048",
    zh: "executor 队列的容量（tuple 数），队列已满时发送方必须等待；storm-lab 最多使用 2048",
  },
  "topology.disable.loadaware.messaging": {
    en: "true: a shuffle grouping ignores the locality and load of tasks",
    zh: "true：shuffle grouping 不考虑 task 的位置和负载",
  },
  "topology.localityaware.higher.bound": {
    en: "when the load on nearby tasks (0 to 1) exceeds this, a shuffle grouping also sends to more distant tasks",
    zh: "近处 task 的负载（0 到 1）高于这个值，shuffle grouping 就也发给更远的 task",
  },
  "topology.localityaware.lower.bound": {
    en: "when the load on nearby tasks falls below this, a shuffle grouping goes back to sending only to them",
    zh: "近处 task 的负载低于这个值，shuffle grouping 就重新只发给它们",
  },
  "topology.sleep.spout.wait.strategy.time.ms": {
    en: "how long a spout waits after nextTuple emits nothing, in ms",
    zh: "nextTuple 未发出任何 tuple 时，spout 等待的毫秒数",
  },
  "topology.error.throttle.interval.secs": {
    en: "the length in seconds of the interval for topology.max.error.report.per.interval",
    zh: "topology.max.error.report.per.interval 的计数周期（秒）",
  },
  "topology.max.error.report.per.interval": {
    en: "maximum number of errors per executor and interval that are written to ZooKeeper; all errors are logged",
    zh: "每个周期内单个 executor 写入 ZooKeeper 的错误数上限；所有错误都会记入日志",
  },
  "topology.backpressure.check.millis": {
    en: "how often a worker reminds other workers that its queues are full, in ms",
    zh: "worker 重复通知其他 worker 其队列已满的间隔（毫秒）",
  },
  "topology.multilang.serializer": {
    en: "the class that encodes the messages to and from a multilang process",
    zh: "对 multilang 进程收发的消息进行编码的类",
  },
  "topology.shellbolt.max.pending": {
    en: "maximum number of tuples waiting to be written to a multilang bolt's process",
    zh: "等待写入 multilang bolt 进程的 tuple 数上限",
  },
  "topology.subprocess.timeout.secs": {
    en: "seconds without a response after which a multilang process is considered failed; null: supervisor.worker.timeout.secs",
    zh: "multilang 进程的响应超时时间（秒），超时即视为故障；null：取 supervisor.worker.timeout.secs",
  },
  "topology.trident.batch.emit.interval.millis": {
    en: "minimum interval between the starts of two Trident batches, in ms; if unset, Kafka and file sources set the pace in TypeScript",
    zh: "两个 Trident 批次开始时间的最小间隔（毫秒）；未设置时，TypeScript 的 Kafka 和文件数据源自行控制节奏",
  },
  "topology.state.checkpoint.interval.ms": {
    en: "checkpoint interval for stateful bolts, in ms",
    zh: "有状态 bolt 的 checkpoint 间隔（毫秒）",
  },
  "topology.state.provider": {
    en: "the store of stateful bolts: sqlite, redis or memory, or a class in Java; by default ZooKeeper, but memory in Java",
    zh: "有状态 bolt 的状态存放位置：sqlite、redis、memory，Java 中为类名。默认值表示 ZooKeeper，在 Java 中则表示内存",
  },
  "topology.state.provider.config": {
    en: "the settings of the state provider, as a string",
    zh: "state provider 的配置，格式为字符串",
  },
  "storm-lab.task.execute.max.in.flight": {
    en: "storm-lab only: maximum number of tuples that a task processes concurrently",
    zh: "仅 storm-lab：单个 task 同时处理的 tuple 数上限",
  },
  "storm-lab.state.changelog": {
    en: "storm-lab only: stateful bolts save their state as changelogs instead of rows",
    zh: "仅 storm-lab：有状态 bolt 以 changelog 而非逐行记录的形式保存状态",
  },
  "storm-lab.state.database": {
    en: "storm-lab only: a database, such as Redis, that replaces the SQLite files of all states",
    zh: "仅 storm-lab：用这个数据库（比如 Redis）代替状态的每个 SQLite 文件",
  },
  "storm-lab.subprocess.memory.max.mb": {
    en: "storm-lab only: a multilang process that uses more memory than this is killed",
    zh: "仅 storm-lab：multilang 进程的内存上限，超出后会被杀掉",
  },
  "storm-lab.worker.threads": {
    en: "storm-lab only: number of threads per worker; if unset, CPU-bound bolts are spread over the cores",
    zh: "仅 storm-lab：每个 worker 的线程数；未设置时，CPU 密集的 bolt 会分散到各个核上",
  },
  "storm-lab.worker.thread.memory.max.mb": {
    en: "storm-lab only: heap limit of each additional thread; the worker exits if a thread exceeds it",
    zh: "仅 storm-lab：每个额外线程的堆内存上限，超出后 worker 会退出",
  },
  "storm-lab.executor.hang.secs": {
    en: "storm-lab only: the worker exits if a call to a component takes this long",
    zh: "仅 storm-lab：组件单次调用的时间上限，达到后 worker 会退出",
  },
  "storm-lab.topology.host": {
    en: "storm-lab only: all workers run on this host; set automatically when a task finds its files there",
    zh: "仅 storm-lab：所有 worker 都在这台主机上运行；task 在那里找到自己的文件时会自动设置",
  },
};
