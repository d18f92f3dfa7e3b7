/** The counters of a server for `srvr`, `stat` and `mntr`. Source: ServerStats and ServerMetrics of ZooKeeper 3.8. */
import { Sizes, Summary } from "./summary.ts";

export class ServerStats {
  /** The latency of all requests, in ms. */
  readonly latency = new Summary();
  readonly readLatency = new Summary();
  readonly updateLatency = new Summary();
  /** The sizes of the proposals that this server has made or seen, in bytes. */
  readonly proposals = new Sizes();
  readonly responses = new Sizes();
  packetsReceived = 0;
  packetsSent = 0;
  bytesReceived = 0;
  responseBytes = 0;
  connectionRequests = 0;
  /** Clients that have resumed their sessions. */
  connectionRevalidations = 0;
  /** Connections refused or dropped by a limit. */
  connectionsRejected = 0;
  /** Connections that were closed because they never asked for a session. */
  sessionlessExpired = 0;
  /** Sessions whose expiry this server has decided, standalone or as leader. */
  sessionsExpired = 0;

  recordRequest(latencyMs: number, update: boolean): void {
    this.latency.add(latencyMs);
    (update ? this.updateLatency : this.readLatency).add(latencyMs);
  }

  recordResponse(bytes: number): void {
    this.packetsSent++;
    this.responseBytes += bytes;
    this.responses.add(bytes);
  }
}
