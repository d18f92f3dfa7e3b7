/**
 * Lists each benchmark's non-default settings, apart from addresses, ports and folders. The same text appears in the
 * benchmark's output and in bench/RESULTS.md.
 */

const acked = "topology.max.spout.pending 1000 with acks";
const unacked = "topology.acker.executors 0 without acks";
const fixedRate = "topology.stats.sample.rate 1 at a fixed rate";
const workers = "topology.workers as the case says";
const trident =
  "for Trident, topology.max.spout.pending 3, topology.trident.batch.emit.interval.millis 1, and 10,000 sentences a task in a batch";
const recorded = [
  "to time a submit or a kill, topology.workers 3, topology.max.spout.pending 200 and topology.message.timeout.secs 5",
  "there also storm-lab.task.execute.max.in.flight 100",
];
const comparedCluster = [
  "one ZooKeeper server, one nimbus, one supervisor with 4 slots, and no UI",
  "--pace storm, unless the case starts a cluster of its own",
];
const ensemble = [
  "on both sides, tickTime 2000, initLimit 10, syncLimit 5, maxClientCnxns 0, all four-letter words, and no admin server",
  "for ours, the log level warn; for Apache's, -Xmx1000m and extendedTypesEnabled",
];
const flink = [
  "for Flink, -XX:+UseParallelGC, -Xmx1g, a fixed number of compiler threads, parallelism.default 2 and pipeline.object-reuse",
  "for Flink, execution.checkpointing.interval 1 s to files, no restarts, and heartbeat.timeout and pekko.ask.timeout 180 s",
];
const flinkQueries = [...flink, "for Flink, pipeline.generic-types false"];

/** Non-default settings, keyed by the arguments that select a benchmark. Unlisted benchmarks have none. */
const settings: Readonly<Record<string, readonly string[]>> = {
  "java-cost": [
    "-XX:MaxRAM=2g for each JVM",
    "for the word count, topology.max.spout.pending 2000, and topology.workers as the row says",
    `in the rows with 1000/s, and at 1,000 sentences/s, ${acked}, and one supervisor with 4 slots`,
    "there also storm.zookeeper.session.timeout 20000, nimbus.task.timeout.secs 600 and supervisor.worker.timeout.secs 600",
  ],
  "--peer apache-storm": [
    ...[workers, acked, unacked, trident, ...comparedCluster],
    `in "the same jar, 2 workers", the default pace, with Storm's timeouts for sessions and workers`,
    "for Storm tuned for throughput, topology.producer.batch.size 100 and topology.transfer.batch.size 100",
    "there also topology.batch.flush.interval.millis 1 and topology.stats.sample.rate 0.001",
    "for Storm tuned for a fixed rate, WaitStrategyPark as topology.bolt.wait.strategy and topology.spout.wait.strategy",
    "there also topology.bolt.wait.park.microsec 100 and topology.spout.wait.park.microsec 100",
  ],
  "--peer flink --suite pipeline": [
    "for storm-lab, no conf, and two tasks at the source",
    ...flinkQueries,
    "for Redis, appendonly yes, appendfsync always, no snapshots, and keyspace notifications",
    "for the broker, -Xmx512m and -XX:TieredStopAtLevel=1; for the producer, linger.ms 1, or 50 for the backlog",
  ],
  "--peer flink --suite words": [
    ...[workers, unacked, ...comparedCluster],
    'in "acked", topology.max.spout.pending 1000',
    'in "batches of 10,000", topology.max.spout.pending 3 and topology.trident.batch.emit.interval.millis 1',
    'in "classroom pace", storm.zookeeper.session.timeout 20000, nimbus.task.timeout.secs 30 and supervisor.worker.timeout.secs 30',
    ...flink,
    'in "killed worker", topology.message.timeout.secs 5; for Flink, heartbeats every 1 s with a timeout of 5 s, and retries after 200 ms',
  ],
  "--peer flink --suite windows": [
    "for storm-lab's queries, no conf, and two tasks on 2 workers",
    'in "bolt", topology.max.spout.pending 200000, and a watermark every 50 ms',
    ...flinkQueries,
  ],
  cluster: [workers, acked, unacked, ...recorded],
  felt: ["for the nearly idle topology, topology.workers 2", ...recorded],
  growth: [
    "in local runs, topology.max.spout.pending 1000",
    "for the simulated nimbus, nimbus.monitor.freq.secs 3600, one ZooKeeper server, and the timeouts of the simulations",
    "for the real cluster, --pace storm, and a slot for each topology",
  ],
  hosts: ["for the word count, topology.workers 2", acked],
  regression: [workers, acked, unacked, trident],
  "shared-server": ["for the word count, topology.workers 2", acked, unacked],
  "word-count": [workers, acked, unacked, fixedRate],
  zookeeper: ensemble,
};

/** Returns a paragraph of Markdown. `benchmark`: the name of its folder, or its `--peer` and `--suite`. */
export function describeSettings(benchmark: string): string {
  const list = settings[benchmark]?.join("; ");
  return list === undefined ? "All settings are defaults." : `Settings that are not defaults: ${list}.`;
}
