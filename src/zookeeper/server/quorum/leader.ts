/**
 * Leads an ensemble (Leader, LeaderZooKeeperServer): it accepts learners, opens a new epoch with them (new-epoch.ts),
 * and then orders every change (broadcast.ts). It decides which sessions have expired, and steps down as soon as it may
 * have lost its majority.
 */
import { getErrorMessage } from "../../../platform/base/index.ts";
import type { Proposal } from "../../../platform/wire/zookeeper/index.ts";
import { packetType, type TouchedSession } from "../../../platform/wire/zookeeper/quorum/index.ts";
import type { Listener, Runtime, Timer } from "../../../runtime/index.ts";
import type { Database } from "../disk/database.ts";
import type { ServerRequest } from "../requests/request.ts";
import type { Role, RoleHost } from "../role.ts";
import { Broadcast } from "./broadcast.ts";
import type { Ensemble } from "./ensemble.ts";
import { LearnerHandler } from "./learner-handler.ts";
import { NewEpoch } from "./new-epoch.ts";
import { QuorumConnection, QuorumConnectionEnded } from "./quorum-connection.ts";
import { getEpochStartZxid, printZxid } from "./zxid.ts";

/** The role that serves clients once a majority has joined the leader. `LeaderRole` implements it. */
interface ServingRole extends Role {
  onCommit(proposal: Proposal): void;
  submitForwarded(request: ServerRequest, answered: () => void): void;
  touchAll(sessions: readonly TouchedSession[]): void;
  revalidateFor(owner: object, session: TouchedSession): boolean;
  expireSessions(): void;
}

export interface LeaderOptions {
  readonly runtime: Runtime;
  readonly ensemble: Ensemble;
  readonly database: Database;
  readonly host: RoleHost;
  /** Creates the role that serves clients, once the epoch is established. */
  readonly makeRole: (leader: Leader, epoch: number) => ServingRole;
  /** Called when the new epoch is established and clients are served. */
  readonly onServing: (epoch: number) => void;
}

/** The maximum number of connections that have not identified themselves. Above it, the oldest is closed. */
const unidentifiedMax = 64;

export class Leader {
  readonly runtime: Runtime;
  readonly ensemble: Ensemble;
  readonly database: Database;
  readonly newEpoch: NewEpoch;
  readonly broadcast: Broadcast;
  readonly #options: LeaderOptions;
  readonly #learners = new Set<LearnerHandler>();
  readonly #end = Promise.withResolvers<string>();
  #listener: Listener | null = null;
  #role: ServingRole | null = null;
  #timer: Timer | null = null;
  #servingSinceMs: number | null = null;
  #ended: string | null = null;
  #halfTicks = 0;

