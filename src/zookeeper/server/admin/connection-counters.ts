/** Counts what `cons` and `stat` show of one connection. Source: ServerCnxn of ZooKeeper 3.8. */
import { opCode } from "../../../platform/wire/zookeeper/index.ts";

export class ConnectionCounters {
  packetsReceived = 0;
  packetsSent = 0;
  lastOp = "NA";
  lastCxid: number;
  lastZxid: number;
  lastLatencyMs = 0;
  #minLatencyMs = Number.POSITIVE_INFINITY;
  maxLatencyMs = 0;
  #totalLatencyMs = 0;
  #responseCount = 0;

  /** `none` is the initial value of the last ids. ZooKeeper shows 0 for a new connection, and −1 after `crst`. */
  constructor(none = 0) {
    this.lastCxid = none;
    this.lastZxid = none;
  }

  recordResponse(type: number, xid: number, zxid: number, latencyMs: number): void {
    this.lastOp = opNames.get(type) ?? "NA";
    // Pings and similar requests have negative xids. Only the client's real requests count.
    if (xid >= 0) this.lastCxid = xid;
    this.lastZxid = zxid;
    this.lastLatencyMs = latencyMs;
    this.#totalLatencyMs += latencyMs;
    this.#responseCount++;
    if (latencyMs < this.#minLatencyMs) this.#minLatencyMs = latencyMs;
    if (latencyMs > this.maxLatencyMs) this.maxLatencyMs = latencyMs;
  }

  get minLatencyMs(): number {
    return this.#responseCount === 0 ? 0 : this.#minLatencyMs;
  }

  get averageLatencyMs(): number {
    return this.#responseCount === 0 ? 0 : Math.round(this.#totalLatencyMs / this.#responseCount);
  }
}

/** The short names that `cons` shows. Source: FinalRequestProcessor of 3.8. */
const opNames = new Map<number, string>([
  [opCode.ping, "PING"],
  [opCode.create, "CREA"],
  [opCode.create2, "CREA"],
  [opCode.createContainer, "CREA"],
  [opCode.createTtl, "CREA"],
  [opCode.delete, "DELE"],
  [opCode.exists, "EXIS"],
  [opCode.getData, "GETD"],
  [opCode.setData, "SETD"],
  [opCode.getAcl, "GETA"],
  [opCode.setAcl, "SETA"],
  [opCode.getChildren, "GETC"],
  [opCode.getChildren2, "GETC"],
  [opCode.sync, "SYNC"],
  [opCode.multi, "MULT"],
  [opCode.multiRead, "MLTR"],
  [opCode.setWatches, "SETW"],
  [opCode.setWatches2, "STW2"],
  [opCode.addWatch, "ADDW"],
  [opCode.removeWatches, "REMW"],
  [opCode.checkWatches, "CHKW"],
  [opCode.getEphemerals, "GETE"],
  [opCode.getAllChildrenNumber, "GETACN"],
  [opCode.whoAmI, "HOMI"],
  [opCode.createSession, "SESS"],
  [opCode.closeSession, "CLOS"],
]);
