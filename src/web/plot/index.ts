/** Draws the throughput, latency and capacity of a topology as SVG or PNG. */
export { madeBy } from "./figure.ts";
export { fetchCurves, renderPlot } from "./plot.ts";
