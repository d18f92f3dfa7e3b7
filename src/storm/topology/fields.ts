/** The names of a tuple's values, and the values themselves. */

/**
 * An ordered list of distinct field names. A plain list works just as well.
 *
 * @example
 * new Fields("word", "count").indexOf("count"); // 1
 */
export class Fields<F extends string = string> {
  /** The field names, in order. Storm: `toList`. */
  readonly names: readonly F[];

  /** Takes the names in the order of the tuple's values. */
  constructor(...names: readonly F[]) {
    this.names = names;
  }

  /** The number of fields. */
  get size(): number {
    return this.names.length;
  }

  /** Returns the name at an index, counted from 0, or undefined if there is none. */
  get(index: number): F | undefined {
    return this.names[index];
  }

  /**
   * Returns the index of a field, counted from 0, or −1 if there is no such field. Storm's `fieldIndex` throws instead.
   */
  indexOf(name: string): number {
    return (this.names as readonly string[]).indexOf(name);
  }

  /** Returns whether there is a field with this name. */
  contains(name: string): boolean {
    return this.indexOf(name) >= 0;
  }

  /** Returns the names in the form `[word, count]`. */
  toString(): string {
    return `[${this.names.join(", ")}]`;
  }
}

/** Field names, as a `Fields` object or a plain list. */
export type FieldList<F extends string = string> = Fields<F> | readonly F[];

/** Checks `names` instead of using `instanceof`, because a user's module may have its own copy of this package. */
export function toFieldNames(fields: FieldList): readonly string[] {
  return (fields as Fields | null | undefined)?.names ?? (fields as readonly string[]);
}

/**
 * The emitted values, one for each declared field. They must not change after the emit, because tasks of one worker
 * share them.
 */
export type Values = readonly unknown[];

interface ValuesConstructor {
  new (...values: Values): Values;
}

/**
 * The values of a tuple, as in Storm. It creates a plain array, so `["storm", 1]` is the same.
 *
 * @example
 * new Values("storm", 1);
 */
export const Values = createValues as unknown as ValuesConstructor;

/** Used as a constructor that returns a plain array, which is several times faster than an Array subclass. */
function createValues(...values: Values): Values {
  return values;
}
