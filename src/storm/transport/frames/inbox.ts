/** Validates each incoming frame and delivers its tuples, periodically yielding to the event loop. */
import { isStormLabError, type StormLabError } from "../../../platform/base/index.ts";
import {
  type FrameHeader,
  FrameReader,
  readHeader,
  readPressure,
  type TupleSink,
} from "../../../platform/wire/tuple/index.ts";
import type { PullLink, Timers } from "../../../runtime/index.ts";
import type { Counters } from "../counters.ts";
import { foreignFrameError } from "../errors.ts";
import type { Senders } from "./senders.ts";

/** The inbox yields to the event loop after this many bytes: about 10,000 small tuples, or 2 ms. */
const turnBytes = 256 * 1024;

export interface InboxOptions {
  readonly topology: number;
  readonly timers: Timers;
  readonly counters: Counters;
  readonly senders: Senders;
  readonly sink: TupleSink;
  onPressure(peer: number, tasks: readonly number[]): void;
  onHello(peer: number): void;
  onProblem(error: StormLabError): void;
}

export class Inbox {
  readonly #options: InboxOptions;
  readonly #reader = new FrameReader();
  #link: PullLink | null = null;
  #bytesThisTurn = 0;
  #closed = false;

  constructor(options: InboxOptions) {
    this.#options = options;
  }

  attach(link: PullLink): void {
    this.#link = link;
  }

  async close(): Promise<void> {
    this.#closed = true;
    await this.#link?.close();
  }

  receive(frame: Uint8Array): void {
    if (this.#closed) return;
    this.#throttle(frame.length);
    try {
      this.#accept(frame);
    } catch (thrown) {
      if (!isStormLabError(thrown, "SL-TUPLE-FRAME")) throw thrown;
      this.#refuse(thrown);
    }
  }

  #accept(frame: Uint8Array): void {
    const { counters, senders, topology } = this.#options;
    const header = readHeader(frame);
    if (header.topology !== topology) {
      this.#refuse(foreignFrameError(header.sender));
      return;
    }
    if (senders.recordFrame(header) === "late") {
      counters.framesRefused++;
      return;
    }
    counters.framesReceived++;
    counters.bytesReceived += frame.length;
    this.#deliver(header, frame);
  }

  #deliver(header: FrameHeader, frame: Uint8Array): void {
    switch (header.kind) {
      case "tuples":
        this.#reader.read(frame, this.#options.sink);
        this.#options.counters.tuplesReceived += header.count;
        break;
      case "pressure":
        this.#options.onPressure(header.sender, readPressure(frame));
        break;
      case "hello":
        this.#options.onHello(header.sender);
        break;
    }
  }

  /** Reports only the 1st, 2nd, 4th, 8th … rejected frame, to avoid flooding the log. */
  #refuse(error: StormLabError): void {
    const refused = ++this.#options.counters.framesRefused;
    if ((refused & (refused - 1)) === 0) this.#options.onProblem(error);
  }

  #throttle(bytes: number): void {
    if (this.#bytesThisTurn === 0) {
      this.#options.timers.soon(() => {
        if (this.#bytesThisTurn >= turnBytes && !this.#closed) this.#link?.resume();
        this.#bytesThisTurn = 0;
      });
    }
    const before = this.#bytesThisTurn;
    this.#bytesThisTurn += bytes;
    if (before < turnBytes && this.#bytesThisTurn >= turnBytes) this.#link?.pause();
  }
}
