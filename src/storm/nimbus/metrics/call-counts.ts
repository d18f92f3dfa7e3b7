/** Counts the calls of each method of nimbus. Storm reports them as `nimbus:num-METHOD-calls`. */
import { counter, type MetricFamily } from "../../../network/metrics/index.ts";

type AnyHandler = (args: never, call: never) => unknown;

/**
 * The methods with which users list, inspect, submit or change things. Supervisors, workers and an unwatched UI call
 * none of them.
 */
const userMethods = [
  /^get(?:ClusterInfo|TopologySummaries|\w+ByName|\w+PageInfo)/,
  /^(?:submit|kill|activate|deactivate|rebalance|setLogConfig)/,
  /^(?:listBlobs|beginCreateBlob|beginUpdateBlob|deleteBlob)/,
];

/** Wraps nimbus's handlers. `onUse` is called for each call that only a user's client makes. */
export function countCalls<H extends object>(handlers: H, onUse?: () => void) {
  const counts = new Map<string, number>(Object.keys(handlers).map((method) => [method, 0]));
  const counting = Object.entries(handlers as Record<string, AnyHandler>).map(([method, handler]) => {
    const isUse = userMethods.some((pattern) => pattern.test(method));
    const count = (args: never, call: never) => {
      counts.set(method, (counts.get(method) ?? 0) + 1);
      if (isUse) onUse?.();
      return handler(args, call);
    };
    return [method, count];
  });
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
