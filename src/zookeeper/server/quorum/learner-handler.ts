/**
 * The leader's side of one learner (LearnerHandler). It lets the learner join, and brings it to the leader's state.
 * Then it sends proposals and commits, and takes acknowledgements and requests of the learner's clients.
 */
import { JuteError, type Proposal, type SessionId, type Zxid } from "../../../platform/wire/zookeeper/index.ts";
import {
  decodeForwardedRequest,
  decodeInt,
  decodeLearnerInfo,
  decodeTouchedSessions,
  encodeInt,
  encodeQuorumPacket,
  encodeRevalidateResponse,
  getPacketName,
  packetType,
  type QuorumPacket,
  type TouchedSession,
  zabProtocolVersion,
} from "../../../platform/wire/zookeeper/quorum/index.ts";
import type { Runtime } from "../../../runtime/index.ts";
import type { Database } from "../disk/database.ts";
import type { ServerRequest } from "../requests/request.ts";
import { LearnerCounters } from "../role.ts";
import type { Broadcast } from "./broadcast.ts";
import type { Ensemble } from "./ensemble.ts";
import type { NewEpoch } from "./new-epoch.ts";
import { type QuorumConnection, QuorumConnectionEnded } from "./quorum-connection.ts";
import { chooseSync, chooseSyncFromLog, type SyncChoice } from "./sync-choice.ts";
import { getEpochStartZxid, getZxidCounter, getZxidEpoch, printZxid } from "./zxid.ts";

/** What a handler needs from the leader. Source of the name: ZooKeeper's LearnerMaster. */
interface LearnerMaster {
  readonly runtime: Runtime;
  readonly database: Database;
  readonly ensemble: Ensemble;
  readonly newEpoch: NewEpoch;
  readonly broadcast: Broadcast;
  addLearner(learner: LearnerHandler): void;
  removeLearner(learner: LearnerHandler): void;
  touch(sessions: readonly TouchedSession[]): void;
  revalidate(learner: LearnerHandler, session: TouchedSession): boolean;
  handleRequest(learner: LearnerHandler, request: ServerRequest): void;
}

const snapshotSignature = Buffer.from("\0\0\0\nBenWasHere", "latin1");
/** The bytes sent per event loop turn, which take about a millisecond to encode. */
const bytesInTurnMax = 64 * 1024;
/** The maximum number of transactions in a DIFF that is sent in one turn. It equals the default commitLogCount. */
const diffInOneTurnMax = 500;
/** The maximum size of a DIFF that is sent in one turn. A single transaction can be as large as a megabyte. */
const diffBytesInOneTurnMax = 1024 * 1024;
/**
 * A DIFF from the log files is always allowed up to this size, even if a snapshot would be smaller. The whole DIFF is
 * held in memory.
 */
const diffBytesAllowed = 4 * 1024 * 1024;

export class LearnerHandler {
  sid = -1;
  observer = false;
  /** True means that the learner gets every proposal and commit from now on. */
  forwarding = false;
  /** True means that the learner has got UPTODATE. */
  synced = false;
  counters = new LearnerCounters();
  readonly establishedMs: number;
  readonly connection: QuorumConnection;
  readonly #master: LearnerMaster;
  readonly #database: Database;
  /** Packets held back while a snapshot or a long DIFF is being sent. Null means that packets are sent immediately. */
  #backlog: Uint8Array[] | null = null;

  constructor(connection: QuorumConnection, master: LearnerMaster) {
    this.connection = connection;
    this.establishedMs = master.runtime.clock.nowMs();
    this.#master = master;
    this.#database = master.database;
  }

  /** Runs the handshake and the sync. Resolves when the learner has joined or disconnected, and never rejects. */
  async run(): Promise<void> {
    const { log } = this.#master.runtime;
    try {
      await this.#join();
    } catch (error) {
      if (!(error instanceof QuorumConnectionEnded || error instanceof JuteError)) throw error;
      log.warn(`******* GOODBYE ${this.connection.remote} ********`, { reason: error.message, sid: this.sid });
      this.connection.close(error.message);
      this.#master.removeLearner(this);
    }
  }

  send(type: number, zxid: Zxid, data: Buffer | null): void {
    this.sendEncoded(encodeQuorumPacket({ type, zxid, data, authInfo: null }));
  }

  get remote(): string {
    return this.connection.remote;
  }

