/**
 * Turns the growing counts of a topology's executors into points of curves. Each executor is compared with its own last heartbeat, by its
 * own clock. So a restarted worker makes no jump, and it does not matter when the daemon looks. This code is pure.
 */
import type { UiCurves } from "../../client/index.ts";
import { isSystemId } from "../../client/ui-picture.ts";
import type { ExecutorSummary } from "../../wire/thrift/index.ts";
import { type InputNumber, streamNumbers } from "../rest/answers/stream-numbers.ts";
import { allTime } from "../rest/pretty.ts";

/** What an executor has done since its start, or in one second. */
interface Work {
  /** A spout emits them, and a bolt executes them. */
  readonly tuples: number;
  /** The number of completed trees or executed tuples, and their time. */
  readonly timed: number;
  readonly timeMs: number;
}

interface Beat {
  readonly slot: string;
  readonly uptimeSecs: number;
  readonly total: Work;
  readonly perSecond: Work;
  /** Until then the next heartbeat is not overdue. */
  readonly holdsUntilMs: number;
}

interface Kept {
  readonly type: "spout" | "bolt";
  readonly tuplesPerSecond: (number | null)[];
  readonly latencyMs: (number | null)[];
  readonly capacity: (number | null)[];
}

const nothing: Work = { tuples: 0, timed: 0, timeMs: 0 };

export class TopologyCurves {
  readonly #timesMs: number[] = [];
  readonly #components = new Map<string, Kept>();
  /** The last heartbeats, by the executor's first task. */
  #beats = new Map<number, Beat>();

  get points(): Pick<UiCurves, "timesMs" | "components"> {
    const components = [...this.#components].map(([id, kept]) => ({ id, ...kept }));
    return { timesMs: this.#timesMs, components };
  }

  /** Adds a point to each curve. Null: nimbus did not answer, so the curves get a gap. */
  add(nowMs: number, executors: readonly ExecutorSummary[] | null): void {
    const own = (executors ?? [])
      .filter(({ component_id }) => !isSystemId(component_id))
      .sort((a, b) => a.executor_info.task_start - b.executor_info.task_start);
    const beats = new Map<number, Beat>();
    const work = new Map<string, Work[]>();
    for (const executor of own) {
      const { component_id: id, executor_info: info, stats } = executor;
      if (stats === undefined) continue;
      const beat = beatOf(executor, this.#beats.get(info.task_start), nowMs);
      beats.set(info.task_start, beat);
      work.set(id, [...(work.get(id) ?? []), nowMs < beat.holdsUntilMs ? beat.perSecond : nothing]);
      if (this.#components.has(id)) continue;
      const gap = () => this.#timesMs.map(() => null);
      const type = stats.specific.spout === undefined ? "bolt" : "spout";
      this.#components.set(id, { type, tuplesPerSecond: gap(), latencyMs: gap(), capacity: gap() });
    }
    if (executors !== null) this.#beats = beats;
    this.#timesMs.push(nowMs);
    for (const [id, kept] of this.#components) addPoint(kept, executors === null ? null : (work.get(id) ?? []));
  }

  /** Forgets all points before this time. Returns false when none is left. */
  keepFrom(startMs: number): boolean {
    const count = this.#timesMs.findLastIndex((timeMs) => timeMs < startMs) + 1;
    this.#timesMs.splice(0, count);
    for (const { tuplesPerSecond, latencyMs, capacity } of this.#components.values())
      for (const curve of [tuplesPerSecond, latencyMs, capacity]) curve.splice(0, count);
    return this.#timesMs.length > 0;
  }
}

function addPoint(kept: Kept, work: readonly Work[] | null): void {
  const all = (name: keyof Work) => (work ?? []).map((each) => each[name]);
  const timed = sum(all("timed"));
  kept.tuplesPerSecond.push(work === null ? null : rounded(sum(all("tuples"))));
  kept.latencyMs.push(timed === 0 ? null : rounded(sum(all("timeMs")) / timed));
  kept.capacity.push(work === null || kept.type === "spout" ? null : rounded(Math.max(0, ...all("timeMs")) / 1000));
}

function beatOf(executor: ExecutorSummary, last: Beat | undefined, nowMs: number): Beat {
  const { uptime_secs: uptimeSecs, host, port } = executor;
  const slot = `${host}:${port}`;
  const total = totalOf(executor);
  const isSame = last?.slot === slot && uptimeSecs >= last.uptimeSecs && total.tuples >= last.total.tuples;
  if (isSame && uptimeSecs === last.uptimeSecs) return last;
  const before = isSame ? last : { uptimeSecs: 0, total: nothing };
  const secs = Math.max(1, uptimeSecs - before.uptimeSecs);
  // Times are estimated from samples, so their sum can shrink.
  const rate = (name: keyof Work) => Math.max(0, total[name] - before.total[name]) / secs;
  const perSecond = { tuples: rate("tuples"), timed: rate("timed"), timeMs: rate("timeMs") };
  return { slot, uptimeSecs, total, perSecond, holdsUntilMs: nowMs + Math.min(secs, beatSecsMax) * 1000 };
}

/** Storm's default time between two heartbeats with statistics. */
const beatSecsMax = 60;

function totalOf(executor: ExecutorSummary): Work {
  const { emitted, spout, bolt } = streamNumbers([executor], allTime);
  const streams = (numbers: ReadonlyMap<string, number>) => [...numbers].filter(([stream]) => !isSystemId(stream));
  const inputs = (numbers: readonly InputNumber[]) =>
    numbers.flatMap((each) =>
      isSystemId(each.streamId) ? [] : [[`${each.componentId}\n${each.streamId}`, each.value] as const],
    );
  const isSpout = executor.stats?.specific.spout !== undefined;
  const counts = isSpout ? streams(spout.acked) : inputs(bolt.executed);
  const meansMs = isSpout ? spout.completeMs : new Map(inputs(bolt.executeMs));
  return {
    tuples: sum((isSpout ? streams(emitted) : counts).map(([, count]) => count)),
    timed: sum(counts.map(([, count]) => count)),
    timeMs: sum(counts.map(([key, count]) => count * (meansMs.get(key) ?? 0))),
  };
}

function sum(values: readonly number[]): number {
  return values.reduce((total, value) => total + value, 0);
}

/** More digits would only make the answer longer. */
function rounded(value: number): number {
  return Number(value.toPrecision(4));
}
