/** Finds what could not be loaded from a savepoint, so that a restore fails before it kills anything. */
import { readTaggedJson } from "../../platform/base/index.ts";
import { parseEntries, type Section } from "./protocol.ts";

/** What an entry must have for its loader. The key and the value are parsed, except for a window's tuples. */
const entryChecks: Readonly<Record<Section["kind"], (key: unknown, value: unknown) => boolean>> = {
  bolt: () => true,
  trident: (key) => Array.isArray(key),
  window: (key) => hasCounts(key, "taskIndex"),
  kafka: (key, value) => typeof key === "string" && hasCounts(value, "position"),
  files: (key, value) =>
    typeof key === "string" && /^\d/.test(key) && hasCounts(value, "position") && typeof value.path === "string",
  positions: (key, value) => typeof key === "string" && typeof value === "string" && isPosition(key, value),
};

/** Returns whether a header's sections are well-formed, and together have this size. */
export function areSections(sections: unknown, bytes: number): sections is readonly Section[] {
  const isSection = (each: unknown): each is Section =>
    hasCounts(each, "taskIndex", "tasks", "entries", "bytes") &&
    typeof each.component === "string" &&
    Object.hasOwn(entryChecks, String(each.kind)) &&
    Number(each.taskIndex) < Number(each.tasks);
  return (
    Array.isArray(sections) &&
    sections.every(isSection) &&
    sections.reduce((sum, each) => sum + each.bytes, 0) === bytes
  );
}

/** Returns the number, from 1, of the first entry that is invalid, missing or surplus, or null if there is none. */
export async function findBadEntry(section: Section, chunks: AsyncIterable<Uint8Array>): Promise<number | null> {
  const { kind, entries } = section;
  let count = 0;
  for await (const part of parseEntries(chunks))
    for (const [key, value] of part) {
      count++;
      try {
        if (!entryChecks[kind](readTaggedJson(key), kind === "window" ? value : readTaggedJson(value))) return count;
      } catch {
        // Best effort: whatever keeps an entry from being parsed, the caller reports which one it is.
        return count;
      }
    }
  return count === entries ? null : Math.min(count, entries) + 1;
}

/** Other znodes than a Trident coordinator's belong to the user's spouts, and may have any text. */
function isPosition(path: string, text: string): boolean {
  if (!/^[^/]+\/coordinator$/.test(path) || text === "") return true;
  const progress: unknown = JSON.parse(text);
  if (!hasCounts(progress, "currtx")) return false;
  const { metadata, plans } = progress as Record<"metadata" | "plans", object>;
  return Object.keys(metadata).every((txid) => txid in plans);
}

function hasCounts(value: unknown, ...fields: readonly string[]): value is Readonly<Record<string, unknown>> {
  const record = (value ?? {}) as Readonly<Record<string, unknown>>;
  return fields.every((field) => Number.isSafeInteger(record[field]) && Number(record[field]) >= 0);
}
