/**
 * A member of an ensemble (QuorumPeer) runs ZAB, ZooKeeper Atomic Broadcast, which gives all servers the same
 * transactions in the same order. It goes through four phases, and begins again when it loses its leader or its quorum.
 *
 * - Election (fast-leader-election.ts) names a candidate.
 * - Discovery (new-epoch.ts, learner.ts): followers send FOLLOWERINFO with the last epoch that they have accepted.
 *   The leader answers LEADERINFO with a higher one. With ACKEPOCH a follower promises to follow no older epoch,
 *   and says how far its history goes.
 * - Synchronisation (learner-handler.ts, learner.ts): DIFF, TRUNC or SNAP make the follower's history the leader's,
 *   and NEWLEADER ends it. The follower sends ACK when that is on its disk.
 *   After a quorum of these, the leader sends UPTODATE, and clients are served.
 * - Broadcast (broadcast.ts, follower-role.ts): a follower forwards a write as REQUEST. The leader sends PROPOSAL,
 *   each server answers ACK when it is on its disk, and after a quorum of these the leader sends COMMIT.
 *   PING shows that both sides are alive.
 *
 * Invariants:
 *
 * 1. A new epoch is higher than every epoch that its quorum has accepted, and at most one leader establishes it.
 * 2. A leader proposes only in its own epoch, and in the order of zxids. So one zxid never names two transactions.
 * 3. Whatever an ACK promises is on disk before it is sent, and a follower acknowledges only the leader of the epoch
 *    that it has accepted.
 * 4. A transaction is committed only when a quorum has it on disk, and after all earlier ones.
 * 5. An established leader has every transaction that was ever committed.
 *    No single server can check this; test/sim/zookeeper does.
 *
 * When a role ends, the database goes back to what is on disk before the next election, because the
 * server's vote promises that.
 * Source: Junqueira, Reed and Serafini, "Zab: High-performance broadcast for primary-backup systems".
 * docs/book/10-zab.md explains it.
 */
import { getErrorMessage } from "../../../platform/base/index.ts";
import { JuteError, type Proposal, type SessionId } from "../../../platform/wire/zookeeper/index.ts";
import { pause, type Runtime } from "../../../runtime/index.ts";
import type { ZooConfig } from "../config/config.ts";
import type { Database } from "../disk/database.ts";
import { computeFirstSessionId } from "../requests/session-tracker.ts";
import type { RoleHost } from "../role.ts";
import { Election, type ElectionResult } from "./election.ts";
import { createEnsemble, type Ensemble } from "./ensemble.ts";
import { FollowerRole } from "./follower-role.ts";
import { Leader } from "./leader.ts";
import { LeaderRole } from "./leader-role.ts";
import { connectToLeader, type LearnerOptions, synchronise } from "./learner.ts";
import { type QuorumConnection, QuorumConnectionEnded } from "./quorum-connection.ts";
import type { ElectionStatus, ServerState } from "./vote.ts";
import { getEpochStartZxid } from "./zxid.ts";

export interface QuorumPeerOptions {
  readonly runtime: Runtime;
  readonly config: ZooConfig;
  /** One of the keys of `config.servers`. */
  readonly myId: number;
  /** The database must be loaded. */
  readonly database: Database;
  readonly host: RoleHost;
}

/** The wait between a failed attempt to join a leader and the next election. */
const refusedPauseMs = 50;

export class QuorumPeer {
  readonly #options: QuorumPeerOptions;
  readonly #runtime: Runtime;
  readonly #ensemble: Ensemble;
  readonly #election: Election;
  readonly #stop = new AbortController();
  readonly #closing = Promise.withResolvers<null>();
  #state: ServerState = "LOOKING";
  #leaderSid: number | null = null;
  #endRole: ((reason: string) => void) | null = null;
  #lastSessionId: SessionId;

  constructor(options: QuorumPeerOptions) {
    this.#options = options;
    this.#runtime = options.runtime;
    this.#ensemble = createEnsemble(options.config, options.myId);
    this.#election = new Election(options.runtime, this.#ensemble);
    this.#lastSessionId = computeFirstSessionId(options.myId, options.runtime.clock.nowMs());
  }

  get state(): ServerState {
    return this.#state;
  }

  /** The last elected leader; null before the first election and during one. */
  get leaderSid(): number | null {
    return this.#leaderSid;
  }

  get electionStatus(): ElectionStatus {
    return this.#election.status;
  }

  /** Participates in the ensemble until `close`. Rejects if the election port is unavailable or the disk fails. */
  async run(): Promise<void> {
    await this.#election.listen();
    try {
      while (!this.#stop.signal.aborted) {
        const result = await this.#lookForLeader();
        if (result === null) return;
        await this.#serveAs(result);
      }
    } finally {
      await this.#election.close();
    }
  }

