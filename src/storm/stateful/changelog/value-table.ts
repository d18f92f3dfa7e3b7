/**
 * The committed values of a state, and the changes of one transaction. Both are indexed by key number. This code is
 * pure.
 */
import type { MapKey } from "../../topology/index.ts";
import { KeyTable } from "./key-table.ts";

/** A table tolerates at least this many deleted keys before it is compacted. */
const removedKeysMin = 1024;

export class ValueTable<V> {
  /** The number of keys that have a value. */
  size = 0;
  keys: KeyTable;
  #values: (V | undefined)[] = [];

  /** `seed`: see `KeyTable`. */
  constructor(seed: number) {
    this.keys = new KeyTable(seed);
  }

  /** Returns the value of the key with this number. */
  at(number: number): V | undefined {
    return number < this.#values.length ? this.#values[number] : undefined;
  }

  get(key: MapKey): V | undefined {
    const number = this.keys.find(key);
    return number < 0 ? undefined : this.at(number);
  }

  /** Undefined removes the value. The key keeps its number until `compact`. */
  set(number: number, value: V | undefined): void {
    const values = this.#values;
    while (values.length <= number) values.push(undefined);
    if (values[number] === undefined) this.size++;
    if (value === undefined) this.size--;
    values[number] = value;
  }

  apply({ size, numbers, values }: Changes<V>): void {
    for (let i = 0; i < size; i++) this.set(numbers[i] as number, values[i]);
  }

  /** Visits each value with the number of its key. */
  forEach(visit: (value: V, number: number) => void): void {
    const values = this.#values;
    for (let number = 0; number < values.length; number++) {
      const value = values[number];
      if (value !== undefined) visit(value, number);
    }
  }

  clear(): void {
    this.keys.clear();
    this.#values = [];
    this.size = 0;
  }

  /** Drops the deleted keys if they are the majority. Returns true if it did, which renumbers all keys. */
  compact(): boolean {
    const removed = this.keys.size - this.size;
    if (removed <= removedKeysMin || removed <= this.size) return false;
    const keys = new KeyTable(this.keys.seed);
    const values: V[] = [];
    this.forEach((value, number) => {
      keys.add(this.keys.getKey(number));
      values.push(value);
    });
    this.keys = keys;
    this.#values = values;
    return true;
  }
}

/** The changed values of one transaction, by key number. The lists are reused, so they may be longer than `size`. */
export class Changes<V> {
  size = 0;
  readonly numbers: number[] = [];
  /** Undefined removes a key. */
  readonly values: (V | undefined)[] = [];
  /**
   * The list index for each key number. An entry is valid only if `numbers` points back to it, so it needs no clearing.
   */
  #indexes = new Int32Array(1024);

  /** Returns the index of a key in the lists, or −1. */
  indexOf(number: number): number {
    if (number >= this.#indexes.length) return -1;
    const index = this.#indexes[number] as number;
    return index < this.size && this.numbers[index] === number ? index : -1;
  }

  /** Returns the index of the key in the lists. */
  set(number: number, value: V | undefined): number {
    let index = this.indexOf(number);
    if (index < 0) {
      if (number >= this.#indexes.length) this.#grow(number);
      index = this.size++;
      this.#indexes[number] = index;
      this.numbers[index] = number;
    }
    this.values[index] = value;
    return index;
  }

  clear(): void {
    this.size = 0;
  }

  #grow(number: number): void {
    const indexes = new Int32Array(2 * number);
    indexes.set(this.#indexes);
    this.#indexes = indexes;
  }
}
