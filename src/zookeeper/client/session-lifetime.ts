/**
 * Works out from the servers' answers how long a session is surely alive.
 *
 * The leader decides when a session expires. A follower answers by itself, and reports the session to the leader up
 * to half a tick later. If the follower dies before that, the leader never hears of it. So an answer counts only when
 * a later request, sent at least a quarter of the timeout after it, is answered on the same connection (the timeout
 * is at least two ticks). When most of the timeout has passed since the last such moment, an answer proves nothing,
 * since the leader may already be closing the session. Then only a new connection helps, which the leader confirms.
 */
import type { Clock } from "../../runtime/index.ts";

/** A follower may take this part of the timeout to report a session to the leader. */
const reportPart = 1 / 4;
/** Remembered answers are at least this part of that time apart. */
const spacingPart = 1 / 8;

export class SessionLifetime {
  readonly #clock: Clock;
  #timeoutMs = 0;
  /** Answers that no later one has confirmed yet, oldest first. Only some are kept, spread over the time. */
  #open: { readonly sentMs: number; readonly receivedMs: number }[] = [];
  /** When the newest answered request was sent (monotonic). */
  confirmedMs = 0;
  /** From this moment on, the servers keep the session for at least its timeout. */
  settledMs = 0;

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  /** The server has answered a handshake that was sent at `sentAtMs`, so the leader knows the session. */
  onConnect(sentAtMs: number, timeoutMs: number): void {
    this.#timeoutMs = timeoutMs;
    this.confirmedMs = sentAtMs;
    this.settledMs = sentAtMs;
    this.#open = [];
  }

  /** Returns false when the answer proves nothing, and the client must connect anew. */
  recordResponse(sentAtMs: number): boolean {
    const nowMs = this.#clock.monotonicMs();
    const reportMs = this.#timeoutMs * reportPart;
    if (nowMs - this.settledMs > this.#timeoutMs - reportMs) return false;
    this.confirmedMs = Math.max(this.confirmedMs, sentAtMs);
    while (this.#open[0] !== undefined && sentAtMs - this.#open[0].receivedMs >= reportMs) {
      this.settledMs = this.#open[0].sentMs;
      this.#open.shift();
    }
    const newestMs = this.#open.at(-1)?.sentMs ?? Number.NEGATIVE_INFINITY;
    if (sentAtMs - newestMs >= reportMs * spacingPart) this.#open.push({ sentMs: sentAtMs, receivedMs: nowMs });
    return true;
  }
}
