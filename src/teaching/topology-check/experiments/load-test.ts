/** Finds the highest rate that a running topology sustains, and its latency at a steady rate. */
import { findMax, findMin, pushAll } from "../../../platform/base/index.ts";
import { pause, type Runtime } from "../../../runtime/index.ts";
import type { ComponentNode } from "../runner.ts";
import {
  computeCapacities,
  countEmitted,
  estimateRate,
  hasInput,
  isHeldBack,
  listPauseEnds,
  listPercentiles,
  type Observation,
  observe,
} from "./load-analysis.ts";
import type { LoadRun } from "./load-run.ts";
import { explainDrySpouts, explainUnacked, reasons } from "./reasons.ts";
import type { Latency, LoadPoint, NotMeasured, Throughput } from "./results.ts";

/** The durations and proportions of a load test, which its report states. */
export const loadMethod = {
  /** For how long the topology must stay behind its input. The first two seconds of that are not measured. */
  overloadSecs: 8,
  /** The rate is confirmed at this share of it. */
  confirmedShare: 0.9,
  confirmSecs: 4,
  steadySecs: 6,
  /** How long the timed tuples may take. That is enough for a sliding window of one minute. */
  ackSecsMax: 80,
} as const;

/** Stands in for the limiting component if the spouts had to wait for acks. */
export const pendingLimit = "topology.max.spout.pending";

const samplesPerSecond = 4;
const firstRate = 8;
/** A topology that is behind is offered this multiple of what it processes, so that its queues grow only slowly. */
const overload = 1.25;
const growth = { min: 1.5, max: 4 } as const;
const searchSecsMax = 40;
const drainSecsMax = 10;
const turnoverSecsMax = 35;
/** The capacity from which a component counts as the limit. Storm's own work on each tuple is not part of it. */
const limitingCapacity = 0.75;

export class LoadTest {
  readonly timeline: LoadPoint[] = [];
  readonly #runtime: Pick<Runtime, "clock" | "timers">;
  readonly #run: LoadRun;
  readonly #nodes: readonly ComponentNode[];
  readonly #signal: AbortSignal;
  readonly #startMs: number;
  /** The number of spouts among which a rate is divided. */
  #sources: number;

  /** `nodes` are the user's components, in the order of flow. */
  constructor(
    runtime: Pick<Runtime, "clock" | "timers">,
    run: LoadRun,
    nodes: readonly ComponentNode[],
    signal: AbortSignal,
  ) {
    this.#runtime = runtime;
    this.#run = run;
    this.#nodes = nodes;
    this.#signal = signal;
    this.#startMs = runtime.clock.monotonicMs();
    this.#sources = nodes.filter(({ kind }) => kind === "spout").length;
  }

