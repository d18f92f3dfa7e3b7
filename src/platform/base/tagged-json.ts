/**
 * In tagged JSON, a value that JSON cannot hold is written as `{"$": [kind, content]}`.
 * States save their keys and values in it.
 */

/**
 * The kinds are `map`, `set`, `date`, `bytes`, `bigint`, `number`, and `object` for an object that has its own key `$`.
 */
type TaggedValue = readonly [kind: string, content: unknown];

/** Parses tagged JSON. Throws like `JSON.parse`. */
export function readTaggedJson(text: string): unknown {
  if (!text.includes('"$"')) return JSON.parse(text);
  return JSON.parse(text, (_key, value: unknown) => {
    const tagged = (value as { $?: unknown } | null)?.$;
    return Array.isArray(tagged) ? restoreTagged(tagged as unknown as TaggedValue, value) : value;
  });
}

function restoreTagged([kind, content]: TaggedValue, untagged: unknown): unknown {
  const list = content as readonly unknown[];
  switch (kind) {
    case "map":
      return new Map(list.flatMap((key, index) => (index % 2 === 0 ? [[key, list[index + 1]] as const] : [])));
    case "set":
      return new Set(list);
    case "date":
      return new Date(content as number);
    case "bytes":
      return new Uint8Array(Buffer.from(content as string, "base64"));
    case "bigint":
      return BigInt(content as string);
    case "number":
      return Number(content);
    case "object":
      return Object.fromEntries(content as readonly (readonly [string, unknown])[]);
    default:
      return untagged;
  }
}
