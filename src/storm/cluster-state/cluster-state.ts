/**
 * The cluster state that all daemons share through ZooKeeper. Anyone may read it. Supervisors and workers write their
 * own status. Everything else is written only by the leader nimbus, through `createLeaderWrites`.
 */

import {
  Assignment,
  ClusterWorkerHeartbeat,
  Credentials,
  detectCompression,
  ErrorInfo,
  LogConfig,
  LossInfo,
  NimbusSummary,
  ProfileRequest,
  StormBase,
  type StructType,
  SupervisorInfo,
} from "../../platform/wire/thrift/index.ts";
import type { Runtime } from "../../runtime/index.ts";
import { type AuthInfo, openZooKeeper, type ZooKeeperClient } from "../../zookeeper/index.ts";
import {
  joinLeaderLatch,
  type LatchParticipant,
  type LeaderLatch,
  type LeaderLatchOptions,
  type Leadership,
  listLatchParticipants,
} from "./leader-latch.ts";
import { LeaderWrites } from "./leader-writes.ts";
import { parseNimbusInfo } from "./nimbus-info.ts";
import { getOwnerAclOptions, ownersAcl, takeOver } from "./ownership.ts";
import { baseNodes, otherNodes, Paths } from "./paths.ts";
import { type PersistentNode, PersistentNodes } from "./persistent-nodes.ts";
import { StructNodes } from "./struct-nodes.ts";
import { type Admission, admit } from "./topology-login.ts";
import { decodeVersion, encodeValue } from "./values.ts";
import { cacheOnly, ZnodeCache } from "./znode-cache.ts";
import { Znodes } from "./znodes.ts";

export interface ClusterStateOptions {
  /** ZooKeeper's connect string: `storm.zookeeper.servers` with `storm.zookeeper.port`. */
  readonly servers: string;
  /** `storm.zookeeper.root`. */
  readonly root: string;
  readonly sessionTimeoutMs: number;
  /** How long a request waits for a connection: `storm.zookeeper.connection.timeout`. */
  readonly connectionTimeoutMs: number;
  /** See `ZooKeeperClientOptions`. Default: false. */
  readonly skipsSlowServers?: boolean;
  /**
   * The credentials of this client. Other clients can only read the nodes that it creates. If the list is empty, anyone
   * may write to them.
   */
  readonly auth?: readonly AuthInfo[];
  /**
   * If true, an unreadable node throws SL-STATE-VALUE, so that callers can keep their previous value. Default: skip it.
   */
  readonly isStrict?: boolean;
}

export interface Versioned<T> {
  readonly value: T;
  /** The znode's version, for `replaceStorm`. */
  readonly version: number;
}

/** A nimbus that has a blob, and the version that it has. */
export interface BlobHolder {
  /** `host:port:tlsPort`. */
  readonly nimbusId: string;
  readonly version: number;
}

/** How many errors of a component are kept, as in Storm. */
const errorsKept = 10;
/** The interval at which this process checks its ephemeral nodes, and restores them if necessary. */
const keptEveryMs = 10_000;

/** Starts connecting immediately. If no server is reachable, later calls fail after `connectionTimeoutMs`. */
export function openClusterState(runtime: Runtime, options: ClusterStateOptions): ClusterState {
  return new ClusterState(runtime, openZooKeeper(runtime, { ...options, ...getOwnerAclOptions(options) }), options);
}

/**
 * In all methods, `id` is a topology id, and a null result means that the node is missing or unreadable. `watch` is
 * called once, when the data next changes. Until then, watched reads share one cached value, which must not be mutated.
 */
export class ClusterState implements AsyncDisposable {
  readonly #runtime: Runtime;
  readonly #client: ZooKeeperClient;
  readonly #znodes: Znodes;
  readonly #cache: ZnodeCache;
  readonly #structs: StructNodes;
  readonly #paths: Paths;
  readonly #kept: PersistentNodes;
  readonly #hasOwners: boolean;

  constructor(
    runtime: Runtime,
    client: ZooKeeperClient,
    options: Pick<ClusterStateOptions, "root" | "isStrict" | "auth">,
  ) {
    this.#runtime = runtime;
    this.#client = client;
    this.#paths = new Paths(options.root);
    this.#znodes = new Znodes(client);
    this.#hasOwners = (options.auth ?? []).length > 0;
    this.#cache = new ZnodeCache(runtime.clock, client, this.#znodes);
    this.#structs = new StructNodes(runtime, this.#cache, options.isStrict === true);
    this.#kept = new PersistentNodes(runtime, client, this.#znodes);
  }

  /** Creates the nodes that every Storm daemon creates at startup. Throws SL-ZK-UNREACHABLE. */
  async makeBaseNodes(): Promise<void> {
    for (const name of baseNodes) await this.#znodes.makePath(this.#paths.base(name));
  }

