/** Generates queries and their input from a seed. */
import type { Random } from "../../../src/runtime/index.ts";
import { type Event, isJoin, type Query } from "./model.ts";

export const queryKinds = ["windows", "sessions", "window-join", "interval-join", "endless-join"] as const;

const keys = [1, "1", "größe", 2 ** 40, -7, 0.5, null, true, [1, "a"], "\0", { id: 3 }, 8, 16, 24];
/** All times are multiples of this unit, so they often fall on window boundaries. Long sessions use larger steps. */
const unitMs = 250;

export function drawQuery(random: Random, kind: Query["kind"]): Query {
  const draw = (lowest: number, highest: number) => (lowest + random.below(highest - lowest + 1)) * unitMs;
  const watermark = { latenessMs: draw(0, 8) };
  const lengthMs = draw(1, random.below(4) === 0 ? 100 : 12);
  if (kind === "sessions") return { ...watermark, kind, gapMs: lengthMs };
  if (kind === "interval-join") return { ...watermark, kind, timeToLiveMs: lengthMs };
  const offsetMs = random.below(2) * draw(0, 20);
  if (kind === "endless-join") return { ...watermark, kind };
  if (kind === "window-join") return { ...watermark, kind, lengthMs, offsetMs };
  return {
    ...watermark,
    kind,
    lengthMs,
    offsetMs,
    slideMs: random.below(3) === 0 ? lengthMs : draw(1, lengthMs / unitMs),
  };
}

/**
 * The partitions have different speeds and pause at times.
 * Some events are far out of order, and some batches are empty.
 */
export function drawBatches(random: Random, query: Query, count: number): Event[][] {
  const firstKey = random.below(keys.length);
  const keyCount = 1 + random.below(random.below(2) === 0 ? 2 : keys.length);
  const sizeMax = 2 + random.below(12);
  const disorder = 1 + random.below(10);
  const startMs = random.below(2) === 0 ? -20 * unitMs : 1_700_000_000_000;
  const clocks = Array.from({ length: 1 + random.below(3) }, () => startMs);
  let id = 0;
  return Array.from({ length: count }, () => {
    const paused = random.below(2 * clocks.length + 1);
    return Array.from({ length: random.below(sizeMax) }, (): Event => {
      const drawn = random.below(clocks.length);
      const partition = drawn === paused ? 0 : drawn;
      clocks[partition] = (clocks[partition] as number) + random.below(random.below(30) === 0 ? 40 : 3) * unitMs;
      const time = clocks[partition] - random.below(random.below(10) === 0 ? 60 : disorder) * unitMs;
      const key = keys[(firstKey + random.below(keyCount)) % keys.length];
      return [key, time, partition, isJoin(query) ? random.below(2) : 0, id++];
    });
  });
}
