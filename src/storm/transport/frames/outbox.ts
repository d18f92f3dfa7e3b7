/**
 * Buffers the output for one peer: the open frame, finished frames, and status messages, which are sent first. While
 * one frame is in flight the next keeps filling, so a busy link gets large frames and an idle link low latency.
 */
import { assert, BoundedQueue } from "../../../platform/base/index.ts";
import {
  type AddressedTuple,
  type FrameIdentity,
  FrameWriter,
  stampFrame,
} from "../../../platform/wire/tuple/index.ts";
import type { PushLink } from "../../../runtime/index.ts";
import { CongestionGate } from "../congestion-gate.ts";
import type { Counters } from "../counters.ts";
import type { WaterMarks } from "../transport.ts";

export interface OutboxOptions extends WaterMarks {
  readonly identity: FrameIdentity;
  /** A frame is closed when it has reached this size, or this many tuples. */
  readonly frameBytes: number;
  readonly frameTuples: number;
  readonly counters: Counters;
  onCongestion(congested: boolean): void;
  onBroken(cause: unknown): void;
}

/** One connection to the peer. */
interface Lane {
  readonly link: PushLink;
  readonly connection: number;
  sequence: number;
  busy: boolean;
  /** Bytes of tuples that the link has accepted but not yet sent. */
  flightBytes: number;
}

/** A safety bound, far above what the watermarks allow. */
const frameSlots = 2 ** 24;

export class Outbox {
  readonly #options: OutboxOptions;
  readonly #counters: Counters;
  readonly #writer: FrameWriter;
  readonly #congestionGate: CongestionGate;
  readonly #frames = new BoundedQueue<Uint8Array>(frameSlots);
  #lane: Lane | null = null;
  /** At most one greeting and one status are queued, because a newer message supersedes the older. */
  #hello: Uint8Array | null = null;
  #status: Uint8Array | null = null;
  /** Bytes of finished frames, and of the one in flight. */
  #finishedBytes = 0;
  #flushing = false;
  #onEmpty: (() => void) | null = null;

  constructor(options: OutboxOptions) {
    this.#options = options;
    this.#counters = options.counters;
    this.#writer = new FrameWriter(options.identity);
    this.#congestionGate = new CongestionGate(options, options.onCongestion);
  }

  get congested(): boolean {
    return this.#congestionGate.congested;
  }

  get waitingBytes(): number {
    return this.#finishedBytes + (this.#writer.count === 0 ? 0 : this.#writer.approximateBytes);
  }

  get address(): string | null {
    return this.#lane?.link.address ?? null;
  }

  /** Sends frames over this link from now on. The caller must close the previous link. */
  attach(link: PushLink, connection: number): void {
    this.#lane = { link, connection, sequence: 0, busy: false, flightBytes: 0 };
    this.#run();
  }

  /** Detaches and returns the link, abandoning any frame in flight. */
  detach(): PushLink | null {
    const lane = this.#lane;
    if (lane === null) return null;
    this.#lane = null;
    this.#finishedBytes -= lane.flightBytes;
    this.#congestionGate.update(this.waitingBytes);
    return lane.link;
  }

  append(tuple: AddressedTuple): void {
    const writer = this.#writer;
    writer.append(tuple);
    this.#counters.tuplesSent++;
    if (writer.approximateBytes >= this.#options.frameBytes || writer.count >= this.#options.frameTuples) {
      this.#finish();
      this.#run();
    }
    this.#congestionGate.update(this.#finishedBytes + writer.approximateBytes);
  }

  flush(): void {
    if (this.#writer.count === 0 || this.#flushing) return;
    this.#flushing = true;
    this.#run();
  }

  /** Queues a status message, replacing any that has not been sent yet. */
  sendStatus(frame: Uint8Array): void {
    this.#status = frame;
    this.#run();
  }

  sendHello(frame: Uint8Array): void {
    this.#hello = frame;
    this.#run();
  }

  /** Resolves when the outbox is empty. Call it at most once. */
  waitUntilEmpty(): Promise<void> {
    assert(this.#onEmpty === null, "only one caller waits for an outbox to be empty");
    this.flush();
    if (this.#isEmpty()) return Promise.resolve();
    return new Promise((resolve) => {
      this.#onEmpty = resolve;
    });
  }

  #finish(): void {
    const frame = this.#writer.finish();
    this.#flushing = false;
    this.#finishedBytes += frame.length;
    const taken = this.#frames.push(frame);
    assert(taken, "an outbox holds fewer frames than its slots");
  }

  #run(): void {
    const lane = this.#lane;
    if (lane === null || lane.busy) return;
    lane.busy = true;
    this.#pump(lane).catch((cause: unknown) => {
      if (this.#lane === lane) this.#options.onBroken(cause);
    });
  }

  /** Sends frames until the outbox is empty or the link is replaced. Allocates one promise per frame. */
  async #pump(lane: Lane): Promise<void> {
    const counters = this.#counters;
    for (;;) {
      const urgent = this.#takeUrgentFrame();
      const frame = urgent ?? this.#next();
      if (frame === null) break;
      stampFrame(frame, lane.connection, urgent === null ? lane.sequence++ : lane.sequence);
      counters.framesSent++;
      counters.bytesSent += frame.length;
      if (urgent === null) lane.flightBytes = frame.length;
      await lane.link.send(frame);
      if (this.#lane !== lane) return;
      this.#finishedBytes -= lane.flightBytes;
      lane.flightBytes = 0;
      this.#congestionGate.update(this.waitingBytes);
    }
    lane.busy = false;
    if (this.#onEmpty !== null && this.#isEmpty()) this.#onEmpty();
  }

  #takeUrgentFrame(): Uint8Array | null {
    const hello = this.#hello;
    if (hello !== null) {
      this.#hello = null;
      return hello;
    }
    const status = this.#status;
    this.#status = null;
    return status;
  }

  #next(): Uint8Array | null {
    if (this.#frames.size === 0 && this.#flushing) this.#finish();
    return this.#frames.shift() ?? null;
  }

  #isEmpty(): boolean {
    return this.#finishedBytes === 0 && this.#writer.count === 0 && this.#status === null && this.#hello === null;
  }
}
