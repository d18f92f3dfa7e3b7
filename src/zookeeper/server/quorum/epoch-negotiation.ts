/**
 * Decides when a new leader may lead. First a quorum reports the epochs it has accepted, and gets a higher one. Then a
 * quorum acknowledges that epoch. Finally a quorum confirms that it has the leader's history. The leader itself counts
 * like any other server. This code is pure.
 */
import type { Zxid } from "../../../platform/wire/zookeeper/index.ts";
import type { QuorumVerifier } from "./quorum-verifier.ts";
import { getEpochStartZxid } from "./zxid.ts";

export type EpochAckResult = "counted" | "not-counted" | "ahead";

export class EpochNegotiation {
  readonly #myId: number;
  readonly #verifier: QuorumVerifier;
  readonly #currentEpoch: number;
  readonly #lastZxid: Zxid;
  readonly #connecting = new Set<number>();
  readonly #electing = new Set<number>();
  readonly #synced = new Set<number>();
  #highestAccepted = -1;
  #epoch: number | null = null;

  /** `currentEpoch` and `lastZxid` are those of the leader at its election. */
  constructor(myId: number, verifier: QuorumVerifier, currentEpoch: number, lastZxid: Zxid) {
    this.#myId = myId;
    this.#verifier = verifier;
    this.#currentEpoch = currentEpoch;
    this.#lastZxid = lastZxid;
  }

  /** The new epoch; null until a quorum has reported. It never changes afterwards. */
  get epoch(): number | null {
    return this.#epoch;
  }

  /** True means that a quorum has acknowledged the epoch. */
  get elected(): boolean {
    return this.#complete(this.#electing);
  }

  /** True means that a quorum has the leader's history. */
  get established(): boolean {
    return this.#complete(this.#synced);
  }

  /** The servers that have synced so far, for the log message after a timeout. */
  get syncedSids(): readonly number[] {
    return [...this.#synced].sort((a, b) => a - b);
  }

  offer(sid: number, acceptedEpoch: number): void {
    if (this.#epoch !== null) return;
    this.#highestAccepted = Math.max(this.#highestAccepted, acceptedEpoch);
    if (this.#verifier.isVoter(sid)) this.#connecting.add(sid);
    if (this.#complete(this.#connecting)) this.#epoch = this.#highestAccepted + 1;
  }

  /**
   * Records an ACKEPOCH. A `currentEpoch` of −1 means that the learner had already accepted the epoch, and is not
   * counted. Returns `ahead` if the learner's history is newer than this leader's.
   */
  ackEpoch(sid: number, currentEpoch: number, lastZxid: Zxid): EpochAckResult {
    // Once a quorum has agreed, a late server's extra transactions cannot have been committed, and will be truncated.
    if (currentEpoch === -1 || this.elected) return "not-counted";
    const mine = Math.max(this.#lastZxid, getEpochStartZxid(this.#currentEpoch));
    if (currentEpoch > this.#currentEpoch) return "ahead";
    if (currentEpoch === this.#currentEpoch && lastZxid > mine) return "ahead";
    if (!this.#verifier.isVoter(sid)) return "not-counted";
    this.#electing.add(sid);
    return "counted";
  }

  ackNewLeader(sid: number): void {
    if (this.#verifier.isVoter(sid)) this.#synced.add(sid);
  }

  #complete(sids: ReadonlySet<number>): boolean {
    return sids.has(this.#myId) && this.#verifier.containsQuorum(sids);
  }
}
