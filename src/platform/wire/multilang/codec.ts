/** A codec turns messages into bytes and back; Storm calls it a multilang serializer. */
import { truncateText } from "../../base/index.ts";

export interface MessageWriter {
  /** The approximate size of the buffered output. */
  readonly size: number;
  write(message: unknown): void;
  /** Returns everything written since the last call. */
  take(): Uint8Array;
}

export interface MessageReader {
  /** Appends input, which may be split at any byte. */
  push(bytes: Uint8Array): void;
  /** Returns the next complete message. Undefined means that there is none yet. Throws `MalformedMessageError`. */
  next(): unknown;
  /** The beginning of an incomplete message, for error messages. */
  readonly rest: string;
}

export interface Codec {
  createReader(): MessageReader;
  createWriter(): MessageWriter;
}

/** Thrown for invalid input, after which the stream cannot be read any further. */
export class MalformedMessageError extends Error {
  override readonly name = "MalformedMessageError";
  /** The beginning of the invalid input. */
  readonly text: string;

  constructor(text: string, reason: string) {
    super(reason);
    this.text = truncateText(text, textMax);
  }
}

const textMax = 500;

/** A longer message is refused. Storm has no limit, so its worker runs out of memory. */
export const messageBytesMax = 64 * 1024 * 1024;
