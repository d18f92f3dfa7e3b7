/**
 * The contract for sending tuples between workers. Tuples for a peer arrive in order, and none is lost while both
 * workers run.
 *
 * - Each worker has one endpoint. Tuples sent to one peer arrive in the order of the calls.
 * - A peer may be connected before it exists, and may die and come back at the same or another address. Tuples in
 *   flight to it may then be lost (the receiver counts them as `onFramesLost`); tuples that were not sent yet wait.
 * - Each peer's queue is bounded. `onCongestion` pauses the producers above the high watermark, and resumes them below
 *   the low watermark.
 * - A receiver always reads, so two workers that send to each other never block each other.
 *   A worker whose executors are too slow calls `sendPressure` instead, and its peers hold back tuples for those tasks,
 *   as in Storm. The status is repeated while it holds, and a peer that stops receiving it requests it,
 *   so a lost status does no lasting harm.
 */
import type { StormLabError } from "../../platform/base/index.ts";
import type { AddressedTuple, TupleSink } from "../../platform/wire/tuple/index.ts";

export interface Transport {
  /** Rejects with `NetError` when the address to listen on is taken. */
  open(handlers: TransportHandlers): Promise<Endpoint>;
}

/** The callbacks of an endpoint. They must not throw, because that would crash the process. */
export interface TransportHandlers extends TupleSink {
  /** Called with the complete list of a peer's tasks under pressure, whenever it changes. */
  onPressure(peer: number, tasks: readonly number[]): void;
  /** Called when a peer's outbox exceeds its high watermark or drains to its low one, possibly from within `send`. */
  onCongestion(peer: number, congested: boolean): void;
  /** Called when a gap in a peer's sequence numbers shows that `frames` frames were lost. */
  onFramesLost(peer: number, frames: number): void;
  /** Called on the first message from a peer, and again after each restart, even if the peer is not connected. */
  onPeerUp(peer: number): void;
  /** Reports unreadable or foreign frames (the 1st, 2nd, 4th, 8th … time), or a link that cannot send. */
  onProblem(error: StormLabError): void;
}

export interface Endpoint {
  /** Where peers reach this endpoint. */
  readonly address: string;
  /**
   * Connects to a peer, whose number is the same in all workers. Connect to senders too, because statuses are sent back
   * to them. Connecting again is a no-op for the same address, and otherwise redirects the queued tuples.
   */
  connect(peer: number, address: string): void;
  /** Pings a connected peer. Its first response triggers `onPeerUp`. */
  greet(peer: number): void;
  /** Removes the peer, dropping its queued tuples and clearing its back-pressure. */
  disconnect(peer: number): void;
  /**
   * Adds a tuple to the peer's frame. The tuple's values must not change afterwards. Throws `SL-TUPLE-VALUE` when they
   * cannot be serialized, and fails an assertion when the peer is not connected. Ignored after `close`.
   */
  send(peer: number, tuple: AddressedTuple): void;
  /** Sends all partially filled frames. Call it at the end of an event loop turn. */
  flush(): void;
  /** Whether the producers for this peer should wait; false for an unknown peer. */
  isCongested(peer: number): boolean;
  /** Sends all peers the complete list of this worker's tasks that are under pressure. */
  sendPressure(tasks: readonly number[]): void;
  stats(): TransportStats;
  /** Stops receiving, waits up to `lingerMs` for queued frames to be sent, and drops the rest. Idempotent. */
  close(lingerMs: number): Promise<void>;
}

/** Counted since the endpoint was opened. */
export interface TransportStats {
  /** The tuples accepted by `send`, including those still queued. */
  readonly tuplesSent: number;
  /** The tuples delivered to the handlers. */
  readonly tuplesReceived: number;
  readonly framesSent: number;
  readonly framesReceived: number;
  readonly bytesSent: number;
  readonly bytesReceived: number;
  /** The frames that never arrived, detected by gaps in a sender's sequence numbers. */
  readonly framesLost: number;
  /** Frames that were refused: of an earlier connection, of another topology, or unreadable. */
  readonly framesRefused: number;
  /** The bytes currently queued in all outboxes. */
  readonly bytesWaiting: number;
}

/** The queue sizes, in bytes, at which the producers for a peer are paused and resumed. */
export interface WaterMarks {
  readonly highMarkBytes: number;
  readonly lowMarkBytes: number;
}

/**
 * Storm's `storm.messaging.netty.buffer.high.watermark` is 16 MiB for all buffers of a worker together. Here each peer
 * may have 2 MiB, which is some 40,000 small tuples. More does not raise the throughput, but it delays tuples.
 */
export const defaultMarks: WaterMarks = { highMarkBytes: 2 * 1024 * 1024, lowMarkBytes: 1024 * 1024 };
