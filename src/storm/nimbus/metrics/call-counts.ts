/** Counts the calls of each method of nimbus. Storm reports them as `nimbus:num-METHOD-calls`. */
import { counter, type MetricFamily } from "../../../network/metrics/index.ts";

type AnyHandler = (args: never, call: never) => unknown;

export function countCalls<H extends object>(handlers: H) {
  const counts = new Map<string, number>(Object.keys(handlers).map((method) => [method, 0]));
  const counting = Object.entries(handlers as Record<string, AnyHandler>).map(([method, handler]) => [
    method,
    (args: never, call: never) => {
      counts.set(method, (counts.get(method) ?? 0) + 1);
      return handler(args, call);
    },
  ]);
  return {
    /** The handlers, wrapped to count their calls. */
    handlers: Object.fromEntries(counting) as H,
    family: (): MetricFamily =>
      counter(
        "storm_nimbus_calls_total",
        "Thrift calls to nimbus, by method.",
        [...counts].map(([method, count]) => [{ method }, count] as const),
      ),
  };
}
