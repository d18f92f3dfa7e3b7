/** The in-process endpoint of one logical worker, with a tuple queue for each peer. */
import { assert } from "../../../platform/base/index.ts";
import type { AddressedTuple } from "../../../platform/wire/tuple/index.ts";
import type { Runtime } from "../../../runtime/index.ts";
import { CongestionGate } from "../congestion-gate.ts";
import { Counters } from "../counters.ts";
import { PressureTracker } from "../pressure-tracker.ts";
import type { Endpoint, TransportHandlers, TransportStats, WaterMarks } from "../transport.ts";

export type InprocessRuntime = Pick<Runtime, "clock" | "timers">;

/** Every tuple counts as this many bytes against the watermarks. */
const inprocessTupleBytes = 64;

export interface InprocessEndpointOptions {
  readonly world: InprocessRuntime;
  readonly address: string;
  readonly worker: number;
  readonly marks: WaterMarks;
  readonly handlers: TransportHandlers;
  find(address: string): InprocessEndpoint | undefined;
  onClose(): void;
}

interface Peer {
  address: string;
  /** The queued tuples, oldest first. */
  waiting: AddressedTuple[];
  readonly congestionGate: CongestionGate;
  /** True if a flush has released the tuples. */
  ready: boolean;
  planned: boolean;
}

export class InprocessEndpoint implements Endpoint {
  readonly #options: InprocessEndpointOptions;
  readonly #counters = new Counters();
  readonly #pressureTracker: PressureTracker;
  readonly #peers = new Map<number, Peer>();
  readonly #present = new Set<number>();
  #closed = false;
  #onEmpty: (() => void) | null = null;

  constructor(options: InprocessEndpointOptions) {
    this.#options = options;
    const post = {
      sendStatus: (peer: number, tasks: readonly number[]) =>
        this.#sendStatus(peer, (there, self) => there.#pressureTracker.onStatus(self, tasks)),
      sendHello: (peer: number) => this.#sendStatus(peer, (there, self) => there.#pressureTracker.onGreeting(self)),
    };
    this.#pressureTracker = new PressureTracker(options.world, post, (peer, tasks) =>
      options.handlers.onPressure(peer, tasks),
    );
  }

  get address(): string {
    return this.#options.address;
  }

  connect(peer: number, address: string): void {
    if (this.#closed) return;
    const known = this.#peers.get(peer);
    if (known?.address === address) return;
    if (known === undefined) this.#peers.set(peer, this.#makePeer(peer, address));
    else known.address = address;
    this.#present.delete(peer);
    this.#pressureTracker.add(peer);
    this.#plan(peer);
  }

  greet(peer: number): void {
    this.#sendStatus(peer, (there, self) => there.#pressureTracker.onGreeting(self));
  }

  disconnect(peer: number): void {
    if (!this.#peers.delete(peer)) return;
    this.#pressureTracker.remove(peer);
  }

  send(peer: number, tuple: AddressedTuple): void {
    if (this.#closed) return;
    const to = this.#peers.get(peer);
    assert(to !== undefined, "tuples go to connected peers only");
    to.waiting.push(tuple);
    this.#counters.tuplesSent++;
    to.congestionGate.update(to.waiting.length * inprocessTupleBytes);
  }

  flush(): void {
    for (const [peer, to] of this.#peers) {
      if (to.waiting.length === 0) continue;
      to.ready = true;
      this.#plan(peer);
    }
  }

  isCongested(peer: number): boolean {
    return this.#peers.get(peer)?.congestionGate.congested ?? false;
  }

  sendPressure(tasks: readonly number[]): void {
    if (!this.#closed) this.#pressureTracker.setOwn(tasks);
  }

  stats(): TransportStats {
    let waiting = 0;
    for (const to of this.#peers.values()) waiting += to.waiting.length * inprocessTupleBytes;
    return this.#counters.snapshot(waiting);
  }

  async close(lingerMs: number): Promise<void> {
    if (this.#closed) return;
    this.flush();
    this.#closed = true;
    this.#pressureTracker.close();
    this.#options.onClose();
    await this.#waitUntilEmpty(lingerMs);
    this.#peers.clear();
  }

  /** The hub calls it when an endpoint has opened, which may be one of this worker's peers. */
  onPeerUp(other: InprocessEndpoint): void {
    for (const [peer, to] of this.#peers) {
      if (to.address !== other.address) continue;
      this.#present.delete(peer);
      this.#pressureTracker.clear(peer);
      this.#pressureTracker.onGreeting(peer);
      this.#plan(peer);
    }
  }

  #makePeer(peer: number, address: string): Peer {
    const { handlers, marks } = this.#options;
    const congestionGate = new CongestionGate(marks, (congested) => handlers.onCongestion(peer, congested));
    return { address, waiting: [], congestionGate, ready: false, planned: false };
  }

  #plan(peer: number): void {
    const to = this.#peers.get(peer);
    if (to === undefined || !to.ready || to.planned) return;
    to.planned = true;
    this.#options.world.timers.soon(() => {
      to.planned = false;
      if (this.#peers.get(peer) === to) this.#deliver(to);
    });
  }

  #deliver(to: Peer): void {
    const there = this.#options.find(to.address);
    if (there === undefined) return;
    to.ready = false;
    // Tuples that the handlers send during delivery wait for the next turn.
    const tuples = to.waiting;
    to.waiting = [];
    there.#markPresent(this.#options.worker);
    this.#counters.framesSent++;
    there.#counters.framesReceived++;
    there.#counters.tuplesReceived += tuples.length;
    for (const tuple of tuples) there.#options.handlers.onTuple(tuple);
    to.congestionGate.update(to.waiting.length * inprocessTupleBytes);
    if (this.#onEmpty !== null && this.stats().bytesWaiting === 0) this.#onEmpty();
  }

  /** Sends a status in a later turn, if the peer is open by then. */
  #sendStatus(peer: number, deliver: (there: InprocessEndpoint, self: number) => void): void {
    const { world, find, worker } = this.#options;
    world.timers.soon(() => {
      const to = this.#peers.get(peer);
      const there = to === undefined ? undefined : find(to.address);
      if (there === undefined) return;
      there.#markPresent(worker);
      deliver(there, worker);
    });
  }

  #markPresent(peer: number): void {
    if (this.#present.has(peer)) return;
    this.#present.add(peer);
    this.#options.handlers.onPeerUp(peer);
  }

  async #waitUntilEmpty(lingerMs: number): Promise<void> {
    if (this.stats().bytesWaiting === 0) return;
    const done = Promise.withResolvers<void>();
    this.#onEmpty = done.resolve;
    const timer = this.#options.world.timers.after(lingerMs, done.resolve);
    await done.promise;
    timer.cancel();
  }
}
