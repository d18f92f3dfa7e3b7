/**
 * Watches every server's database from outside, and checks what Zab promises: one transaction for a zxid,
 * one leader for an epoch, and a leader that begins with everything that was ever committed.
 */
import { decodeProposal, type Proposal } from "../../../src/platform/wire/zookeeper/index.ts";
import type { Database } from "../../../src/zookeeper/server/disk/database.ts";
import type { RoleHost } from "../../../src/zookeeper/server/role.ts";
import { type History, toHex } from "./history.ts";
import { Model } from "./model.ts";

export class ZabMonitor {
  readonly #history: History;
  readonly #committed = new Map<number, string>();
  readonly #leaders = new Map<number, string>();
  /** Whether the monitor has missed some transactions, because a leader started from a snapshot. */
  #incomplete = false;

  constructor(history: History) {
    this.#history = history;
  }

  get committedCount(): number {
    return this.#committed.size;
  }

  /** Wraps a host, and records its commits and leaderships. `server` names this run of the server. */
  wrapHost(server: string, database: Database, inner: RoleHost): RoleHost {
    const advanceTo = database.advanceTo.bind(database);
    let historyZxid = 0;
    database.advanceTo = (zxid) => {
      historyZxid = database.lastProcessedZxid;
      advanceTo(zxid);
    };
    return {
      serve: (role) => {
        if (role.mode === "leader") this.#lead(server, database, historyZxid);
        inner.serve(role);
      },
      stopServing: (reason) => inner.stopServing(reason),
      respond: (request, error) => inner.respond(request, error),
      fail: (error) => inner.fail(error),
      onSessionExpired: (sessionId, timeoutMs) => inner.onSessionExpired(sessionId, timeoutMs),
      commit: (proposal, request) => {
        this.#commit(server, proposal);
        inner.commit(proposal, request);
      },
    };
  }

  /** Replays all commits on the reference model. Returns null if the monitor has missed some. */
  replay(): Model | null {
    if (this.#incomplete) return null;
    const model = new Model();
    for (const zxid of [...this.#committed.keys()].sort((a, b) => a - b)) {
      const wrong = model.apply(decodeProposal(Buffer.from(this.#committed.get(zxid) ?? "", "latin1")));
      if (wrong !== null) this.#history.recordViolation(`${toHex(zxid)}: ${wrong}`);
    }
    return model;
  }

  #commit(server: string, proposal: Proposal): void {
    const { zxid } = proposal.header;
    const bytes = proposal.bytes.toString("latin1");
    const before = this.#committed.get(zxid);
    if (before === undefined) this.#committed.set(zxid, bytes);
    else if (before !== bytes)
      this.#history.recordViolation(`${server} commits another transaction with zxid ${toHex(zxid)}`);
  }

  /** Returns the newest zxid that was committed in an earlier epoch. */
  #getCommittedBefore(epoch: number): number {
    const firstZxid = epoch * 2 ** 32;
    let newest = 0;
    for (const zxid of this.#committed.keys()) if (zxid < firstZxid && zxid > newest) newest = zxid;
    return newest;
  }

  /**
   * Records a new leader. Its whole history up to `historyZxid` is now committed, including transactions that were only
   * in its log.
   */
  #lead(server: string, database: Database, historyZxid: number): void {
    const epoch = database.epochs.current;
    const other = this.#leaders.get(epoch);
    if (other !== undefined) this.#history.recordViolation(`${server} and ${other} both lead epoch ${epoch}`);
    this.#leaders.set(epoch, server);
    const { committed } = database;
    // Compare only with earlier epochs: a leader that was paused during its election may wake up in an outdated epoch.
    // That is harmless, because it has no followers.
    const before = this.#getCommittedBefore(epoch);
    if (historyZxid < before) {
      const mine = toHex(historyZxid);
      const all = toHex(before);
      this.#history.recordViolation(`${server} leads epoch ${epoch} with ${mine}, though ${all} was committed`);
    }
    const oldest = committed.length === 0 ? historyZxid : committed.minZxid;
    if (oldest > before && historyZxid > 0 && before > 0) this.#incomplete = true;
    for (let index = 0; index < committed.length; index++) {
      const proposal = committed.at(index);
      if (proposal.header.zxid > before) this.#commit(server, proposal);
    }
  }
}
