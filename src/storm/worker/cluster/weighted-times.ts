/**
 * Weights mean latencies by tuple count, as in Storm. A fast task measures a smaller share of its tuples than a slow
 * one, so the plain mean of all samples would favour slow periods, and curves could not be derived from it. This code
 * is pure.
 */
import type { Samples, TaskCounters } from "../../executor/index.ts";

const noSamples: Samples = { count: 0, totalUs: 0 };

interface Estimate {
  readonly sampled: Samples;
  /** The mean of the newest samples. */
  readonly meanUs: number;
  /** The tuples that were not measured, and the time that is assumed for them. */
  readonly assumed: Samples;
}

export class WeightedTimes {
  readonly #last = new Map<string, Estimate>();

  /**
   * Extrapolates the sampled times to all tuples. Each unmeasured tuple gets the mean of the newest samples, and keeps
   * it, so the total never grows by a time that was not measured.
   */
  apply(tasks: readonly TaskCounters[]): TaskCounters[] {
    return tasks.map((task) => {
      const weigh = (sampled: Samples, tuples: number, ...key: string[]) =>
        this.#weigh(JSON.stringify([task.taskId, ...key]), sampled, tuples);
      const outputs = task.outputs.map((each) => ({
        ...each,
        complete: weigh(each.complete, each.acked, each.streamId),
      }));
      const inputs = task.inputs.map((each) => ({
        ...each,
        execute: weigh(each.execute, each.executed, each.componentId, each.streamId, "execute"),
        process: weigh(each.process, each.acked, each.componentId, each.streamId, "process"),
      }));
      return { ...task, outputs, inputs };
    });
  }

  #weigh(key: string, sampled: Samples, tuples: number): Samples {
    const last = this.#last.get(key) ?? { sampled: noSamples, assumed: noSamples, meanUs: 0 };
    if (sampled.count === 0) return noSamples;
    const newCount = sampled.count - last.sampled.count;
    const meanUs = newCount > 0 ? (sampled.totalUs - last.sampled.totalUs) / newCount : last.meanUs;
    const count = Math.max(tuples - sampled.count, last.assumed.count);
    const assumed = { count, totalUs: last.assumed.totalUs + meanUs * (count - last.assumed.count) };
    this.#last.set(key, { sampled, assumed, meanUs });
    return { count: tuples, totalUs: sampled.totalUs + assumed.totalUs };
  }
}
