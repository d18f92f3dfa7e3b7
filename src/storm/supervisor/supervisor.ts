/**
 * The supervisor of a node runs the workers that nimbus assigns to its slots, and sends heartbeats for itself and its
 * workers.
 */

import { servePages } from "../../network/http/index.ts";
import { createMetricsPage } from "../../network/metrics/index.ts";
import { type Handlers, serveThrift, type ThriftServer } from "../../network/rpc/index.ts";
import { getErrorMessage } from "../../platform/base/index.ts";
import {
  type Assignment,
  LSSupervisorAssignments,
  NotAliveException,
  type SupervisorInfo,
  Supervisor as SupervisorService,
} from "../../platform/wire/thrift/index.ts";
import {
  listenHost,
  RunningClock,
  type RunningDaemon,
  type Runtime,
  Scope,
  stretchTimeout,
  waitFor,
} from "../../runtime/index.ts";
import { olderJavaMax } from "../../software/apache/java-versions.ts";
import { NimbusClient } from "../client/index.ts";
import {
  type ClusterState,
  canRunJava,
  type ErrorReport,
  getArtifactsPath,
  javaVersionKey,
  LocalState,
  olderJavaVersionKey,
  openClusterState,
  type PersistentNode,
  stormVersion,
  systemKey,
  TransactionalZnodes,
  toPauseEntries,
  toProblemEntries,
  watchZnodes,
  type ZnodeWatcher,
} from "../cluster-state/index.ts";
import { getTransactionalSettings, getZooKeeperSettings, type StormConf } from "../conf/index.ts";
import type { NodeJava } from "../java/worker/index.ts";
import type { WorkerResultsReader } from "../results/index.ts";
import { deferStoredReader } from "../results/open-stored.ts";
import { computeAssignedSlots } from "./assigned-slots.ts";
import { CodeStore, type Unpack } from "./code-store.ts";
import { JavaLateTuples } from "./java-late-tuples.ts";
import { storeOffsetReset } from "./java-offset-resets.ts";
import { JavaRoutes } from "./java-routes.ts";
import { NodeHealth } from "./node-health.ts";
import { readSupervisorSettings, type SupervisorSettings } from "./settings.ts";
import { Slot, type SlotContext } from "./slot.ts";
import { SlotCounts } from "./slot-counts.ts";
import { loadSupervisorId, requireUniqueId } from "./supervisor-id.ts";
import type { FileTools } from "./topology-blobs.ts";
import { readSubmittedTopology } from "./topology-conf.ts";
import { WorkerFiles } from "./worker-files.ts";
import { WorkerHeartbeats } from "./worker-heartbeats.ts";
import { WorkerLauncher } from "./worker-launcher.ts";

export interface SupervisorOptions {
  readonly runtime: Runtime;
  readonly conf: StormConf;
  /** The machine's name, used when the conf has no storm.local.hostname. */
  readonly hostName: string;
  /** The arguments that give a worker its configuration, such as `--config FILE`. */
  readonly workerArgs: readonly string[];
  /** Reads the configuration again, for a worker that is about to start. Default: workers get `conf`. */
  readonly rereadConf?: () => Promise<StormConf>;
  /** The file that `rereadConf` reads, if it is known. */
  readonly confFile?: string | undefined;
  readonly unpack: Unpack;
  /** Node's names of the platform and the processor, such as `linux-x64`. Default: unknown. */
  readonly system?: string;
  /** The node's Java support. Without it, the node runs no Java topologies. */
  readonly java?: NodeJava & FileTools;
  /** Serves the node's logs to the ui daemon. By default these methods are not implemented. */
  readonly logs?: Pick<Handlers<typeof SupervisorService.methods>, "listLogs" | "readLog">;
  /** Stops the supervisor, even during startup. */
  readonly signal?: AbortSignal;
}

/** Storm's key in LocalState. */
const assignmentsKey = "local-assignments";
const healthCheckMs = 30_000;
const diskProbeMs = 5000;
const retryMs = 1000;

/**
 * Resolves once the workers of the previous supervisor process are adopted, even if ZooKeeper and nimbus are not
 * reachable yet. As in Storm, workers keep running after `stop`.
 */
export async function startSupervisor(options: SupervisorOptions): Promise<RunningDaemon> {
  const scope = new Scope(options.runtime, options.signal);
  await scope.start(() => new SupervisorDaemon(scope, options).start());
  return { ended: scope.ended, stop: () => scope.close() };
}

