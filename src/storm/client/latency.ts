/** Tells a measured latency from the zero that Storm's REST API returns for none. This code is pure. */

/** A row of statistics from the REST API. */
type LatencyRow = Partial<Readonly<Record<LatencyField, string | number | undefined>>>;

export const latencyFields = ["executeLatency", "processLatency", "completeLatency"] as const;
type LatencyField = (typeof latencyFields)[number];

/**
 * Returns null if no tuple has been sampled, or all were too quick for the clock. By default, it reads a bolt's execute
 * latency or a spout's complete latency.
 */
export function findLatencyMs(
  row: LatencyRow,
  field: LatencyField = row.executeLatency === undefined ? "completeLatency" : "executeLatency",
): number | null {
  return Number(row[field] ?? 0) || null;
}

/** Formats the result of `findLatencyMs`. */
export function formatLatency(ms: number | null): string {
  return ms?.toFixed(3) ?? "–";
}
