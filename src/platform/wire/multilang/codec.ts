/** A codec turns messages into bytes and back; Storm calls it a multilang serializer. */
import { truncateText } from "../../base/index.ts";

export interface MessageWriter {
  /** About how much waits for `take`. */
  readonly size: number;
  write(message: unknown): void;
  /** Returns everything written since the last call. */
  take(): Uint8Array;
}

export interface MessageReader {
  /** Takes bytes, cut anywhere. */
  push(bytes: Uint8Array): void;
  /** Returns the next complete message. Undefined means that there is none yet. Throws `MalformedMessageError`. */
  next(): unknown;
  /** The beginning of an incomplete message, for people. */
  readonly rest: string;
}

export interface Codec {
  createReader(): MessageReader;
  createWriter(): MessageWriter;
}

/** The bytes are no message; nothing after them can be read. */
export class MalformedMessageError extends Error {
  override readonly name = "MalformedMessageError";
  /** The beginning of what came. */
  readonly text: string;

  constructor(text: string, reason: string) {
    super(reason);
    this.text = truncateText(text, textMax);
  }
}

const textMax = 500;

/** A longer message is refused. Storm has no limit, so its worker runs out of memory. */
export const messageBytesMax = 64 * 1024 * 1024;
