/** Reads the per-key numbers in a bolt's fields. */

type NumberMap = Record<string, number>;

/**
 * Returns the fields that are maps of numbers, or of objects with numbers:
 * `{ ann: { sum: 3 } }` becomes `{ "ann.sum": 3 }`.
 * In a topology with checkpoints, the user's bolt is the field `bolt` of a wrapper, and its state is the field `state`.
 */
export function readNumberMaps(bolt: object): Record<string, NumberMap> {
  const isWrapper = "bolt" in bolt;
  const maps = Object.entries(bolt).flatMap(([name, value]: [string, unknown]): [string, NumberMap][] => {
    if (typeof value !== "object" || value === null) return [];
    if (name === "bolt") return Object.entries(readNumberMaps(value));
    const isState = isWrapper && name === "state" && Symbol.iterator in value;
    const numbers = (isState ? [...(value as Iterable<[unknown, unknown]>)] : listEntries(value)).flatMap(
      ([key, item]): (readonly [string, unknown])[] =>
        typeof item === "number"
          ? [[String(key), item] as const]
          : listEntries(item).map(([part, each]) => [`${key}.${part}`, each] as const),
    );
    const kept = numbers.filter((entry): entry is readonly [string, number] => typeof entry[1] === "number");
    return kept.length === 0 ? [] : [[name, Object.fromEntries(kept)]];
  });
  return Object.fromEntries(maps);
}

/** Only maps and plain objects have entries. Other objects are tuples, collectors and the like. */
function listEntries(value: unknown): [unknown, unknown][] {
  if (value instanceof Map) return [...value];
  const isPlain =
    typeof value === "object" && value !== null && [null, Object.prototype].includes(Object.getPrototypeOf(value));
  return isPlain ? Object.entries(value) : [];
}