  constructor(options: LeaderOptions) {
    const { runtime, ensemble, database, host } = options;
    this.#options = options;
    this.runtime = runtime;
    this.ensemble = ensemble;
    this.database = database;
    this.newEpoch = new NewEpoch({ runtime, ensemble, database, giveUp: (reason) => this.giveUp(reason) });
    this.broadcast = new Broadcast({
      ...{ runtime, ensemble, database, learners: this.#learners },
      committed: (proposal, request) => {
        host.commit(proposal, request);
        this.#role?.onCommit(proposal);
      },
      failed: (error) => host.fail(error),
    });
  }

  /** Leads until leadership is lost, and resolves with the reason. Rejects only if the disk fails. */
  async lead(): Promise<string> {
    try {
      await this.#listen();
      this.#serve(await this.newEpoch.establish());
      return await this.#end.promise;
    } catch (error) {
      if (!(error instanceof QuorumConnectionEnded)) throw error;
      return error.message;
    } finally {
      this.giveUp("Shutting down");
      await this.#listener?.close();
    }
  }

  /** Ends the leadership. */
  giveUp(reason: string): void {
    if (this.#ended !== null) return;
    this.#ended = reason;
    this.runtime.log.info(`Shutting down: ${reason}`);
    this.#timer?.cancel();
    this.broadcast.end();
    for (const learner of [...this.#learners]) learner.connection.close(reason);
    this.#learners.clear();
    this.newEpoch.end(reason);
    this.#end.resolve(reason);
  }

  get observers(): readonly LearnerHandler[] {
    return [...this.#learners].filter((learner) => learner.observer);
  }

  *listMonitorValues(): Iterable<readonly [key: string, value: string | number]> {
    const synced = [...this.#learners].filter((learner) => learner.synced);
    const followers = synced.filter((learner) => !learner.observer);
    const nowMs = this.runtime.clock.monotonicMs();
    const { proposals, commits } = this.broadcast.counts;
    yield ["peer_state", "leading - broadcast"];
    yield ["leader_uptime", Math.round(nowMs - (this.#servingSinceMs ?? nowMs))];
    yield ["quorum_size", this.ensemble.verifier.voters.length];
    yield ["learners", this.#learners.size];
    yield ["followers", this.#learners.size - this.observers.length];
    yield ["synced_followers", followers.length];
    yield ["synced_non_voting_followers", 0];
    yield ["synced_observers", synced.length - followers.length];
    yield ["pending_syncs", this.#learners.size - synced.length];
    yield ["proposal_count", proposals];
    yield ["commit_count", commits];
  }

  /** Registers a learner that has identified itself, and closes any older connection from it. */
  addLearner(learner: LearnerHandler): void {
    for (const other of [...this.#learners]) {
      if (other !== learner && other.sid === learner.sid) other.connection.close("the same learner connected again");
    }
    this.broadcast.proposals.forget(learner.sid);
  }

  handleRequest(learner: LearnerHandler, request: ServerRequest): void {
    this.#role?.submitForwarded(request, () => learner.send(packetType.sync, 0, null));
  }

  touch(sessions: readonly TouchedSession[]): void {
    this.#role?.touchAll(sessions);
  }

  revalidate(learner: LearnerHandler, session: TouchedSession): boolean {
    return this.#role?.revalidateFor(learner, session) ?? false;
  }

  removeLearner(learner: LearnerHandler): void {
    this.#learners.delete(learner);
  }

  async #listen(): Promise<void> {
    const me = this.ensemble.members.get(this.ensemble.myId);
    if (me === undefined) throw new QuorumConnectionEnded("this server is not in its own configuration");
    const where = { port: me.quorumPort, ...(this.ensemble.listenOnAllIps ? {} : { host: me.host }) };
    try {
      this.#listener = await this.runtime.net.listen(where, (socket) =>
        this.#accept(new QuorumConnection(this.runtime, socket, this.ensemble.maxFieldBytes)),
      );
    } catch (error) {
      this.runtime.log.error(`Couldn't bind to ${me.host}:${me.quorumPort}`, { error: getErrorMessage(error) });
      throw new QuorumConnectionEnded(getErrorMessage(error));
    }
  }

  #accept(connection: QuorumConnection): void {
    if (this.#ended !== null) {
      connection.close(this.#ended);
      return;
    }
    const unidentified = [...this.#learners].filter((learner) => learner.sid < 0);
    if (unidentified.length >= unidentifiedMax) unidentified[0]?.connection.close("it has not identified itself");
    const learner = new LearnerHandler(connection, this);
    this.#learners.add(learner);
    learner.run().catch((error: unknown) => this.#options.host.fail(error));
  }

  #serve(epoch: number): void {
    const { host, makeRole, onServing } = this.#options;
    this.database.advanceTo(getEpochStartZxid(epoch));
    this.#role = makeRole(this, epoch);
    this.#servingSinceMs = this.runtime.clock.monotonicMs();
    host.serve(this.#role);
    onServing(epoch);
    const supporters = `sids: [ ${this.#listSyncedSids().join(",")} ]`;
    const zxid = printZxid(getEpochStartZxid(epoch));
    this.runtime.log.info(
      `Have quorum of supporters, ${supporters}; starting up and setting last processed zxid: ${zxid}`,
    );
    this.#timer = this.runtime.timers.every(this.ensemble.tickMs / 2, () => this.#onHalfTick());
    this.newEpoch.serve();
  }

  /** Runs the leader's periodic checks, after reading any data that arrived while this process was stalled. */
  #onHalfTick(): void {
    this.runtime.timers.soon(() => {
      if (this.#ended !== null) return;
      this.#role?.expireSessions();
      for (const learner of this.#learners) {
        if (learner.synced) learner.send(packetType.ping, this.broadcast.proposals.lastProposed, null);
      }
      this.#halfTicks++;
      if (this.#halfTicks % 2 === 0) this.#checkQuorum();
    });
  }

  #checkQuorum(): void {
    const nowMs = this.runtime.clock.monotonicMs();
    const limitMs = this.ensemble.syncLimit * this.ensemble.tickMs;
    for (const learner of [...this.#learners]) {
      const oldestMs = learner.synced ? this.broadcast.proposals.findOldestUnackedMs(learner.sid) : null;
      if (!learner.observer && oldestMs !== null && nowMs - oldestMs > limitMs) {
        learner.connection.close("Closing connection to peer due to transaction timeout.");
      }
    }
    const sids = this.#listSyncedSids();
    if (this.ensemble.verifier.containsQuorum(new Set(sids))) return;
    this.giveUp(`Not sufficient followers synced, only synced with sids: [ ${sids.join(",")} ]`);
  }

  /** Returns this server and the voters that were heard within syncLimit ticks. */
  #listSyncedSids(): number[] {
    const nowMs = this.runtime.clock.monotonicMs();
    const limitMs = this.ensemble.syncLimit * this.ensemble.tickMs;
    const sids = new Set([this.ensemble.myId]);
    for (const learner of this.#learners) {
      const alive = learner.connection.isOpen && nowMs - learner.connection.lastReceivedMs <= limitMs;
      if (alive && !learner.observer && learner.forwarding) sids.add(learner.sid);
    }
    return [...sids].sort((a, b) => a - b);
  }
}
