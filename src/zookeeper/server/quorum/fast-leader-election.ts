/**
 * Fast Leader Election (ZooKeeper's `electionAlg` 3) finds the server with the newest history among a quorum.
 *
 * There is one message, the notification. It has the sender's state, its round, and its vote: a candidate with that
 * candidate's epoch and last zxid. A server begins a round by voting for itself, and tells every voter.
 *
 * - On a better vote (vote.ts), the server adopts it, and tells every voter.
 * - On a later round, it forgets the votes that it has counted, and joins that round.
 *   On an earlier round, it only answers with its vote.
 * - When a quorum has its vote, it waits 200 ms for a better one, and then decides.
 * - A server that has decided answers with its decision. A latecomer follows when a quorum names one leader,
 *   and that leader confirms it.
 *
 * Invariants:
 *
 * 1. A server never votes for a candidate whose history is older than its own.
 *    So the winner's history is the newest of a quorum.
 * 2. A server decides once, and only a new round takes that back.
 *
 * The election does not promise that only one server believes that it has won. ZAB (quorum-peer.ts) lets only one of
 * them commit.
 *
 * This class is a state machine. It takes notifications and expired timers, and returns what to do: notifications to
 * send, timers to set, and finally the decision. It uses no sockets and no clock; election.ts carries out the effects.
 * docs/book/09-election.md explains it.
 */
import { assert } from "../../../platform/base/index.ts";
import type { QuorumVerifier } from "./quorum-verifier.ts";
import { type ElectionStatus, isBetter, isSameVote, type ServerState, type Vote, type VoteWithState } from "./vote.ts";

/** A vote as it is sent to another server. */
export interface Notification extends VoteWithState {
  /** The id of the sending server. */
  readonly sid: number;
  readonly configVersion: number;
}

export type ElectionEffect =
  /** Send the vote to `to`, which may be this server itself. */
  | { readonly kind: "send"; readonly to: number; readonly state: ServerState; readonly vote: Vote }
  /** Replace the election timer. Call `timeout` when it expires. */
  | { readonly kind: "arm"; readonly delayMs: number }
  | { readonly kind: "disarm" }
  /** No notification has arrived, so connect to every server that is not connected. */
  | { readonly kind: "connect-all" }
  | { readonly kind: "log"; readonly message: string }
  /** The election is over. `state` is this server's new state. */
  | { readonly kind: "decided"; readonly state: Exclude<ServerState, "LOOKING">; readonly vote: Vote };

export interface ElectionOptions {
  readonly myId: number;
  readonly verifier: QuorumVerifier;
  /** A vote is final when its quorum has heard nothing better for this long. Default 200 ms. */
  readonly finalizeWaitMs?: number;
  /** The initial timeout for receiving a notification. Default: 200 ms. */
  readonly minNotificationIntervalMs?: number;
  /** The limit up to which the notification timeout doubles. Default: 60,000 ms. */
  readonly maxNotificationIntervalMs?: number;
}

/** An observer proposes this vote, which can never win. */
const noVote = -(2 ** 63);

export class FastLeaderElection {
  readonly #myId: number;
  readonly #verifier: QuorumVerifier;
  readonly #finalizeWaitMs: number;
  readonly #minIntervalMs: number;
  readonly #maxIntervalMs: number;
  #state: ServerState = "LOOKING";
  #phase: "idle" | "waiting" | "finalizing" = "idle";
  #round = 0;
  #intervalMs: number;
  #initial: Vote;
  #proposal: Vote;
  #settled: Vote;
  #received = new Map<number, VoteWithState>();
  #outOfElection = new Map<number, VoteWithState>();
  #effects: ElectionEffect[] = [];

  constructor(options: ElectionOptions) {
    this.#myId = options.myId;
    this.#verifier = options.verifier;
    this.#finalizeWaitMs = options.finalizeWaitMs ?? 200;
    this.#minIntervalMs = options.minNotificationIntervalMs ?? 200;
    this.#maxIntervalMs = options.maxNotificationIntervalMs ?? 60_000;
    this.#intervalMs = this.#minIntervalMs;
    this.#initial = { leader: options.myId, zxid: 0, electionEpoch: 0, peerEpoch: 0 };
    this.#proposal = this.#initial;
    this.#settled = this.#initial;
  }