  /** Starts the shutdown, after which `run` resolves. The database stays open. */
  close(): void {
    this.#stop.abort();
    this.#closing.resolve(null);
    this.#endRole?.("Shutting down");
  }

  async #lookForLeader(): Promise<ElectionResult | null> {
    const { database } = this.#options;
    this.#state = "LOOKING";
    this.#leaderSid = null;
    this.#runtime.log.info("LOOKING");
    const found = this.#election.lookForLeader(database.lastProcessedZxid, database.epochs.current);
    return Promise.race([found, this.#closing.promise]);
  }

  async #serveAs({ state, vote }: ElectionResult): Promise<void> {
    this.#state = state;
    this.#leaderSid = vote.leader;
    this.#runtime.log.info(state);
    const startMs = this.#runtime.clock.monotonicMs();
    const onServing = (epoch: number): void => {
      this.#election.setServingEpoch(epoch);
      const tookMs = Math.round(this.#runtime.clock.monotonicMs() - startMs);
      this.#runtime.log.info(`${state} - LEADER ELECTION TOOK - ${tookMs} MS`);
    };
    if (state === "LEADING") await this.#lead(onServing);
    else await this.#follow(vote.leader, onServing);
  }

  async #lead(onServing: (epoch: number) => void): Promise<void> {
    const { runtime, config, database, host } = this.#options;
    const nextSessionId = (): SessionId => this.#nextSessionId();
    const leader = new Leader({
      runtime,
      ensemble: this.#ensemble,
      database,
      host,
      onServing,
      makeRole: (leader, epoch) => new LeaderRole({ runtime, config, database, host, leader, epoch, nextSessionId }),
    });
    this.#endRole = (reason) => leader.giveUp(reason);
    const reason = await leader.lead();
    this.#endRole = null;
    host.stopServing(reason);
    await this.#fastForward(leader.broadcast.uncommitted);
  }

  async #follow(leaderSid: number, onServing: (epoch: number) => void): Promise<void> {
    const { runtime, database } = this.#options;
    const observer = this.#state === "OBSERVING";
    const learner: LearnerOptions = { runtime, ensemble: this.#ensemble, database, observer };
    let connection: QuorumConnection | null = null;
    try {
      connection = await Promise.race([connectToLeader(learner, leaderSid, this.#stop.signal), this.#closing.promise]);
      if (connection !== null) await this.#learn(learner, connection, onServing);
    } catch (error) {
      if (!(error instanceof QuorumConnectionEnded || error instanceof JuteError)) throw error;
      runtime.log.warn("Exception when following the leader", { reason: getErrorMessage(error) });
      // Back off, because the next election may immediately choose the same leader, which is not ready yet.
      await pause(runtime.timers, refusedPauseMs);
    } finally {
      connection?.close("Shutting down");
      this.#endRole = null;
    }
  }

  async #learn(
    learner: LearnerOptions,
    connection: QuorumConnection,
    onServing: (epoch: number) => void,
  ): Promise<void> {
    const { runtime, database, host } = this.#options;
    this.#endRole = (reason) => connection.close(reason);
    if (this.#stop.signal.aborted) connection.close("Shutting down");
    const synchronised = await synchronise(learner, connection);
    database.advanceTo(getEpochStartZxid(synchronised.epoch));
    const nextSessionId = (): SessionId => this.#nextSessionId();
    const { observer } = learner;
    const quorumSize = this.#ensemble.verifier.voters.length;
    const lateMs = this.#ensemble.syncLimit * this.#ensemble.tickMs;
    const roleOptions = { runtime, database, host, connection, observer, nextSessionId, lateMs, quorumSize };
    const role = new FollowerRole(roleOptions, synchronised);
    host.serve(role);
    onServing(synchronised.epoch);
    const reason = await new Promise<string>((resolve) => role.start(resolve));
    runtime.log.warn("Exception when following the leader", { reason });
    role.close();
    host.stopServing(reason);
    await this.#fastForward(role.uncommitted);
  }

  /**
   * Applies the uncommitted proposals, since the whole log counts as this server's history in the next election. No
   * clients are served at this point, because the next leader may undo them.
   */
  async #fastForward(uncommitted: readonly Proposal[]): Promise<void> {
    const { database } = this.#options;
    await database.sync();
    if (uncommitted.length === 0) return;
    await database.stopSnapshot();
    for (const proposal of uncommitted) database.apply(proposal);
    await database.stopSnapshot();
  }

  #nextSessionId(): SessionId {
    this.#lastSessionId = BigInt.asIntN(64, this.#lastSessionId + 1n);
    return this.#lastSessionId;
  }
}
