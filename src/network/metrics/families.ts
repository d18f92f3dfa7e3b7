/** Defines metric families: sets of samples with one name and different labels. Source: the Prometheus data model. */
import type { Distribution, Histogram } from "./histogram.ts";

export type Labels = Readonly<Record<string, string>>;

export interface MetricFamily {
  readonly name: string;
  /** A one-sentence description of the metric. */
  readonly help: string;
  readonly type: "counter" | "gauge" | "histogram" | "summary";
  readonly series: readonly Series[];
}

export interface Series {
  readonly labels: Labels;
  readonly value: number | Distribution;
}

/** A single number, or one for each set of labels. */
export type Numbers = number | Iterable<readonly [Labels, number]>;

/** A counter only grows, and restarts at 0 with its daemon. The name usually ends in `_total`. */
export function counter(name: string, help: string, numbers: Numbers): MetricFamily {
  return { name, help, type: "counter", series: toSeries(numbers) };
}

export function gauge(name: string, help: string, numbers: Numbers): MetricFamily {
  return { name, help, type: "gauge", series: toSeries(numbers) };
}

export function histogram(name: string, help: string, each: Iterable<readonly [Labels, Histogram]>): MetricFamily {
  const series = [...each].map(([labels, { distribution }]) => ({ labels, value: distribution }));
  return { name, help, type: "histogram", series };
}

/** Creates a summary with a count and a sum, but no quantiles. */
export function summary(name: string, help: string, of: Pick<Distribution, "sum" | "count">): MetricFamily {
  const value = { buckets: [], sum: of.sum, count: of.count };
  return { name, help, type: "summary", series: [{ labels: {}, value }] };
}

function toSeries(numbers: Numbers): Series[] {
  if (typeof numbers === "number") return [{ labels: {}, value: numbers }];
  return [...numbers].map(([labels, value]) => ({ labels, value }));
}
