/** Storm's standard serializer: JSON text, then a line `end`. */
import { StringDecoder } from "node:string_decoder";
import { getErrorMessage, readPythonJson, writePythonJson } from "../../base/index.ts";
import { type Codec, MalformedMessageError, type MessageReader, type MessageWriter, messageBytesMax } from "./codec.ts";

export const jsonCodec: Codec = {
  createReader: () => new JsonReader(),
  createWriter: () => new JsonWriter(),
};

const end = "\nend\n";

class JsonWriter implements MessageWriter {
  #text = "";

  get size(): number {
    return this.#text.length;
  }

  write(message: unknown): void {
    this.#text += writePythonJson(message) + end;
  }

  take(): Uint8Array {
    const text = this.#text;
    this.#text = "";
    return Buffer.from(text, "utf8");
  }
}

class JsonReader implements MessageReader {
  readonly #decoder = new StringDecoder("utf8");
  #text = "";
  /** The complete messages from the current input, as unparsed text. */
  #texts: readonly string[] = [];
  #messages: readonly unknown[] = [];
  #next = 0;

  get rest(): string {
    return this.#text;
  }

  push(bytes: Uint8Array): void {
    if (this.#text.length > messageBytesMax)
      throw new MalformedMessageError(this.#text, `${this.#text.length} characters without a line "end"`);
    const text = this.#decoder.write(bytes);
    // A long message arrives in many chunks, so search only the new chunk and its boundary with the previous one.
    const isComplete = text.includes(end) || (this.#text.slice(-end.length) + text.slice(0, end.length)).includes(end);
    this.#text += text;
    if (!isComplete) return;
    const texts = this.#text.split(end);
    this.#text = texts.pop() as string;
    this.#texts = this.#next === this.#texts.length ? texts : [...this.#texts.slice(this.#next), ...texts];
    this.#messages = parseBatch(this.#texts);
    this.#next = 0;
  }

  next(): unknown {
    if (this.#next === this.#texts.length) return undefined;
    const at = this.#next++;
    if (at < this.#messages.length) return this.#messages[at];
    const text = this.#texts[at] as string;
    try {
      return readPythonJson(text);
    } catch (error) {
      throw new MalformedMessageError(text, getErrorMessage(error));
    }
  }
}

/** Parses many small messages in one call, which is twice as fast. Returns none if they must be parsed separately. */
function parseBatch(texts: readonly string[]): readonly unknown[] {
  if (texts.length === 1) return [];
  try {
    const messages = readPythonJson(`[${texts.join(",")}]`) as readonly unknown[];
    return messages.length === texts.length ? messages : [];
  } catch {
    return [];
  }
}
