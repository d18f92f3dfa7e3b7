/**
 * Connects a follower or observer to its leader, and gives it the leader's history (Learner):
 * it agrees on the epoch, synchronises by DIFF, TRUNC or SNAP, and confirms that everything is on disk.
 * Whatever an acknowledgement promises is durable before it is sent.
 */
import { assert, getErrorMessage } from "../../../platform/base/index.ts";
import { decodeProposal, type Proposal, type Zxid } from "../../../platform/wire/zookeeper/index.ts";
import {
  decodeInt,
  encodeInt,
  encodeLearnerInfo,
  getPacketName,
  packetType,
  type QuorumPacket,
  zabProtocolVersion,
} from "../../../platform/wire/zookeeper/quorum/index.ts";
import { pause, type Runtime } from "../../../runtime/index.ts";
import type { Database } from "../disk/database.ts";
import { SnapshotDecoder } from "../disk/snapshot-codec.ts";
import { type Ensemble, formatPeerAddress } from "./ensemble.ts";
import { QuorumConnection, QuorumConnectionEnded } from "./quorum-connection.ts";
import { getEpochStartZxid, getZxidCounter, getZxidEpoch, printZxid } from "./zxid.ts";

export interface LearnerOptions {
  readonly runtime: Runtime;
  readonly ensemble: Ensemble;
  readonly database: Database;
  /** True for observers, which receive only committed transactions and do not acknowledge them. */
  readonly observer: boolean;
}

export interface SyncResult {
  readonly epoch: number;
  /**
   * Transactions in the log and on disk that are not committed yet.
   * They are acknowledged now, and applied when the commits come.
   */
  readonly uncommitted: readonly Proposal[];
}

/**
 * The number of connection attempts. Retries are needed because a learner may finish the election before its leader.
 */
const connectAttempts = 5;
/** zookeeper.leaderConnectDelayDuringRetryMs. */
const connectRetryMs = 100;
const snapshotSignature = "BenWasHere";

/**
 * Rejects with `QuorumConnectionEnded` when the leader cannot be reached in time. Returns null if `signal` was aborted.
 */
export async function connectToLeader(
  options: LearnerOptions,
  leaderSid: number,
  signal: AbortSignal,
): Promise<QuorumConnection | null> {
  const { runtime, ensemble } = options;
  const leader = ensemble.members.get(leaderSid);
  if (leader === undefined) throw new QuorumConnectionEnded(`Couldn't find the leader with id = ${leaderSid}`);
  const limitMs = ensemble.connectToLearnerMasterLimit * ensemble.tickMs;
  const deadlineMs = runtime.clock.monotonicMs() + limitMs;
  for (let attempt = 0; !signal.aborted; attempt++) {
    const leftMs = deadlineMs - runtime.clock.monotonicMs();
    if (leftMs <= 0) throw new QuorumConnectionEnded("initLimit exceeded on retries.");
    try {
      const socket = await runtime.net.connect({ host: leader.host, port: leader.quorumPort, timeoutMs: leftMs });
      const connection = new QuorumConnection(runtime, socket, ensemble.maxFieldBytes);
      connection.setReadTimeout(ensemble.initLimit * ensemble.tickMs);
      if (!signal.aborted) return connection;
      connection.close("Shutting down");
    } catch (error) {
      const address = formatPeerAddress(leader.host, leader.quorumPort, true);
      const left = `remaining init limit=${Math.round(leftMs)}`;
      runtime.log.warn(`Unexpected exception, tries=${attempt}, ${left}, connecting to ${address}`, {
        error: getErrorMessage(error),
      });
      if (attempt + 1 >= connectAttempts) throw new QuorumConnectionEnded(getErrorMessage(error));
    }
    await pause(runtime.timers, connectRetryMs, signal);
  }
  return null;
}

/** Resolves when the leader has sent UPTODATE. Clients may be served from then on. */
export async function synchronise(options: LearnerOptions, connection: QuorumConnection): Promise<SyncResult> {
  const epoch = await discover(options, connection);
  const synchronisation = new Synchronisation(options, connection, epoch);
  try {
    return await synchronisation.run();
  } catch (error) {
    // Memory may now hold a partial history or an unsaved snapshot, so reload the database from disk.
    if (synchronisation.touched) {
      await options.database.sync();
      await options.database.load();
    }
    throw error;
  }
}

