/**
 * Converts the cumulative counts of a topology's executors into chart points. Each executor is compared with its
 * previous heartbeat, by its own clock, so neither a worker restart nor the polling time distorts the rates.
 */

import { findMax } from "../../../platform/base/index.ts";
import type { ExecutorSummary } from "../../../platform/wire/thrift/index.ts";
import type { UiCurves } from "../../../storm/client/index.ts";
import { isHiddenId, isSystemId } from "../../../storm/client/ui-snapshot.ts";
import { allTime } from "../rest/format.ts";
import { type InputNumber, streamNumbers } from "../rest/responses/stream-numbers.ts";

/** An executor's counters, either cumulative or per second. */
interface Work {
  /** The number of tuples emitted (spout) or executed (bolt). */
  readonly tuples: number;
  /** The number of completed trees or executed tuples, and their total latency. */
  readonly timed: number;
  readonly timeMs: number;
}

interface ExecutorSample {
  readonly slot: string;
  readonly uptimeSecs: number;
  readonly total: Work;
  readonly perSecond: Work;
  /** The expected time between two heartbeats. */
  readonly periodSecs: number;
  /** The time after which the next heartbeat is overdue. */
  readonly holdsUntilMs: number;
}

interface ComponentSeries {
  readonly type: "spout" | "bolt";
  readonly tuplesPerSecond: (number | null)[];
  readonly latencyMs: (number | null)[];
  readonly capacity: (number | null)[];
}

const noWork: Work = { tuples: 0, timed: 0, timeMs: 0 };

export class TopologyCurves {
  readonly #timesMs: number[] = [];
  readonly #components = new Map<string, ComponentSeries>();
  /** The last heartbeats, by the executor's first task. */
  #heartbeats = new Map<number, ExecutorSample>();
  #isInGap = false;

