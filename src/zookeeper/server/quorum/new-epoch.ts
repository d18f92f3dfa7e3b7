/**
 * The first phase of leadership, in three steps: a quorum agrees on a new epoch, accepts this leader, and syncs with
 * its history. Each step may take initLimit ticks. epoch-negotiation.ts counts the votes.
 */

import { assert } from "../../../platform/base/index.ts";
import type { Zxid } from "../../../platform/wire/zookeeper/index.ts";
import type { Runtime, Timer } from "../../../runtime/index.ts";
import type { Database } from "../disk/database.ts";
import type { Ensemble } from "./ensemble.ts";
import { EpochNegotiation } from "./epoch-negotiation.ts";
import { QuorumConnectionEnded } from "./quorum-connection.ts";

export interface NewEpochOptions {
  readonly runtime: Runtime;
  readonly ensemble: Ensemble;
  readonly database: Database;
  /** Ends the leadership. */
  readonly giveUp: (reason: string) => void;
}

/** A caller that is waiting for a step to complete. */
interface Waiter {
  readonly isDone: () => boolean;
  readonly resolve: () => void;
  readonly reject: (error: QuorumConnectionEnded) => void;
}

export class NewEpoch {
  readonly #options: NewEpochOptions;
  readonly #votes: EpochNegotiation;
  #waiters: Waiter[] = [];
  #timer: Timer | null = null;
  #isAccepted = false;
  #isElected = false;
  #isServing = false;
  #ended: string | null = null;

  constructor(options: NewEpochOptions) {
    this.#options = options;
    const { myId, verifier } = options.ensemble;
    const { epochs, lastProcessedZxid } = options.database;
    this.#votes = new EpochNegotiation(myId, verifier, epochs.current, lastProcessedZxid);
  }

  /** Returns the new epoch when a quorum of servers has this leader's data. */
  async establish(): Promise<number> {
    const { ensemble, database } = this.#options;
    const { epochs } = database;
    const votes = this.#votes;
    votes.offer(ensemble.myId, epochs.accepted);
    await this.#waitForQuorum(
      () => votes.epoch !== null,
      () => "Timeout while waiting for epoch from quorum",
    );
    const epoch = votes.epoch ?? 0;
    assert(epoch > epochs.accepted, "a new epoch is higher than every epoch that its leader has accepted");
    await epochs.setAccepted(epoch);
    this.#isAccepted = true;
    votes.ackEpoch(ensemble.myId, epochs.current, database.lastProcessedZxid);
    await this.#waitForQuorum(
      () => votes.elected,
      () => "Timeout while waiting for epoch to be acked by quorum",
    );
    await epochs.setCurrent(epoch);
    this.#isElected = true;
    votes.ackNewLeader(ensemble.myId);
    await this.#waitForQuorum(
      () => votes.established,
      () => `Waiting for a quorum of followers, only synced with sids: [ ${votes.syncedSids.join(",")} ]`,
    );
    return epoch;
  }

  /** Records a learner's accepted epoch, and resolves with the new epoch once a quorum has reported. */
  async waitForEpoch(sid: number, acceptedEpoch: number): Promise<number> {
    const { epoch } = this.#votes;
    if (epoch !== null && acceptedEpoch > epoch && this.#options.ensemble.verifier.isVoter(sid)) {
      // Server `sid` must not follow a leader with an older epoch, so only a new election lets it join.
      this.#options.giveUp(`Server ${sid} has accepted epoch ${acceptedEpoch}, above this leader's ${epoch}`);
    }
    this.#votes.offer(sid, acceptedEpoch);
    this.#checkWaiters();
    await this.#waitUntil(() => this.#isAccepted);
    return this.#votes.epoch ?? 0;
  }

  /** Returns false when the learner is ahead of this leader. */
  acknowledgeEpoch(sid: number, currentEpoch: number, lastZxid: Zxid): boolean {
    const answer = this.#votes.ackEpoch(sid, currentEpoch, lastZxid);
    this.#checkWaiters();
    return answer !== "ahead";
  }

  waitUntilElected(): Promise<void> {
    return this.#waitUntil(() => this.#isElected);
  }

  acknowledgeLeader(sid: number): void {
    this.#votes.ackNewLeader(sid);
    this.#checkWaiters();
  }

  waitUntilServing(): Promise<void> {
    return this.#waitUntil(() => this.#isServing);
  }

  /** Signals that the leader has started serving clients. */
  serve(): void {
    this.#isServing = true;
    this.#checkWaiters();
  }

  /** Signals that leadership has ended, and rejects all waiters with `reason`. */
  end(reason: string): void {
    this.#ended = reason;
    this.#timer?.cancel();
    for (const { reject } of this.#waiters.splice(0)) reject(new QuorumConnectionEnded(reason));
  }

  #waitUntil(isDone: () => boolean): Promise<void> {
    if (this.#ended !== null) return Promise.reject(new QuorumConnectionEnded(this.#ended));
    if (isDone()) return Promise.resolve();
    return new Promise((resolve, reject) => this.#waiters.push({ isDone, resolve, reject }));
  }

  #checkWaiters(): void {
    const done = this.#waiters.filter(({ isDone }) => isDone());
    this.#waiters = this.#waiters.filter((waiter) => !done.includes(waiter));
    for (const { resolve } of done) resolve();
  }

  async #waitForQuorum(isDone: () => boolean, timeoutReason: () => string): Promise<void> {
    const { runtime, ensemble, giveUp } = this.#options;
    this.#checkWaiters();
    this.#timer = runtime.timers.after(ensemble.initLimit * ensemble.tickMs, () => {
      // First process any responses that arrived while this process was stalled.
      runtime.timers.soon(() => {
        if (!isDone()) giveUp(timeoutReason());
      });
    });
    try {
      await this.#waitUntil(isDone);
    } finally {
      this.#timer.cancel();
    }
  }
}
