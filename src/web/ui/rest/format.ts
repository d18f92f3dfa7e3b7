/** Formats times, latencies and links like Storm's UI. Source: UIHelpers and StatsUtil of Storm 2.8. */
import { describeUptime, describeWindow } from "../../../platform/i18n/storm-texts.ts";

/** Formats an uptime such as `1d 2h 3m 4s`, without leading zero units. Returns "" for 0. */
export function formatUptime(secs: number): string {
  return describeUptime(secs).en;
}

/** Formats a statistics window, such as `10m 0s` or `All time`. */
export function formatWindow(window: string): string {
  return window === allTime ? "All time" : describeWindow(window).en;
}

export const allTime = ":all-time";

/** Formats with three decimals. An unknown value is `0`. */
export function formatDecimals(value: number | undefined): string {
  return value === undefined ? "0" : value.toFixed(3);
}

type Resources = ReadonlyMap<string, number>;

/** Formats custom resources, such as `gpu.count=2.0 net=0.5`, after subtracting `used`. */
export function formatGenericResources(resources: Resources = new Map(), used: Resources = new Map()): string {
  const generic = [...resources].filter(([name]) => !memoryAndCpu.has(name)).sort(([a], [b]) => (a < b ? -1 : 1));
  const left = generic.map(([name, amount]) => [name, amount - (used.get(name) ?? 0)] as const);
  return left.map(([name, amount]) => `${name}=${Number.isInteger(amount) ? amount.toFixed(1) : amount}`).join(" ");
}

const memoryAndCpu = new Set([
  "memory.mb",
  "onheap.memory.mb",
  "offheap.memory.mb",
  "cpu.pcore.percent",
  "supervisor.memory.capacity.mb",
  "supervisor.cpu.capacity",
]);

/** Returns the statistics of each window, shortest window first. Apache's nimbus sends them in no particular order. */
export function sortByWindow<T>(byWindow: ReadonlyMap<string, T> | undefined): [string, T][] {
  const toSecs = (window: string) => (window === allTime ? Number.MAX_VALUE : Number(window));
  return [...(byWindow ?? [])].sort(([a], [b]) => toSecs(a) - toSecs(b));
}