  get queued(): readonly Uint8Array[] {
    return [...(this.#backlog ?? []), ...this.connection.queued];
  }

  sendEncoded(bytes: Uint8Array): void {
    this.counters.packetsSent++;
    if (this.#backlog !== null) this.#backlog.push(bytes);
    else this.connection.sendBytes(bytes);
  }

  async #join(): Promise<void> {
    const { ensemble } = this.#master;
    this.connection.setReadTimeout(ensemble.initLimit * ensemble.tickMs);
    const acceptedEpoch = await this.#readLearnerInfo();
    const epoch = await this.#master.newEpoch.waitForEpoch(this.sid, acceptedEpoch);
    const protocol = encodeInt(zabProtocolVersion);
    this.connection.send({
      type: packetType.leaderInfo,
      zxid: getEpochStartZxid(epoch),
      data: protocol,
      authInfo: null,
    });
    const ack = await this.connection.receive();
    if (ack.type !== packetType.ackEpoch || ack.data === null) {
      throw new QuorumConnectionEnded(`${getPacketName(ack.type)} is not ACKEPOCH`);
    }
    if (!this.#master.newEpoch.acknowledgeEpoch(this.sid, decodeInt(ack.data), ack.zxid)) {
      throw new QuorumConnectionEnded(`Follower is ahead of the leader, last zxid ${printZxid(ack.zxid)}`);
    }
    await this.#master.newEpoch.waitUntilElected();
    await this.#synchronise(ack.zxid, epoch);
    const promise = await this.connection.receive();
    if (promise.type !== packetType.ack || promise.zxid !== getEpochStartZxid(epoch)) {
      throw new QuorumConnectionEnded("Next packet was supposed to be an ACK of NEWLEADER");
    }
    this.#master.newEpoch.acknowledgeLeader(this.sid);
    await this.#master.newEpoch.waitUntilServing();
    // The learner was waiting for this leader, so start its read timeout only now.
    this.connection.setReadTimeout(ensemble.syncLimit * ensemble.tickMs);
    this.send(packetType.upToDate, -1, null);
    this.synced = true;
    this.connection.deliver(
      (packet) => this.#handle(packet),
      (reason) => {
        this.#master.runtime.log.warn(`******* GOODBYE ${this.connection.remote} ********`, {
          reason: reason.message,
          sid: this.sid,
        });
        this.#master.removeLearner(this);
      },
    );
  }

