/** Daemons measure with this module, and Prometheus reads the result. */
export { counter, gauge, histogram, type Labels, type MetricFamily, summary } from "./families.ts";
export { Histogram, secondsBounds } from "./histogram.ts";
export { createMetricsPage } from "./metrics-page.ts";
