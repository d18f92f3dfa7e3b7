/**
 * Tracks which local and remote tasks are under back-pressure, and broadcasts the local status to all peers.
 *
 * An active status is repeated every 50 ms, like Storm's `topology.backpressure.check.millis`. A peer's status never
 * expires, because a worker that is stuck in a long `execute` cannot repeat it and must not be flooded. Instead, after
 * four silent periods, this worker sends a greeting, to which the peer responds with its status. That recovers from a
 * lost "pressure is over" message.
 */
import type { Clock, Timer, Timers } from "../../runtime/index.ts";

const pressureRepeatMs = 50;
/** A peer under pressure is queried after this long without a status. */
const pressureQueryMs = 4 * pressureRepeatMs;

/** Sends greetings and statuses. Both methods may be called for a peer that is down. */
export interface StatusSender {
  sendStatus(peer: number, tasks: readonly number[]): void;
  sendHello(peer: number): void;
}

interface PeerPressure {
  tasks: readonly number[];
  /** The monotonic time at which the peer last reported pressure or was last queried. */
  lastReceivedMs: number;
}

const noTasks: readonly number[] = [];

export class PressureTracker {
  readonly #clock: Clock;
  readonly #timers: Timers;
  readonly #post: StatusSender;
  readonly #changed: (peer: number, tasks: readonly number[]) => void;
  /** Every connected peer. */
  readonly #peers = new Map<number, PeerPressure>();
  #own: readonly number[] = noTasks;
  #timer: Timer | null = null;

  constructor(
    world: { readonly clock: Clock; readonly timers: Timers },
    post: StatusSender,
    changed: (peer: number, tasks: readonly number[]) => void,
  ) {
    this.#clock = world.clock;
    this.#timers = world.timers;
    this.#post = post;
    this.#changed = changed;
  }

  setOwn(tasks: readonly number[]): void {
    const next = [...new Set(tasks)].sort((a, b) => a - b);
    if (isSameList(next, this.#own)) return;
    this.#own = next;
    for (const peer of this.#peers.keys()) this.#post.sendStatus(peer, next);
    this.#armTimer();
  }

  /** Greets the peer, and tells it the status if there is one. */
  add(peer: number): void {
    if (!this.#peers.has(peer)) this.#peers.set(peer, { tasks: noTasks, lastReceivedMs: 0 });
    this.#post.sendHello(peer);
    if (this.#own.length > 0) this.#post.sendStatus(peer, this.#own);
  }

  remove(peer: number): void {
    this.clear(peer);
    this.#peers.delete(peer);
  }

  /** Discards the status of a peer that has restarted. */
  clear(peer: number): void {
    this.onStatus(peer, noTasks);
  }

  /** Handles a peer's report of its tasks that are under pressure. */
  onStatus(peer: number, tasks: readonly number[]): void {
    const known = this.#peers.get(peer);
    if (known === undefined) return;
    known.lastReceivedMs = this.#clock.monotonicMs();
    if (isSameList(tasks, known.tasks)) return;
    known.tasks = tasks;
    this.#changed(peer, tasks);
    this.#armTimer();
  }

  /** Handles a greeting, with which a peer requests this worker's status. */
  onGreeting(peer: number): void {
    if (this.#peers.has(peer)) this.#post.sendStatus(peer, this.#own);
  }

  close(): void {
    this.#timer?.cancel();
    this.#timer = null;
    this.#peers.clear();
    this.#own = noTasks;
  }

  /** The timer runs only while there is a status to repeat or a peer to query. */
  #armTimer(): void {
    if (this.#timer !== null) return;
    let needed = this.#own.length > 0;
    for (const peer of this.#peers.values()) needed ||= peer.tasks.length > 0;
    if (needed) this.#timer = this.#timers.after(pressureRepeatMs, () => this.#tick());
  }

  #tick(): void {
    this.#timer = null;
    const now = this.#clock.monotonicMs();
    for (const [peer, known] of this.#peers) {
      if (this.#own.length > 0) this.#post.sendStatus(peer, this.#own);
      if (known.tasks.length > 0 && now - known.lastReceivedMs >= pressureQueryMs) {
        known.lastReceivedMs = now;
        this.#post.sendHello(peer);
      }
    }
    this.#armTimer();
  }
}

function isSameList(a: readonly number[], b: readonly number[]): boolean {
  return a.length === b.length && a.every((task, index) => task === b[index]);
}
