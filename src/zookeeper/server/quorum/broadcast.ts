/**
 * The second phase of a leader: each change is proposed, written by a majority, and committed, in the order of zxids.
 * proposal-tracker.ts counts the acknowledgements.
 */

import { assert } from "../../../platform/base/index.ts";
import type { Proposal, Zxid } from "../../../platform/wire/zookeeper/index.ts";
import { encodeQuorumPacket, packetType } from "../../../platform/wire/zookeeper/quorum/index.ts";
import type { Runtime } from "../../../runtime/index.ts";
import type { Database } from "../disk/database.ts";
import type { ServerRequest } from "../requests/request.ts";
import type { Ensemble } from "./ensemble.ts";
import { type OutstandingProposal, ProposalTracker } from "./proposal-tracker.ts";
import { getZxidEpoch } from "./zxid.ts";

/** A follower or an observer to which the leader sends proposals and commits. */
interface Recipient {
  readonly forwarding: boolean;
  readonly observer: boolean;
  send(type: number, zxid: Zxid, data?: Buffer | null): void;
  sendEncoded(bytes: Uint8Array): void;
}

export interface BroadcastOptions {
  readonly runtime: Runtime;
  readonly ensemble: Ensemble;
  readonly database: Database;
  /** The connected learners. */
  readonly learners: ReadonlySet<Recipient>;
  /** Called for each committed proposal. */
  readonly committed: (proposal: Proposal, request: ServerRequest | null) => void;
  /** Called when the disk fails. */
  readonly failed: (error: unknown) => void;
}

export class Broadcast {
  readonly #options: BroadcastOptions;
  readonly proposals: ProposalTracker;
  #proposals = 0;
  #commits = 0;
  #hasEnded = false;
  #isSyncing = false;
  #loggedUpTo: Zxid;

  constructor(options: BroadcastOptions) {
    this.#options = options;
    this.#loggedUpTo = options.database.lastProcessedZxid;
    this.proposals = new ProposalTracker(options.ensemble.verifier, this.#loggedUpTo);
  }

  /** Proposals that are not committed, oldest first. They are complete in the log after `Database.sync`. */
  get uncommitted(): readonly Proposal[] {
    return this.proposals.outstanding.map((entry) => entry.proposal);
  }

  get counts(): { readonly proposals: number; readonly commits: number } {
    return { proposals: this.#proposals, commits: this.#commits };
  }

  /**
   * Broadcasts a proposal. `request` is the local client's request to respond to on commit, or null if there is none.
   */
  propose(proposal: Proposal, request: ServerRequest | null): void {
    if (this.#hasEnded) return;
    const { runtime, database, learners } = this.#options;
    assert(getZxidEpoch(proposal.header.zxid) === database.epochs.current, "a leader proposes only in its own epoch");
    this.#proposals++;
    this.proposals.propose(proposal, request, runtime.clock.monotonicMs());
    database.append(proposal);
    const { zxid } = proposal.header;
    const packet = encodeQuorumPacket({ type: packetType.proposal, zxid, data: proposal.bytes, authInfo: null });
    for (const learner of learners) if (learner.forwarding && !learner.observer) learner.sendEncoded(packet);
    this.#sync();
  }

  /** Records that server `sid` has everything up to `zxid` on disk. */
  acknowledge(sid: number, zxid: Zxid): void {
    if (this.#hasEnded) return;
    for (const committed of this.proposals.ack(sid, zxid)) this.#commit(committed);
  }

  end(): void {
    this.#hasEnded = true;
  }

  /** Syncs all proposals made during the previous fsync, and counts that as the leader's own acknowledgement. */
  #sync(): void {
    if (this.#isSyncing || this.#hasEnded || this.proposals.lastProposed === this.#loggedUpTo) return;
    const { database, ensemble, failed } = this.#options;
    this.#isSyncing = true;
    const upTo = this.proposals.lastProposed;
    database.sync().then(() => {
      this.#isSyncing = false;
      this.#loggedUpTo = upTo;
      this.acknowledge(ensemble.myId, upTo);
      this.#sync();
    }, failed);
  }

  #commit({ proposal, request, onCommit }: OutstandingProposal): void {
    this.#commits++;
    const { zxid } = proposal.header;
    const commit = encodeQuorumPacket({ type: packetType.commit, zxid, data: null, authInfo: null });
    for (const learner of this.#options.learners) {
      if (!learner.forwarding) continue;
      if (learner.observer) learner.send(packetType.inform, zxid, proposal.bytes);
      else learner.sendEncoded(commit);
    }
    this.#options.committed(proposal, request);
    for (const action of onCommit) action();
  }
}