  get status(): ElectionStatus {
    const state = this.#state;
    const phase = this.#phase;
    const vote = state === "LOOKING" ? { ...this.#proposal, electionEpoch: this.#round } : this.#settled;
    return { state, vote, isAboutToDecide: phase === "finalizing" };
  }

  /** Begins a round. `zxid` is the last logged one, `epoch` the current epoch on disk. */
  startRound(zxid: number, epoch: number): ElectionEffect[] {
    const mayLead = this.#verifier.isVoter(this.#myId);
    this.#state = "LOOKING";
    this.#phase = "waiting";
    this.#round += 1;
    this.#intervalMs = this.#minIntervalMs;
    this.#received = new Map();
    this.#outOfElection = new Map();
    this.#initial = mayLead
      ? { leader: this.#myId, zxid, electionEpoch: this.#round, peerEpoch: epoch }
      : { leader: noVote, zxid: noVote, electionEpoch: this.#round, peerEpoch: noVote };
    this.#proposal = this.#initial;
    this.#settled = { leader: this.#myId, zxid, electionEpoch: this.#round, peerEpoch: epoch };
    this.#log(`New election. My id = ${this.#myId}, proposed zxid=0x${toHex(this.#initial.zxid)}`);
    this.#notifyAll();
    this.#arm(this.#intervalMs);
    return this.#take();
  }

  /** Sets the current epoch, which is reported to servers that join the election late. */
  setServingEpoch(peerEpoch: number): void {
    this.#settled = { ...this.#settled, peerEpoch };
  }

  /** Stops voting. If the server has decided, it still replies with its decision. */
  stop(): ElectionEffect[] {
    this.#phase = "idle";
    this.#effects.push({ kind: "disarm" });
    return this.#take();
  }

  receive(notification: Notification): ElectionEffect[] {
    this.#log(describe(notification, this.#state));
    if (!this.#verifier.isVoter(notification.sid)) {
      this.#send(notification.sid, { ...this.#settled, electionEpoch: this.#round });
    } else if (this.#state !== "LOOKING") {
      if (notification.state === "LOOKING") this.#send(notification.sid, this.#settled);
    } else {
      if (notification.state === "LOOKING" && notification.electionEpoch < this.#round) {
        this.#send(notification.sid, this.#proposal);
      }
      if (this.#verifier.isVoter(notification.leader)) this.#consider(notification);
    }
    return this.#take();
  }

  /**
   * Handles a notification timeout. `delivered` is true if a send queue is empty, meaning that some server was reached
   * but has not replied.
   */
  onTimeout(delivered: boolean): ElectionEffect[] {
    if (this.#phase === "finalizing") {
      this.#decide(this.#proposal);
    } else if (this.#phase === "waiting") {
      if (delivered) this.#notifyAll();
      else this.#effects.push({ kind: "connect-all" });
      this.#intervalMs = Math.min(this.#intervalMs * 2, this.#maxIntervalMs);
      this.#log(`Notification time out: ${this.#intervalMs} ms`);
      this.#arm(this.#intervalMs);
    }
    return this.#take();
  }

  #consider(notification: Notification): void {
    if (this.#phase === "idle") return;
    if (this.#phase === "finalizing") {
      if (!isBetter(notification, this.#proposal)) {
        this.#arm(this.#finalizeWaitMs);
        return;
      }
      this.#phase = "waiting";
    }
    this.#arm(this.#intervalMs);
    if (notification.state === "LOOKING") this.#considerLooking(notification);
    else if (notification.state !== "OBSERVING") this.#considerSettled(notification);
  }

  #considerLooking(notification: Notification): void {
    if (this.#initial.zxid === -1 || notification.zxid === -1) return;
    if (notification.electionEpoch < this.#round) return;
    if (notification.electionEpoch > this.#round) {
      this.#round = notification.electionEpoch;
      this.#received = new Map();
      this.#propose(isBetter(notification, this.#initial) ? notification : this.#initial);
      this.#notifyAll();
    } else if (isBetter(notification, this.#proposal)) {
      this.#propose(notification);
      this.#notifyAll();
    }
    this.#received.set(notification.sid, toVote(notification));
    if (this.#hasQuorum(this.#received, { ...this.#proposal, state: "LOOKING", version: notification.version })) {
      this.#phase = "finalizing";
      this.#arm(this.#finalizeWaitMs);
    }
  }

  /** Follows a leader that a quorum has already elected, but only if that server itself confirms that it is leading. */
  #considerSettled(notification: Notification): void {
    const vote = toVote(notification);
    if (notification.electionEpoch === this.#round) {
      this.#received.set(notification.sid, vote);
      if (this.#hasQuorum(this.#received, vote) && this.#isLeading(this.#received, vote)) {
        this.#decide(vote);
        return;
      }
    }
    this.#outOfElection.set(notification.sid, vote);
    if (this.#hasQuorum(this.#outOfElection, vote) && this.#isLeading(this.#outOfElection, vote)) {
      this.#round = vote.electionEpoch;
      this.#decide(vote);
    }
  }

  #isLeading(votes: ReadonlyMap<number, VoteWithState>, vote: Vote): boolean {
    if (vote.leader === this.#myId) return vote.electionEpoch === this.#round;
    return votes.get(vote.leader)?.state === "LEADING";
  }

  #hasQuorum(votes: ReadonlyMap<number, VoteWithState>, vote: VoteWithState): boolean {
    const supporters = new Set<number>();
    for (const [sid, other] of votes) if (isSameVote(other, vote)) supporters.add(sid);
    return this.#verifier.containsQuorum(supporters);
  }

  #propose(vote: Vote): void {
    assert(!isBetter(this.#initial, vote), "a server never votes for a history that is older than its own");
    this.#proposal = {
      leader: vote.leader,
      zxid: vote.zxid,
      electionEpoch: this.#round,
      peerEpoch: vote.peerEpoch,
    };
  }

  #decide(vote: Vote): void {
    assert(this.#state === "LOOKING", "only a looking server decides an election");
    const { leader, zxid, peerEpoch, electionEpoch } = vote;
    this.#settled = { leader, zxid, electionEpoch, peerEpoch };
    this.#phase = "idle";
    if (leader === this.#myId) this.#state = "LEADING";
    else this.#state = this.#verifier.isVoter(this.#myId) ? "FOLLOWING" : "OBSERVING";
    this.#effects.push({ kind: "disarm" }, { kind: "decided", state: this.#state, vote: this.#settled });
  }

  #notifyAll(): void {
    for (const sid of this.#verifier.voters) this.#send(sid, { ...this.#proposal, electionEpoch: this.#round });
  }

  #send(to: number, vote: Vote): void {
    this.#effects.push({ kind: "send", to, state: this.#state, vote });
  }

  #arm(delayMs: number): void {
    this.#effects.push({ kind: "arm", delayMs });
  }

  #log(message: string): void {
    this.#effects.push({ kind: "log", message });
  }

  #take(): ElectionEffect[] {
    const effects = this.#effects;
    this.#effects = [];
    return effects;
  }
}

function toVote(notification: Notification): VoteWithState {
  const { leader, zxid, electionEpoch, peerEpoch, state, version } = notification;
  return { leader, zxid, electionEpoch, peerEpoch, state, version };
}

/** Writes ZooKeeper's own log line for a notification. */
function describe(n: Notification, myState: ServerState): string {
  return (
    `Notification: my state:${myState}; n.sid:${n.sid}, n.state:${n.state}, n.leader:${n.leader}, ` +
    `n.round:0x${toHex(n.electionEpoch)}, n.peerEpoch:0x${toHex(n.peerEpoch)}, n.zxid:0x${toHex(n.zxid)}, ` +
    `message format version:0x${toHex(n.version)}, n.config version:0x${toHex(n.configVersion)}`
  );
}

/** Writes a number like Java's long in hexadecimal: two's complement without leading zeros. */
function toHex(value: number): string {
  return BigInt.asUintN(64, BigInt(value)).toString(16);
}