class SupervisorDaemon {
  readonly #scope: Scope;
  readonly #runtime: Runtime;
  readonly #options: SupervisorOptions;
  readonly #settings: SupervisorSettings;
  readonly #localState: LocalState;
  readonly #state: ClusterState;
  readonly #transactional: TransactionalZnodes;
  readonly #nimbus: NimbusClient;
  readonly #heartbeats: WorkerHeartbeats;
  readonly #code: CodeStore;
  readonly #files: WorkerFiles;
  readonly #health: NodeHealth;
  readonly #javaLateTuples: JavaLateTuples;
  readonly #slots = new Map<number, Slot>();
  readonly #counts = new SlotCounts();
  readonly #startedMs: number;
  readonly #clock: RunningClock;
  #results: WorkerResultsReader | null = null;
  #id = "";
  #server: ThriftServer | null = null;
  #watcher: ZnodeWatcher | null = null;
  #javaRoutes: JavaRoutes | null = null;
  #assignments: ReadonlyMap<string, Assignment> = new Map();
  #hasReadAssignments = false;
  #refreshing = false;
  #registration: PersistentNode | null = null;
  /** The metadata about this node's Java that is reported to nimbus. */
  #java: readonly (readonly [string, string])[] = [];

  constructor(scope: Scope, options: SupervisorOptions) {
    const { runtime, conf } = options;
    this.#scope = scope;
    this.#runtime = runtime;
    this.#options = options;
    this.#startedMs = runtime.clock.monotonicMs();
    this.#settings = readSupervisorSettings(conf, options.hostName);
    const { localDir, monitorMs } = this.#settings;
    this.#clock = new RunningClock(runtime.clock, monitorMs);
    this.#localState = new LocalState(runtime, `${localDir}/supervisor/localstate`);
    this.#state = scope.use(openClusterState(runtime, getZooKeeperSettings(conf)));
    this.#transactional = scope.use(new TransactionalZnodes(runtime, getTransactionalSettings(conf)));
    // No retries are needed, because the next heartbeat carries the same information.
    this.#nimbus = scope.use(new NimbusClient({ runtime, conf, retryTimes: 0 }));
    this.#code = new CodeStore(runtime, localDir, this.#nimbus, options.unpack, options.java);
    this.#files = new WorkerFiles(runtime, localDir);
    this.#javaLateTuples = new JavaLateTuples(runtime, this.#files);
    this.#heartbeats = scope.use(new WorkerHeartbeats(runtime, conf, this.#files));
    this.#health = new NodeHealth(runtime, this.#settings, () => this.#onHealthChange());
  }