  get points(): Pick<UiCurves, "timesMs" | "components"> {
    const components = [...this.#components].map(([id, kept]) => ({ id, ...kept }));
    return { timesMs: this.#timesMs, components };
  }

  /**
   * Adds a point to each curve. Null means that nimbus did not respond, so the curves get a gap. It includes
   * the next point, whose counts may have grown at any time in the gap.
   */
  add(nowMs: number, executors: readonly ExecutorSummary[] | null): void {
    const own = (executors ?? [])
      .filter(({ component_id }) => !isHiddenId(component_id))
      .sort((a, b) => a.executor_info.task_start - b.executor_info.task_start);
    const isAfterGap = this.#isInGap && this.#heartbeats.size > 0;
    this.#isInGap = executors === null;
    const heartbeats = new Map<number, ExecutorSample>();
    const work = new Map<string, Work[]>();
    const overdue = new Set<string>();
    for (const executor of own) {
      const { component_id: id, executor_info: info, stats } = executor;
      if (stats === undefined) continue;
      const heartbeat = toSample(executor, this.#heartbeats.get(info.task_start), nowMs, isAfterGap);
      heartbeats.set(info.task_start, heartbeat);
      work.set(id, [...(work.get(id) ?? []), heartbeat.perSecond]);
      if (nowMs >= heartbeat.holdsUntilMs) overdue.add(id);
      if (this.#components.has(id)) continue;
      const createGap = () => this.#timesMs.map(() => null);
      const type = stats.specific.spout === undefined ? "bolt" : "spout";
      this.#components.set(id, { type, tuplesPerSecond: createGap(), latencyMs: createGap(), capacity: createGap() });
    }
    if (executors !== null) this.#heartbeats = heartbeats;
    this.#timesMs.push(nowMs);
    const isKnown = executors !== null && !isAfterGap;
    for (const [id, kept] of this.#components)
      addPoint(kept, isKnown && !overdue.has(id) ? (work.get(id) ?? []) : null);
  }

  /** Drops all points before `startMs`. Returns false if none remain. */
  keepFrom(startMs: number): boolean {
    const count = this.#timesMs.findLastIndex((timeMs) => timeMs < startMs) + 1;
    this.#timesMs.splice(0, count);
    for (const { tuplesPerSecond, latencyMs, capacity } of this.#components.values())
      for (const curve of [tuplesPerSecond, latencyMs, capacity]) curve.splice(0, count);
    return this.#timesMs.length > 0;
  }
}

function addPoint(kept: ComponentSeries, work: readonly Work[] | null): void {
  const pluck = (name: keyof Work) => (work ?? []).map((each) => each[name]);
  const timed = sum(pluck("timed"));
  kept.tuplesPerSecond.push(work === null ? null : round(sum(pluck("tuples"))));
  kept.latencyMs.push(timed === 0 ? null : round(sum(pluck("timeMs")) / timed));
  const isMeasured = work !== null && kept.type === "bolt" && (timed > 0 || sum(pluck("tuples")) === 0);
  kept.capacity.push(isMeasured ? round(findMax(pluck("timeMs"), 0) / 1000) : null);
}

function toSample(
  executor: ExecutorSummary,
  last: ExecutorSample | undefined,
  nowMs: number,
  isAfterGap: boolean,
): ExecutorSample {
  const { uptime_secs: uptimeSecs, host, port } = executor;
  const slot = `${host}:${port}`;
  const total = sumWork(executor);
  const isSame = last?.slot === slot && uptimeSecs >= last.uptimeSecs && total.tuples >= last.total.tuples;
  if (isSame && uptimeSecs === last.uptimeSecs) return last;
  const before = isSame ? last : { uptimeSecs: 0, total: noWork };
  const secs = Math.max(1, uptimeSecs - before.uptimeSecs);
  const computeRate = (name: keyof Work) => Math.max(0, total[name] - before.total[name]) / secs;
  const timed = total.timeMs > 0 ? computeRate("timed") : 0;
  // The total latency is estimated from samples, so it jumps at the first one and can decrease. Use the mean then.
  const increaseMs = before.total.timeMs === 0 ? 0 : computeRate("timeMs");
  const timeMs = timed === 0 ? 0 : increaseMs || (timed * total.timeMs) / total.timed;
  const perSecond = { tuples: computeRate("tuples"), timed, timeMs };
  const periodSecs = Math.min(secs, isAfterGap && isSame ? last.periodSecs : heartbeatSecsMax);
  return { slot, uptimeSecs, total, perSecond, periodSecs, holdsUntilMs: nowMs + periodSecs * 1000 };
}

/** Storm's default time between two heartbeats with statistics. */
const heartbeatSecsMax = 60;

function sumWork(executor: ExecutorSummary): Work {
  const { emitted, spout, bolt } = streamNumbers([executor], allTime);
  const filterStreams = (numbers: ReadonlyMap<string, number>) =>
    [...numbers].filter(([stream]) => !isSystemId(stream));
  const filterInputs = (numbers: readonly InputNumber[]) =>
    numbers.flatMap((each) =>
      isSystemId(each.streamId) ? [] : [[`${each.componentId}\n${each.streamId}`, each.value] as const],
    );
  const isSpout = executor.stats?.specific.spout !== undefined;
  const counts = isSpout ? filterStreams(spout.acked) : filterInputs(bolt.executed);
  const meansMs = isSpout ? spout.completeMs : new Map(filterInputs(bolt.executeMs));
  return {
    tuples: sum((isSpout ? filterStreams(emitted) : counts).map(([, count]) => count)),
    timed: sum(counts.map(([, count]) => count)),
    timeMs: sum(counts.map(([key, count]) => count * (meansMs.get(key) ?? 0))),
  };
}

function sum(values: readonly number[]): number {
  return values.reduce((total, value) => total + value, 0);
}

/** Rounds a value to keep the response small. */
function round(value: number): number {
  return Number(value.toPrecision(4));
}
