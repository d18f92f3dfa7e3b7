/** The tuple that a Trident operation receives. It contains only the operation's input fields. */
import type { Text } from "../platform/i18n/index.ts";
import { Fields, NamedValues, type Values } from "../storm/topology/index.ts";

/**
 * A tuple with an operation's input fields, in the order in which the operation lists them.
 *
 * @example
 * const tuple = new TridentTuple(["li", 42], new Fields("customer", "points"));
 * tuple.getNumberByField("points"); // 42
 */
export class TridentTuple extends NamedValues {
  /** The values of the operation's input fields, in their order. */
  declare readonly values: Values;
  // `declare` avoids initializing each field to undefined before the constructor assigns it.
  declare private readonly fields: Fields;

  /** Trident creates the tuples of a stream. Create one yourself only to call an operation in a test. */
  constructor(values: Values, fields: Fields) {
    super();
    this.values = values;
    this.fields = fields;
  }

  /** Returns the names of the operation's input fields. */
  getFields(): Fields {
    return this.fields;
  }

  protected describe(): Text {
    return { en: "a Trident tuple", zh: "一个 Trident tuple" };
  }
}

/** Selects some fields of a stream, in the order in which an operation wants them. */
export class Selection {
  readonly fields: Fields;
  readonly indexes: readonly number[];
  private readonly isIdentity: boolean;
  /** The index of the only selected field, which is the usual case; otherwise -1. */
  private readonly only: number;

  /** `given` contains all of `selected`. */
  constructor(given: readonly string[], selected: readonly string[]) {
    this.fields = new Fields(...selected);
    this.indexes = selected.map((name) => given.indexOf(name));
    this.isIdentity = selected.length === given.length && this.indexes.every((index, at) => index === at);
    this.only = this.indexes.length === 1 ? (this.indexes[0] as number) : -1;
  }

  select(values: Values): Values {
    if (this.isIdentity) return values;
    if (this.only >= 0) return [values[this.only]];
    const { indexes } = this;
    const selected = new Array<unknown>(indexes.length);
    for (let i = 0; i < indexes.length; i++) selected[i] = values[indexes[i] as number];
    return selected;
  }

  toTuple(values: Values): TridentTuple {
    return new TridentTuple(this.select(values), this.fields);
  }
}
