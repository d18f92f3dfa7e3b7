/** Splits a result into the observations to compare. */
import type { Json, Observations } from "../suite.ts";
import { formatValue } from "../values.ts";
import { getRowName, type WindowsDescription, type WindowsResult } from "./description.ts";

export function observeWindows({ rows, eventTime }: WindowsDescription, result: WindowsResult): Observations {
  const observations: Record<string, Json> = {
    results: result.results.map(formatValue),
    "fields of the results": result.fields,
    "late rows": result.late.map(({ row }) => row),
    "late rows that are tuples": result.late.filter(({ isTuple }) => isTuple).length,
  };
  for (const [index, window] of result.windows.entries()) {
    observations[`get of window ${index}`] = window.rows;
    observations[`getNew of window ${index}`] = window.fresh;
    observations[`getExpired of window ${index}`] = window.expired;
    observations[`start of window ${index}`] = window.start;
    // Without event time, a window's end depends on the clock, so it is not compared.
    if (eventTime !== null) observations[`end of window ${index}`] = window.end;
  }
  for (const name of rows.map(getRowName)) {
    const count = (names: readonly string[]) => names.filter((other) => other === name).length;
    observations[`callbacks of ${name}`] = { acks: count(result.acked), fails: count(result.failed) };
  }
  return observations;
}
