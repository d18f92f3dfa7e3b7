/**
 * Windows over a stream of batches. Their tuples are kept in a state, so they survive a worker and count once. A window ends with the batch
 * that completes it. Source: WindowTridentProcessor of Storm 2.8.
 */
import { must } from "../../../platform/base/index.ts";
import type { Runtime } from "../../../runtime/index.ts";
import { toSystemContext, type Values } from "../../../storm/topology/index.ts";
import type { Duration } from "../../stateful/index.ts";
import { type Aggregation, createRunner } from "../steps/aggregation.ts";
import type { MapState, StateUpdater } from "./state.ts";

/** Both are numbers of tuples, or both are times. */
export interface TridentWindow {
  readonly length: number | Duration;
  readonly slide: number | Duration;
}

/** Tuples that may belong to a later window. JSON data. */
export interface WindowContents {
  readonly rows: readonly Values[];
  /** When each tuple came; empty for windows by count. */
  readonly timesMs: readonly number[];
  /** The number of tuples since the last window, or the time when the next window ends. */
  readonly next: number;
  /** The windows that the last batch completed. If that batch is replayed, it completes them again. */
  readonly completed: readonly (readonly Values[])[];
}

/** All tuples are kept under one key, so the stream must be in one task. */
const key: Values = [];

export function createWindowUpdater(
  window: TridentWindow,
  aggregation: Aggregation,
): StateUpdater<MapState<WindowContents>> {
  const { aggregator } = aggregation;
  let clock: Runtime["clock"] | null = null;
  return {
    prepare: async (conf, context) => {
      clock = toSystemContext(context).runtime.clock;
      if ("aggregate" in aggregator) await aggregator.prepare?.(conf, context);
    },
    updateState: async (state, tuples, collector) => {
      const nowMs = must(clock, "a clock").nowMs();
      const rows = tuples.map(({ values }) => values);
      const advance = (stored: WindowContents | undefined, added: readonly Values[]) =>
        slide(window, stored, added, nowMs);
      const [contents] = await state.multiUpdate([key], [rows], advance);
      const worker = createRunner(aggregation, (error) => collector.reportError(error));
      for (const completed of contents?.completed ?? []) {
        const result = completed.reduce<unknown>((state, row) => worker.add(state, row), worker.init(0));
        for (const values of worker.complete(result)) collector.emit(values);
      }
    },
    cleanup: () => ("aggregate" in aggregator ? aggregator.cleanup?.() : undefined),
  };
}

function slide(
  { length, slide: step }: TridentWindow,
  stored: WindowContents | undefined,
  added: readonly Values[],
  nowMs: number,
): WindowContents {
  if (typeof length === "number" && typeof step === "number") return slideByCount(length, step, stored, added);
  return slideByTime((length as Duration).value, (step as Duration).value, stored, added, nowMs);
}

function slideByCount(
  length: number,
  step: number,
  stored: WindowContents | undefined,
  added: readonly Values[],
): WindowContents {
  const rows = [...(stored?.rows ?? [])];
  const completed: Values[][] = [];
  let next = stored?.next ?? 0;
  for (const row of added) {
    rows.push(row);
    if (++next < step) continue;
    next = 0;
    completed.push(rows.slice(-length));
  }
  // The next window begins this many tuples ago.
  const kept = Math.max(0, Math.min(rows.length, length - step + next));
  return { rows: rows.slice(rows.length - kept), timesMs: [], next, completed };
}

function slideByTime(
  lengthMs: number,
  stepMs: number,
  stored: WindowContents | undefined,
  added: readonly Values[],
  nowMs: number,
): WindowContents {
  const rows = stored?.rows ?? [];
  const timesMs = stored?.timesMs ?? [];
  const completed: Values[][] = [];
  let next = stored?.next ?? endAfter(nowMs, stepMs);
  for (; next <= nowMs; next += stepMs) {
    const isIn = (_: unknown, index: number) => {
      const atMs = timesMs[index] as number;
      return atMs >= next - lengthMs && atMs < next;
    };
    const window = rows.filter(isIn);
    if (window.length > 0) completed.push(window);
    // The windows that follow would be empty, so skip to the one that is open now.
    else if ((timesMs.at(-1) ?? Number.NEGATIVE_INFINITY) < next) next = endAfter(nowMs, stepMs) - stepMs;
  }
  const isKept = (_: unknown, index: number) => (timesMs[index] as number) >= next - lengthMs;
  return {
    rows: [...rows.filter(isKept), ...added],
    timesMs: [...timesMs.filter(isKept), ...added.map(() => nowMs)],
    next,
    completed,
  };
}

/** Windows end at multiples of the slide since 1970. */
function endAfter(atMs: number, stepMs: number): number {
  return (Math.floor(atMs / stepMs) + 1) * stepMs;
}
