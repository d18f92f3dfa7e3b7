/** The compared cases in the order of their measurement, with goals for their ratios. */
import { wordsPerSentence } from "../word-count/sentences.ts";
import {
  type Arena,
  measureColdStart,
  measureCosts,
  measureJar,
  measureRecovery,
  measureSubmit,
  plainWords,
  type Topology,
} from "./measure.ts";
import { measureCalls, measureLocal } from "./programs.ts";
import type { Column, Measurement, ReportRow } from "./report.ts";

interface Case {
  readonly name: string;
  readonly lines: readonly Omit<ReportRow, "name">[];
  /** The processing guarantees of storm-lab and the peer in this case. */
  readonly guarantees?: readonly [ours: string, theirs: string];
}

/** Measures the speed of a topology and the latency of its tuples. */
export interface TopologyCase extends Case {
  readonly topology: Topology;
  /** How many tuples arrive at the last bolts for one tuple of the spout. */
  readonly perTuple: number;
  /** Whether storm-lab's cluster uses classroom timeouts instead of Storm's. */
  readonly hasClassroomPace?: true;
  /** A different topology and configuration for the peer, in both its default and tuned runs. */
  readonly peer?: { readonly topology: Topology; readonly conf: Arena["conf"] };
  /** The peer's best settings for this case. If omitted, the report's "tuned" column stays empty. */
  readonly tuned?: Arena["conf"];
}

/** A case with a custom measurement, which runs on each side in sequence. */
export interface OtherCase extends Case {
  /** Default: both sides with their defaults. */
  readonly sides?: readonly Column[];
  /** The maximum number of rounds, for a case that is slow to measure. */
  readonly roundsMax?: number;
  measure(arena: Arena): Promise<Measurement>;
}

/** The sentences of each spout task in a batch of fixed size, as in java/trident.java. */
export const fixedBatchSize = 10_000;

const atMost = (ratio: number) => ({ sign: "≤", ratio }) as const;
const atLeast = (ratio: number) => ({ sign: "≥", ratio }) as const;

/** The settings that Storm's "Performance Tuning" guide recommends for throughput. */
const forThroughput = {
  "topology.producer.batch.size": 100,
  "topology.transfer.batch.size": 100,
  "topology.batch.flush.interval.millis": 1,
  "topology.stats.sample.rate": 0.001,
};
const forLatency = {
  "topology.bolt.wait.strategy": "org.apache.storm.policy.WaitStrategyPark",
  "topology.bolt.wait.park.microsec": 100,
  "topology.spout.wait.strategy": "org.apache.storm.policy.WaitStrategyPark",
  "topology.spout.wait.park.microsec": 100,
};

export const topologyCases: readonly TopologyCase[] = [
  wordCountCase(1, true, 8),
  wordCountCase(1, false, 6),
  wordCountCase(2, true, 7),
  wordCountCase(2, false, 5),
  fixedRateCase(1000),
  fixedRateCase(20_000),
  throughputCase("wide: 16 tasks get each tuple", "wide", 3),
  throughputCase("deep: 10 bolts in a row", "deep", 3),
  throughputCase("fat: tuples of 10 KB", "fat", 3),
  throughputCase("many: 100 streams", "streams", 3),
  // Variants of the word count with other data and bolts, to check that optimizations generalize.
  throughputCase("a million distinct words", "distinct", 7),
  throughputCase("tuples of six mixed fields", "mixed", 7),
  throughputCase("bolts that answer later", "async", 7),
  compute(1),
  compute(2),
  compute(4),
  exactlyOnceCase(1),
  exactlyOnceCase(2),
  {
    name: "our Trident on Apache Storm",
    lines: [{ figure: "1000/s" }],
    topology: { ...plainWords, shape: "trident", batchSize: fixedBatchSize, isOnApacheStorm: true },
    peer: { topology: { ...plainWords, shape: "trident" }, conf: {} },
    perTuple: wordsPerSentence,
  },
  // Storm's storm.py waits for an answer after each word, so both sides wait.
  splitterCase("Python splitters, Storm's adapter", "python", atLeast(2)),
  splitterCase("Python splitters, our adapter", "lab-python", atLeast(2)),
  splitterCase("Node splitters, Storm's adapter", "node", atLeast(2)),
  {
    name: "the same jar, 2 workers, acked",
    tuned: forThroughput,
    lines: [{ figure: "1000/s", goal: atLeast(2) }],
    topology: { ...plainWords, workers: 2, isJar: true },
    // Storm's pace would also turn off the tuning that Java workers have by default.
    hasClassroomPace: true,
    perTuple: wordsPerSentence,
  },
];