/** Registers with the leader, and accepts its epoch. */
async function discover(options: LearnerOptions, connection: QuorumConnection): Promise<number> {
  const { database, ensemble, observer } = options;
  const type = observer ? packetType.observerInfo : packetType.followerInfo;
  const data = encodeLearnerInfo({
    sid: BigInt(ensemble.myId),
    protocolVersion: zabProtocolVersion,
    configVersion: 0n,
  });
  connection.send({ type, zxid: getEpochStartZxid(database.epochs.accepted), data, authInfo: null });
  const info = await connection.receive();
  if (info.type !== packetType.leaderInfo || info.data === null) {
    throw new QuorumConnectionEnded("First packet should have been LEADERINFO");
  }
  const protocol = decodeInt(info.data);
  if (protocol < zabProtocolVersion)
    throw new QuorumConnectionEnded(`the leader uses protocol 0x${protocol.toString(16)}`);
  const epoch = getZxidEpoch(info.zxid);
  const { accepted, current } = database.epochs;
  if (epoch < accepted) {
    throw new QuorumConnectionEnded(`Leaders epoch, ${epoch} is less than accepted epoch, ${accepted}`);
  }
  if (epoch > accepted) await database.epochs.setAccepted(epoch);
  connection.send({
    type: packetType.ackEpoch,
    zxid: database.lastLoggedZxid,
    data: encodeInt(epoch > accepted ? current : -1),
    authInfo: null,
  });
  return epoch;
}

class Synchronisation {
  /** True means that the database has changed. */
  touched = false;
  readonly #options: LearnerOptions;
  readonly #connection: QuorumConnection;
  readonly #database: Database;
  readonly #epoch: number;
  /** The proposals that were received but not yet committed, oldest first. */
  #pending: Proposal[] = [];
  /** Committed before the leader's NEWLEADER. These are in the log, but not applied yet. */
  #committed: Proposal[] = [];
  #imageMode = false;
  #promised = false;

  constructor(options: LearnerOptions, connection: QuorumConnection, epoch: number) {
    this.#options = options;
    this.#connection = connection;
    this.#database = options.database;
    this.#epoch = epoch;
  }

