/** Recognizes the times that programs write into keys and columns. This code is pure. */

const date = /^(\d{4})[-/](\d\d?)(?:[-/](\d\d?)(?:[ T_-](\d\d?)(?:[:-](\d\d)(?:[:-](\d\d(?:\.\d+)?))?)?Z?)?)?$/;
const compactDate = /^(20\d\d)(\d\d)(\d\d)[ _]?(\d\d)?(\d\d)?(\d\d)?$/;
const timeOfDay = /^\d\d?:\d\d(:\d\d)?$/;
/** Seconds or milliseconds since 1970, from 2001 to 2033. */
const epoch = /^1\d{9}(\d{3})?$/;

/** Returns milliseconds, as if the text were in UTC. Null means that it is no time. */
export function parseTime(text: string): number | null {
  if (epoch.test(text)) return Number(text.padEnd(13, "0"));
  const match = date.exec(timeOfDay.test(text) ? `1970-01-01 ${text}` : text) ?? compactDate.exec(text);
  if (match === null) return null;
  const parts = match.slice(1).filter((part) => part !== undefined);
  const [year = 0, month = 1, day = 1, hour = 0, minute = 0, second = 0] = parts.map(Number);
  if (month < 1 || month > 12 || day < 1 || day > 31 || hour > 24 || minute > 59 || second > 60) return null;
  return Date.UTC(year, month - 1, day, hour, minute) + second * 1000;
}

/** A count since 1970 becomes a date in UTC. Other texts stay. */
export function formatTime(text: string): string {
  return epoch.test(text) ? `${new Date(parseTime(text) ?? 0).toISOString().slice(0, 19)}Z` : text;
}

/** Splits a key such as `Wuhan:2026-11-11` or `20261111_Wuhan` at its time. Other keys have one part. */
export function splitAtTime(key: string): string[] {
  if (parseTime(key) !== null) return [key];
  const splits = [...key.matchAll(/[:_|,#@ ]/g)].map(({ index }) => [key.slice(0, index), key.slice(index + 1)]);
  const hasTime = (at: number) => (parts: string[]) => parseTime(parts[at] ?? "") !== null;
  return splits.find(hasTime(1)) ?? splits.findLast(hasTime(0)) ?? [key];
}
