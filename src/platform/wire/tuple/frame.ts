/**
 * Every frame between workers begins with this header: little-endian, 28 bytes.
 *
 *     0 u16 magic   2 u8 version   3 u8 kind   4 u32 topology   8 u32 session
 *     12 u32 sender   16 u32 connection   20 u32 sequence   24 u32 count
 *
 * `topology` protects against a worker that still sends to a port which another topology now has. `session` and
 * `connection` show that a sender was restarted or has connected again. `sequence` shows which frames were lost.
 */
import { tupleFrameError } from "./errors.ts";

/** The content of a frame. */
export type FrameKind = "tuples" | "pressure" | "hello";

/** Identifies the sender. It stays the same while the endpoint is open. */
export interface FrameIdentity {
  /** A hash of the topology id, 32 bits, unsigned. */
  readonly topology: number;
  /** A random unsigned 32-bit number, chosen each time an endpoint is opened. */
  readonly session: number;
  /** The sending worker's number, agreed by all workers of the topology; 0 … 2³²−1. */
  readonly sender: number;
}

export interface FrameHeader extends FrameIdentity {
  readonly kind: FrameKind;
  /** How often the sender had connected to this receiver before, 32 bits. */
  readonly connection: number;
  /** The number of tuple frames sent earlier on this connection, modulo 2³². */
  readonly sequence: number;
  /** The number of tuples in the frame, or of tasks in a pressure frame. */
  readonly count: number;
}

/** The maximum encoded size of a tuple's values. This keeps every length field within its range. */
export const maxTupleBytes = 256 * 1024 * 1024;

export const headerBytes = 28;

/** The letters "SL", then the version of the layout. */
const magic = 0x4c53;
const version = 4;
/** A kind is encoded as its index plus 1. */
const kinds: readonly FrameKind[] = ["tuples", "pressure", "hello"];

const at = {
  magic: 0,
  version: 2,
  kind: 3,
  topology: 4,
  session: 8,
  sender: 12,
  connection: 16,
  sequence: 20,
  count: 24,
};

/** Writes the header without the numbers that `stampFrame` adds. */
export function writeHeader(view: DataView, kind: FrameKind, identity: FrameIdentity, count: number): void {
  view.setUint16(at.magic, magic, true);
  view.setUint8(at.version, version);
  view.setUint8(at.kind, kinds.indexOf(kind) + 1);
  view.setUint32(at.topology, identity.topology, true);
  view.setUint32(at.session, identity.session, true);
  view.setUint32(at.sender, identity.sender, true);
  view.setUint32(at.connection, 0, true);
  view.setUint32(at.sequence, 0, true);
  view.setUint32(at.count, count, true);
}

/**
 * Writes the connection and sequence numbers into a frame. This happens when the frame is sent, because the link may
 * reconnect while the frame is queued.
 */
export function stampFrame(frame: Uint8Array, connection: number, sequence: number): void {
  const view = new DataView(frame.buffer, frame.byteOffset, headerBytes);
  view.setUint32(at.connection, connection, true);
  view.setUint32(at.sequence, sequence, true);
}

/** Throws `SL-TUPLE-FRAME` when the bytes are not a frame of this version. */
export function readHeader(frame: Uint8Array): FrameHeader {
  if (frame.length < headerBytes) throw tupleFrameError(`it has ${frame.length} bytes, fewer than a header`);
  const view = new DataView(frame.buffer, frame.byteOffset, headerBytes);
  if (view.getUint16(at.magic, true) !== magic) throw tupleFrameError("it does not start with the magic number");
  const seen = view.getUint8(at.version);
  if (seen !== version) throw tupleFrameError(`its layout is version ${seen}, ours is ${version}`);
  const kind = kinds[view.getUint8(at.kind) - 1];
  if (kind === undefined) throw tupleFrameError(`its kind ${view.getUint8(at.kind)} is not known`);
  return {
    kind,
    topology: view.getUint32(at.topology, true),
    session: view.getUint32(at.session, true),
    sender: view.getUint32(at.sender, true),
    connection: view.getUint32(at.connection, true),
    sequence: view.getUint32(at.sequence, true),
    count: view.getUint32(at.count, true),
  };
}
