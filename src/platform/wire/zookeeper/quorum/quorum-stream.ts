/**
 * Extracts records from a quorum connection. They have no length prefix, so a record is complete when it parses. After
 * a SNAP packet a whole snapshot follows, which has its own decoder.
 */
import { defaultMaxBufferBytes, JuteError, JuteReader, JuteUnderflow } from "../jute.ts";
import { type QuorumPacket, readQuorumPacket } from "./quorum-packet.ts";

const maxStringBytes = 1024;
const initialBytes = 4096;
/** Type, zxid and the length of the data. */
const headBytes = 16;
/** An emptied buffer that is larger than this is freed. */
const keptBytes = 0x4_0000;

export class QuorumStream {
  #bytes = Buffer.allocUnsafeSlow(initialBytes);
  #start = 0;
  #end = 0;
  readonly #maxFieldBytes: number;
  /** The maximum packet size, which allows for the data field and the authentication ids. */
  readonly #maxPacketBytes: number;

  /** `maxFieldBytes` limits a packet's data. ZooKeeper accepts twice jute.maxbuffer. */
  constructor(maxFieldBytes = 2 * defaultMaxBufferBytes) {
    this.#maxFieldBytes = maxFieldBytes;
    this.#maxPacketBytes = 2 * maxFieldBytes;
  }

  push(bytes: Uint8Array): void {
    this.#reserve(bytes.length);
    this.#bytes.set(bytes, this.#end);
    this.#end += bytes.length;
  }

  /** Returns the next packet, or null until it is complete. Throws `JuteError` if it is malformed. */
  next(): QuorumPacket | null {
    if (!this.#mayBeComplete()) return null;
    const reader = new JuteReader(this.#bytes.subarray(0, this.#end), this.#start, this.#maxFieldBytes);
    try {
      const packet = readQuorumPacket(reader);
      this.#consume(reader.offset);
      return packet;
    } catch (error) {
      if (!(error instanceof JuteUnderflow)) throw error;
      if (this.#end - this.#start > this.#maxPacketBytes) throw new JuteError("a quorum packet without an end");
      return null;
    }
  }

  /** Returns a string sent between two packets (the signature after a snapshot), or null until it is complete. */
  nextString(): string | null {
    const reader = new JuteReader(this.#bytes.subarray(0, this.#end), this.#start, maxStringBytes);
    try {
      const text = reader.string("signature");
      this.#consume(reader.offset);
      return text;
    } catch (error) {
      if (error instanceof JuteUnderflow) return null;
      throw error;
    }
  }

  /** Takes all unparsed bytes, for a decoder of another format. The caller must push back any bytes left over. */
  takeRest(): Buffer {
    const rest = Buffer.from(this.#bytes.subarray(this.#start, this.#end));
    this.#consume(this.#end);
    return rest;
  }

  #mayBeComplete(): boolean {
    const available = this.#end - this.#start;
    if (available < headBytes) return false;
    const dataBytes = this.#bytes.readInt32BE(this.#start + headBytes - 4);
    return available >= headBytes + Math.min(Math.max(dataBytes, 0), this.#maxPacketBytes);
  }

  #consume(offset: number): void {
    this.#start = offset;
    if (this.#start < this.#end) return;
    this.#start = 0;
    this.#end = 0;
    if (this.#bytes.length > keptBytes) this.#bytes = Buffer.allocUnsafeSlow(initialBytes);
  }

  #reserve(count: number): void {
    if (this.#end + count <= this.#bytes.length) return;
    const used = this.#end - this.#start;
    const target =
      used + count <= this.#bytes.length / 2
        ? this.#bytes
        : Buffer.allocUnsafeSlow(Math.max(this.#bytes.length * 2, used + count));
    this.#bytes.copy(target, 0, this.#start, this.#end);
    this.#bytes = target;
    this.#start = 0;
    this.#end = used;
  }
}
