/**
 * The contract for sending tuples between workers.
 * Tuples for a peer arrive in order, and none is lost while both workers run.
 *
 * - Each worker has one endpoint. What it sends to one peer arrives in the order of the calls.
 * - A peer may be connected before it exists, and may die and come back at the same or another address. Tuples under
 *   way to it may then be lost (the receiver counts them as `onFramesLost`); tuples that were not sent yet wait.
 * - What waits for a peer is bounded. Above the high mark `onCongestion` stops the producers, below the low mark
 *   it lets them go on.
 * - A receiver always reads, so two workers that send to each other never block each other.
 *   A worker whose executors are too slow calls `sendPressure` instead, and its peers hold back tuples for those tasks,
 *   as in Storm. The status is repeated while it holds, and a peer that has not heard it for a while asks.
 *   So a lost status does no lasting harm.
 */
import type { StormLabError } from "../../platform/base/index.ts";
import type { AddressedTuple, TupleSink } from "../../platform/wire/tuple/index.ts";

export interface Transport {
  /** Rejects with `NetError` when the address to listen on is taken. */
  open(handlers: TransportHandlers): Promise<Endpoint>;
}

/** The endpoint calls these. None may throw: an error ends the process. */
export interface TransportHandlers extends TupleSink {
  /** These tasks of the peer are under pressure now, and no others; on change only. */
  onPressure(peer: number, tasks: readonly number[]): void;
  /** The outbox of the peer has passed its high mark, or has come back to its low mark. May come from within `send`. */
  onCongestion(peer: number, congested: boolean): void;
  /** So many frames that the peer has sent did not arrive, although later ones did. */
  onFramesLost(peer: number, frames: number): void;
  /**
   * The peer's process is there: something of it has come for the first time.
   * Again after each of its restarts; also for a worker of the topology that is not connected.
   */
  onPeerUp(peer: number): void;
  /** Reports unreadable or foreign frames (the 1st, 2nd, 4th, 8th … time), or a link that cannot send. */
  onProblem(error: StormLabError): void;
}

export interface Endpoint {
  /** Where peers reach this endpoint. */
  readonly address: string;
  /**
   * Peers are numbered the same way by all workers of the topology.
   * A worker connects to every worker that it sends tuples to or receives tuples from: statuses go back the same way.
   * At the same address again: nothing happens; at another: what waits goes there.
   */
  connect(peer: number, address: string): void;
  /** Asks a connected peer for a sign of life, which `onPeerUp` tells if it is the first. */
  greet(peer: number): void;
  /** Forgets the peer: what waits for it is dropped, and its pressure is over. */
  disconnect(peer: number): void;
  /**
   * Adds a tuple to the peer's frame. The tuple's values must not change afterwards. Throws `SL-TUPLE-VALUE` when they
   * cannot travel, and fails an assertion when the peer is not connected. Ignored after `close`.
   */
  send(peer: number, tuple: AddressedTuple): void;
  /** Lets every started frame go. Call it at the end of a turn of the event loop. */
  flush(): void;
  /** Whether the producers for this peer should wait; false for an unknown peer. */
  isCongested(peer: number): boolean;
  /** Tells all peers which tasks of this worker are under pressure now; all others are not. */
  sendPressure(tasks: readonly number[]): void;
  stats(): TransportStats;
  /** Gives waiting frames `lingerMs` to leave, then drops them. Receives nothing from now on. Idempotent. */
  close(lingerMs: number): Promise<void>;
}

/** Counted since the endpoint was opened. */
export interface TransportStats {
  /** Taken by `send`; they may still wait. */
  readonly tuplesSent: number;
  /** Handed to the handlers. */
  readonly tuplesReceived: number;
  readonly framesSent: number;
  readonly framesReceived: number;
  readonly bytesSent: number;
  readonly bytesReceived: number;
  /** Frames that never came: a gap in a sender's numbers. */
  readonly framesLost: number;
  /** Frames that were refused: of an earlier connection, of another topology, or unreadable. */
  readonly framesRefused: number;
  /** Waiting in all outboxes now. */
  readonly bytesWaiting: number;
}

/** When producers for a peer stop and go on, in bytes that wait for it. */
export interface WaterMarks {
  readonly highMarkBytes: number;
  readonly lowMarkBytes: number;
}

/**
 * Storm's `storm.messaging.netty.buffer.high.watermark` is 16 MiB for all buffers of a worker together. Here each peer
 * may have 2 MiB, which is some 40,000 small tuples. More does not raise the throughput, but it delays tuples.
 */
export const defaultMarks: WaterMarks = { highMarkBytes: 2 * 1024 * 1024, lowMarkBytes: 1024 * 1024 };
