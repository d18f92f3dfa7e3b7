/** Turns the values of a state into the entries of a savepoint, in chunks. */
import { encodeKey, type SavedEntries, type SavedEntry } from "../topology/index.ts";
import { serializeValue } from "./state-serializer.ts";

const partEntries = 10_000;

/** Class instances are saved as `JSON.stringify` would write them. */
export async function* toSavedEntries(values: Iterable<readonly [key: unknown, value: unknown]>): SavedEntries {
  let part: SavedEntry[] = [];
  for (const [key, value] of values) {
    if (part.push([encodeKey(key), serializeValue(value, (each) => each)]) < partEntries) continue;
    yield part;
    part = [];
  }
  yield part;
}