  async start(): Promise<void> {
    const { runtime } = this.#options;
    this.#id = await loadSupervisorId(runtime, this.#localState, this.#settings);
    runtime.log.info(`Starting supervisor with id ${this.#id} at host ${this.#settings.host}.`);
    await this.#code.open();
    await this.#openSlots();
    await this.#serve();
    await this.#serveMetrics();
    const { monitorMs, workerHeartbeatMs, updateBlobMs } = this.#settings;
    const scope = this.#scope;
    scope.every(monitorMs, () => this.#monitor());
    scope.every(workerHeartbeatMs, () => this.#heartbeats.send(this.#id, this.#slots.values()));
    scope.every(healthCheckMs, () => this.#health.runScripts(scope.signal));
    scope.every(diskProbeMs, () => this.#health.probeDisk());
    scope.every(healthCheckMs, () => this.#findJava());
    scope.every(updateBlobMs, () => this.#refreshCode());
    this.#stepAll();
    scope.spawn(() => this.#join());
  }

  /** Opens the slots, and takes over the workers that still run from the previous process. */
  async #openSlots(): Promise<void> {
    const { slotPorts, startTimeoutMs, workerTimeoutMs, shutdownMs } = this.#settings;
    const { timers } = this.#runtime;
    const launcher = new WorkerLauncher(this.#runtime, this.#files, this.#localState, {
      ...this.#options,
      ...this.#settings,
      supervisorId: this.#id,
      code: this.#code,
      state: this.#state,
    });
    this.#scope.use(launcher);
    this.#scope.defer(() => Promise.all([...this.#slots.values()].map((slot) => slot.waitUntilIdle())));
    this.#javaRoutes = this.#scope.use(new JavaRoutes({ runtime: this.#runtime, code: this.#code, launcher }));
    const context: SlotContext = {
      runtime: this.#runtime,
      scope: this.#scope,
      clock: this.#clock,
      code: this.#code,
      launcher,
      files: this.#files,
      times: { startTimeoutMs: stretchTimeout(timers, startTimeoutMs), shutdownMs: stretchTimeout(timers, shutdownMs) },
      counts: this.#counts,
      workerTimeoutMs: stretchTimeout(timers, workerTimeoutMs),
      onError: (error) => this.#health.recordError(error),
      // Delete the last heartbeat of a killed worker, which would otherwise make it look alive.
      ended: (topologyId, port) =>
        this.#spawnWrite(() => this.#state.removeWorkerHeartbeat(topologyId, this.#id, port)),
      reportError: (topologyId, port, report) => this.#reportError(topologyId, port, report),
    };
    for (const port of slotPorts) this.#slots.set(port, new Slot(port, context));
    const saved = await this.#localState.get(assignmentsKey, LSSupervisorAssignments);
    for (const [port, assignment] of saved?.assignments ?? []) {
      const slot = this.#slots.get(port);
      if (slot !== undefined && this.#settings.enabled) slot.desired = assignment;
    }
    for (const [workerId, port] of await launcher.open()) await this.#adopt(workerId, port, context);
  }

  #reportError(topologyId: string, port: number, { componentId, ...report }: ErrorReport): void {
    const error_time_secs = Math.floor(this.#runtime.clock.nowMs() / 1000);
    const info = { ...report, error_time_secs, host: this.#settings.host, port };
    // Best effort, because the error is reported again as long as its cause persists.
    this.#spawnWrite(() => this.#state.reportError(topologyId, componentId, info));
  }

  /** Starts a best-effort write to ZooKeeper in the background. */
  #spawnWrite(write: () => Promise<unknown>): void {
    const { log } = this.#runtime;
    this.#scope.spawn(() =>
      write().catch((error: unknown) => log.debug(`Could not write to ZooKeeper: ${getErrorMessage(error)}`)),
    );
  }

  async #adopt(workerId: string, port: number, context: SlotContext): Promise<void> {
    // Do not restart a worker on a port that the node has given up, because it may now belong to another cluster.
    if (!this.#settings.slotPorts.includes(port) && (await this.#files.listRunning(workerId)).length === 0)
      return context.launcher.cleanUp(workerId);
    const heartbeat = await this.#files.readHeartbeat(workerId);
    const generation = await this.#files.readGeneration(workerId);
    // A worker must still be stopped if its port is no longer a configured slot.
    const slot = this.#slots.get(port) ?? new Slot(port, context);
    this.#slots.set(port, slot);
    if (slot.worker !== null) return context.launcher.kill(workerId);
    // A worker that has not reached ZooKeeper yet does not know its executors.
    const isKnown = heartbeat !== null && heartbeat.executors.length > 0;
    const assignment = isKnown
      ? { topology_id: heartbeat.topology_id, executors: heartbeat.executors }
      : (slot.desired ?? { topology_id: "", executors: [] });
    slot.adopt(workerId, assignment, generation);
  }

  async #serve(): Promise<void> {
    const { host, thriftPort, thriftFrameBytesMax } = this.#settings;
    const listen = listenHost(host);
    this.#server = await serveThrift({
      runtime: this.#runtime,
      ...(listen === null ? {} : { host: listen }),
      port: thriftPort,
      service: SupervisorService,
      limits: { maxFrameBytes: thriftFrameBytesMax },
      handlers: {
        // ZooKeeper is the source of truth. This call only triggers an earlier read.
        sendSupervisorAssignments: () => {
          this.#watcher?.refresh();
          return null;
        },
        getLocalAssignmentForStorm: ({ id }) => {
          const assignment = this.#assignments.get(id);
          if (assignment === undefined) throw NotAliveException.error({ msg: `${id} is not assigned to this node` });
          return assignment;
        },
        sendSupervisorWorkerHeartbeat: ({ heartbeat }) => {
          for (const slot of this.#slots.values()) {
            const waits = slot.state.name === "WAITING_FOR_WORKER_START";
            if (waits && slot.worker?.assignment.topology_id === heartbeat.storm_id) void slot.step();
          }
          return null;
        },
        getWorkerResults: ({ id, request }) => this.#readResults(id, request),
        ...this.#options.logs,
      },
    });
    this.#scope.use(this.#server);
  }

  /** Returns JSON. `topologyId` is untrusted, so it is used in a path only if a slot runs that topology. */
  async #readResults(topologyId: string, request: string): Promise<string> {
    const { WorkerResultsReader, parseRequest } = await import("../results/index.ts");
    const runtime = this.#runtime;
    const loadTopology = (id: string) =>
      readSubmittedTopology(runtime, this.#options.conf, this.#code.getDirectory(id));
    this.#results ??= new WorkerResultsReader(
      runtime,
      deferStoredReader({ runtime, loadTopology, signal: this.#scope.signal }),
    );
    // Skip the stored states until the topology's code is downloaded, because the code lists them.
    const hasCode = this.#code.getState(topologyId) === "present";
    const asked = { ...parseRequest(request), ...(!hasCode && { states: undefined }) };
    const reader = this.#results;
    const { logDir } = this.#settings;
    const reads = [...this.#slots.values()].flatMap(({ port, desired }) =>
      desired?.topology_id === topologyId
        ? reader.read({ logDir, topologyId, port, executors: desired.executors }, asked)
        : [],
    );
    return JSON.stringify(await Promise.all(reads));
  }

  async #serveMetrics(): Promise<void> {
    const address = this.#settings.metrics;
    if (address === null) return;
    const listStates = () => [...this.#slots.values()].map(({ state }) => state.name);
    const page = createMetricsPage(this.#runtime, () => this.#counts.collectFamilies(listStates()));
    const listen = { name: "The supervisor's metrics", ...address };
    this.#scope.use(await servePages(this.#runtime, listen, { "/metrics": page }));
  }

  /** Joins the cluster as soon as ZooKeeper is reachable, and logs while it waits. */
  async #join(): Promise<void> {
    const { signal } = this.#scope;
    await this.#findJava();
    await waitFor(this.#runtime, { what: "ZooKeeper", intervalMs: retryMs, timeoutMs: Infinity, signal }, async () => {
      try {
        await this.#state.makeBaseNodes();
        return true;
      } catch (error) {
        signal.throwIfAborted();
        this.#runtime.log.warn(`Waiting for ZooKeeper: ${getErrorMessage(error)}`);
        return false;
      }
    });
    await requireUniqueId(this.#runtime, this.#state, this.#id, this.#settings, signal);
    signal.throwIfAborted();
    this.#registration = this.#state.keepSupervisor(this.#id, this.#settings.heartbeatMs, () => this.#buildInfo());
    this.#watcher = watchZnodes(this.#runtime, {
      name: "assignments",
      signal,
      pollMs: this.#settings.monitorMs,
      read: (watch) => this.#readAssignments(watch),
      onValue: (assignments) => this.#onAssignments(assignments),
    });
  }

  async #readAssignments(watch: () => void): Promise<Map<string, Assignment>> {
    const found = new Map<string, Assignment>();
    for (const [id, read] of await this.#state.getAssignments(watch)) {
      // If the assignment is unreadable, keep the previous one until nimbus writes a new one.
      const assignment = read ?? this.#assignments.get(id);
      if (assignment !== undefined) found.set(id, assignment);
    }
    return found;
  }

