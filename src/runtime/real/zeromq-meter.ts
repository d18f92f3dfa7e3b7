/**
 * Follows the framing of a ZeroMQ connection, and limits the total size of a multipart message. ZMQ_MAXMSGSIZE limits
 * only each part. This code is pure. Source: ZMTP 3.1 (rfc.zeromq.org/spec/37), "Framing".
 */

/** Receives the messages of a connection. Commands are skipped. */
export interface MessageSink {
  /** Called with each piece of a message's first part, as a view of the bytes that were taken. */
  onFirstPart(piece: Uint8Array): void;
  onMessageEnd(): void;
}

const greetingBytes = 64;
const signatureEnd = 9;
const versionAt = 10;
const versionMin = 3;
/** Bits of a frame's first byte. */
const more = 1;
const long = 2;
const command = 4;
/** ZeroMQ's memory overhead per message part: the size of `zmq_msg_t`. */
const partBytes = 64;

export class ZeromqMeter {
  readonly #maxBytes: number;
  readonly #sink: MessageSink | undefined;
  /** The size of the current incomplete message. */
  heldBytes = 0;
  /** The number of complete frames so far, including commands. */
  frames = 0;
  #greeted = 0;
  /** The first byte and the length of the current frame, as far as they have arrived. */
  #head = Buffer.alloc(9);
  #headBytes = 0;
  #bodyLeft = 0;
  /**
   * `heldBytes` at the start of the current frame. It is restored after a command frame, which is not part of a
   * message.
   */
  #heldBefore = 0;

  constructor(maxBytes: number, sink?: MessageSink) {
    this.#maxBytes = maxBytes;
    this.#sink = sink;
  }

  /** Consumes bytes. Returns null, or a description of the violation that completes a sentence starting with "it". */
  take(bytes: Uint8Array): string | null {
    let at = 0;
    for (; at < bytes.length && this.#greeted < greetingBytes; at++, this.#greeted++)
      if (!isGreeting(this.#greeted, bytes[at] ?? 0)) return "does not speak ZeroMQ's protocol, version 3";
    while (at < bytes.length) {
      if (this.#bodyLeft > 0) {
        const taken = Math.min(this.#bodyLeft, bytes.length - at);
        if (this.#heldBefore === 0 && ((this.#head[0] ?? 0) & command) === 0)
          this.#sink?.onFirstPart(bytes.subarray(at, at + taken));
        at += taken;
        this.#bodyLeft -= taken;
        this.heldBytes += taken;
      } else {
        this.#head[this.#headBytes++] = bytes[at++] ?? 0;
        const length = this.#readLength();
        if (length === null) continue;
        this.#heldBefore = this.heldBytes;
        this.heldBytes += partBytes;
        this.#bodyLeft = length;
        if (this.heldBytes + length > this.#maxBytes) return `sends a message of more than ${this.#maxBytes} bytes`;
      }
      if (this.#bodyLeft === 0) this.#endFrame();
    }
    return null;
  }

  /** Returns null if the frame's head is not complete yet. */
  #readLength(): number | null {
    const isLong = ((this.#head[0] ?? 0) & long) !== 0;
    if (this.#headBytes < (isLong ? 9 : 2)) return null;
    return isLong ? Number(this.#head.readBigUInt64BE(1)) : (this.#head[1] ?? 0);
  }

  #endFrame(): void {
    const flags = this.#head[0] ?? 0;
    this.#headBytes = 0;
    this.frames++;
    if ((flags & command) !== 0) this.heldBytes = this.#heldBefore;
    else if ((flags & more) === 0) {
      this.heldBytes = 0;
      this.#sink?.onMessageEnd();
    }
  }
}

function isGreeting(at: number, byte: number): boolean {
  if (at === 0) return byte === 0xff;
  if (at === signatureEnd) return (byte & 1) === 1;
  return at !== versionAt || byte >= versionMin;
}
