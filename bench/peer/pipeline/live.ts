/** Measures a side that keeps up with its topic: the wait for a result, and the cost of a slow or idle stream. */
import { resolve } from "node:path";
import { setTimeout as pause } from "node:timers/promises";
import { fileURLToPath } from "node:url";
import { buildCommit } from "../../regression/baseline.ts";
import type { Arena } from "../measure.ts";
import type { Measurement } from "../report.ts";
import { PipelineRun } from "./pipeline-run.ts";
import { computeReference } from "./reference.ts";
import { startLiveTopic } from "./topics.ts";

/** A commit whose Kafka sources begin a batch every 500 ms. */
export const earlierCommit = "34fcf12c";
export const waitFigure = "wait, ms";
/** Events a second. */
const slowRate = 1000;

/** With this length, windows end at all places of a batch, and of Flink's watermark interval of 200 ms. */
const lengthMs = 430;
const timedWindows = 14;
/** After its first row, a side has this long to catch up and to compile its code. */
const warmUpMs = { ours: 3000, flink: 8000, slow: 8000, idle: 3000 };
/** Linux counts processor time in steps of 10 ms, which is 0.1 % of this. */
const usageMs = 10_000;

let earlierCheckout: string | undefined;

/** `rate`: events a second. */
export async function measureWait(arena: Arena, rate: number): Promise<Measurement> {
  const topic = await startLiveTopic(arena, rate);
  await using _producer = topic.producer;
  await using run = await PipelineRun.start(arena, topic, lengthMs);
  await run.waitForWindow();
  await pause((arena.column === "storm-lab" ? warmUpMs.ours : warmUpMs.flink) * arena.scale);
  const count = Math.ceil(timedWindows * arena.scale);
  const ends = Array.from({ length: count }, (_, index) => run.lastEndMs + (index + 1) * lengthMs);
  // The plain loop blocks this process, so it must not run while timed rows still arrive.
  const lastEndMs = await run.waitForWindow(ends.at(-1)! + lengthMs);
  const reference = computeReference(rate, lengthMs, lastEndMs);
  await run.checkRows(reference, lastEndMs);
  const getDueMs = (endMs: number) => topic.startMs + (reference.closingEvents.get(endMs)! * 1000) / rate;
  const waitedMs = ends.reduce((sum, endMs) => sum + run.windows.get(endMs)!.arrivedMs - getDueMs(endMs), 0);
  return { figures: { [waitFigure]: waitedMs / count }, processes: [] };
}

/** Returns the names of a phase's figures: for this build, for the earlier one, and for their ratio. */
export function listUsageFigures(phase: "slow" | "idle"): readonly [string, string, string] {
  return [`${phase}, % of a core`, `${phase}, ${earlierCommit}, %`, `${phase}, ratio`];
}

/** This build and the earlier one read the same topic at the same time. */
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
  await Promise.all([present.waitForWindow(), earlier.waitForWindow()]);
  const slow = await measurePhase("slow");
  // A build that has fallen behind would look cheap, so both must have the rows of the faster one.
  const lastEndMs = Math.max(present.lastEndMs, earlier.lastEndMs);
  const reference = computeReference(slowRate, lengthMs, lastEndMs);
  for (const run of [present, earlier]) await run.checkRows(reference, lastEndMs);
  await topic.producer.kill();
  return { figures: { ...slow, ...(await measurePhase("idle")) }, processes: [] };
}

async function measureCorePercent(run: PipelineRun, forMs: number): Promise<number> {
  const from = await run.readUsage();
  await pause(forMs);
  const to = await run.readUsage();
  return (100 * (to.cpuSeconds - from.cpuSeconds)) / (to.seconds - from.seconds);
}