  async #onAssignments(assignments: ReadonlyMap<string, Assignment>): Promise<void> {
    this.#assignments = assignments;
    this.#hasReadAssignments = true;
    const desired =
      this.#settings.enabled && this.#health.passesScripts ? computeAssignedSlots(this.#id, assignments) : new Map();
    let changed = false;
    for (const [port, slot] of this.#slots) {
      const next = desired.get(port) ?? null;
      changed ||= JSON.stringify(next) !== JSON.stringify(slot.desired);
      slot.desired = next;
    }
    if (changed) await this.#localState.put(assignmentsKey, LSSupervisorAssignments, { assignments: desired });
    this.#stepAll();
  }

  #stepAll(): void {
    for (const slot of this.#slots.values()) void slot.step();
  }

  async #monitor(): Promise<void> {
    this.#stepAll();
    if (!this.#hasReadAssignments) return;
    if (this.#java.length > 0) await this.#monitorJavaWorkers();
    // While a topology has no slots, as after a slow `stop`, this may be the only copy from which to restore its code.
    const used = new Set(
      [...this.#assignments].flatMap(([id, each]) => (each.executor_node_port.length === 0 ? id : [])),
    );
    for (const { desired, worker } of this.#slots.values()) {
      if (desired !== null) used.add(desired.topology_id);
      if (worker !== null) used.add(worker.assignment.topology_id);
    }
    await this.#code
      .keepOnly(used)
      .catch((error: unknown) => this.#runtime.log.warn(`Cleaning up: ${getErrorMessage(error)}`));
  }

  async #monitorJavaWorkers(): Promise<void> {
    const workers = [...this.#slots.values()].flatMap(({ worker }) => worker ?? []);
    this.#javaRoutes?.update(workers, this.#assignments);
    this.#javaLateTuples.keepOnly(workers.map(({ workerId }) => workerId));
    for (const { port, worker } of this.#slots.values()) {
      if (worker === null) continue;
      const id = worker.assignment.topology_id;
      const folder = getArtifactsPath(this.#settings.logDir, id, port);
      // Best effort: Log4j may be rotating the file, or ZooKeeper may be down. The next poll catches up.
      await this.#javaLateTuples.store(worker.workerId, folder, this.#state.getLossStore(id)).catch(() => {});
    }
    for (const { port, worker, desired } of this.#slots.values()) {
      const id = (worker?.assignment ?? desired)?.topology_id;
      if (id === undefined) continue;
      const folder = getArtifactsPath(this.#settings.logDir, id, port);
      this.#spawnWrite(() => storeOffsetReset(this.#runtime.fs, this.#transactional, id, folder));
    }
  }

  /** Checks for updated code and conf, because a rebalance can change the conf without moving any worker. */
  async #refreshCode(): Promise<void> {
    if (this.#refreshing) return;
    this.#refreshing = true;
    // Slots without a running worker count too: a new conf may be what stops their worker from crashing.
    const ids = new Set([...this.#slots.values()].flatMap(({ desired }) => desired?.topology_id ?? []));
    for (const id of ids) {
      try {
        if (await this.#code.refresh(id)) this.#stepAll();
      } catch (error) {
        this.#runtime.log.debug(`Could not check whether the code of ${id} has changed: ${getErrorMessage(error)}`);
      }
    }
    this.#refreshing = false;
  }

  #onHealthChange(): void {
    const changed = Promise.all([
      this.#registration?.refresh(),
      this.#hasReadAssignments && this.#onAssignments(this.#assignments),
    ]);
    changed.catch((error: unknown) =>
      this.#runtime.log.warn(`Could not apply a change in node health: ${getErrorMessage(error)}`),
    );
  }

  /** Runs repeatedly, because Java may be installed or upgraded while the supervisor is running. */
  async #findJava(): Promise<void> {
    const known = new Map(this.#java);
    const lacksOlder = Number(known.get(olderJavaVersionKey)) > olderJavaMax;
    if (canRunJava({ scheduler_meta: known }) && !lacksOlder) return;
    const found = await this.#options.java?.readVersions().catch(() => null);
    if (found == null) return;
    const older = found.usual > olderJavaMax ? [[olderJavaVersionKey, `${found.older}`] as const] : [];
    this.#java = [[javaVersionKey, `${found.usual}`], ...older];
  }

  #buildInfo(): SupervisorInfo {
    const { host, slotPorts, thriftPort, resources, schedulerMeta } = this.#settings;
    const used = [...this.#slots.values()].filter(({ worker }) => worker !== null).map(({ port }) => port);
    const { problem } = this.#health;
    const { system } = this.#options;
    return {
      time_secs: Math.floor(this.#runtime.clock.nowMs() / 1000),
      hostname: host,
      assignment_id: this.#id,
      used_ports: used,
      meta: problem === null ? [...slotPorts] : [],
      scheduler_meta: new Map([
        ...schedulerMeta,
        ...this.#java,
        ...(system === undefined ? [] : [[systemKey, system] as const]),
        ...toProblemEntries(problem),
        ...toPauseEntries(this.#clock.readLastPause()),
      ]),
      uptime_secs: Math.floor((this.#runtime.clock.monotonicMs() - this.#startedMs) / 1000),
      version: stormVersion,
      resources_map: resources,
      server_port: this.#server?.port ?? thriftPort,
    };
  }
}
