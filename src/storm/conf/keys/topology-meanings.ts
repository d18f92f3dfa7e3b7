/** Explains in a few words each key that `src/storm/topology` declares. */
import type { Text } from "../../../platform/i18n/index.ts";

export const topologyMeanings: Readonly<Record<string, Text>> = {
  "topology.workers": {
    en: "how many worker processes run the topology",
    zh: "用多少个 worker 进程运行 topology",
  },
  "topology.acker.executors": {
    en: "how many ackers track the tuple trees; 0: nothing is tracked; null: as many as workers",
    zh: "跟踪 tuple 树的 acker 个数；0：不跟踪；null：和 worker 一样多",
  },
  "topology.eventlogger.executors": {
    en: "how many event loggers write sampled tuples to a log; null: as many as workers",
    zh: "把抽样的 tuple 写进日志的 event logger 个数；null：和 worker 一样多",
  },
  "topology.debug": { en: "whether workers log every tuple", zh: "worker 是否把每个 tuple 写进日志" },
  "topology.tasks": {
    en: "how many tasks a component has; null: as many as its parallelism hint",
    zh: "一个组件的 task 数；null：等于它的并行度",
  },
  "topology.max.task.parallelism": {
    en: "maximum number of tasks per component; null: no limit",
    zh: "一个组件最多有多少个 task；null：不限",
  },
  "topology.message.timeout.secs": {
    en: "a tuple tree that is not complete after this many seconds fails",
    zh: "tuple 树过了这么多秒还没有处理完，就算失败",
  },
  "topology.enable.message.timeouts": {
    en: "false: a tuple never fails because it takes too long",
    zh: "false：tuple 不会因为超时而失败",
  },
  "topology.max.spout.pending": {
    en: "how many tuples of a spout task may wait for their acks; null: no limit, in Trident 1 batch",
    zh: "一个 spout task 最多有多少个 tuple 在等待 ack；null：不限，在 Trident 里是 1 个批次",
  },
  "topology.tick.tuple.freq.secs": {
    en: "the seconds between the tick tuples that a bolt gets; null: no ticks",
    zh: "bolt 每隔多少秒收到一个 tick tuple；null：没有 tick",
  },
  "topology.stats.sample.rate": {
    en: "the share of tuples whose latency is measured",
    zh: "测量延迟的 tuple 所占的比例",
  },
  "topology.executor.receive.buffer.size": {
    en: "how many tuples an executor's queue holds before its senders must wait; storm-lab uses at most 2048",
    zh: "executor 的队列里有多少个 tuple 时，发送方就必须等待；storm-lab 最多用 2048",
  },
  "topology.disable.loadaware.messaging": {
    en: "true: a shuffle grouping ignores the locality and load of tasks",
    zh: "true：shuffle grouping 不考虑 task 的远近和忙闲",
  },
  "topology.localityaware.higher.bound": {
    en: "when the load of the near tasks, from 0 to 1, is above this, a shuffle grouping also sends to farther ones",
    zh: "近处 task 的负载（0 到 1）高于这个值，shuffle grouping 就也发给更远的 task",
  },
  "topology.localityaware.lower.bound": {
    en: "when the load of the near tasks falls below this, a shuffle grouping sends only to them again",
    zh: "近处 task 的负载低于这个值，shuffle grouping 就重新只发给它们",
  },
  "topology.sleep.spout.wait.strategy.time.ms": {
    en: "how many ms a spout waits after nextTuple has emitted nothing",
    zh: "nextTuple 什么都没发出时，spout 等待的毫秒数",
  },
  "topology.error.throttle.interval.secs": {
    en: "the length in seconds of the interval for topology.max.error.report.per.interval",
    zh: "topology.max.error.report.per.interval 按多少秒一段来计数",
  },
  "topology.max.error.report.per.interval": {
    en: "how many errors per executor and interval are written to ZooKeeper; all errors are logged",
    zh: "每段时间里，一个 executor 最多把多少个错误写进 ZooKeeper；日志里有全部错误",
  },
  "topology.backpressure.check.millis": {
    en: "how often, in ms, a worker tells the others again that its queues are full",
    zh: "worker 每隔多少毫秒再次告诉其他 worker 它的队列已满",
  },
  "topology.multilang.serializer": {
    en: "the class that encodes the messages to and from a multilang process",
    zh: "给 multilang 进程收发的消息编码的类",
  },
  "topology.shellbolt.max.pending": {
    en: "how many tuples may wait to be written to the process of a multilang bolt",
    zh: "最多有多少个 tuple 等待写给 multilang bolt 的进程",
  },
  "topology.subprocess.timeout.secs": {
    en: "a multilang process that is silent for this many seconds has failed; null: supervisor.worker.timeout.secs",
    zh: "multilang 进程这么多秒没有应答，就算出了故障；null：取 supervisor.worker.timeout.secs",
  },
  "topology.trident.batch.emit.interval.millis": {
    en: "minimum ms between the starts of two Trident batches; unless you set it, Kafka and files set the pace in TypeScript",
    zh: "Trident 的两个批次开始的时间至少相隔多少毫秒；不设置时，TypeScript 的 Kafka 和文件数据源自己决定节奏",
  },
  "topology.state.checkpoint.interval.ms": {
    en: "the ms between the checkpoints of stateful bolts",
    zh: "有状态 bolt 每隔多少毫秒做一次 checkpoint",
  },
  "topology.state.provider": {
    en: "the class that stores the states of stateful bolts",
    zh: "保存有状态 bolt 的状态的类",
  },
  "topology.state.provider.config": {
    en: "the settings of the state provider, as a string",
    zh: "state provider 的设置，写成一个字符串",
  },
  "storm-lab.task.execute.max.in.flight": {
    en: "storm-lab only: how many tuples a task may work on at once",
    zh: "仅 storm-lab：一个 task 可以同时处理多少个 tuple",
  },
  "storm-lab.state.changelog": {
    en: "storm-lab only: stateful bolts save their states as changelogs, not as rows",
    zh: "仅 storm-lab：有状态 bolt 把状态保存为 changelog，而不是一行一行的记录",
  },
  "storm-lab.state.database": {
    en: "storm-lab only: a database, such as Redis, that replaces the SQLite files of all states",
    zh: "仅 storm-lab：用这个数据库（比如 Redis）代替状态的每个 SQLite 文件",
  },
  "storm-lab.subprocess.memory.max.mb": {
    en: "storm-lab only: a multilang process that uses more memory than this is killed",
    zh: "仅 storm-lab：multilang 进程用的内存超过这个值就被杀掉",
  },
  "storm-lab.worker.threads": {
    en: "storm-lab only: number of threads per worker; if unset, CPU-bound bolts are spread over the cores",
    zh: "仅 storm-lab：每个 worker 的线程数；不设置时，把各个核分给计算量大的 bolt",
  },
  "storm-lab.worker.thread.memory.max.mb": {
    en: "storm-lab only: heap limit of each additional thread; the worker exits if a thread exceeds it",
    zh: "仅 storm-lab：额外线程的对象需要的内存超过这个值，它的 worker 就结束",
  },
  "storm-lab.executor.hang.secs": {
    en: "storm-lab only: the worker exits if a call to a component takes this long",
    zh: "仅 storm-lab：组件的一次调用持续这么久，它的 worker 就结束",
  },
  "storm-lab.topology.host": {
    en: "storm-lab only: all workers run on this host; set automatically when a task finds its files there",
    zh: "仅 storm-lab：所有 worker 都在这台主机上运行；task 在那里找到自己的文件时会自动设置",
  },
};
