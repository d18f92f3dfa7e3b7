/**
 * Computes from the servers' responses how long a session is guaranteed to be alive.
 *
 * Only the leader expires sessions. A follower responds locally and reports the activity to the leader up to half a
 * tick later, or never if it dies first. A response therefore counts only once a later request, sent at least a quarter
 * of the timeout afterwards, succeeds on the same connection (the timeout is at least two ticks). If most of the
 * timeout has passed since the last such confirmation, the leader may already be closing the session. Only a new
 * connection, which the leader validates, can then prove that it is alive.
 */
import type { Clock } from "../../runtime/index.ts";

/** A follower may take this fraction of the timeout to report a session to the leader. */
const reportPart = 1 / 4;
/** The minimum spacing of remembered responses, as a fraction of the follower's reporting delay. */
const spacingPart = 1 / 8;

export class SessionLifetime {
  readonly #clock: Clock;
  #timeoutMs = 0;
  /** A sample of the responses that no later response has confirmed yet, oldest first. */
  #open: { readonly sentMs: number; readonly receivedMs: number }[] = [];
  /** When the newest answered request was sent (monotonic). */
  confirmedMs = 0;
  /**
   * The latest time at which the leader is known to have renewed the session. It lives for a full timeout from then.
   */
  settledMs = 0;

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  /** Records a successful handshake sent at `sentAtMs`, which proves that the leader has the session. */
  onConnect(sentAtMs: number, timeoutMs: number): void {
    this.#timeoutMs = timeoutMs;
    this.confirmedMs = sentAtMs;
    this.settledMs = sentAtMs;
    this.#open = [];
  }

  /**
   * Records a response. Returns false if it is too late to prove that the session is alive; the client must reconnect.
   */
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
