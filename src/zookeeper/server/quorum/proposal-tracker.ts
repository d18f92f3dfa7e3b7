/**
 * The leader's proposals that a quorum does not have on disk yet. Each server acknowledges in the order of zxids, so
 * one number for each server is enough. Commits are sent in the same order. This code is pure.
 */
import { assert } from "../../../platform/base/index.ts";
import type { Proposal, Zxid } from "../../../platform/wire/zookeeper/index.ts";
import type { ServerRequest } from "../requests/request.ts";
import type { QuorumVerifier } from "./quorum-verifier.ts";

export interface OutstandingProposal {
  readonly proposal: Proposal;
  /** The request of this server's own client. Null means that another server forwarded it. */
  readonly request: ServerRequest | null;
  readonly proposedMs: number;
  /** Callbacks to run right after the commit, for syncs that arrived while this was the last proposal. */
  readonly onCommit: (() => void)[];
}

export class ProposalTracker {
  readonly #verifier: QuorumVerifier;
  readonly #outstanding: OutstandingProposal[] = [];
  readonly #ackedUpTo = new Map<number, Zxid>();
  #lastProposed: Zxid;
  #lastCommitted: Zxid;

  constructor(verifier: QuorumVerifier, lastCommitted: Zxid) {
    this.#verifier = verifier;
    this.#lastProposed = lastCommitted;
    this.#lastCommitted = lastCommitted;
  }

  get lastProposed(): Zxid {
    return this.#lastProposed;
  }

  get lastCommitted(): Zxid {
    return this.#lastCommitted;
  }

  /** The uncommitted proposals, oldest first. */
  get outstanding(): readonly OutstandingProposal[] {
    return this.#outstanding;
  }

  propose(proposal: Proposal, request: ServerRequest | null, proposedMs: number): void {
    assert(proposal.header.zxid > this.#lastProposed, "proposals are made in zxid order");
    this.#lastProposed = proposal.header.zxid;
    this.#outstanding.push({ proposal, request, proposedMs, onCommit: [] });
  }

  /** Runs `action` when everything proposed so far is committed, which may be at once. */
  afterOutstanding(action: () => void): void {
    const last = this.#outstanding.at(-1);
    if (last === undefined) action();
    else last.onCommit.push(action);
  }

  /**
   * Records that server `sid` has everything up to `zxid` on disk. Returns the proposals that a quorum has now, oldest
   * first.
   */
  ack(sid: number, zxid: Zxid): OutstandingProposal[] {
    if (!this.#verifier.isVoter(sid) || zxid <= (this.#ackedUpTo.get(sid) ?? -1)) return [];
    this.#ackedUpTo.set(sid, zxid);
    let count = 0;
    while (count < this.#outstanding.length && this.#hasQuorum(this.#outstanding[count]!.proposal.header.zxid)) count++;
    const committed = this.#outstanding.splice(0, count);
    const last = committed.at(-1);
    if (last !== undefined) this.#lastCommitted = last.proposal.header.zxid;
    return committed;
  }

  /** Discards a server's acknowledgements. Call it when the server reconnects, since it will acknowledge again. */
  forget(sid: number): void {
    this.#ackedUpTo.delete(sid);
  }

  /**
   * Returns when `sid` got the oldest proposal that it has not acknowledged. Returns null if it has acknowledged all.
   */
  findOldestUnackedMs(sid: number): number | null {
    const acked = this.#ackedUpTo.get(sid) ?? -1;
    return this.#outstanding.find((entry) => entry.proposal.header.zxid > acked)?.proposedMs ?? null;
  }

  #hasQuorum(zxid: Zxid): boolean {
    const supporters = new Set<number>();
    for (const [sid, acked] of this.#ackedUpTo) if (acked >= zxid) supporters.add(sid);
    return this.#verifier.containsQuorum(supporters);
  }
}
