/**
 * Makes the events of the Yahoo Streaming Benchmark and of Nexmark, from their published descriptions.
 * An event is a pure function of its index. ../flink/window-events.java is the same in Java.
 */

export const baseMs = 1_699_999_200_000;
/** The bound on how far out of order events are: a timestamp is up to 199 ms behind its position in the stream. */
export const disorderMs = 200;
/** Both engines keep the watermark this far behind the latest event. */
export const lagMs = 250;
/** The spout tasks take turns after this many events. */
export const blockSize = 50;

export const personKind = 0;
export const auctionKind = 1;
export const bidKind = 2;

/**
 * The fields of a Nexmark event:
 * - `id`: the id of the person or auction. For a bid, the id of its auction.
 * - `person`: the seller or the bidder.
 * - `amount`: an auction's reserve price, or a bid's price.
 */
export const nexmarkFields = ["kind", "time", "id", "person", "amount", "category", "name", "city", "state"] as const;
export type NexmarkEvent = readonly [number, number, number, number, number, number, string, string, string];

export const adFields = ["user", "page", "ad", "adType", "eventType", "time", "ip"] as const;
export type AdEvent = readonly [string, string, string, string, string, number, string];

/** Events in a second of event time. */
export const nexmarkRate = 10_000;
export const adRate = 100_000;

const names = listTexts(99, (index) => `name${index}`);
const cities = listTexts(10, (index) => `city${index}`);
const states = ["AZ", "CA", "ID", "OR", "WA", "WY"];
const scales = [1, 10, 100, 1000, 10_000, 100_000];
const campaigns = listTexts(100, (index) => formatUuid(11, index));
const ads = listTexts(1000, (index) => formatUuid(12, index));
const users = listTexts(100, (index) => formatUuid(13, index));
const adTypes = ["banner", "modal", "sponsored-search", "mail", "mobile"];
const eventTypes = ["view", "click", "purchase"];

export const campaignOfAd: ReadonlyMap<string, string> = new Map(
  ads.map((ad, index) => [ad, campaigns[(index / 10) | 0]!]),
);

/**
 * Creates the event at `index`. Of every 50 events, 1 is a person, 3 are auctions and 46 are bids. The data is skewed:
 * most events refer to a popular person, and half of the bids to a popular auction.
 */
export function createNexmarkEvent(index: number): NexmarkEvent {
  const epoch = (index / 50) | 0;
  const offset = index - epoch * 50;
  const first = hash(index, 1);
  const second = hash(index, 2);
  const time = computeTime(index, nexmarkRate, first);
  if (offset === 0)
    return [
      personKind,
      time,
      1000 + epoch,
      0,
      0,
      0,
      names[second % 99]!,
      cities[(second >> 8) % 10]!,
      states[(second >> 16) % 6]!,
    ];
  const isHotPerson = ((first >> 12) & 3) !== 0;
  const hotPerson = 1000 + epoch - (epoch % 100) + (offset <= 3 ? 0 : 1);
  const person = isHotPerson
    ? hotPerson
    : 1000 + Math.max(0, epoch - 999) + (second % (Math.min(epoch + 1, 1000) + 10));
  const amount = (1000 + (hash(index, 4) % 9000)) * scales[hash(index, 5) % 6]!;
  if (offset <= 3)
    return [auctionKind, time, 999 + epoch * 3 + offset, person, amount, 10 + ((first >> 16) % 5), "", "", ""];
  const last = epoch * 3 + 2;
  const isHotAuction = ((first >> 14) & 1) !== 0;
  const auction = isHotAuction
    ? last - (last % 100)
    : Math.max(0, last - 100) + (hash(index, 3) % (Math.min(last, 100) + 11));
  return [bidKind, time, 1000 + auction, person, amount, 0, "", "", ""];
}

/** There are 100 campaigns of 10 ads. A third of the events are views. `rate`: events in a second. */
export function createAdEvent(index: number, rate = adRate): AdEvent {
  const first = hash(index, 1);
  const second = hash(index, 2);
  return [
    users[second % 100]!,
    users[(second >> 8) % 100]!,
    ads[hash(index, 3) % 1000]!,
    adTypes[(second >> 16) % 5]!,
    eventTypes[(first >> 12) % 3]!,
    computeTime(index, rate, first),
    "127.0.0.1",
  ];
}

/** Computes a row's checksum. Results are compared by row count and checksum sum, so order does not matter. */
export function computeChecksum(row: readonly unknown[]): number {
  let checksum = 17;
  for (const value of row) {
    let code = 0;
    if (typeof value !== "string") code = (value as number) | 0;
    else for (let at = 0; at < value.length; at++) code = (Math.imul(code, 31) + value.charCodeAt(at)) | 0;
    checksum = hash(checksum ^ code, 7);
  }
  return checksum >> 7;
}

export function isLocalState(state: string): boolean {
  return state === "OR" || state === "ID" || state === "CA";
}

/** [price, auction, bidder], or [count, auction]. */
export type Ranked = readonly [number, number, number?];

/** Returns the entry with the higher first value. Lower ids win a tie. */
export function chooseBetter(a: Ranked, b: Ranked): Ranked {
  if (a[0] !== b[0]) return a[0] > b[0] ? a : b;
  if (a[1] !== b[1]) return a[1] < b[1] ? a : b;
  return (a[2] ?? 0) <= (b[2] ?? 0) ? a : b;
}

function computeTime(index: number, rate: number, random: number): number {
  return baseMs + disorderMs + Math.floor((index * 1000) / rate) - (random % disorderMs);
}

function hash(value: number, salt: number): number {
  let x = (Math.imul(value, 0x9e3779b1) + Math.imul(salt, 0x7feb352d)) | 0;
  x = Math.imul(x ^ (x >>> 16), 0x85ebca6b);
  x = Math.imul(x ^ (x >>> 13), 0xc2b2ae35);
  return (x ^ (x >>> 16)) >>> 1;
}

function formatUuid(kind: number, index: number): string {
  return `${hash(index, kind).toString(16).padStart(8, "0")}-0000-4000-8000-${String(index).padStart(12, "0")}`;
}

/** JSON.parse gives flat strings, as the parser of a real source would. */
function listTexts(length: number, make: (index: number) => string): readonly string[] {
  return JSON.parse(JSON.stringify(Array.from({ length }, (_, index) => make(index)))) as string[];
}
