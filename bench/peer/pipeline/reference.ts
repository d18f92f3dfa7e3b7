/** Computes the rows of the pipeline with a plain loop, and when each window can close. */
import { baseMs, campaignOfAd, createAdEvent, lagMs } from "../windows/events.ts";

export interface Reference {
  /** The expected view counts, by Redis key. */
  readonly rows: ReadonlyMap<string, number>;
  /**
   * Maps each window's end to the index of the event that closes the window. A window closes when both partitions are
   * `lagMs` past its end.
   */
  readonly closingEvents: ReadonlyMap<number, number>;
}

/** Computes the expected rows of the windows up to `lastEndMs`. `rate` is the events per second of event time. */
export function computeReference(rate: number, lengthMs: number, lastEndMs: number): Reference {
  const getEndMs = (timeMs: number) => timeMs - (timeMs % lengthMs) + lengthMs;
  const windows = new Map<number, Map<string, number>>();
  const closingEvents = new Map<number, number>();
  const latestMs: [number, number] = [0, 0];
  for (let index = 0, openEndMs = getEndMs(baseMs); openEndMs <= lastEndMs; index++) {
    const { 2: ad, 4: eventType, 5: timeMs } = createAdEvent(index, rate);
    latestMs[index % 2] = Math.max(latestMs[index % 2]!, timeMs);
    for (; openEndMs + lagMs <= Math.min(latestMs[0], latestMs[1]); openEndMs += lengthMs)
      closingEvents.set(openEndMs, index);
    if (eventType !== "view" || timeMs >= lastEndMs) continue;
    const endMs = getEndMs(timeMs);
    const campaign = campaignOfAd.get(ad)!;
    const counts = windows.get(endMs) ?? new Map<string, number>();
    windows.set(endMs, counts.set(campaign, (counts.get(campaign) ?? 0) + 1));
  }
  const rows = [...windows].flatMap(([endMs, counts]) =>
    [...counts].map(([campaign, count]) => [`views:${JSON.stringify([campaign, endMs])}`, count] as const),
  );
  return { rows: new Map(rows), closingEvents };
}
