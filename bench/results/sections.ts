/** Selects the rows of bench/RESULTS.md. The cases in which a peer has been ahead must stay. */

export interface Section {
  readonly title: string;
  /** The arguments of `npm run bench` that measure these cases and more. */
  readonly benchmark: string;
  readonly note: string;
  /** The groups of rows that are measured together, by their name in `--only`. */
  readonly groups: readonly string[];
}

export interface PeerGroup {
  readonly peer: "apache-storm" | "flink";
  readonly suite?: string;
  /** The figures to show, by the name of their case. */
  readonly cases: Readonly<Record<string, readonly string[]>>;
  /** The cases that measure a bare loop, by the name of the case whose floor they are. */
  readonly floors?: Readonly<Record<string, string>>;
}

export const sections: readonly Section[] = [
  {
    title: "What a student waits for",
    benchmark: "felt",
    note: "The executable for Linux, with a cluster of eight daemons on one machine. An edit takes eight seconds.",
    groups: ["waits"],
  },
  {
    title: "Beside Apache Storm",
    benchmark: "--peer apache-storm",
    note: `Rates are sentences. "The same jar" runs in Storm's own workers on both sides. In the other cases, ours is TypeScript.`,
    groups: ["storm", "same-jar"],
  },
  {
    title: "Beside Flink",
    benchmark: "--peer flink --suite words",
    note:
      "Word counts, in sentences. Both sides have the same cores, and processor time includes the compilers. With Trident, both " +
      'count exactly once and keep their counts on disk; "stateful bolt", "tuple by tuple" and "acked" guarantee less. "Natural ' +
      'words" are 50,000 made-up words, half of them Chinese, as skewed as in a text. "27 words" are five sentences. The tuned ' +
      "Flink adds up equal words early.",
    groups: ["flink-words"],
  },
  {
    title: "Windows and joins beside Flink",
    benchmark: "--peer flink --suite windows",
    note:
      "Queries of the Yahoo Streaming Benchmark and of Nexmark, in events for each processor second. That time includes the " +
      "compilers on both sides. The tuned Flink has a hand-written combiner.",
    groups: ["flink-windows"],
  },
  {
    title: "From Kafka to Redis beside Flink",
    benchmark: "--peer flink --suite pipeline",
    note: `The Yahoo query on 12 million records. The rates are those of the second half; "whole" includes the start.`,
    groups: ["flink-pipeline"],
  },
  {
    title: "Beside a bare loop",
    benchmark: "floors",
    note:
      "Whole runs of `storm-lab local`, with their start-up and subprocesses. A line has eight words. " +
      "The floor of the Python rows is a loop in Python.",
    groups: ["floors"],
  },
  {
    title: "Java workers beside the first release",
    benchmark: "java-cost",
    note: "Both sides run the same jars. The workloads with clicks and sensors played no part in the tuning.",
    groups: ["workloads", "first-minutes", "saves"],
  },
  {
    title: "Beside Apache ZooKeeper",
    benchmark: "zookeeper",
    note: "Each side has three servers, with fsync on.",
    groups: ["zookeeper"],
  },
];

const rate = "1000/s";
const sentenceCpuRate = "1000/cpu s";
const cpuRate = "million/cpu s";

export const peerGroups: Readonly<Record<string, PeerGroup>> = {
  storm: {
    peer: "apache-storm",
    cases: {
      "word count, 1 worker, acked": [rate, "p99 ms", "workers, MB"],
      "the same jar, 1,000 sentences/s": ["submit, s", "killed worker, s", "all, MB"],
    },
  },
  "same-jar": { peer: "apache-storm", cases: { "the same jar, 2 workers, acked": [rate] } },
  "flink-words": {
    peer: "flink",
    suite: "words",
    cases: {
      "natural words": [rate, sentenceCpuRate, "all, MB"],
      "natural words, SQLite rows": [rate],
      "natural words, reducer": [rate],
      "natural words, stateful bolt": [rate],
      "27 words": [rate, sentenceCpuRate],
      "27 words, batches of 10,000": [rate],
      "tuple by tuple, 1 worker": [sentenceCpuRate],
      "tuple by tuple, 2 workers": [rate],
      "a million words, changelog": [rate, "all, MB"],
      "a million words, acked": [rate],
      "a million words, scattered": [rate],
    },
    floors: { "natural words": "natural words, bare loop", "27 words": "27 words, bare loop" },
  },
  "flink-windows": {
    peer: "flink",
    suite: "windows",
    cases: {
      "Yahoo: views of each campaign": [cpuRate, "peak, MB"],
      "q7: the highest bid": [cpuRate],
      "q3: a join over all time": [cpuRate],
    },
  },
  "flink-pipeline": {
    peer: "flink",
    suite: "pipeline",
    cases: { "Kafka to Redis, backlog": ["million/s", cpuRate, "whole, million/s", "peak, MB"] },
  },
};

export const zooKeeperFigures: readonly string[] = [
  "start-up to quorum, ms",
  "writes, 1 client, requests/s",
  "writes, 64 clients, requests/s",
  "reads, 64 clients, requests/s",
  "memory a server, PSS MB",
  "failover to the next write, ms",
];
