/**
 * Serializes tuples between workers, as Kryo does in Storm. Workers exchange frames, which contain either tuples or a
 * back-pressure status.
 */
export { type FrameHeader, type FrameIdentity, type FrameKind, readHeader, stampFrame } from "./frame.ts";
export { FrameReader, type TupleSink } from "./frame-reader.ts";
export { FrameWriter } from "./frame-writer.ts";
export type { AddressedTuple } from "./row.ts";
export { encodeHelloFrame, encodePressureFrame, readPressure } from "./status-frame.ts";
export { ValueTextCodec } from "./value-text.ts";
