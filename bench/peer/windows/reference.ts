/** Computes the right result of a query by plain loops, without an engine or a watermark. */
import {
  auctionKind,
  bidKind,
  campaignOfAd,
  chooseBetter,
  computeChecksum,
  createAdEvent,
  createNexmarkEvent,
  isLocalState,
  type NexmarkEvent,
  personKind,
  type Ranked,
} from "./events.ts";
import type { Query, QueryName, QueryResult } from "./query.ts";

type Rows = Iterable<readonly unknown[]>;

const references: Readonly<Record<QueryName, (query: Query) => Rows>> = {
  yahoo: countViews,
  q3: joinLocalItems,
  q5: findHotItems,
  q7: findHighestBids,
  q8: joinNewSellers,
  q11: listSessions,
};

export function computeResult(query: Query): Pick<QueryResult, "rows" | "checksum"> {
  const result = { rows: 0, checksum: 0 };
  for (const row of references[query.name](query)) {
    result.rows++;
    result.checksum += computeChecksum(row);
  }
  return result;
}

function* countViews({ events, lengthMs }: Query): Rows {
  const windows = new Map<number, Map<unknown, number>>();
  for (let index = 0; index < events; index++) {
    const [, , ad, , type, time] = createAdEvent(index);
    if (type === "view") count(windows, findEndMs(time, lengthMs), campaignOfAd.get(ad));
  }
  for (const [endMs, counts] of windows) for (const [campaign, views] of counts) yield [campaign, endMs, views];
}

function* joinLocalItems(query: Query): Rows {
  for (const [[, , , , , , name, city, state], [, , auction, , , category]] of listSellers(query))
    if (category === 10 && isLocalState(state)) yield [name, city, state, auction];
}

function* joinNewSellers(query: Query): Rows {
  for (const [[, since, seller, , , , name], [, time, , , reserve]] of listSellers(query))
    if (findEndMs(since, query.lengthMs) === findEndMs(time, query.lengthMs)) yield [seller, name, reserve];
}

function* findHotItems(query: Query): Rows {
  const { lengthMs, slideMs } = query;
  const slices = new Map<number, Map<unknown, number>>();
  visit(query, bidKind, ([, time, auction]) => count(slices, findEndMs(time, slideMs), auction));
  const ends = [...slices.keys()].sort((a, b) => a - b);
  for (let endMs = ends[0]!; endMs < ends.at(-1)! + lengthMs; endMs += slideMs) {
    const counts = new Map<number, number>();
    for (let partMs = endMs; partMs > endMs - lengthMs; partMs -= slideMs)
      for (const [auction, bids] of slices.get(partMs) ?? [])
        counts.set(auction as number, (counts.get(auction as number) ?? 0) + bids);
    const ranked = [...counts].map(([auction, bids]): Ranked => [bids, auction]);
    if (ranked.length > 0) yield [endMs, ...ranked.reduce(chooseBetter)];
  }
}

function* findHighestBids(query: Query): Rows {
  const highest = new Map<number, Ranked>();
  visit(query, bidKind, ([, time, auction, bidder, price]) => {
    const endMs = findEndMs(time, query.lengthMs);
    const bid = [price, auction, bidder] as const;
    highest.set(endMs, chooseBetter(highest.get(endMs) ?? bid, bid));
  });
  for (const [endMs, bid] of highest) yield [endMs, ...bid];
}

function* listSessions(query: Query): Rows {
  const bidders = new Map<number, number[]>();
  visit(query, bidKind, ([, time, , bidder]) => {
    if (!bidders.has(bidder)) bidders.set(bidder, []);
    bidders.get(bidder)?.push(time);
  });
  for (const [bidder, unsorted] of bidders) {
    const times = Float64Array.from(unsorted).sort();
    for (let first = 0, next = 1; next <= times.length; next++) {
      if (next < times.length && times[next]! - times[next - 1]! <= query.lengthMs) continue;
      yield [bidder, times[first], times[next - 1]! + query.lengthMs, next - first];
      first = next;
    }
  }
}

/** Returns each auction whose seller exists, with that seller. */
function listSellers(query: Query): (readonly [person: NexmarkEvent, auction: NexmarkEvent])[] {
  const persons = new Map<number, NexmarkEvent>();
  const pairs: [NexmarkEvent, NexmarkEvent][] = [];
  visit(query, personKind, (person) => persons.set(person[2], person));
  visit(query, auctionKind, (auction) => {
    const seller = persons.get(auction[3]);
    if (seller !== undefined) pairs.push([seller, auction]);
  });
  return pairs;
}

function visit({ events }: Query, kind: number, onEvent: (event: NexmarkEvent) => unknown): void {
  for (let index = 0; index < events; index++) {
    const event = createNexmarkEvent(index);
    if (event[0] === kind) onEvent(event);
  }
}

function count(windows: Map<number, Map<unknown, number>>, endMs: number, key: unknown): void {
  const counts = windows.get(endMs) ?? new Map<unknown, number>();
  windows.set(endMs, counts.set(key, (counts.get(key) ?? 0) + 1));
}

function findEndMs(timeMs: number, lengthMs: number): number {
  return timeMs - (timeMs % lengthMs) + lengthMs;
}
