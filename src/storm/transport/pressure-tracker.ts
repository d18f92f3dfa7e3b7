/**
 * Knows which tasks are under back-pressure: this worker's own, which it tells every peer, and those of its peers.
 *
 * A status is repeated every 50 ms while it holds, as set by Storm's `topology.backpressure.check.millis`.
 * A peer's status does not expire: a worker that is busy in one long `execute` cannot repeat it, and must not be
 * flooded just then. After four silent periods this worker asks the peer with a greeting, and the answer is a status.
 * So a lost "pressure is over" does no lasting harm.
 */
import type { Clock, Timer, Timers } from "../../runtime/index.ts";

const pressureRepeatMs = 50;
/** Silence after which a peer under pressure is asked. */
const pressureQueryMs = 4 * pressureRepeatMs;

/** How statuses leave; both may be called for a peer that is away. */
export interface StatusSender {
  sendStatus(peer: number, tasks: readonly number[]): void;
  sendHello(peer: number): void;
}

interface PeerPressure {
  tasks: readonly number[];
  /** When the peer last said so, or was last asked; monotonic. */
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

  /** The peer is a new process: what the one before said no longer holds. */
  clear(peer: number): void {
    this.onStatus(peer, noTasks);
  }

  /** The peer has said which of its tasks are under pressure. */
  onStatus(peer: number, tasks: readonly number[]): void {
    const known = this.#peers.get(peer);
    if (known === undefined) return;
    known.lastReceivedMs = this.#clock.monotonicMs();
    if (isSameList(tasks, known.tasks)) return;
    known.tasks = tasks;
    this.#changed(peer, tasks);
    this.#armTimer();
  }

  /** The peer has greeted: it does not know this worker's status, or doubts it. */
  onGreeting(peer: number): void {
    if (this.#peers.has(peer)) this.#post.sendStatus(peer, this.#own);
  }

  close(): void {
    this.#timer?.cancel();
    this.#timer = null;
    this.#peers.clear();
    this.#own = noTasks;
  }

  /** The timer runs only while there is something to repeat or to ask. */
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
