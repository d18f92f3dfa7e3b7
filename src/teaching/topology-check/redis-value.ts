/** Redis keeps numbers as texts. A check needs numbers, to tell a loss from a duplicate. This code is pure. */

export function toRedisValue(text = ""): number | string {
  return text.trim() !== "" && Number.isFinite(Number(text)) ? Number(text) : text;
}
