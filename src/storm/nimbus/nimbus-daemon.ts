/**
 * Manages the lifecycle of nimbus: waiting for ZooKeeper, standby and leader. All in-memory state can be reloaded after
 * a restart.
 */

import type { MetricFamily } from "../../network/metrics/index.ts";
import { defineError, exitCodes, getErrorMessage, isStormLabError } from "../../platform/base/index.ts";
import type { Runtime, Scope } from "../../runtime/index.ts";
import {
  formatNimbusInfo,
  getTopologyBlobKeys,
  type NimbusInfo,
  openClusterState,
  stormVersion,
} from "../cluster-state/index.ts";
import { getConnectString, getZooKeeperSettings } from "../conf/index.ts";
import { BlobSync } from "./blobs/blob-sync.ts";
import { BlobService } from "./calls/blob-calls.ts";
import { createPageCalls } from "./calls/page-calls.ts";
import { createQueryCalls } from "./calls/query-calls.ts";
import { createResultsCalls } from "./calls/results-calls.ts";
import { createTopologyCalls } from "./calls/topology-calls.ts";
import { createWorkerCalls } from "./calls/worker-calls.ts";
import { Cleanup } from "./cleanup.ts";
import { createNimbusContext } from "./create-context.ts";
import { LeaderRole, type Term } from "./leader-role.ts";
import { ClusterCollector } from "./metrics/cluster-collector.ts";
import type { RunningTopology } from "./nimbus-context.ts";
import { type NimbusContext, type NimbusOptions, nowSecs } from "./nimbus-context.ts";
import type { Readiness } from "./readiness.ts";
import { AssignmentPush } from "./scheduling/assignment-push.ts";
import type { NimbusSettings } from "./settings.ts";
import { readTopologyBases } from "./topology-names.ts";

/** The minimum cleanup interval. Each cleanup reads three lists from ZooKeeper, and is never urgent. */
const cleanupEveryMinMs = 10_000;
const retryMs = 1000;

export class NimbusDaemon {
  readonly #runtime: Runtime;
  readonly #servers: string;
  readonly #push: AssignmentPush;
  readonly #services: NimbusOptions["services"];
  readonly #onJoin: NimbusOptions["onJoin"];
  readonly #context: NimbusContext;
  readonly #sync: BlobSync;
  readonly #blobService: BlobService;
  readonly #cleanup: Cleanup;
  readonly #reading: ClusterCollector;
  readonly #scope: Scope;

