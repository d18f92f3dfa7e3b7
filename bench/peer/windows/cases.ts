/** The window and join cases compared with Flink, and notes on how the two sides differ. */
import assert from "node:assert/strict";
import type { OtherCase } from "../cases.ts";
import type { Arena } from "../measure.ts";
import { flinkColumns, type Measurement } from "../report.ts";
import type { Query, QueryName } from "./query.ts";
import { runLocally, runQuery } from "./run-query.ts";

const rate = "million/cpu s";
const compilers = "compilers, %";
const peak = "peak, MB";
const defaults = { lengthMs: 10_000, slideMs: 2000 };
/** The time from the start of a process until its job takes events, with room to spare. */
const startMs = { ours: 1000, flink: 5000 };

export const windowCases: readonly OtherCase[] = [
  createQueryCase("Yahoo: views of each campaign", "yahoo", 48e6, 2),
  createQueryCase("q7: the highest bid", "q7", 48e6, 3),
  createQueryCase("q5: hot items, sliding", "q5", 12e6, 3),
  createQueryCase("q11: sessions", "q11", 12e6, 3.5),
  { ...createQueryCase("q3: a join over all time", "q3", 24e6, 1.5), sides: ["storm-lab", "Flink"] },
  { ...createQueryCase("q8: a join in windows", "q8", 24e6, 1), sides: ["storm-lab", "Flink"] },
  { name: "Yahoo, 100,000/s", lines: [{ figure: "wait, ms" }], roundsMax: 1, measure: measureWait },
  {
    name: "q7, 300 s beside 10 s",
    sides: ["storm-lab"],
    lines: [{ figure: peak }, { figure: "times the memory" }],
    measure: measureLongWindow,
  },
  {
    name: "bolt, 100 results beside 1",
    sides: ["storm-lab"],
    lines: [{ figure: "times the time" }, { figure: "times the memory" }],
    measure: measureResults,
  },
];

export const windowNotes: readonly string[] = [
  `"Yahoo" is the query of the Yahoo Streaming Benchmark. q3 to q11 are queries of Nexmark, which models an auction site.`,
  `"million/cpu s" is events for each processor second, in the second half of a run. It counts all threads on both sides,
and ours also the end of the run. "compilers" is the share of Java's compiler threads; V8 has no threads that only compile.
"peak" adds up the highest resident memory of each process.
Every result was compared with that of plain loops.`,
  `Both sides count exactly once, on disk. storm-lab is a local run on 2 workers, with SQLite, and batches that size themselves.
Flink is one JVM with parallelism 2, object reuse, chaining and its state on the heap, and begins a checkpoint each second.
"Flink, tuned" adds a hand-written combiner before each shuffle, as Trident has one. Windows are 10 s long; those of q5 slide by 2 s.`,
  `Both sides make their events themselves, up to 200 ms out of order.`,
  `"wait" is the mean time from the event that lets a window close until its result reaches the next operation, at 100,000 events a second.
Ours waits for its batch, and for the disk. Flink emits a result before its checkpoint.`,
  `The last two cases are storm-lab alone, on one worker. "bolt" is a windowed bolt of Storm's, with acks and windows of 100,000 tuples.`,
];

function createQueryCase(title: string, name: QueryName, events: number, goal: number): OtherCase {
  return {
    name: title,
    sides: flinkColumns,
    lines: [{ figure: rate, goal: { sign: "≥", ratio: goal } }, { figure: compilers }, { figure: peak }],
    measure: (arena) => measureRate(arena, { ...defaults, name, events: scale(arena, events) }),
  };
}

async function measureWait(arena: Arena): Promise<Measurement> {
  const start = Date.now() + (arena.column === "storm-lab" ? startMs.ours : startMs.flink);
  // The window length is chosen so that window ends do not line up with batches or Flink's 200 ms watermarks.
  const query = { ...defaults, name: "yahoo", events: 1.2e6, lengthMs: 430, startMs: start } as const;
  const { waitMs, timedRows } = await runQuery(arena, query);
  return toMeasurement({ "wait, ms": waitMs / timedRows });
}

async function measureRate(arena: Arena, query: Query): Promise<Measurement> {
  const run = await runQuery(arena, query);
  const figures = { [rate]: run.rate, [peak]: run.peakMb };
  return toMeasurement(run.compilerPercent === undefined ? figures : { ...figures, [compilers]: run.compilerPercent });
}

async function measureLongWindow(arena: Arena): Promise<Measurement> {
  const run = (lengthMs: number) => runQuery(arena, { ...defaults, name: "q7", events: 6e6, lengthMs }, 1);
  const short = await run(10_000);
  const long = await run(300_000);
  return toMeasurement({ [peak]: long.peakMb, "times the memory": long.peakMb / short.peakMb });
}

async function measureResults(arena: Arena): Promise<Measurement> {
  const events = 600_000;
  const run = async (keys: number) => {
    const measured = await runLocally(arena, "bolt-topology.ts", () => [`${events}`, `${keys}`]);
    assert.equal(measured.output.views, events);
    return measured;
  };
  const one = await run(1);
  const hundred = await run(100);
  return toMeasurement({
    "times the time": hundred.cpuSeconds / one.cpuSeconds,
    "times the memory": hundred.peakMb / one.peakMb,
  });
}

function scale(arena: Arena, events: number): number {
  return Math.ceil((events * arena.scale) / 200_000) * 200_000;
}

function toMeasurement(figures: Measurement["figures"]): Measurement {
  return { figures, processes: [] };
}
