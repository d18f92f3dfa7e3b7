/** Tells a measured latency from the zero that Storm's REST API returns for none. This code is pure. */

/** A row of statistics from the REST API. */
interface LatencyRow extends Partial<Readonly<Record<LatencyField, string | number | undefined>>> {
  readonly executed?: number | undefined;
  readonly acked?: number | undefined;
}

export const latencyFields = ["executeLatency", "processLatency", "completeLatency"] as const;
type LatencyField = (typeof latencyFields)[number];

/**
 * Returns null if no tuple has been timed. By default, it reads a bolt's execute latency or a spout's complete latency.
 */
export function findLatencyMs(
  row: LatencyRow,
  field: LatencyField = row.executeLatency === undefined ? "completeLatency" : "executeLatency",
): number | null {
  const ms = Number(row[field] ?? 0);
  if (ms > 0) return ms;
  // Without ackers, a spout's tuples count as acked although none is timed.
  const timed = { executeLatency: row.executed, processLatency: row.acked, completeLatency: 0 }[field];
  return (timed ?? 0) > 0 ? 0 : null;
}

/** Formats the result of `findLatencyMs`. */
export function formatLatency(ms: number | null): string {
  return ms?.toFixed(3) ?? "–";
}
