/**
 * An older storm-lab saved each key as its plain JSON. That is another text than today's for a `Date`, for bytes, and for an object whose
 * members are not sorted. A value that was saved under such a text stays there.
 */
import { encodeKey, type Values } from "../../../storm/topology/index.ts";

/** Returns the text under which each key is saved. `get` reads the saved values of texts. */
export async function findSavedTexts(
  keys: readonly Values[],
  get: (texts: readonly string[]) => Promise<readonly unknown[]>,
): Promise<readonly string[]> {
  const texts = keys.map(encodeKey);
  const candidates: { readonly index: number; readonly text: string }[] = [];
  for (const [index, key] of keys.entries()) {
    if (!key.some((value) => typeof value === "object") || !hadOwnText(key)) continue;
    const text = JSON.stringify(key);
    if (text !== texts[index]) candidates.push({ index, text });
  }
  if (candidates.length === 0) return texts;
  const values = await get(candidates.map(({ text }) => text));
  for (const [place, { index, text }] of candidates.entries()) if (values[place] !== undefined) texts[index] = text;
  return texts;
}

/** False: JSON refused the value, or wrote the same text as for other keys. */
function hadOwnText(value: unknown): boolean {
  if (typeof value === "number") return Number.isFinite(value);
  if (typeof value === "bigint" || value instanceof Set || value instanceof Map) return false;
  return typeof value !== "object" || value === null || Object.values(value).every(hadOwnText);
}
