/** Converts a result to a string, like Java's `toString` in Storm. Numbers keep JavaScript's formatting. */
export function formatResult(value: unknown): string {
  if (Array.isArray(value) || value instanceof Set) return `[${Array.from(value, formatResult).join(", ")}]`;
  if (typeof value !== "object" || value === null || value.toString !== Object.prototype.toString) return String(value);
  const entries: Iterable<readonly [unknown, unknown]> = value instanceof Map ? value : Object.entries(value);
  return `{${Array.from(entries, ([key, item]) => `${formatResult(key)}=${formatResult(item)}`).join(", ")}}`;
}
