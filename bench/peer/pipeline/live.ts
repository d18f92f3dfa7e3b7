/** Measures a side that keeps up with its topic: result latency, and the cost of a slow or idle stream. */
import { resolve } from "node:path";
import { setTimeout as pause } from "node:timers/promises";
import { fileURLToPath } from "node:url";
import { sum } from "../../kit.ts";
import { buildCommit } from "../../regression/baseline.ts";
import type { Arena } from "../measure.ts";
import type { Measurement } from "../report.ts";
import { baseMs } from "../windows/events.ts";
import { PipelineRun } from "./pipeline-run.ts";
import { computeReference } from "./reference.ts";
import { type LiveTopic, startLiveTopic } from "./topics.ts";

/** A commit whose Kafka sources begin a batch every 500 ms. */
export const earlierCommit = "34fcf12c";
export const waitFigures = { mean: "wait, ms", longest: "longest wait, ms" } as const;
/** The rate of the slow stream, in events per second. */
const slowRate = 1000;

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
const warmUpMs = { ours: 3000, flink: 7000, slow: 8000, idle: 3000 };
/** How long CPU usage is measured. Linux counts in steps of 10 ms, which gives a resolution of 0.1 %. */
const usageMs = 10_000;

let earlierCheckout: string | undefined;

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

/** Returns the names of a phase's figures: for this build, for the earlier one, and for their ratio. */
export function listUsageFigures(phase: "slow" | "idle"): readonly [string, string, string] {
  return [`${phase}, % of a core`, `${phase}, ${earlierCommit}, %`, `${phase}, ratio`];
}

/** Measures the CPU usage of this build and the earlier one, while both read the same slow, then idle, topic. */
export async function measureSlowAndIdle(arena: Arena): Promise<Measurement> {
  earlierCheckout ??= resolve(arena.before ?? fileURLToPath(buildCommit(earlierCommit)));
  const topic = await startLiveTopic(arena, slowRate);
  await using present = await PipelineRun.start(arena, topic, lengthMs);
  await using earlier = await PipelineRun.start(arena, topic, lengthMs, earlierCheckout);
  const measurePhase = async (phase: "slow" | "idle") => {
    await pause(warmUpMs[phase] * arena.scale);
    const measure = (run: PipelineRun) => measureCorePercent(run, usageMs * arena.scale);
    const [now, before] = await Promise.all([measure(present), measure(earlier)]);
    const [presentName, earlierName, ratioName] = listUsageFigures(phase);
    return { [presentName]: now, [earlierName]: before, [ratioName]: now / before };
  };
  await Promise.all([present, earlier].map((run) => waitUntilCaughtUp(run, topic)));
  const slow = await measurePhase("slow");
  const lastEndMs = Math.max(present.lastEndMs, earlier.lastEndMs);
  const reference = computeReference(slowRate, lengthMs, lastEndMs);
  for (const run of [present, earlier]) await run.checkRows(reference, lastEndMs);
  await topic.producer.kill();
  return { figures: { ...slow, ...(await measurePhase("idle")) }, processes: [] };
}

async function waitUntilCaughtUp(run: PipelineRun, { startMs }: LiveTopic): Promise<void> {
  await run.waitForWindow();
  const deadlineMs = Date.now() + catchUpMsMax;
  const isBehind = () => Date.now() - startMs - (run.lastEndMs - baseMs) > caughtUpMs;
  while (isBehind() && Date.now() < deadlineMs) await run.waitForWindow();
}

async function measureCorePercent(run: PipelineRun, forMs: number): Promise<number> {
  const from = await run.readUsage();
  await pause(forMs);
  const to = await run.readUsage();
  return (100 * (to.cpuSeconds - from.cpuSeconds)) / (to.seconds - from.seconds);
}