  /** Raises the rate until the lag keeps growing, measures what gets through, and confirms that at a lower rate. */
  async measureThroughput(): Promise<Throughput | NotMeasured> {
    const overloaded = await this.#overload();
    if ("reason" in overloaded) return overloaded;
    if (isHeldBack(this.#nodes, overloaded.slice(-samplesPerSecond))) return this.#measureTurnover(overloaded);
    const measured = overloaded.slice(2 * samplesPerSecond);
    const highest = estimateRate(measured);
    const executed = measured.map(({ bolts }) => bolts.reduce((sum, bolt) => sum + bolt.executed, 0));
    if (highest === 0) return { reason: executed[0] === executed.at(-1) ? reasons.noProgress : reasons.noSteadyRate };
    await this.#drain();
    const lower = highest * loadMethod.confirmedShare;
    const confirming = await this.#observe(lower, loadMethod.confirmSecs);
    if (isHeldBack(this.#nodes, confirming.slice(-samplesPerSecond))) return this.#measureTurnover(confirming);
    // A window's output is a backlog for a moment, so only a lag that stays contradicts the rate.
    const later = isBehind(confirming, lower) ? await this.#observe(lower, loadMethod.confirmSecs) : [];
    const staysBehind = later.length > 0 && later.every((each) => isBehind([each], lower));
    const rate = staysBehind ? Math.min(highest, estimateRate([...confirming, ...later])) : highest;
    if (rate === 0) return { reason: reasons.noSteadyRate };
    return this.#describe(rate, measured, [...confirming, ...later], null);
  }

  /**
   * A spout that waits for acks emits in bursts, for example each time a window closes. This measures from the end of
   * one pause to the end of a later one, by when the tuples that were pending at first have all been replaced. On a
   * slow machine the acks trickle in and leave no pauses, so it averages over the whole time instead.
   */
  async #measureTurnover(held: readonly Observation[]): Promise<Throughput | NotMeasured> {
    const pendingMax =
      held.at(-1)?.spouts.reduce((sum, { emitted, acked, failed }) => sum + emitted - acked - failed, 0) ?? 0;
    const observations = [...held];
    let ends: Observation[] = [];
    const hasTurnedOver = (some: readonly Observation[]) =>
      findMax(some.map(countEmitted)) - findMin(some.map(countEmitted)) >= pendingMax;
    for (let secs = 0; secs < turnoverSecsMax && !hasTurnedOver(ends); secs++) {
      pushAll(observations, await this.#observe(pendingMax, 1));
      ends = listPauseEnds(observations.slice(held.length - 2));
    }
    const whole = observations.slice(held.length - 1);
    const measured = ends.length < 2 && hasTurnedOver(whole) ? whole : ends;
    const [first] = measured;
    const last = measured.at(-1);
    if (first === undefined || last === undefined || first === last) return { reason: reasons.heldBack };
    const rate = (1000 * (countEmitted(last) - countEmitted(first))) / (last.atMs - first.atMs);
    return this.#describe(rate, [first, last], observations, pendingLimit);
  }

  /** `otherwise` is the limit if no component was busy. */
  #describe(
    rate: number,
    measured: readonly Observation[],
    latest: readonly Observation[],
    otherwise: string | null,
  ): Throughput {
    const capacities = computeCapacities(this.#nodes, measured);
    const capacityMax = findMax(capacities.map(({ capacity }) => capacity));
    const busiest = capacities.find(({ capacity }) => capacity === capacityMax && capacity >= limitingCapacity);
    const failed = latest.at(-1)?.spouts.reduce((sum, spout) => sum + spout.failed, 0) ?? 0;
    return { rate, capacities, limit: busiest?.component ?? otherwise, failed };
  }

  /** Times all tuples of a few seconds. The input continues until they are acked, because windows need it to close. */
  async measureLatency(rate: number): Promise<Latency | NotMeasured> {
    // A spout may still be waiting for the acks of the overload.
    for (let tries = 0; tries < turnoverSecsMax; tries++) {
      await this.#drain();
      if (!isBehind(await this.#observe(rate, 1), rate)) break;
    }
    const observations = await this.#observe(rate, loadMethod.steadySecs, true);
    const countPending = () => observations.at(-1)?.spouts.reduce((sum, spout) => sum + spout.timedPending, 0) ?? 0;
    for (let secs = 0; secs < loadMethod.ackSecsMax && countPending() > 0; secs++)
      pushAll(observations, await this.#observe(rate, 1));
    const latenciesMs = observations.flatMap(({ spouts }) => spouts.flatMap((spout) => spout.latenciesMs));
    const tuples = latenciesMs.length + countPending();
    if (countPending() > 0) return { reason: explainUnacked(countPending(), tuples, loadMethod.ackSecsMax) };
    if (tuples === 0) return { reason: reasons.noMessageIds };
    return { rate, tuples, percentilesMs: listPercentiles(latenciesMs) };
  }

  /** Returns the observations of a period in which the topology was behind its input throughout, or held back. */
  async #overload(): Promise<Observation[] | NotMeasured> {
    let rate = firstRate;
    let behind: Observation[] = [];
    for (let secs = 0; secs < searchSecsMax; secs++) {
      const second = await this.#observe(rate, 1);
      const last = second.at(-1);
      if (last !== undefined && this.#sources === 0) return { reason: explainDrySpouts(last.spouts) };
      // The components may still be connecting to their databases.
      if (last === undefined || last.processed < 2) continue;
      behind = isBehind(second, rate) ? [...behind, ...second] : [];
      if (
        behind.length >= loadMethod.overloadSecs * samplesPerSecond ||
        (behind.length > 0 && isHeldBack(this.#nodes, second))
      )
        return behind;
      const capacity = findMax(computeCapacities(this.#nodes, second).map((each) => each.capacity));
      rate =
        behind.length > 0
          ? Math.max(1, overload * estimateRate(behind.slice(-2 * samplesPerSecond)))
          : rate * Math.min(growth.max, Math.max(growth.min, overload / capacity));
    }
    return { reason: reasons.noSteadyRate };
  }

  async #drain(): Promise<void> {
    for (let secs = 0; secs < drainSecsMax; secs += 0.5)
      if ((await this.#observe(0, 0.5)).some(({ lag }) => lag < 1)) return;
  }

  async #observe(rate: number, secs: number, isTimed = false): Promise<Observation[]> {
    const { clock, timers } = this.#runtime;
    const observations: Observation[] = [];
    this.#run.offer(rate / Math.max(1, this.#sources), isTimed);
    while (observations.length < secs * samplesPerSecond) {
      await pause(timers, 1000 / samplesPerSecond, this.#signal);
      this.#signal.throwIfAborted();
      const sample = await this.#run.sample();
      const observation = observe(this.#nodes, sample, clock.monotonicMs());
      observations.push(observation);
      if (sample.spouts.length > 0) this.#sources = sample.spouts.filter(hasInput).length;
      const seconds = (observation.atMs - this.#startMs) / 1000;
      this.timeline.push({ seconds, offeredRate: rate, lag: Math.round(observation.lag) });
    }
    return observations;
  }
}

/** True if more than a tenth of a second's input was waiting throughout the last second. */
function isBehind(observations: readonly Observation[], rate: number): boolean {
  return observations.slice(-samplesPerSecond).every(({ lag }) => lag >= Math.max(1, rate / 10));
}
