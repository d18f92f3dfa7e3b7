/**
 * Brings a TypeScript topology to rest, and has its tasks upload their data. `src/storm/savepoint/protocol.ts`
 * describes the exchange.
 */
import { isJavaTopology, type StormTopology, type TopologyInfo } from "../../platform/wire/thrift/index.ts";
import { stretchTimeout, waitFor } from "../../runtime/index.ts";
import { type TaskReport, takesPart } from "../savepoint/index.ts";
import { storesProgress } from "../topology/index.ts";
import { topologyFromThrift } from "../user-code/index.ts";
import type { SavepointContext } from "./context.ts";
import { noRestError, savepointFailedError, unopenedTasksError } from "./errors.ts";
import type { Request } from "./request.ts";

/** The topology is at rest once nothing has changed for this long, which gives untracked tuples time to arrive. */
export const restMs = 1000;
/** Saving fails if the tasks make no progress for this long. */
const stalledMs = 60_000;
/** An open task responds within this time. */
const responseMs = 5000;

export interface Running {
  readonly id: string;
  readonly name: string;
  /** The component of each task that takes part. */
  readonly components: ReadonlyMap<number, string>;
  readonly timeoutSecs: number;
  readonly isInactive: boolean;
}

export type Reports = ReadonlyMap<number, TaskReport>;

/** Returns true if a savepoint of this topology would hold something. */
export function canSave(topology: StormTopology): boolean {
  return !isJavaTopology(topology) && storesProgress(topologyFromThrift(topology).components);
}

/** Throws SL-SAVEPOINT-NO-REST if a component has no slot. */
export function describeRunning(
  { id, name, executors, status }: TopologyInfo,
  topology: StormTopology,
  timeoutSecs: number,
): Running {
  const parts = topologyFromThrift(topology).components.filter(({ id, conf }) =>
    takesPart(topology.spouts.has(id), conf),
  );
  const components = new Map<number, string>();
  for (const { component_id, executor_info } of executors) {
    if (!parts.some((part) => part.id === component_id)) continue;
    for (let task = executor_info.task_start; task <= executor_info.task_end; task++)
      components.set(task, component_id);
  }
  const silent = parts.map((part) => part.id).filter((part) => ![...components.values()].includes(part));
  if (silent.length > 0) throw noRestError(name, 0, silent, []);
  return { id, name, components, timeoutSecs, isInactive: status !== "ACTIVE" };
}

/**
 * Waits until all tasks send the same reports twice, at least `restMs` apart, and returns those reports. A drain also
 * waits for as long as pending tuples keep finishing, and leaves out the unopened tasks of an inactive topology.
 */
export async function waitForRest(context: SavepointContext, request: Request, running: Running): Promise<Reports> {
  const { clock } = context.runtime;
  let tasks = [...running.components.keys()];
  let first: Reports = new Map();
  let firstAtMs = 0;
  /** The earliest polling round that started at least `restMs` after `firstAtMs`. */
  let dueRound = Number.POSITIVE_INFINITY;
  let busy: readonly number[] = [];
  let silent: readonly number[] = [];
  let late: readonly number[] = [];
  let fewestPending = Number.POSITIVE_INFINITY;
  const wait = {
    what: "the topology to come to rest",
    intervalMs: 0,
    timeoutMs: running.timeoutSecs * 1000,
    isExact: true,
    progress: () => (request.isDrain ? fewestPending : null),
  };
  const atRest = await waitFor(context.runtime, wait, async (waitedMs) => {
    const reports = await request.poll("pausing");
    if (request.isDrain && running.isInactive && waitedMs > stretchTimeout(context.runtime.timers, responseMs))
      tasks = [...reports.keys()];
    silent = tasks.filter((task) => !reports.has(task));
    if (silent.length === 0)
      fewestPending = Math.min(
        fewestPending,
        [...reports.values()].reduce((sum, { pending = 0 }) => sum + pending, 0),
      );
    const changed = tasks.filter((task) => !isStill(reports.get(task), first.get(task)));
    if (changed.length > 0) {
      busy = changed;
      first = reports;
      firstAtMs = clock.monotonicMs();
      dueRound = Number.POSITIVE_INFINITY;
    } else if (clock.monotonicMs() - firstAtMs >= restMs) dueRound = Math.min(dueRound, request.round + 1);
    late = tasks.filter((task) => (reports.get(task)?.round ?? 0) < dueRound);
    if (late.length === 0) return reports;
    context.onProgress({ step: "pausing", components: listComponents(running, changed) });
    return null;
  });
  if (atRest !== undefined) return atRest;
  const absent = Number.isFinite(dueRound) ? late : silent;
  if (running.isInactive && silent.length > 0) throw unopenedTasksError(running.name, listComponents(running, silent));
  throw noRestError(running.name, running.timeoutSecs, listComponents(running, absent), listComponents(running, busy));
}

/** Waits until all sections are saved, and returns a report that each task sent after that point. */
export async function waitForSections(
  context: SavepointContext,
  request: Request,
  running: Running,
  atRest: Reports,
): Promise<Reports> {
  let entries = 0;
  let dueRound = Number.POSITIVE_INFINITY;
  const wait = { what: "the tasks to save", intervalMs: 0, timeoutMs: stalledMs, progress: () => entries };
  const saved = await waitFor(context.runtime, wait, async () => {
    const reports = await request.poll("writing");
    requireStill(running, reports, atRest);
    const all = [...reports.values()];
    if (all.every(({ round }) => round >= dueRound)) return reports;
    if (all.every(({ sections }) => sections !== undefined)) dueRound = Math.min(dueRound, request.round + 1);
    entries = all.reduce((sum, report) => sum + report.entries, 0);
    context.onProgress({ step: "saving", entries });
    return null;
  });
  if (saved !== undefined) return saved;
  const secs = stretchTimeout(context.runtime.timers, stalledMs) / 1000;
  throw savepointFailedError(running.name, {
    en: `its tasks have not saved anything for ${secs} s`,
    zh: `其 task 已有 ${secs} 秒未保存任何内容`,
  });
}

function isStill(report: TaskReport | undefined, before: TaskReport | undefined): boolean {
  return report?.isAtRest === true && before?.isAtRest === true && report.version === before.version;
}

export function requireStill({ name, components }: Running, reports: Reports, atRest: Reports): void {
  for (const [task, component] of components) {
    const { error } = reports.get(task) ?? {};
    if (error !== undefined)
      throw savepointFailedError(name, {
        en: `${component} could not save its state: ${error.en}`,
        zh: `${component} 无法保存状态：${error.zh}`,
      });
    if (isStill(reports.get(task), atRest.get(task))) continue;
    throw savepointFailedError(name, {
      en: `${component} changed or restarted while the savepoint was being written`,
      zh: `${component} 在写入 savepoint 期间发生了变化或已重启`,
    });
  }
}

export function listComponents({ components }: Running, tasks: readonly number[]): string[] {
  return [...new Set(tasks.map((task) => components.get(task) ?? String(task)))].sort();
}
