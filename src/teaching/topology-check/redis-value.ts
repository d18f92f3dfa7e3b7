/** Parses numeric Redis strings, because a check needs numbers to distinguish a loss from a duplicate. */

export function toRedisValue(text = ""): number | string {
  return text.trim() !== "" && Number.isFinite(Number(text)) ? Number(text) : text;
}
