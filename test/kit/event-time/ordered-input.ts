/** Generates partitions that are each in time order, and computes their expected rows without using watermarks. */
import type { SeededRandom } from "../../../src/runtime/index.ts";
import { type Event, isJoin, listCompleteRows, type Query } from "./model.ts";

const startMs = 1_700_000_000_000;
const droppedKey = "dropped";
/** The id of the final events, which are late enough to close all other events' windows. */
const endId = -1;

/** The filter that is applied to the events before they reach the query. */
export function isKept([key]: readonly unknown[]): boolean {
  return key !== droppedKey;
}

/**
 * Generates partitions with different event rates and time spans. Of each partition, `isKept` drops no events,
 * scattered events, the first events, the last events, or all events.
 */
export function drawPartitions(random: SeededRandom, query: Query): Event[][] {
  let id = 0;
  return Array.from({ length: 2 + random.below(3) }, (_, partition) => {
    const length = random.below(random.chance(0.5) ? 8 : 100);
    const stepMs = Math.ceil((20_000 + random.below(200_000)) / (length + 1));
    const cut = random.below(length + 1);
    const filter = random.below(5);
    let time = startMs;
    const events = Array.from({ length }, (_, at): Event => {
      time += random.below(2 * stepMs);
      const isDropped = [false, random.chance(0.8), at < cut, at >= cut, true][filter];
      return [isDropped ? droppedKey : random.below(2), time, partition, isJoin(query) ? random.below(2) : 0, id++];
    });
    // It takes two, because a lone timestamp far ahead does not move the watermark.
    const ends = [0, 1].map((offsetMs): Event => ["end", startMs + 1e6 + offsetMs, partition, 0, endId]);
    return partition === 0 || random.chance(0.5) ? [...events, ...ends] : events;
  });
}

export function listExpectedRows(query: Query, partitions: readonly (readonly Event[])[]): string[] {
  const events = partitions.flat().filter((event) => isKept(event) && event[4] !== endId);
  return listCompleteRows(query, events, Number.POSITIVE_INFINITY).sort();
}
