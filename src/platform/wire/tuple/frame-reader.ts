/** Hands the tuples of a frame to a sink, with one call for each. */
import { tupleFrameError } from "./errors.ts";
import { headerBytes, readHeader } from "./frame.ts";
import { type AddressedTuple, type MoreAnchors, minRowBytes, rowFlags } from "./row.ts";
import { ValueReader } from "./value-reader.ts";

export interface TupleSink {
  /** An error thrown here ends the reading and reaches the caller. */
  onTuple(tuple: AddressedTuple): void;
}

const knownFlags = rowFlags.tracked | rowFlags.more | rowFlags.route;

/** Decodes frames. Each receiver needs its own reader, which caches strings. `read` is not reentrant. */
export class FrameReader {
  readonly #in = new ValueReader();

  /**
   * Throws `SL-TUPLE-FRAME` when the bytes are not a valid tuple frame. The tuples before the fault have been delivered
   * by then.
   */
  read(frame: Uint8Array, sink: TupleSink): void {
    const header = readHeader(frame);
    if (header.kind !== "tuples") throw tupleFrameError(`it is a ${header.kind} frame where tuples were expected`);
    const source = this.#in;
    source.open(frame, headerBytes);
    if (header.count > (source.end - headerBytes) / minRowBytes) {
      throw tupleFrameError(`it has ${frame.length} bytes, too few for ${header.count} tuples`);
    }
    this.#readRows(header.count, sink);
    if (source.position !== source.end) throw tupleFrameError(`it has extra bytes after its ${header.count} tuples`);
    source.close();
  }

  #readRows(count: number, sink: TupleSink): void {
    const source = this.#in;
    const { bytes, view } = source;
    let sourceTask = 0;
    let stream = 0;
    let valueCount = -1;
    for (let left = count; left > 0; left--) {
      const row = source.take(minRowBytes);
      const flags = bytes[row]!;
      if (flags > knownFlags) throw tupleFrameError(`a tuple in it has the unknown flags ${flags}`);
      if ((flags & rowFlags.route) !== 0) {
        const route = source.take(8);
        sourceTask = view.getInt32(route, true);
        stream = view.getUint16(route + 4, true);
        valueCount = view.getUint16(route + 6, true);
      }
      if (valueCount < 0) throw tupleFrameError("its first tuple has no source task");
      let rootHi = 0;
      let rootLo = 0;
      let edgeHi = 0;
      let edgeLo = 0;
      if ((flags & rowFlags.tracked) !== 0) {
        const ids = source.take(16);
        rootHi = view.getInt32(ids, true);
        rootLo = view.getInt32(ids + 4, true);
        edgeHi = view.getInt32(ids + 8, true);
        edgeLo = view.getInt32(ids + 12, true);
      }
      const more = (flags & rowFlags.more) === 0 ? null : this.#readMoreAnchors();
      if (valueCount > source.end - source.position) throw tupleFrameError(`it ends early, at byte ${source.end}`);
      const values = new Array<unknown>(valueCount);
      for (let i = 0; i < valueCount; i++) values[i] = source.read(0);
      const targetTask = view.getInt32(row + 1, true);
      sink.onTuple({ targetTask, sourceTask, stream, rootHi, rootLo, edgeHi, edgeLo, more, values });
    }
  }

  #readMoreAnchors(): MoreAnchors {
    const source = this.#in;
    const numbers = 4 * source.view.getUint32(source.take(4), true);
    const start = source.take(4 * numbers);
    const more: number[] = [];
    for (let i = 0; i < numbers; i++) more.push(source.view.getInt32(start + 4 * i, true));
    return more;
  }
}