export const otherCases: readonly OtherCase[] = [
  {
    name: "cold start to first acked tuple",
    lines: [{ figure: "seconds", goal: atMost(1 / 5) }],
    measure: measureColdStart,
  },
  { name: "submit to first acked tuple", lines: [{ figure: "seconds", goal: atMost(1 / 3) }], measure: measureSubmit },
  { name: "local run to first word", lines: [{ figure: "seconds", goal: atMost(1 / 10) }], measure: measureLocal },
  { name: "idle cluster", lines: [{ figure: "all, MB", goal: atMost(1 / 3) }], measure: measureCosts },
  drpcCase(1),
  drpcCase(2),
  {
    name: "killed worker to next acked tuple",
    lines: [{ figure: "own defaults, s" }, { figure: "equal time-outs, s", goal: atMost(1 / 3) }],
    measure: runRecoveryCase,
  },
  {
    name: "the same jar, 1,000 sentences/s",
    lines: [
      { figure: "submit, s", goal: atMost(0.6) },
      { figure: "killed worker, s", goal: atMost(0.5) },
      { figure: "all, MB", goal: atMost(0.65) },
    ],
    measure: measureJar,
  },
];

function wordCountCase(workers: number, acked: boolean, times: number): TopologyCase {
  const latency: TopologyCase["lines"] = [{ figure: "p50 ms" }, { figure: "p99 ms", goal: atMost(1 / 4) }];
  return {
    name: `word count, ${formatWorkers(workers)}${acked ? ", acked" : ""}`,
    tuned: forThroughput,
    lines: [
      { figure: "1000/s", goal: atLeast(times) },
      ...(acked ? latency : []),
      { figure: "workers, MB", goal: atMost(1 / 3) },
    ],
    topology: { ...plainWords, workers, acked },
    perTuple: wordsPerSentence,
  };
}

/** Creates an acked, CPU-bound case on one worker. With one executor, both sides use one core. */
function compute(executors: number): TopologyCase {
  return {
    name: `compute, 1 worker, ${executors} executor${executors === 1 ? "" : "s"}`,
    lines: [{ figure: "1000/s", ...(executors === 1 ? {} : { goal: atLeast(1.1) }) }, { figure: "workers, MB" }],
    topology: { ...plainWords, shape: "compute", executors },
    perTuple: 1,
  };
}

/** Creates a case that counts words with Trident, and keeps the counts in memory. */
function exactlyOnceCase(workers: number): TopologyCase {
  return {
    name: `exactly once, ${formatWorkers(workers)}`,
    lines: [{ figure: "1000/s", goal: atLeast(3) }],
    topology: { ...plainWords, workers, shape: "trident", batchSize: fixedBatchSize },
    perTuple: wordsPerSentence,
  };
}

function fixedRateCase(rate: number): TopologyCase {
  const latencies = ["p50 ms", "p99 ms", "p99.9 ms"].map((figure) => ({ figure, goal: atMost(1 / 3) }));
  return {
    name: `${rate.toLocaleString("en-US")} sentences/s, 2 workers`,
    tuned: forLatency,
    lines: [{ figure: "1000/s" }, ...latencies],
    topology: { ...plainWords, workers: 2, rate },
    perTuple: wordsPerSentence,
  };
}

/** Creates a throughput case with acking on two workers. */
function throughputCase(name: string, shape: Topology["shape"], times: number): TopologyCase {
  return {
    name,
    lines: [{ figure: "1000/s", goal: atLeast(times) }],
    topology: { ...plainWords, workers: 2, shape },
    perTuple: 1,
  };
}

/** Creates a case with acking on one worker, in which the splitters take most of the time. */
function splitterCase(name: string, shape: Topology["shape"], goal: ReturnType<typeof atLeast> | null): TopologyCase {
  return {
    name,
    lines: [{ figure: "1000/s", ...(goal === null ? {} : { goal }) }],
    topology: { ...plainWords, shape },
    perTuple: wordsPerSentence,
  };
}

function drpcCase(workers: number): OtherCase {
  return {
    name: `DRPC, ${formatWorkers(workers)}`,
    lines: [
      { figure: "p50 ms, 1 client", goal: atMost(1 / 3) },
      { figure: "1000/s, 32 clients", goal: atLeast(5) },
      { figure: "1000/s, 1000 clients" },
    ],
    measure: (arena) => measureCalls(arena, workers),
  };
}

/** Measures recovery with Storm's timeouts instead of storm-lab's shorter classroom defaults. */
async function runRecoveryCase(arena: Arena): Promise<Measurement> {
  const equal = await measureRecovery(arena, arena.side);
  if (arena.column !== "storm-lab")
    return { figures: { "own defaults, s": equal, "equal time-outs, s": equal }, processes: [] };
  const side = await arena.createCluster();
  await side.start();
  const own = await measureRecovery(arena, side);
  await side.stop();
  return { figures: { "own defaults, s": own, "equal time-outs, s": equal }, processes: [] };
}

function formatWorkers(workers: number): string {
  return `${workers} worker${workers === 1 ? "" : "s"}`;
}
