/**
 * Lets a tuple's values pass through Apache Storm's worker unchanged. That worker converts values to and from JSON, and
 * Kryo cannot serialize the lists and objects that its JSON parser creates. Any value that would not survive is
 * therefore sent as a string: a prefix, followed by the tuple codec's bytes in base64.
 */
import { maxTupleBytes } from "./frame.ts";
import { explainRefusal, UnsupportedValue } from "./unsupported-value.ts";
import { ValueReader } from "./value-reader.ts";
import { ValueWriter } from "./value-writer.ts";

const prefix = "$storm-lab:";
const firstCapacity = 1024;

export class ValueTextCodec {
  readonly #writer = new ValueWriter(firstCapacity, 0);
  readonly #reader = new ValueReader();

  /** Returns the same list if no value needs encoding. Throws SL-TUPLE-VALUE. */
  encode(values: readonly unknown[]): readonly unknown[] {
    if (values.every(isKeptByJava)) return values;
    try {
      return values.map((value) => (isKeptByJava(value) ? value : this.#write(value)));
    } catch (thrown) {
      throw thrown instanceof UnsupportedValue ? explainRefusal(values, thrown) : thrown;
    }
  }

  /** Throws SL-TUPLE-FRAME. */
  decode(values: readonly unknown[]): readonly unknown[] {
    if (!values.some(isEncoded)) return values;
    return values.map((value) => (isEncoded(value) ? this.#read(value) : value));
  }

  #write(value: unknown): string {
    const writer = this.#writer;
    writer.position = 0;
    writer.limit = maxTupleBytes;
    writer.forgetStrings();
    writer.write(value, 0);
    return prefix + writer.bytes.toString("base64", 0, writer.position);
  }

  #read(text: string): unknown {
    this.#reader.open(Buffer.from(text.slice(prefix.length), "base64"), 0);
    const value = this.#reader.read(0);
    this.#reader.close();
    return value;
  }
}

function isEncoded(value: unknown): value is string {
  return typeof value === "string" && value.startsWith(prefix);
}

function isKeptByJava(value: unknown): boolean {
  if (typeof value === "string") return !value.startsWith(prefix) && value.isWellFormed();
  if (typeof value === "number") return Number.isSafeInteger(value) && !Object.is(value, -0);
  return value === null || typeof value === "boolean";
}