  /** Returns the epoch that the learner has accepted. */
  async #readLearnerInfo(): Promise<number> {
    const { log } = this.#master.runtime;
    const packet = await this.connection.receive();
    if ((packet.type !== packetType.followerInfo && packet.type !== packetType.observerInfo) || packet.data === null) {
      throw new QuorumConnectionEnded(
        `First packet ${getPacketName(packet.type)} is not FOLLOWERINFO or OBSERVERINFO!`,
      );
    }
    const info = decodeLearnerInfo(packet.data);
    if (info.protocolVersion < zabProtocolVersion) {
      throw new QuorumConnectionEnded(`protocol version 0x${info.protocolVersion.toString(16)} is too old`);
    }
    if (info.configVersion > 0n) {
      throw new QuorumConnectionEnded(`Follower is ahead of the leader (has a later activated configuration)`);
    }
    this.sid = Number(info.sid);
    this.observer = packet.type === packetType.observerInfo;
    log.info(`${this.observer ? "Observer" : "Follower"} sid: ${this.sid} : info : ${this.connection.remote}`);
    this.#master.addLearner(this);
    return getZxidEpoch(packet.zxid);
  }

  async #synchronise(learnerZxid: Zxid, epoch: number): Promise<void> {
    let choice = this.#choose(learnerZxid);
    if (choice.kind === "log") {
      const fromLog = await this.#readLog(learnerZxid);
      // Choose again, because more transactions may have been committed while the log was being read.
      choice = this.#choose(learnerZxid);
      if (choice.kind === "log") choice = chooseSyncFromLog(learnerZxid, fromLog, this.#database);
    }
    // There is no await between the choice and `forwarding`, so no proposal or commit can be missed.
    const pieces = this.#queueHistory(choice, learnerZxid);
    if (!this.observer) {
      for (const proposal of this.#master.broadcast.uncommitted) {
        this.send(packetType.proposal, proposal.header.zxid, proposal.bytes);
      }
    }
    this.forwarding = true;
    this.send(packetType.newLeader, getEpochStartZxid(epoch), Buffer.from(this.#master.ensemble.configText));
    if (pieces !== null) await this.#sendChunks(pieces);
  }

  #choose(learnerZxid: Zxid): SyncChoice {
    return this.#master.ensemble.forceSnapshotSync ? { kind: "snap" } : chooseSync(learnerZxid, this.#database);
  }

  /** Queues the chosen sync packets. For SNAP and a long DIFF, returns the chunks that must be sent first. */
  #queueHistory(choice: SyncChoice, learnerZxid: Zxid): Iterable<Uint8Array> | null {
    const { log } = this.#master.runtime;
    const learner = `(sid: ${this.sid}, last zxid ${printZxid(learnerZxid)})`;
    if (choice.kind === "diff" || choice.kind === "trunc") {
      log.info(`Sending ${choice.kind.toUpperCase()} zxid=${printZxid(choice.zxid)} to learner ${learner}`);
      this.send(choice.kind === "diff" ? packetType.diff : packetType.trunc, choice.zxid, null);
      const packets = encodeCommitted(choice.missing);
      const bytes = choice.missing.reduce((sum, proposal) => sum + proposal.bytes.length, 0);
      if (choice.missing.length <= diffInOneTurnMax && bytes <= diffBytesInOneTurnMax) {
        for (const packet of packets) this.sendEncoded(packet);
        return null;
      }
      this.counters.packetsSent += 2 * choice.missing.length;
      this.#backlog = [];
      return packets;
    }
    const zxid = this.#database.lastProcessedZxid;
    log.info(`Sending snapshot last zxid of peer is ${printZxid(learnerZxid)}, zxid of leader is ${printZxid(zxid)}`);
    this.send(packetType.snap, zxid, null);
    this.#backlog = [];
    // The snapshot may be fuzzy. Transactions committed while it is read are sent afterwards, from the backlog.
    return withSignature(this.#database.serialize());
  }

  /** Sends the chunks over several event loop turns, so that clients are still served during a large snapshot. */
  async #sendChunks(pieces: Iterable<Uint8Array>): Promise<void> {
    let bytesInTurn = 0;
    for (const piece of pieces) {
      this.connection.sendBytes(piece);
      if (!this.connection.flush()) await this.connection.waitForDrain();
      bytesInTurn += piece.length;
      if (bytesInTurn < bytesInTurnMax) continue;
      bytesInTurn = 0;
      await new Promise<void>((resolve) => this.#master.runtime.timers.soon(resolve));
      if (!this.connection.isOpen) throw new QuorumConnectionEnded("the connection closed during synchronization");
    }
    const backlog = this.#backlog ?? [];
    this.#backlog = null;
    for (const bytes of backlog) this.connection.sendBytes(bytes);
  }

  /** Returns no transactions if the learner lacks too many bytes, so that it gets a SNAP. */
  async #readLog(learnerZxid: Zxid): Promise<Proposal[]> {
    const proposals: Proposal[] = [];
    const { snapshotSizeFactor } = this.#master.ensemble;
    if (learnerZxid < this.#database.historyFromZxid || snapshotSizeFactor < 0) return proposals;
    const bytesMax = this.#database.newestSnapshotBytes * snapshotSizeFactor;
    const entries = await this.#database.readCommittedFromLog(learnerZxid, bytesMax);
    if (entries === null) return proposals;
    let bytes = 0;
    for await (const proposal of entries) {
      bytes += proposal.bytes.length;
      if (bytes > Math.max(bytesMax, diffBytesAllowed)) return [];
      proposals.push(proposal);
    }
    return proposals;
  }

  #handle(packet: QuorumPacket): void {
    this.counters.packetsReceived++;
    if (packet.type === packetType.ack) this.counters.lastZxid = packet.zxid;
    switch (packet.type) {
      case packetType.ack:
        if (getZxidCounter(packet.zxid) !== 0) this.#master.broadcast.acknowledge(this.sid, packet.zxid);
        return;
      case packetType.ping:
        if (packet.data !== null) this.#master.touch(decodeTouchedSessions(packet.data));
        return;
      case packetType.revalidate: {
        const session = decodeTouchedSessions(packet.data ?? Buffer.alloc(0))[0];
        if (session !== undefined) this.#revalidate(session);
        return;
      }
      case packetType.request:
        if (packet.data !== null) this.#handleRequest(packet, packet.data);
        return;
      default:
        this.#master.runtime.log.warn(`unexpected quorum packet, type: ${getPacketName(packet.type)}`);
    }
  }

  #revalidate(session: TouchedSession): void {
    const valid = this.#master.revalidate(this, session);
    this.send(packetType.revalidate, -1, encodeRevalidateResponse(session.sessionId, valid));
  }

  #handleRequest(packet: QuorumPacket, data: Buffer): void {
    this.counters.requests++;
    const { sessionId, cxid, type, body }: { sessionId: SessionId; cxid: number; type: number; body: Buffer } =
      decodeForwardedRequest(data);
    this.#master.handleRequest(this, {
      sessionId,
      cxid,
      type,
      body,
      ids: packet.authInfo ?? [],
      owner: this,
      client: null,
      receivedMs: this.#master.runtime.clock.monotonicMs(),
    });
  }
}

function* encodeCommitted(proposals: readonly Proposal[]): Generator<Uint8Array> {
  for (const { header, bytes } of proposals) {
    yield encodeQuorumPacket({ type: packetType.proposal, zxid: header.zxid, data: bytes, authInfo: null });
    yield encodeQuorumPacket({ type: packetType.commit, zxid: header.zxid, data: null, authInfo: null });
  }
}

function* withSignature(image: Iterable<Buffer>): Generator<Uint8Array> {
  yield* image;
  yield snapshotSignature;
}
