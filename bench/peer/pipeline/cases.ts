/** The Kafka-to-Redis cases compared with Flink, and notes on what they measure. */
import type { OtherCase } from "../cases.ts";
import { backlogFigures, measureBacklog } from "./backlog.ts";
import { measureWait, waitFigures } from "./live.ts";

export const pipelineCases: readonly OtherCase[] = [
  {
    name: "Kafka to Redis, backlog",
    lines: [
      { figure: backlogFigures.rate, goal: { sign: "≥", ratio: 1.1 } },
      { figure: backlogFigures.cpuRate, goal: { sign: "≥", ratio: 1.1 } },
      { figure: backlogFigures.compilers },
      { figure: backlogFigures.wholeRate },
      { figure: backlogFigures.wholeCpuRate, goal: { sign: "≥", ratio: 1.7 } },
      { figure: backlogFigures.peak, goal: { sign: "≤", ratio: 0.7 } },
    ],
    measure: measureBacklog,
  },
  createWaitCase(10_000),
  createWaitCase(50_000),
];

export const pipelineNotes: readonly string[] = [
  `The query is that of the Yahoo Streaming Benchmark: parse JSON from two partitions of Kafka, keep the views, count them for each of
100 campaigns in windows of event time, and write the rows to Redis. Every row was compared with that of a plain loop.
The broker, the producer and Redis share the cores with the measured side, but their processor time and memory are left out.`,
  `storm-lab is a local run on one worker. It keeps its open windows in Redis, and writes rows when it commits a batch.
Flink is one JVM with its state on the heap. It writes a row before its checkpoint, and a replay would write the same value.`,
  `"backlog" is 12 million records, in windows of 1 s. The first two rates are those of the second half, by the clock and by processor time.
That time counts all threads on both sides. "compilers" is the share of Java's compiler threads in it.
"whole" counts everything from the start of the process. "peak" is the highest resident memory.`,
  `"wait" is the mean time from when the event is due that lets a window close, until the window's last row is in Redis.
In these cases, windows are 430 ms long.`,
];

function createWaitCase(rate: number): OtherCase {
  return {
    name: `Kafka to Redis, ${rate.toLocaleString("en-US")}/s`,
    lines: [{ figure: waitFigures.mean, goal: { sign: "≤", ratio: 0.6 } }, { figure: waitFigures.longest }],
    measure: (arena) => measureWait(arena, rate),
  };
}
