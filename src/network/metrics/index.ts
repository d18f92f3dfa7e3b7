/** Collects daemon metrics and exposes them to Prometheus. */
export { counter, gauge, histogram, type Labels, type MetricFamily, summary } from "./families.ts";
export { Histogram, secondsBounds } from "./histogram.ts";
export { createMetricsPage } from "./metrics-page.ts";
