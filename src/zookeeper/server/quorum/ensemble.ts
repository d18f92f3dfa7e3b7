/** The members of an ensemble from its configuration, and the time limits between them. */
import { must } from "../../../platform/base/index.ts";
import { formatAddress } from "../../../runtime/index.ts";
import type { ZooConfig } from "../config/config.ts";
import { createMajorityVerifier } from "./quorum-verifier.ts";

export interface EnsembleMember {
  readonly sid: number;
  readonly host: string;
  /** The port on which a leader listens for learners. */
  readonly quorumPort: number;
  readonly electionPort: number;
  readonly type: "participant" | "observer";
}

export type Ensemble = Readonly<ReturnType<typeof createEnsemble>>;

export function createEnsemble(config: ZooConfig, myId: number) {
  const members = new Map<number, EnsembleMember>();
  for (const { id, host, quorumPort, electionPort, type } of config.servers.values()) {
    members.set(id, { sid: id, host, quorumPort, electionPort, type });
  }
  must(members.get(myId), `server.${myId} in the configuration`);
  const voters = [...members.values()].filter(({ type }) => type === "participant").map(({ sid }) => sid);
  return {
    /** The server's own `myid`. */
    myId,
    members,
    verifier: createMajorityVerifier(voters),
    /** The content of `/zookeeper/config`: lines `server.N=…` and `version=0`, without a newline at the end. */
    configText: formatConfigText(config),
    tickMs: config.tickTimeMs,
    /** How many ticks connecting to a leader and catching up may take. */
    initLimit: config.initLimit,
    /** The number of ticks without contact after which the leader and a learner disconnect. */
    syncLimit: config.syncLimit,
    /** How many ticks connecting to a leader may take. */
    connectToLearnerMasterLimit: config.connectToLearnerMasterLimit,
    /** Whether the quorum and election ports listen on all addresses instead of only the configured address. */
    listenOnAllIps: config.quorumListenOnAllIps,
    /** How long connecting to an election port may take. */
    connectTimeoutMs: config.cnxTimeoutMs,
    /** The initial timeout for an election notification, which doubles up to `maxNotificationMs`. */
    minNotificationMs: config.minNotificationMs,
    maxNotificationMs: config.maxNotificationMs,
    /**
     * A learner is synced from the log if that needs at most this fraction of a snapshot's size. Negative disables it.
     */
    snapshotSizeFactor: config.snapshotSizeFactor,
    /** The maximum data size of a packet between servers: twice jute.maxbuffer. */
    maxFieldBytes: 2 * config.maxBufferBytes,
    /** Whether every learner is synced with a full snapshot. */
    forceSnapshotSync: config.forceSnapshotSync,
  };
}

/** Writes the members like ZooKeeper, for `/zookeeper/config`, notifications and NEWLEADER. */
export function formatConfigText(config: ZooConfig): string {
  const lines = [...config.servers.values()].map(({ id, host, quorumPort, electionPort, type, client }) => {
    const clientPart = client === null ? "" : `;${formatAddress(client.host ?? "0.0.0.0", client.port)}`;
    return `server.${id}=${formatAddress(host, quorumPort)}:${electionPort}:${type}${clientPart}`;
  });
  return [...lines, "version=0"].join("\n");
}

/** Writes an unreachable address like ZooKeeper. */
export function formatPeerAddress(host: string, port: number, resolved: boolean): string {
  if (!resolved) return `${host}/<unresolved>:${port}`;
  const literal = /^[\d.]+$/.test(host) || host.includes(":");
  return literal ? `/${formatAddress(host, port)}` : formatAddress(host, port);
}
