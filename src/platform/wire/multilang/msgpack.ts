/** pystorm's other serializer: MessagePack, with nothing between the messages. Only this file imports msgpackr. */
import { Packr } from "msgpackr/pack";
import { Unpackr } from "msgpackr/unpack";
import { getErrorMessage } from "../../base/index.ts";
import { type Codec, MalformedMessageError, type MessageReader, type MessageWriter, messageBytesMax } from "./codec.ts";

/** Writes plain maps with string keys, without msgpackr's extensions. */
const packr = new Packr({ useRecords: false, variableMapSize: true });
const unpackr = new Unpackr({ useRecords: false, int64AsType: "auto" });

export const msgpackCodec: Codec = {
  createReader: () => new MsgpackReader(),
  createWriter: () => new MsgpackWriter(),
};

class MsgpackWriter implements MessageWriter {
  size = 0;
  #parts: Uint8Array[] = [];

  write(message: unknown): void {
    const bytes = packr.pack(message);
    this.#parts.push(bytes);
    this.size += bytes.length;
  }

  take(): Uint8Array {
    const parts = this.#parts;
    this.#parts = [];
    this.size = 0;
    return parts.length === 1 ? (parts[0] as Uint8Array) : Buffer.concat(parts);
  }
}

class MsgpackReader implements MessageReader {
  #bytes: Uint8Array = new Uint8Array();
  #messages: unknown[] = [];
  #next = 0;

  get rest(): string {
    return Buffer.from(this.#bytes).toString("latin1");
  }

  push(bytes: Uint8Array): void {
    const all = this.#bytes.length === 0 ? bytes : Buffer.concat([this.#bytes, bytes]);
    if (all.length > messageBytesMax)
      throw new MalformedMessageError(this.rest, `${all.length} bytes that are not a complete message`);
    try {
      this.#add(unpackr.unpackMultiple(all) as unknown[]);
      this.#bytes = new Uint8Array();
    } catch (error) {
      const cut = error as {
        readonly incomplete?: boolean;
        readonly lastPosition?: number;
        readonly values?: unknown[];
      };
      if (cut.incomplete !== true)
        throw new MalformedMessageError(Buffer.from(all).toString("latin1"), getErrorMessage(error));
      this.#add(cut.values ?? []);
      // A copy, so that the rest of the pipe's buffer can be freed.
      this.#bytes = all.slice(cut.lastPosition ?? 0);
    }
  }

  next(): unknown {
    const message = this.#messages[this.#next++];
    // Stray printed text would otherwise be decoded as a series of small integers.
    if (message !== undefined && typeof message !== "object")
      throw new MalformedMessageError(String(message), "it is not a map");
    return message;
  }

  #add(messages: unknown[]): void {
    this.#messages = [...this.#messages.slice(this.#next), ...messages];
    this.#next = 0;
  }
}
