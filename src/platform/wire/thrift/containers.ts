/** Lists, sets and maps. They keep their order, so writing what was read gives the same bytes. */
import type { ThriftReader } from "./reader.ts";
import type { Type } from "./types.ts";
import { wireType } from "./wire-types.ts";
import type { ThriftWriter } from "./writer.ts";

export function list<T>(element: Type<T>): Type<readonly T[]> {
  return {
    wireType: wireType.list,
    read: (reader) => readElements(reader, element),
    write: (writer, value) => {
      if (!Array.isArray(value)) throw writer.valueError(value, "an array");
      writeCount(writer, element.wireType, value.length);
      for (let index = 0; index < value.length; index++) element.write(writer, value[index]);
    },
  };
}

export function set<T extends string | number>(element: Type<T>): Type<ReadonlySet<T>> {
  return {
    wireType: wireType.set,
    read: (reader) => new Set(readElements(reader, element)),
    write: (writer, value) => {
      if (!(value instanceof Set)) throw writer.valueError(value, "a Set");
      writeCount(writer, element.wireType, value.size);
      for (const item of value) element.write(writer, item);
    },
  };
}

/** When two entries have the same key, the later entry wins, as in Java. */
export function map<K extends string | number, V>(key: Type<K>, value: Type<V>): Type<ReadonlyMap<K, V>> {
  return {
    wireType: wireType.map,
    read: (reader) => new Map(readEntries(reader, key, value)),
    write: (writer, entries) => {
      if (!(entries instanceof Map)) throw writer.valueError(entries, "a Map");
      writeEntries(writer, key, value, entries, entries.size);
    },
  };
}

/** A map whose keys are objects, as a list of pairs. Duplicate keys are not detected. */
export function pairs<K, V>(key: Type<K>, value: Type<V>): Type<readonly (readonly [K, V])[]> {
  return {
    wireType: wireType.map,
    read: (reader) => readEntries(reader, key, value),
    write: (writer, entries) => {
      if (!Array.isArray(entries)) throw writer.valueError(entries, "an array of pairs");
      writeEntries(writer, key, value, entries, entries.length);
    },
  };
}

function readEntries<K, V>(reader: ThriftReader, key: Type<K>, value: Type<V>): (readonly [K, V])[] {
  const entries: (readonly [K, V])[] = [];
  for (let left = reader.mapCount(key.wireType, value.wireType); left > 0; left--) {
    const name = requireValue(reader, key.read(reader));
    entries.push([name, requireValue(reader, value.read(reader))]);
  }
  return entries;
}

function writeEntries<K, V>(
  writer: ThriftWriter,
  key: Type<K>,
  value: Type<V>,
  entries: Iterable<readonly [K, V]>,
  count: number,
): void {
  writer.byte(key.wireType);
  writer.byte(value.wireType);
  writer.i32(count);
  for (const [name, item] of entries) {
    key.write(writer, name);
    value.write(writer, item);
  }
}

function readElements<T>(reader: ThriftReader, element: Type<T>): T[] {
  const count = reader.count(element.wireType);
  const items: T[] = [];
  for (let index = 0; index < count; index++) items.push(requireValue(reader, element.read(reader)));
  return items;
}

/** Throws for an unknown enumeration value. A struct treats it as an absent field, but a container cannot. */
function requireValue<T>(reader: ThriftReader, value: T | undefined): T {
  if (value === undefined) throw reader.bytesError("an enumeration's number that has no name");
  return value;
}

function writeCount(writer: ThriftWriter, type: number, count: number): void {
  writer.byte(type);
  writer.i32(count);
}