  constructor(scope: Scope, options: NimbusOptions, settings: NimbusSettings, info: NimbusInfo) {
    const { runtime, conf } = options;
    this.#services = options.services;
    this.#onJoin = options.onJoin;
    this.#scope = scope;
    this.#runtime = runtime;
    this.#servers = getConnectString(conf);
    const state = scope.use(openClusterState(runtime, getZooKeeperSettings(conf)));
    const leader = new LeaderRole(runtime, state, {
      info,
      signal: scope.signal,
      stepBackMs: settings.codeSyncMs,
      prepare: () => this.#prepare(),
      begun: (term) => this.#begin(term),
      ended: () => this.#startWatching(),
    });
    this.#push = new AssignmentPush(runtime);
    this.#context = createNimbusContext({ options, settings, info, state, leader, push: this.#push });
    this.#sync = new BlobSync(runtime, state, this.#context.blobs, {
      nimbusId: formatNimbusInfo(info),
      pollMs: settings.codeSyncMs,
      onRound: () => this.#rejoinElection(),
    });
    this.#blobService = new BlobService(this.#context);
    this.#reading = new ClusterCollector(this.#context);
    this.#cleanup = new Cleanup({
      ...this.#context,
      inFlight: () => this.#context.submissions.inFlight,
      delayMs: settings.blobDeletionDelayMs,
      everyMs: Math.max(settings.monitorMs, cleanupEveryMinMs),
    });
  }

  get leads(): boolean {
    return this.#context.leader.term !== null;
  }

  collectFamilies(): Promise<MetricFamily[]> {
    return this.#reading.collectFamilies();
  }

  /** Joins the cluster in the background. The scope fails on a fatal error. */
  start(readiness: Readiness): void {
    const scope = this.#scope;
    scope.defer(() => this.#close());
    scope.defer(() => this.#push.stop());
    this.#context.state.onConnection((connection) => {
      this.#runtime.log.info(`Zookeeper connection state has changed to ${connection}`);
      if (connection === "failed") scope.fail(zooKeeperRefusedError(this.#servers));
    });
    scope.every(this.#context.settings.inboxCleanMs, () => this.#cleanInbox());
    scope.spawn(() => this.#join(readiness));
  }

  async #join(readiness: Readiness): Promise<void> {
    await this.#waitForZooKeeper();
    this.#context.heartbeats.recordStart();
    await this.#context.blobs.load();
    this.#scope.signal.throwIfAborted();
    const { host, port, tlsPort } = this.#context.info;
    const uptime_secs = nowSecs(this.#context);
    const summary = { host, port, uptime_secs, isLeader: false, version: stormVersion, tlsPort };
    this.#context.state.keepNimbus(`${host}:${port}`, summary);
    readiness.set({
      ...createTopologyCalls(this.#context),
      ...createQueryCalls(this.#context),
      ...createPageCalls(this.#context),
      ...createResultsCalls(this.#context, this.#services, this.#scope.signal),
      ...createWorkerCalls(this.#context),
      ...this.#blobService.calls,
    });
    this.#context.leader.start();
    this.#startWatching();
    this.#onJoin?.(this.#scope, () => this.#readTopologies());
  }

  async #readTopologies(): Promise<Map<string, RunningTopology>> {
    const topologies = new Map<string, RunningTopology>();
    for (const [id, { status }] of await readTopologyBases(this.#context.state)) {
      const stored = status === "KILLED" ? null : await this.#context.store.read(id);
      if (stored !== null) topologies.set(id, { ...stored, routes: await this.#context.state.listRoutes(id) });
    }
    return topologies;
  }

  /** Waits for ZooKeeper, because the daemons of a cluster may start in any order. */
  async #waitForZooKeeper(): Promise<void> {
    for (let attempt = 1; ; attempt++) {
      try {
        await this.#context.state.makeBaseNodes();
        await this.#context.state.takeOver();
        return;
      } catch (error) {
        if (!isStormLabError(error) || !error.retriable || this.#scope.signal.aborted) throw error;
        this.#runtime.log.warn(`Waiting for ZooKeeper at ${this.#servers} (try ${attempt}): ${getErrorMessage(error)}`);
      }
    }
  }

  /** Returns why this nimbus cannot be the leader, if no running nimbus has some topology's code. Otherwise null. */
  async #prepare(): Promise<string | null> {
    await this.#sync.stop();
    const missing = await this.#sync.complete(await this.#listCodeKeys());
    if (missing.size > 0) {
      const [[key, why] = ["", ""]] = missing;
      return `code for all active topologies not available locally: ${key} (${why}), and ${missing.size - 1} more`;
    }
    for (const key of this.#context.blobs.keys) await this.#context.blobs.holdAsNewest(key);
    return null;
  }

  async #listCodeKeys(): Promise<string[]> {
    const bases = await readTopologyBases(this.#context.state);
    return [...bases.keys()].flatMap((id) => Object.values(getTopologyBlobKeys(id)));
  }

  /**
   * Rejoins the leader election as soon as this nimbus has the code of all topologies. Storm instead waits for
   * `nimbus.code.sync.freq.secs` (two minutes), which delays failover.
   */
  async #rejoinElection(): Promise<void> {
    const { leader, blobs, state } = this.#context;
    if (!leader.hasWithdrawn) return;
    for (const key of await this.#listCodeKeys()) if (!(await blobs.loadIfPresent(key))) return;
    // `doctor --fix` restores a topology's library jars and other blobs before its code.
    for (const key of await state.listBlobKeys()) await blobs.loadIfPresent(key);
    leader.rejoinElection();
  }

  #begin(term: Term): void {
    const { heartbeats, scheduling } = this.#context;
    heartbeats.begin();
    scheduling.begin(term);
    this.#cleanup.begin(term);
    this.#armDelays(term);
  }

  /**
   * Restarts the timers of pending kills, rebalances and drains. Retries until it succeeds, because otherwise a killed
   * topology would never be removed.
   */
  #armDelays(term: Term): void {
    const { actions, drains } = this.#context;
    Promise.all([actions.begin(term), drains.takeOver(term)]).catch((error: unknown) => {
      if (term.over.aborted) return;
      this.#runtime.log.warn(`Could not restart the delays of the previous leader: ${getErrorMessage(error)}`);
      this.#scope.after(retryMs, () => {
        if (!term.over.aborted) this.#armDelays(term);
      });
    });
  }

  /** Copies the other nimbuses' blobs while this nimbus is a standby. */
  #startWatching(): void {
    if (!this.#scope.signal.aborted && this.#context.leader.term === null) this.#sync.start();
  }

  async #cleanInbox(): Promise<void> {
    try {
      await this.#context.inbox.clean(this.#context.settings.inboxExpirationMs);
    } catch (error) {
      this.#runtime.log.warn(`Could not clean the inbox: ${getErrorMessage(error)}`);
    }
  }

  /** Closes the ZooKeeper connection before awaiting pending calls, because closing it unblocks them. */
  async #close(): Promise<void> {
    const parts = [this.#context.leader, this.#sync, this.#blobService, this.#context.inbox];
    const stopped = Promise.allSettled(parts.map((part) => part.stop()));
    await this.#context.state.close();
    await stopped;
    this.#runtime.log.info("Shut down master");
  }
}

const zooKeeperRefusedError = defineError({
  code: "SL-NIMBUS-LOST-AUTH",
  meaning: {
    en: "ZooKeeper rejected the nimbus credentials, so nimbus cannot read or write any data.",
    zh: "ZooKeeper 拒绝了 nimbus 的凭据，nimbus 因此无法读写任何数据。",
  },
  hint: {
    en: "check storm.zookeeper.auth.scheme and storm.zookeeper.auth.payload in the storm.yaml that nimbus uses",
    zh: "检查 nimbus 的 storm.yaml 里的 storm.zookeeper.auth.scheme 和 storm.zookeeper.auth.payload",
  },
  exitCode: exitCodes.access,
  describe: (servers: string) => ({
    what: {
      en: `ZooKeeper at ${servers} rejected the nimbus credentials`,
      zh: `${servers} 上的 ZooKeeper 拒绝了 nimbus 的凭据`,
    },
    why: {
      en: "the user name or password is incorrect",
      zh: "用户名或密码不正确",
    },
  }),
});
