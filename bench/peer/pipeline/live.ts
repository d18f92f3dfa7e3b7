/** Measures the result latency of a side that keeps up with its topic. */
import { setTimeout as pause } from "node:timers/promises";
import { sum } from "../../kit.ts";
import type { Arena } from "../measure.ts";
import type { Measurement } from "../report.ts";
import { baseMs } from "../windows/events.ts";
import { PipelineRun } from "./pipeline-run.ts";
import { computeReference } from "./reference.ts";
import { type LiveTopic, startLiveTopic } from "./topics.ts";

export const waitFigures = { mean: "wait, ms", longest: "longest wait, ms" } as const;

/**
 * The window length. It is chosen so that window ends do not line up with batches or with Flink's 200 ms watermark
 * interval.
 */
const lengthMs = 430;
const timedWindows = 14;
/** A side has cleared its startup backlog when its latest window is no older than this. */
const caughtUpMs = 1000;
/** The maximum wait for a side to catch up. A slower side is still measured, and shows high latency. */
const catchUpMsMax = 20_000;
/** The JIT warm-up time after a side has caught up. */
const warmUpMs = { ours: 3000, flink: 7000 };

/** Measures result latency at `rate` events per second. */
export async function measureWait(arena: Arena, rate: number): Promise<Measurement> {
  const topic = await startLiveTopic(arena, rate);
  await using _producer = topic.producer;
  await using run = await PipelineRun.start(arena, topic, lengthMs);
  await waitUntilCaughtUp(run, topic);
  await pause((arena.column === "storm-lab" ? warmUpMs.ours : warmUpMs.flink) * arena.scale);
  const count = Math.ceil(timedWindows * arena.scale);
  const ends = Array.from({ length: count }, (_, index) => run.lastEndMs + (index + 1) * lengthMs);
  // Wait for one more window, because `computeReference` blocks this process and would distort arrival times.
  const lastEndMs = await run.waitForWindow(ends.at(-1)! + lengthMs);
  const reference = computeReference(rate, lengthMs, lastEndMs);
  await run.checkRows(reference, lastEndMs);
  const getDueMs = (endMs: number) => topic.startMs + (reference.closingEvents.get(endMs)! * 1000) / rate;
  const waitsMs = ends.map((endMs) => run.windows.get(endMs)!.arrivedMs - getDueMs(endMs));
  const figures = { [waitFigures.mean]: sum(waitsMs) / count, [waitFigures.longest]: Math.max(...waitsMs) };
  return { figures, processes: [] };
}

async function waitUntilCaughtUp(run: PipelineRun, { startMs }: LiveTopic): Promise<void> {
  await run.waitForWindow();
  const deadlineMs = Date.now() + catchUpMsMax;
  const isBehind = () => Date.now() - startMs - (run.lastEndMs - baseMs) > caughtUpMs;
  while (isBehind() && Date.now() < deadlineMs) await run.waitForWindow();
}
