/** Selects the comparisons of bench/RESULTS.md. The cases in which a peer has been ahead must stay. */

export interface PeerSection {
  readonly title: string;
  readonly peer: "apache-storm" | "flink";
  readonly suite?: string;
  readonly note: string;
  /** The figures to show, by the name of their case. */
  readonly cases: Readonly<Record<string, readonly string[]>>;
}

const rate = "1000/s";
const cpuRate = "million/cpu s";

export const peerSections: readonly PeerSection[] = [
  {
    title: "Beside Apache Storm",
    peer: "apache-storm",
    note: `Rates are sentences. "The same jar" runs in Storm's own workers on both sides. In the other cases, ours is TypeScript.`,
    cases: {
      "word count, 1 worker, acked": [rate, "p99 ms", "workers, MB"],
      "the same jar, 2 workers, acked": [rate],
      "the same jar, 1,000 sentences/s": ["submit, s", "killed worker, s", "all, MB"],
    },
  },
  {
    title: "Beside Flink",
    peer: "flink",
    suite: "words",
    note:
      'Word counts. With rows or a changelog, both sides count exactly once and keep their counts on disk. "In memory" and "acked"\n' +
      "guarantee less than Flink does. The tuned Flink adds up equal words early.",
    cases: {
      "SQLite rows, batches of 10,000": [rate, "all, MB"],
      "changelog, batches of 10,000": [rate],
      "in memory, batches of 10,000": [rate],
      "tuple by tuple, 1 worker": [rate],
      "a million words, changelog": [rate, "all, MB"],
      "a million words, acked": [rate],
      "a million words, scattered": [rate],
    },
  },
  {
    title: "Windows and joins beside Flink",
    peer: "flink",
    suite: "windows",
    note:
      "Queries of the Yahoo Streaming Benchmark and of Nexmark, in events for each processor second. Flink's time leaves out Java's\n" +
      "compiler threads. The tuned Flink has a hand-written combiner.",
    cases: {
      "Yahoo: views of each campaign": [cpuRate, "peak, MB"],
      "q7: the highest bid": [cpuRate],
      "q3: a join over all time": [cpuRate],
    },
  },
  {
    title: "From Kafka to Redis beside Flink",
    peer: "flink",
    suite: "pipeline",
    note: `The Yahoo query on 12 million records. The rates are those of the second half; "whole" includes the start.`,
    cases: { "Kafka to Redis, backlog": ["million/s", cpuRate, "whole, million/s", "peak, MB"] },
  },
];

export const zooKeeperFigures: readonly string[] = [
  "start-up to quorum, ms",
  "writes, 1 client, requests/s",
  "writes, 64 clients, requests/s",
  "reads, 64 clients, requests/s",
  "memory a server, PSS MB",
  "failover to the next write, ms",
];
