/**
 * Describes a struct once: `struct("KillOptions", { wait_secs: optional(1, i32) })` reads and writes it,
 * and gives its TypeScript type. It reads like Java: unknown fields and fields of another type are skipped,
 * and a required field must be present. It writes like Java: in the order of the ids, without absent fields.
 */
import { ThriftReader } from "./reader.ts";
import type { Type } from "./types.ts";
import { wireType } from "./wire-types.ts";
import { ThriftWriter } from "./writer.ts";

export interface Field<T, P extends Presence = Presence> {
  readonly id: number;
  readonly type: Type<T>;
  readonly presence: P;
  /** Creates the default value of a `defaulted` field. */
  readonly initial?: () => T;
}

/** `defaulted`: an absent field gets its default when read, and is always written, as in Java. */
export type Presence = "required" | "optional" | "defaulted";

export type Fields = Readonly<Record<string, Field<unknown>>>;

type Value<F> = F extends Field<infer T> ? T : never;
type OptionalNames<F extends Fields> = {
  [N in keyof F]: F[N] extends Field<unknown, "optional"> ? N : never;
}[keyof F];

export type StructValue<F extends Fields> = {
  readonly [N in Exclude<keyof F, OptionalNames<F>>]: Value<F[N]>;
} & { readonly [N in OptionalNames<F>]?: Value<F[N]> | undefined } extends infer S
  ? { [N in keyof S]: S[N] }
  : never;

export function required<T>(id: number, type: Type<T>): Field<T, "required"> {
  return { id, type, presence: "required" };
}

export function optional<T>(id: number, type: Type<T>): Field<T, "optional"> {
  return { id, type, presence: "optional" };
}

export function defaulted<T>(id: number, type: Type<T>, initial: () => T): Field<T, "defaulted"> {
  return { id, type, presence: "defaulted", initial };
}

export function struct<const F extends Fields>(name: string, fields: F): StructType<StructValue<F>> {
  return new StructType(name, fields);
}

export interface NamedField extends Field<unknown> {
  readonly name: string;
}

export class StructType<V> implements Type<V> {
  readonly wireType = wireType.struct;
  readonly name: string;
  readonly #declared: Fields;
  /** Built on first use, because a command uses few of the structs that it loads. */
  #index: FieldIndex | undefined;

  constructor(name: string, fields: Fields) {
    this.name = name;
    this.#declared = fields;
  }

  /** The fields sorted by id, which is their order on the wire. */
  get fields(): readonly NamedField[] {
    return this.#getIndex().sorted;
  }

  /** Returns the struct's bytes. Throws `SL-THRIFT-VALUE`. */
  encode(value: V): Uint8Array<ArrayBuffer> {
    sharedWriter.truncate(0);
    this.write(sharedWriter, value);
    return sharedWriter.flush(keptWriterBytes);
  }

  /** Decodes bytes that contain exactly one such struct. Throws `SL-THRIFT-BYTES`. */
  decode(bytes: Uint8Array): V {
    const reader = new ThriftReader(bytes);
    const value = this.read(reader);
    if (reader.remaining > 0) throw reader.bytesError(`${reader.remaining} bytes after its end`);
    return value;
  }

  write(writer: ThriftWriter, value: V): void {
    const values = value as Readonly<Record<string, unknown>>;
    if (typeof values !== "object" || values === null) throw writer.valueError(value, `a ${this.name}`);
    const { fields, name } = this;
    for (let index = 0; index < fields.length; index++) {
      const field = fields[index]!;
      const item = values[field.name];
      writer.structName = name;
      writer.fieldName = field.name;
      if (item === undefined || item === null) {
        if (field.presence === "required") throw writer.valueError(item, "there, and it is required");
        continue;
      }
      writer.field(field.type.wireType, field.id);
      field.type.write(writer, item);
    }
    writer.stop();
  }

  read(reader: ThriftReader): V {
    const values: Record<string, unknown> = {};
    const { fields, name } = this;
    // Fields normally arrive in id order, so try the next field before doing a lookup.
    let next = 0;
    for (let type = reader.byte(); type !== wireType.stop; type = reader.byte()) {
      const id = reader.i16();
      while (next < fields.length && fields[next]!.id < id) next++;
      const expected = fields[next];
      const field = expected?.id === id ? expected : this.#getIndex().byId.get(id);
      reader.structName = name;
      reader.fieldName = field?.name ?? String(id);
      const found = field?.type.wireType === type ? field.type : field?.type.or;
      if (field === undefined || found?.wireType !== type) {
        reader.skip(type);
        continue;
      }
      const item = found.read(reader);
      if (item !== undefined) values[field.name] = item;
    }
    this.#complete(reader, values);
    return values as V;
  }

  #getIndex(): FieldIndex {
    this.#index ??= indexFields(this.#declared);
    return this.#index;
  }

  #complete(reader: ThriftReader, values: Record<string, unknown>): void {
    const { obliged } = this.#getIndex();
    for (let index = 0; index < obliged.length; index++) {
      const field = obliged[index]!;
      if (values[field.name] !== undefined) continue;
      if (field.presence === "required") {
        reader.structName = this.name;
        reader.fieldName = field.name;
        throw reader.bytesError("the required field is absent");
      }
      values[field.name] = field.initial?.();
    }
  }
}

interface FieldIndex {
  readonly sorted: readonly NamedField[];
  readonly byId: ReadonlyMap<number, NamedField>;
  readonly obliged: readonly NamedField[];
}

function indexFields(fields: Fields): FieldIndex {
  const sorted = Object.entries(fields)
    .map(([name, field]) => ({ name, ...field }))
    .sort((a, b) => a.id - b.id);
  const byId = new Map(sorted.map((field) => [field.id, field]));
  return { sorted, byId, obliged: sorted.filter(({ presence }) => presence !== "optional") };
}

/** Encoding never yields, so all callers can share one writer. */
const sharedWriter = new ThriftWriter();
/** A larger write buffer is freed after use. */
const keptWriterBytes = 64 * 1024;
