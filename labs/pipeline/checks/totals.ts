/** Compares the totals in Redis with the orders in Kafka. This code is pure. */
import type { Observation } from "storm-lab/lab";

/** The number of cups ordered in each city. */
export type Totals = ReadonlyMap<string, number>;

export interface Stored {
  readonly totals: Totals;
  /** True means that Redis also has the last batch's id and the values before it, so a replay can be undone. */
  readonly isOpaque: boolean;
}

/** Sums the orders, skipping malformed lines as the student's programs do. */
export function sumOrders(lines: readonly string[]): Totals {
  const totals = new Map<string, number>();
  for (const line of lines) {
    const [, city, cups] = /^([A-Za-z]+),(\d{1,6})$/.exec(line) ?? [];
    if (city !== undefined) totals.set(city, (totals.get(city) ?? 0) + Number(cups));
  }
  return totals;
}

/** Returns the first city whose total is not the right one. Null means that all are right. */
export function describeDifference(found: Totals, right: Totals, place: Observation): Observation | null {
  const [city, cups] = [...right].find(([name, total]) => found.get(name) !== total) ?? [];
  if (city === undefined) return null;
  return {
    reason: found.has(city) ? "wrong-total" : "missing-total",
    en: `${city} ordered ${cups} cups, but ${place.en} has ${found.get(city) ?? "none"}`,
    zh: `${city} 订了 ${cups} 杯，${place.zh}${found.has(city) ? `是 ${found.get(city)}` : "没有它"}`,
  };
}

/**
 * Detects totals that lack exactly the first N orders, and returns N. Otherwise returns null, as while counting is in
 * progress. All cities must match, because partial totals may match in a few cities by chance.
 */
export function countForgotten(found: Totals, lines: readonly string[]): number | null {
  const later = new Map<string, number>();
  for (let first = lines.length - 1; first > 0; first--) {
    for (const [city, cups] of sumOrders(lines.slice(first, first + 1))) later.set(city, (later.get(city) ?? 0) + cups);
    if (later.size > 0 && later.size === found.size && [...later].every(([city, cups]) => found.get(city) === cups))
      return first;
  }
  return null;
}

/**
 * A value of storm-redis is a number, `[txid, total]` in a transactional state,
 * or `[txid, total, previous]` in an opaque one.
 */
export function parseHash(fields: Readonly<Record<string, string>>): Stored {
  const values = Object.entries(fields).map(([city, text]) => ({ city, parts: text.replace(/[[\]]/g, "").split(",") }));
  return {
    totals: new Map(values.map(({ city, parts }) => [city, Number(parts[1] ?? parts[0])])),
    isOpaque: values.length > 0 && values.every(({ parts }) => parts.length === 3),
  };
}

/**
 * Parses a TypeScript state: keys such as `exact-1:["Wuhan"]`, and batch records. A state with batch records is opaque,
 * because Trident rejects a transactional state downstream of the Kafka spout.
 */
export function parseState(key: string, texts: ReadonlyMap<string, string>): Stored {
  const totals = new Map<string, number>();
  for (const [name, text] of texts) {
    const city = /^:\["(\w+)"\]$/.exec(name.slice(key.length))?.[1];
    if (city !== undefined) totals.set(city, Number(text));
  }
  return { totals, isOpaque: [...texts.keys()].some((name) => name.startsWith(`${key}/transaction/`)) };
}
