/** Measures how fast a side consumes the backlog of a prefilled topic. */
import assert from "node:assert/strict";
import type { Arena } from "../measure.ts";
import type { Measurement } from "../report.ts";
import { adRate, baseMs, lagMs } from "../windows/events.ts";
import { PipelineRun, type Usage } from "./pipeline-run.ts";
import { computeReference, type Reference } from "./reference.ts";
import { fillTopic, type Topic } from "./topics.ts";

export const backlogFigures = {
  rate: "million/s",
  cpuRate: "million/cpu s",
  compilers: "compilers, %",
  wholeRate: "whole, million/s",
  wholeCpuRate: "whole, million/cpu s",
  peak: "peak, MB",
} as const;

/** The usage at the moment when the windows up to `endMs` were closed. */
interface Sample {
  endMs: number;
  readonly usage: Promise<Usage>;
}

const backlogEvents = 12e6;
const lengthMs = 1000;
/** Windows that arrive within this time of each other were closed by the same commit or watermark. */
const sameCommitMs = 40;

/** Both sides read the same topic in all rounds. */
let backlog: { readonly topic: Topic; readonly reference: Reference } | undefined;

export async function measureBacklog(arena: Arena): Promise<Measurement> {
  const lastEndMs = baseMs + Math.round((backlogEvents * arena.scale) / adRate) * 1000;
  backlog ??= {
    // Extra events after the last window make it close.
    topic: await fillTopic(arena, countEvents(lastEndMs + lagMs)),
    reference: computeReference(adRate, lengthMs, lastEndMs),
  };
  await using run = await PipelineRun.start(arena, backlog.topic, lengthMs);
  const samples = collectSamples(run);
  await run.waitForWindow(lastEndMs);
  await run.checkRows(backlog.reference, lastEndMs);
  const first = samples.findLast(({ endMs }) => endMs <= (baseMs + lastEndMs) / 2);
  // Exclude the last window, because a side may have run out of records and waited for a timer to close it.
  const last = samples.findLast(({ endMs }) => endMs < lastEndMs);
  assert.ok(first && last && first !== last, "the backlog is too short to have a second half");
  const from = await first.usage;
  const to = await last.usage;
  const whole = await samples.find(({ endMs }) => endMs >= lastEndMs)!.usage;
  const millions = (countEvents(last.endMs) - countEvents(first.endMs)) / 1e6;
  const cpuSeconds = to.cpuSeconds - from.cpuSeconds;
  const compilerPercent = (100 * (to.compilerSeconds - from.compilerSeconds)) / cpuSeconds;
  const figures = {
    [backlogFigures.rate]: millions / (to.seconds - from.seconds),
    [backlogFigures.cpuRate]: millions / cpuSeconds,
    ...(arena.column !== "storm-lab" && { [backlogFigures.compilers]: compilerPercent }),
    [backlogFigures.wholeRate]: countEvents(lastEndMs) / 1e6 / whole.seconds,
    [backlogFigures.wholeCpuRate]: countEvents(lastEndMs) / 1e6 / whole.cpuSeconds,
    [backlogFigures.peak]: await run.readPeakMb(),
  };
  return { figures, processes: [] };
}

/** Returns a live list that gains a sample for each commit or watermark that closes windows. */
function collectSamples(run: PipelineRun): readonly Sample[] {
  const samples: Sample[] = [];
  let previousMs = Number.NEGATIVE_INFINITY;
  run.onWindow = () => {
    if (performance.now() - previousMs <= sameCommitMs) samples.at(-1)!.endMs = run.lastEndMs;
    else {
      const usage = run.readUsage();
      // Avoid an unhandled rejection. The error is still thrown if this sample is awaited later.
      usage.catch(() => {});
      samples.push({ endMs: run.lastEndMs, usage });
    }
    previousMs = performance.now();
  };
  return samples;
}

function countEvents(untilMs: number): number {
  return ((untilMs - baseMs) * adRate) / 1000;
}
