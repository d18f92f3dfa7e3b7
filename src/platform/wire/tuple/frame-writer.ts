/**
 * Collects tuples for one receiver into a frame. A tuple's row has a byte of flags, the target task, whatever differs
 * from the row before (source task, stream, number of values), the ids of a tracked tuple, and the values.
 */
import { assert } from "../../base/index.ts";
import { type FrameIdentity, headerBytes, maxTupleBytes, writeHeader } from "./frame.ts";
import { type AddressedTuple, type MoreAnchors, maxRowBytes, rowFlags } from "./row.ts";
import { explainRefusal, UnsupportedValue } from "./unsupported-value.ts";
import { ValueWriter } from "./value-writer.ts";

/** Smaller frames are copied out of the writer's buffer; a larger frame takes ownership of the buffer. */
const copyLimitBytes = 128 * 1024;
const firstCapacityBytes = 4 * 1024;
const maxCount = 0xffff;

export class FrameWriter {
  readonly #identity: FrameIdentity;
  readonly #out: ValueWriter;
  #count = 0;
  #sourceTask = 0;
  #stream = 0;
  #valueCount = -1;

  constructor(identity: FrameIdentity) {
    this.#identity = identity;
    this.#out = new ValueWriter(firstCapacityBytes, headerBytes);
  }

  /** The number of tuples since the last `finish`. */
  get count(): number {
    return this.#count;
  }

  /** The size of the frame that `finish` would return now. An empty one is just its header. */
  get approximateBytes(): number {
    return this.#out.position;
  }

  /** Throws `SL-TUPLE-VALUE` when a value cannot be serialized; the frame is then unchanged. */
  append(tuple: AddressedTuple): void {
    const { sourceTask, stream, rootHi, rootLo, edgeHi, edgeLo, more, values } = tuple;
    const out = this.#out;
    const start = out.position;
    const valueCount = values.length;
    out.limit = start + maxTupleBytes;
    out.ensure(maxRowBytes);
    const view = out.view;
    let position = start + 5;
    let flags = 0;
    if (sourceTask !== this.#sourceTask || stream !== this.#stream || valueCount !== this.#valueCount) {
      assert(stream >= 0 && stream <= maxCount, "a stream's index fits in 16 bits");
      flags = rowFlags.route;
      view.setInt32(position, sourceTask, true);
      view.setUint16(position + 4, stream, true);
      view.setUint16(position + 6, valueCount, true);
      position += 8;
    }
    if ((rootHi | rootLo | edgeHi | edgeLo) !== 0) {
      flags |= rowFlags.tracked;
      view.setInt32(position, rootHi, true);
      view.setInt32(position + 4, rootLo, true);
      view.setInt32(position + 8, edgeHi, true);
      view.setInt32(position + 12, edgeLo, true);
      position += 16;
    }
    if (more !== null) flags |= rowFlags.more;
    view.setUint8(start, flags);
    view.setInt32(start + 1, tuple.targetTask, true);
    out.position = position;
    try {
      if (more !== null) this.#writeMore(more);
      if (valueCount > maxCount) throw new UnsupportedValue(`${valueCount} values, more than ${maxCount}`);
      for (let i = 0; i < valueCount; i++) out.write(values[i], 0);
    } catch (thrown) {
      out.position = start;
      out.forgetStrings();
      throw thrown instanceof UnsupportedValue ? explainRefusal(values, thrown) : thrown;
    }
    this.#sourceTask = sourceTask;
    this.#stream = stream;
    this.#valueCount = valueCount;
    this.#count++;
  }

  /** Returns the frame, which the caller then owns (`stampFrame` numbers it), and starts the next one. */
  finish(): Uint8Array {
    const out = this.#out;
    const size = out.position;
    writeHeader(out.view, "tuples", this.#identity, this.#count);
    this.#count = 0;
    this.#valueCount = -1;
    out.forgetStrings();
    if (size > copyLimitBytes) {
      const complete = out.bytes.subarray(0, size);
      out.restart(firstCapacityBytes, headerBytes);
      return complete;
    }
    const frame = Buffer.allocUnsafe(size);
    out.bytes.copy(frame, 0, 0, size);
    // Shrink the buffer, which a rejected oversized tuple may have enlarged.
    if (out.bytes.length > 2 * copyLimitBytes) out.restart(firstCapacityBytes, headerBytes);
    out.position = headerBytes;
    return frame;
  }

  #writeMore(more: MoreAnchors): void {
    const out = this.#out;
    assert(more.length % 4 === 0, "further anchors come in fours");
    out.ensure(4 + 4 * more.length);
    out.view.setUint32(out.position, more.length / 4, true);
    out.position += 4;
    for (let i = 0; i < more.length; i++, out.position += 4) out.view.setInt32(out.position, more[i] ?? 0, true);
  }
}