  /** Restricts world-writable nodes so that only the daemons can write them. */
  async takeOver(): Promise<void> {
    if (this.#hasOwners) await takeOver(this.#client, this.#paths);
  }

  /** Grants a Java topology's login access to the nodes that its workers use. Idempotent. */
  async admit(admission: Admission): Promise<void> {
    await admit(this.#client, this.#paths, admission, await this.listTopologyIds());
  }

  /**
   * Deletes all of Storm's data, so that an engine can start from scratch. Data that topologies store elsewhere, such
   * as Trident's state, is kept. No Storm daemon may be running.
   */
  async forget(): Promise<void> {
    for (const name of [...baseNodes, ...otherNodes]) await this.#znodes.deleteTree(this.#paths.base(name));
  }

  /**
   * Deletes a topology whose code is lost, but keeps its state. A normal kill is impossible in this case, because a
   * nimbus becomes the leader only if it has the code of every topology.
   */
  async forgetTopology(id: string, blobKeys: readonly string[]): Promise<void> {
    const writes = new LeaderWrites(this.#znodes, this.#paths);
    await writes.removeStorm(id);
    for (const key of blobKeys) await writes.removeBlob(key);
  }

  /** Deletes the gzipped heartbeats of Storm 2 workers, which prevent Storm 3's nimbus from scheduling anything. */
  async deleteOldHeartbeats(): Promise<void> {
    for (const id of await this.#znodes.listChildren(this.#paths.base("workerbeats")))
      for (const name of await this.#znodes.listChildren(this.#paths.workerBeats(id))) {
        const path = `${this.#paths.workerBeats(id)}/${name}`;
        const data = (await this.#znodes.read(path))?.data;
        if (data != null && detectCompression(data) === "gzip") await this.#znodes.deleteTree(path);
      }
  }

  /** Deletes the root recursively. Use it only if no other application stores data under the root. */
  forgetRoot(): Promise<void> {
    return this.#znodes.deleteTree(this.#paths.root);
  }

  listTopologyIds(watch?: () => void): Promise<string[]> {
    return this.#cache.listChildren(this.#paths.base("storms"), watch);
  }

  async getStormBase(id: string, watch?: () => void): Promise<StormBase | null> {
    return (await this.getVersionedStormBase(id, watch))?.value ?? null;
  }

  async getVersionedStormBase(id: string, watch?: () => void): Promise<Versioned<StormBase> | null> {
    const found = await this.#structs.find(StormBase, this.#paths.storm(id), watch);
    return found === null || found.value === null ? null : { value: found.value, version: found.version };
  }

  /** Topologies by id. Null means that the topology exists, but its data is unreadable. */
  async getStormBases(watch?: () => void): Promise<Map<string, StormBase | null>> {
    return this.#structs.getAll(StormBase, await this.listTopologyIds(watch), (id) => this.#paths.storm(id), watch);
  }

  listAssignmentIds(watch?: () => void): Promise<string[]> {
    return this.#cache.listChildren(this.#paths.base("assignments"), watch);
  }

  getAssignment(id: string, watch?: () => void): Promise<Assignment | null> {
    return this.#structs.get(Assignment, this.#paths.assignment(id), watch);
  }

  /** Returns the assignments by topology id. An unreadable assignment is null. */
  async getAssignments(watch?: () => void): Promise<Map<string, Assignment | null>> {
    return this.#structs.getAll(
      Assignment,
      await this.listAssignmentIds(watch),
      (id) => this.#paths.assignment(id),
      watch,
    );
  }

  listSupervisorIds(watch?: () => void): Promise<string[]> {
    return this.#cache.listChildren(this.#paths.base("supervisors"), watch);
  }

  getSupervisorInfo(id: string, watch?: () => void): Promise<SupervisorInfo | null> {
    return this.#structs.get(SupervisorInfo, this.#paths.supervisor(id), watch);
  }

  /** Returns the supervisors by id. `watch` is called when a supervisor joins or leaves. */
  async getSupervisorInfos(watch?: () => void): Promise<Map<string, SupervisorInfo>> {
    const ids = await this.listSupervisorIds(watch);
    return this.#filterReadable(SupervisorInfo, ids, (id) => this.#paths.supervisor(id), watch && cacheOnly);
  }

  /** As in Storm's znodes, `uptime_secs` contains the start time in seconds, not the uptime. */
  async listNimbuses(): Promise<NimbusSummary[]> {
    const ids = await this.#znodes.listChildren(this.#paths.base("nimbuses"));
    const found = await this.#filterReadable(NimbusSummary, ids, (id) => this.#paths.nimbus(id));
    return [...found.values()];
  }

  getWorkerHeartbeat(
    id: string,
    node: string,
    port: number,
    watch?: () => void,
  ): Promise<ClusterWorkerHeartbeat | null> {
    return this.#structs.get(ClusterWorkerHeartbeat, this.#paths.workerBeat(id, node, port), watch);
  }

  /** Returns the newest errors first. */
  async listErrors(id: string, component: string): Promise<ErrorInfo[]> {
    const folder = this.#paths.errors(id, component);
    const names = await this.#znodes.listChildren(folder);
    const found = await this.#filterReadable(ErrorInfo, names, (name) => `${folder}/${name}`);
    // A Java worker's list of errors is ephemeral, so only its last error outlives a crash.
    if (found.size === 0) return [await this.getLastError(id, component)].filter((last) => last !== null);
    // Errors within the same second are ordered by sequence number, newest first.
    return [...found.values()].reverse().sort((a, b) => b.error_time_secs - a.error_time_secs);
  }

  getLastError(id: string, component: string): Promise<ErrorInfo | null> {
    return this.#structs.get(ErrorInfo, this.#paths.lastError(id, component));
  }

  /** Like `getLastError`, but cheaper to poll: one cached listing rules out all components without errors. */
  async pollLastError(id: string, component: string): Promise<ErrorInfo | null> {
    const path = this.#paths.lastError(id, component);
    return (await this.#hasErrorNode(id, path)) ? this.#structs.get(ErrorInfo, path, cacheOnly) : null;
  }

  /** Returns the records of where the topology's Java workers have connected to services. */
  async listRoutes(id: string): Promise<string[]> {
    const folder = this.#paths.routes(id);
    if (!(await this.#hasErrorNode(id, folder))) return [];
    return [...new URLSearchParams((await this.#cache.listChildren(folder, cacheOnly)).join("&")).keys()];
  }

  /** Returns the total data loss for each component and kind of loss. */
  async listLosses(id: string): Promise<LossInfo[]> {
    const folder = this.#paths.losses(id);
    if (!(await this.#hasErrorNode(id, folder))) return [];
    const names = await this.#cache.listChildren(folder, cacheOnly);
    const found = await this.#filterReadable(LossInfo, names, (name) => `${folder}/${name}`, cacheOnly);
    const totals = new Map<string, LossInfo>();
    for (const { batch: _batch, ranges: _ranges, ...loss } of found.values()) {
      const key = `${loss.kind} ${loss.component ?? ""}`;
      const total = totals.get(key);
      const time_secs = Math.max(loss.time_secs ?? 0, total?.time_secs ?? 0);
      if (loss.count > 0) totals.set(key, { ...total, ...loss, count: loss.count + (total?.count ?? 0), time_secs });
    }
    return [...totals.values()];
  }

  /** Reads and writes the counts that `listLosses` adds up. They are removed with the topology's errors. */
  getLossStore(id: string) {
    return {
      getLoss: (key: string) => this.#structs.get(LossInfo, this.#paths.loss(id, key)),
      setLoss: (key: string, loss: LossInfo) => {
        const time_secs = Math.floor(this.#runtime.clock.nowMs() / 1000);
        return this.#znodes.put(this.#paths.loss(id, key), encodeValue(LossInfo, { ...loss, time_secs }));
      },
    };
  }

  getCredentials(id: string, watch?: () => void): Promise<Credentials | null> {
    return this.#structs.get(Credentials, this.#paths.credentials(id), watch);
  }

  logConfig(id: string, watch?: () => void): Promise<LogConfig | null> {
    return this.#structs.get(LogConfig, this.#paths.logConfig(id), watch);
  }

  async listProfileRequests(id: string, watch?: () => void): Promise<ProfileRequest[]> {
    const folder = this.#paths.profilerConfigs(id);
    const names = await this.#cache.listChildren(folder, watch);
    return [...(await this.#filterReadable(ProfileRequest, names, (name) => `${folder}/${name}`)).values()];
  }

  /** Ensures that later reads see all writes that completed before this call. */
  sync(): Promise<void> {
    return this.#client.sync(this.#paths.base("storms"));
  }

  listBlobKeys(watch?: () => void): Promise<string[]> {
    return this.#cache.listChildren(this.#paths.base("blobstore"), watch);
  }

  async listBlobHolders(key: string, watch?: () => void): Promise<BlobHolder[]> {
    return (await this.#cache.listChildren(this.#paths.blob(key), watch)).flatMap((name) => {
      const [, nimbusId = "", version] = /^(.+)-(\d+)$/.exec(name) ?? [];
      return parseNimbusInfo(nimbusId) === null ? [] : [{ nimbusId, version: Number(version) }];
    });
  }

  /** Returns the highest version that the blob has ever had. */
  async getBlobMaxVersion(key: string): Promise<number | null> {
    const path = this.#paths.blobMaxVersion(key);
    const node = await this.#znodes.read(path);
    return node === null ? null : this.#structs.tryDecode(path, node, (data) => decodeVersion(data, path));
  }

  /** Returns the ids of topologies that have left data behind, running or not. */
  async listIdsWithData(): Promise<Set<string>> {
    const ids = new Set<string>();
    for (const name of ["workerbeats", "errors", "backpressure"] as const) {
      for (const id of await this.#znodes.listChildren(this.#paths.base(name))) ids.add(id);
    }
    return ids;
  }

  /** Returns `host:port:tlsPort` of each leader candidate, starting with the leader. */
  async listLeaderQueue(watch?: () => void): Promise<string[]> {
    return (await this.listLeaderCandidates(watch)).map(({ id }) => id);
  }

  listLeaderCandidates(watch?: () => void): Promise<LatchParticipant[]> {
    return listLatchParticipants(this.#cache, this.#paths.base("leader-lock"), watch);
  }

  joinLeaderLatch(options: Omit<LeaderLatchOptions, "path">): LeaderLatch {
    const path = this.#paths.base("leader-lock");
    return joinLeaderLatch(this.#runtime, this.#client, this.#znodes, { ...options, path });
  }

  /** Returns write operations that succeed only while the given leadership is held. */
  createLeaderWrites({ barrier }: Leadership): LeaderWrites {
    return new LeaderWrites(new Znodes(this.#client, barrier), this.#paths, this.#hasOwners ? ownersAcl : undefined);
  }

  /** Maintains the supervisor's znode until the returned handle is closed. `info` is called for every write. */
  keepSupervisor(id: string, everyMs: number, info: () => SupervisorInfo): PersistentNode {
    return this.#kept.keep(this.#paths.supervisor(id), everyMs, () => encodeValue(SupervisorInfo, info()));
  }

  keepNimbus(nimbusId: string, summary: NimbusSummary): PersistentNode {
    return this.#kept.keep(this.#paths.nimbus(nimbusId), keptEveryMs, () => encodeValue(NimbusSummary, summary));
  }

  /** Announces that a nimbus has this version of a blob, and withdraws its announcements of other versions. */
  async keepBlob(key: string, nimbusId: string, version: number): Promise<PersistentNode> {
    const path = this.#paths.blobHolder(key, nimbusId, version);
    for (const holder of await this.listBlobHolders(key)) {
      const old = this.#paths.blobHolder(key, holder.nimbusId, holder.version);
      if (holder.nimbusId === nimbusId && old !== path) await this.#client.delete(old);
    }
    const kept = this.#kept.keep(path, keptEveryMs, () => new Uint8Array());
    await kept.refresh();
    return kept;
  }

  setWorkerHeartbeat(id: string, node: string, port: number, heartbeat: ClusterWorkerHeartbeat): Promise<void> {
    return this.#znodes.put(this.#paths.workerBeat(id, node, port), encodeValue(ClusterWorkerHeartbeat, heartbeat));
  }

  removeWorkerHeartbeat(id: string, node: string, port: number): Promise<void> {
    return this.#znodes.deleteTree(this.#paths.workerBeat(id, node, port));
  }

  /**
   * Records an error, keeping the ten newest per component until the topology is cleaned up. Storm uses ephemeral nodes
   * instead, which lose the error that crashed a worker.
   */
  async reportError(id: string, component: string, error: ErrorInfo): Promise<void> {
    const bytes = encodeValue(ErrorInfo, error);
    const folder = this.#paths.errors(id, component);
    await this.#znodes.append(`${folder}/e`, bytes);
    await this.#znodes.put(this.#paths.lastError(id, component), bytes);
    const names = await this.#znodes.listChildren(folder);
    for (const name of names.slice(0, Math.max(0, names.length - errorsKept))) {
      await this.#znodes.deleteTree(`${folder}/${name}`);
    }
  }

  onConnection(listener: Parameters<ZooKeeperClient["onState"]>[0]): () => void {
    return this.#client.onState(listener);
  }

  /** Closes the session, which deletes its ephemeral nodes at once. */
  async close(): Promise<void> {
    this.#kept.stop();
    await this.#client.close();
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.close();
  }

  async #hasErrorNode(id: string, path: string): Promise<boolean> {
    const folder = this.#paths.topologyErrors(id);
    return (await this.#cache.listChildren(folder, cacheOnly)).includes(path.slice(folder.length + 1));
  }

  async #filterReadable<T>(
    type: StructType<T>,
    names: readonly string[],
    getPath: (name: string) => string,
    watch?: () => void,
  ): Promise<Map<string, T>> {
    const found = await this.#structs.getAll(type, names, getPath, watch);
    return new Map([...found].flatMap(([name, value]) => (value === null ? [] : [[name, value] as const])));
  }
}
