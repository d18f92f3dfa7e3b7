/**
 * Encodes and decodes a changelog record: the packed keys in Base64, then their values as a tagged JSON list. Trailing
 * keys without a value are deletions. This code is pure.
 */
import { readTaggedJson } from "../../../platform/base/index.ts";
import { serializeValue } from "../state-serializer.ts";
import type { KeyTable } from "./key-table.ts";

/** The maximum number of keys per record. A record whose text is too long is split in half, unless it has one key. */
const keysMax = 16_384;
const charactersMax = 4 * 1024 * 1024;

/** Keys by their numbers, and their values. The lists may be longer than `size`. Undefined removes a key. */
export interface Entries<V> {
  readonly size: number;
  readonly numbers: readonly number[];
  readonly values: readonly (V | undefined)[];
}

export interface ParsedRecord<V> {
  readonly packedKeys: Uint8Array;
  readonly values: readonly V[];
}

/** Encodes the entries as zero or more records. Class instances are written as `JSON.stringify` would write them. */
export function formatRecords<V>(keys: KeyTable, entries: Entries<V>): string[] {
  const records: string[] = [];
  const addRecords = (from: number, to: number): void => {
    const record = formatRecord(keys, entries, from, to);
    const middle = (from + to) >>> 1;
    if (record.length <= charactersMax || middle === from) records.push(record);
    else {
      addRecords(from, middle);
      addRecords(middle, to);
    }
  };
  for (let from = 0; from < entries.size; from += keysMax) addRecords(from, Math.min(entries.size, from + keysMax));
  return records;
}

function formatRecord<V>(keys: KeyTable, entries: Entries<V>, from: number, to: number): string {
  const values = entries.values.slice(from, to);
  if (!values.includes(undefined)) return joinRecord(keys.pack(entries.numbers, from, to), values);
  const numbers = entries.numbers.slice(from, to);
  const kept = numbers.filter((_, index) => values[index] !== undefined);
  const removed = numbers.filter((_, index) => values[index] === undefined);
  const packedKeys = keys.pack(kept.concat(removed), 0, numbers.length);
  return joinRecord(
    packedKeys,
    values.filter((value) => value !== undefined),
  );
}

function joinRecord(packedKeys: Uint8Array, values: readonly unknown[]): string {
  const base64 = Buffer.from(packedKeys.buffer, packedKeys.byteOffset, packedKeys.length).toString("base64");
  return base64 + serializeValue(values, (part) => part);
}

export function parseRecord<V>(text: string): ParsedRecord<V> {
  const middle = text.indexOf("[");
  // Copy to a plain Uint8Array, because V8 slows down the loops over packed keys if they also see Buffers.
  const packedKeys = new Uint8Array(Buffer.from(text.slice(0, middle), "base64"));
  return { packedKeys, values: readTaggedJson(text.slice(middle)) as V[] };
}
