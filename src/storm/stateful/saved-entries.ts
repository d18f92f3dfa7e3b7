/** Turns the values of a state into the entries of a savepoint, a part at a time. */
import { encodeKey, type SavedEntries, type SavedEntry } from "../topology/index.ts";
import { serializeValue } from "./state-serializer.ts";

const partEntries = 10_000;

/** An instance of a class is saved as JSON writes it. */
export async function* toSavedEntries(values: Iterable<readonly [key: unknown, value: unknown]>): SavedEntries {
  let part: SavedEntry[] = [];
  for (const [key, value] of values) {
    if (part.push([encodeKey(key), serializeValue(value, (each) => each)]) < partEntries) continue;
    yield part;
    part = [];
  }
  yield part;
}