  async run(): Promise<SyncResult> {
    await this.#takeHistory(await this.#connection.receive());
    for (;;) {
      const packet = await this.#connection.receive();
      if (packet.type === packetType.upToDate) break;
      await this.#handle(packet);
    }
    if (!this.#promised) throw new QuorumConnectionEnded("UPTODATE came before NEWLEADER");
    this.#connection.send({ type: packetType.ack, zxid: getEpochStartZxid(this.#epoch), data: null, authInfo: null });
    this.#connection.setReadTimeout(this.#options.ensemble.syncLimit * this.#options.ensemble.tickMs);
    if (this.#pending.length > 0) await this.#database.sync();
    return { epoch: this.#epoch, uncommitted: this.#pending };
  }

  async #takeHistory(packet: QuorumPacket): Promise<void> {
    const { log } = this.#options.runtime;
    switch (packet.type) {
      case packetType.diff:
        log.info(`Getting a diff from the leader ${printZxid(packet.zxid)}`);
        return;
      case packetType.trunc:
        log.warn(`Truncating log to get in sync with the leader ${printZxid(packet.zxid)}`);
        this.touched = true;
        await this.#database.truncate(packet.zxid);
        this.#requireCut(packet.zxid);
        return;
      case packetType.snap:
        log.info(`Getting a snapshot from leader ${printZxid(packet.zxid)}`);
        this.#imageMode = true;
        await this.#takeImage(packet.zxid);
        return;
      default:
        throw new QuorumConnectionEnded(`Got unexpected packet from leader: ${getPacketName(packet.type)}`);
    }
  }

  /**
   * Fails the sync if TRUNC did not end exactly at `zxid`, because the leader assumes that this server has that
   * history.
   */
  #requireCut(zxid: Zxid): void {
    const { lastProcessedZxid } = this.#database;
    if (lastProcessedZxid === zxid || getZxidCounter(zxid) === 0) return;
    throw new QuorumConnectionEnded(
      `Not able to truncate the log to ${printZxid(zxid)}, it ends at ${printZxid(lastProcessedZxid)}`,
    );
  }

  async #takeImage(zxid: Zxid): Promise<void> {
    const decoder = new SnapshotDecoder();
    for (;;) {
      const rest = decoder.push(await this.#connection.receiveBytes());
      if (rest === null) continue;
      this.#connection.unread(rest);
      break;
    }
    const signature = await this.#connection.receiveString();
    if (signature !== snapshotSignature) {
      throw new QuorumConnectionEnded(`Missing signature. Got ${signature}`);
    }
    this.touched = true;
    await this.#database.restore(decoder.image, zxid);
  }

  async #handle(packet: QuorumPacket): Promise<void> {
    switch (packet.type) {
      case packetType.proposal:
        this.#onProposal(decodeProposal(this.#getData(packet)));
        return;
      case packetType.commit:
        this.#commit(packet.zxid);
        return;
      case packetType.inform: {
        const proposal = decodeProposal(this.#getData(packet));
        this.#onProposal(proposal);
        this.#commit(proposal.header.zxid);
        return;
      }
      case packetType.newLeader:
        await this.#ackNewLeader();
        return;
      case packetType.commitAndActivate:
      case packetType.informAndActivate:
        throw new QuorumConnectionEnded("the leader is changing the ensemble's membership, which is not supported");
      default:
        return;
    }
  }

  #getData(packet: QuorumPacket): Buffer {
    if (packet.data === null) throw new QuorumConnectionEnded(`${getPacketName(packet.type)} without data`);
    return packet.data;
  }

  #onProposal(proposal: Proposal): void {
    const last = Math.max(this.#database.lastLoggedZxid, this.#pending.at(-1)?.header.zxid ?? 0);
    if (proposal.header.zxid <= last) {
      throw new QuorumConnectionEnded(`Got zxid ${printZxid(proposal.header.zxid)} expected above ${printZxid(last)}`);
    }
    this.touched = true;
    // During SNAP, transactions are logged only after the received snapshot has been saved.
    if (!this.#imageMode || this.#promised) this.#database.append(proposal);
    this.#pending.push(proposal);
  }

  #commit(zxid: Zxid): void {
    const next = this.#pending.shift();
    if (next?.header.zxid !== zxid) {
      const have = next === undefined ? "nothing" : printZxid(next.header.zxid);
      throw new QuorumConnectionEnded(`Committing ${printZxid(zxid)}, but next proposal is ${have}`);
    }
    // After NEWLEADER has been acknowledged, the transaction is in the log, and a quorum has it on disk.
    if (this.#promised || this.#imageMode) this.#database.apply(next);
    else this.#committed.push(next);
  }

  /**
   * Applies the transactions that the leader sent as committed. They may be undone if it fails before it has a quorum.
   */
  async #applyCommitted(): Promise<void> {
    if (this.#committed.length === 0) return;
    await this.#database.stopSnapshot();
    for (const proposal of this.#committed) this.#database.apply(proposal);
    this.#committed = [];
    await this.#database.stopSnapshot();
  }

  /** Handles NEWLEADER: persists the received history, then the epoch, and then sends the ACK. */
  async #ackNewLeader(): Promise<void> {
    assert(this.#database.epochs.accepted === this.#epoch, "a learner joins only the epoch that it has accepted");
    if (this.#imageMode) {
      await this.#database.takeSnapshot();
      for (const proposal of this.#pending) this.#database.append(proposal);
    }
    await this.#database.sync();
    await this.#applyCommitted();
    await this.#database.epochs.setCurrent(this.#epoch);
    this.#promised = true;
    this.#connection.send({ type: packetType.ack, zxid: getEpochStartZxid(this.#epoch), data: null, authInfo: null });
  }
}
