/**
 * Finds frames that are missing, for each sender. A restarted sender or a new connection does not count as lost frames.
 */
import type { FrameHeader } from "../../../platform/wire/tuple/index.ts";

/**
 * `late`: the frame comes from a connection that a newer one has replaced, or was overtaken within its own connection.
 */
export type Arrival = "next" | "late";

/** One process of a sender, between restarts. */
interface Incarnation {
  readonly session: number;
  connection: number;
  nextSequence: number;
}

export interface SenderEvents {
  /** Called on the first frame from a peer process. */
  onPeerUp(peer: number): void;
  /** Called when the peer has restarted as a new process. */
  onRestart(peer: number): void;
  onFramesLost(peer: number, frames: number): void;
}

/**
 * Frames from a dead process can arrive after those of its successor, and the receiver cannot tell which process is
 * newer. It therefore tracks the sequence numbers of this many incarnations of each sender separately.
 */
const incarnationsMax = 4;

export class Senders {
  readonly #events: SenderEvents;
  readonly #incarnations = new Map<number, Incarnation[]>();

  constructor(events: SenderEvents) {
    this.#events = events;
  }

  /** Call it for every frame of the topology, in order of arrival. */
  recordFrame(header: FrameHeader): Arrival {
    const { sender: peer, session, connection, sequence, kind } = header;
    const carries = kind === "tuples" ? 1 : 0;
    const incarnations = this.#incarnations.get(peer);
    if (incarnations === undefined) {
      // Do not count earlier frames as lost, because the receiver itself may have restarted.
      this.#incarnations.set(peer, [{ session, connection, nextSequence: sequence + carries }]);
      this.#events.onPeerUp(peer);
      return "next";
    }
    const incarnation =
      incarnations.find((known) => known.session === session) ?? this.#begin(peer, incarnations, session, connection);
    if (connection !== incarnation.connection) {
      if (!isAfter(connection, incarnation.connection)) return "late";
      incarnation.connection = connection;
      incarnation.nextSequence = 0;
    }
    const missing = (sequence - incarnation.nextSequence) | 0;
    if (missing < 0) return kind === "tuples" ? "late" : "next";
    if (missing > 0) this.#events.onFramesLost(peer, missing);
    incarnation.nextSequence = (sequence + carries) >>> 0;
    return "next";
  }

  #begin(peer: number, incarnations: Incarnation[], session: number, connection: number): Incarnation {
    const incarnation = { session, connection, nextSequence: 0 };
    incarnations.push(incarnation);
    if (incarnations.length > incarnationsMax) incarnations.shift();
    this.#events.onRestart(peer);
    this.#events.onPeerUp(peer);
    return incarnation;
  }
}

/** Compares two values of a counter that wraps at 32 bits. */
function isAfter(a: number, b: number): boolean {
  return ((a - b) | 0) > 0;
}
