/** Turns the counters of tasks into Storm's ExecutorStats, by executor, window and stream. This code is pure. */

import type {
  BoltStats,
  ExecutorInfo,
  ExecutorStats,
  GlobalStreamId,
  SpoutStats,
} from "../../../platform/wire/thrift/index.ts";
import type { ExecutorRange, InputCounters, OutputCounters, Samples, TaskCounters } from "../../executor/index.ts";

/** The counters of every task at one moment. */
export type Snapshot = ReadonlyMap<number, TaskCounters>;

/** A window's name in Storm, and the snapshot at its beginning. Null means that the window begins with the worker. */
export type Window = readonly [name: string, before: Snapshot | null];

export interface StatsInput {
  readonly executors: readonly ExecutorRange[];
  /** The current counters. Ackers have none, so they appear as a bolt without streams. */
  readonly now: Snapshot;
  readonly windows: readonly Window[];
  /** `topology.stats.sample.rate`. */
  readonly rate: number;
  /** Returns the thread that runs a task. By default no thread is reported. */
  readonly findThread?: (taskId: number) => ExecutorStats["thread"];
}

export function toSnapshot(counters: readonly TaskCounters[]): Snapshot {
  return new Map(counters.map((task) => [task.taskId, task]));
}

export function buildExecutorStats(of: StatsInput): (readonly [ExecutorInfo, ExecutorStats])[] {
  return of.executors.map((range) => [toExecutorInfo(range), buildStats(range, of)]);
}

export function toExecutorInfo([task_start, task_end]: ExecutorRange): ExecutorInfo {
  return { task_start, task_end };
}

function buildStats(range: ExecutorRange, { now, windows, rate, findThread }: StatsInput): ExecutorStats {
  const views = windows.map(([name, before]): View => ({ name, ...computeDeltas(range, now, before) }));
  const isSpout = now.get(range[0])?.kind === "spout";
  const tasks = Array.from({ length: range[1] - range[0] + 1 }, (_, index) => now.get(range[0] + index));
  const pending = tasks.reduce((sum, task) => sum + (task?.pending ?? 0), 0);
  const evidence = tasks.flatMap((task) => task?.evidence ?? []);
  return {
    emitted: mapByWindow(views, ({ outputs }) => mapByStream(outputs, ({ emitted }) => emitted)),
    transferred: mapByWindow(views, ({ outputs }) => mapByStream(outputs, ({ transferred }) => transferred)),
    specific: isSpout ? { spout: buildSpoutStats(views) } : { bolt: buildBoltStats(views) },
    rate,
    ...(isSpout && { timed_out: mapByWindow(views, countTimeouts) }),
    ...(pending > 0 && { pending }),
    ...(evidence.length > 0 && { evidence: JSON.stringify(evidence) }),
    ...(findThread === undefined ? {} : { thread: findThread(range[0]) }),
  };
}

/** An executor's counts within one window. */
interface View {
  readonly name: string;
  readonly outputs: readonly OutputCounters[];
  readonly inputs: readonly InputCounters[];
}

function buildSpoutStats(views: readonly View[]): SpoutStats {
  const listTracked = ({ outputs }: View) => outputs.filter(({ acked, failed }) => acked + failed > 0);
  return {
    acked: mapByWindow(views, (view) => mapByStream(listTracked(view), ({ acked }) => acked)),
    failed: mapByWindow(views, (view) => mapByStream(listTracked(view), ({ failed }) => failed)),
    complete_ms_avg: mapByWindow(views, (view) =>
      mapByStream(listTracked(view), ({ complete }) => computeMeanMs(complete)),
    ),
  };
}

function countTimeouts({ outputs }: View): number {
  return outputs.reduce((sum, { timedOut }) => sum + timedOut, 0);
}

function buildBoltStats(views: readonly View[]): BoltStats {
  return {
    acked: mapByWindow(views, ({ inputs }) => mapByInput(inputs, ({ acked }) => acked)),
    failed: mapByWindow(views, ({ inputs }) => mapByInput(inputs, ({ failed }) => failed)),
    process_ms_avg: mapByWindow(views, ({ inputs }) => mapByInput(inputs, ({ process }) => computeMeanMs(process))),
    executed: mapByWindow(views, ({ inputs }) => mapByInput(inputs, ({ executed }) => executed)),
    execute_ms_avg: mapByWindow(views, ({ inputs }) => mapByInput(inputs, ({ execute }) => computeMeanMs(execute))),
  };
}

function mapByWindow<T>(views: readonly View[], value: (view: View) => T): Map<string, T> {
  return new Map(views.map((view) => [view.name, value(view)]));
}

function mapByStream(outputs: readonly OutputCounters[], value: (of: OutputCounters) => number): Map<string, number> {
  return new Map(outputs.map((output) => [output.streamId, value(output)]));
}

function mapByInput(
  inputs: readonly InputCounters[],
  value: (of: InputCounters) => number,
): (readonly [GlobalStreamId, number])[] {
  return inputs.map((input) => [{ componentId: input.componentId, streamId: input.streamId }, value(input)]);
}

function computeMeanMs({ count, totalUs }: Samples): number {
  return count === 0 ? 0 : totalUs / count / 1000;
}

/** Adds up all tasks of the executor. */
function computeDeltas([first, last]: ExecutorRange, now: Snapshot, before: Snapshot | null) {
  const outputs = new Map<string, OutputCounters>();
  const inputs = new Map<string, InputCounters>();
  for (let taskId = first; taskId <= last; taskId++) {
    for (const [sign, task] of [
      [1, now.get(taskId)],
      [-1, before?.get(taskId)],
    ] as const) {
      for (const output of task?.outputs ?? []) addOutput(outputs, output, sign);
      for (const input of task?.inputs ?? []) addInput(inputs, input, sign);
    }
  }
  return { outputs: [...outputs.values()], inputs: [...inputs.values()] };
}

function addOutput(to: Map<string, OutputCounters>, more: OutputCounters, sign: 1 | -1): void {
  const { streamId } = more;
  const sum = to.get(streamId);
  to.set(streamId, {
    streamId,
    emitted: (sum?.emitted ?? 0) + sign * more.emitted,
    transferred: (sum?.transferred ?? 0) + sign * more.transferred,
    acked: (sum?.acked ?? 0) + sign * more.acked,
    failed: (sum?.failed ?? 0) + sign * more.failed,
    timedOut: (sum?.timedOut ?? 0) + sign * more.timedOut,
    complete: addSamples(sum?.complete, more.complete, sign),
  });
}

function addInput(to: Map<string, InputCounters>, more: InputCounters, sign: 1 | -1): void {
  const { componentId, streamId } = more;
  const key = JSON.stringify([componentId, streamId]);
  const sum = to.get(key);
  to.set(key, {
    componentId,
    streamId,
    executed: (sum?.executed ?? 0) + sign * more.executed,
    acked: (sum?.acked ?? 0) + sign * more.acked,
    failed: (sum?.failed ?? 0) + sign * more.failed,
    execute: addSamples(sum?.execute, more.execute, sign),
    process: addSamples(sum?.process, more.process, sign),
  });
}

function addSamples(sum: Samples | undefined, more: Samples, sign: 1 | -1): Samples {
  return { count: (sum?.count ?? 0) + sign * more.count, totalUs: (sum?.totalUs ?? 0) + sign * more.totalUs };
}
