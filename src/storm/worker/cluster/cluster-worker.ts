/**
 * A worker of a cluster: one process that its supervisor has started for one slot.
 * It sends heartbeats, loads user code, connects to the other workers, and runs its executors until it is stopped,
 * loses its assignment, or a component throws. The order and the log lines are those of Storm's Worker.
 */
import {
  defineError,
  getErrorMessage,
  isStormLabError,
  type StormLabError,
  translateHeadline,
} from "../../../platform/base/index.ts";
import type { Assignment, DebugOptions, LogConfig } from "../../../platform/wire/thrift/index.ts";
import { listenHost, NetError, type RotatingFile, type Runtime, Scope, type Timer } from "../../../runtime/index.ts";
import {
  blockedFile,
  type ClusterState,
  type ErrorReport,
  hangFile,
  NodePaths,
  openClusterState,
} from "../../cluster-state/index.ts";
import { getZooKeeperSettings, type StormConf } from "../../conf/index.ts";
import { type ComponentFailure, type ExecutorRange, getUserCodeScope } from "../../executor/index.ts";
import { Constants, readDataHost, topologyHostKey } from "../../topology/index.ts";
import { type LoadedCode, loadCode } from "../../user-code/index.ts";
import { componentError } from "../component-error.ts";
import { createHangDetector, type Hang, hangError } from "../hangs.ts";
import { AssignedWorker } from "./assigned-worker.ts";
import { formatError, writeError } from "./error-reporter.ts";
import { Heartbeats } from "./heartbeats.ts";
import { moveToHost } from "./move-to-host.ts";
import { computePlacement, hasSameExecutors, type Placement } from "./placement.ts";
import { getLocalHostname, register, unwantedWorkerError, type WorkerSlot } from "./registration.ts";
import { ShutdownTimeout } from "./shutdown-timeout.ts";
import { readTopologyFiles, type TopologyFiles } from "./topology-files.ts";
import { watchCluster } from "./watch-cluster.ts";
import { detachLogFromTasks, type WorkerLog } from "./worker-log.ts";
import type { LoadCode, PortHolder, StartWorkerOptions } from "./worker-options.ts";

/** A new worker waits this long for an assignment of its slot. */
const unassignedMsMax = 10_000;
/** When ZooKeeper has not responded within this time, the worker asks its supervisor. */
const supervisorFallbackMs = 1_000;
/** After the assignment changes, the worker waits this long for a responsive supervisor to stop it. */
const leavingMsMax = 2_000;
/** A call of user code that lasts this long is reported as an error. */
const hangSecs = 20;
/** The size limit of the hang report file, which grows only while the supervisor is down. */
const hangBytesMax = 64 * 1024;

export class ClusterWorker {
  /**
   * Resolves after a graceful shutdown, when the worker was stopped or lost its slot. Rejects on a fatal error: a
   * component threw, the code cannot be loaded, or a port is in use.
   */
  readonly ended: Promise<void>;
  /** The callback for `startLoopWatchdog`. */
  readonly blocked = (secs: number): void => {
    this.#detectHang(secs);
    this.#openReport(blockedFile)?.close();
  };
  readonly #detectHang = createHangDetector(
    hangSecs,
    (hang) => this.#reportHang(hang),
    () => this.#worker?.conf["storm-lab.executor.hang.secs"],
  );
  readonly #runtime: Runtime;
  readonly #taskRuntime: Runtime;
  readonly #scope: Scope;
  readonly #conf: StormConf;
  readonly #slot: WorkerSlot;
  readonly #loadCode: LoadCode;
  readonly #log: WorkerLog | null;
  readonly #portHolder: PortHolder;
  readonly #openFile: StartWorkerOptions["openFile"];
  readonly #servesResults: boolean;
  readonly #paths: NodePaths;
  readonly #state: ClusterState;
  readonly #heartbeats: Heartbeats;
  readonly #shutdown: ShutdownTimeout;
  readonly #end = Promise.withResolvers<void>();
  readonly #firstPlacement = Promise.withResolvers<Placement>();
  #executors: readonly ExecutorRange[] = [];
  #isRegistered: (() => Promise<boolean>) | null = null;
  #worker: AssignedWorker | null = null;
  #code: LoadedCode | null = null;
  #active = false;
  #debugOptions: ReadonlyMap<string, DebugOptions> = new Map();
  /** The timer that stops the worker after its slot has been reassigned or freed. */
  #leaving: Timer | null = null;
  readonly #loaded = Promise.withResolvers<void>();
  #hasPlacement = false;

  constructor(options: StartWorkerOptions) {
    const { conf, slot, loadCode: load, log, portHolder, openFile, servesResults } = options;
    const runtime = detachLogFromTasks(options.runtime);
    this.#taskRuntime = options.runtime;
    this.#runtime = runtime;
    this.#scope = new Scope(runtime);
    this.#conf = conf;
    this.#slot = slot;
    this.#loadCode = load ?? loadCode;
    this.#log = log ?? null;
    this.#openFile = openFile;
    this.#servesResults = servesResults ?? false;
    this.#portHolder = portHolder ?? (() => Promise.resolve(null));
    this.#paths = new NodePaths(conf.getString("storm.local.dir"), conf.getString("storm.log.dir"));
    this.#shutdown = new ShutdownTimeout(runtime, this.#paths.worker(slot.workerId));
    this.#state = openClusterState(runtime, {
      ...getZooKeeperSettings(conf),
      // If data in ZooKeeper is unreadable, the worker continues with the last value that it read.
      isStrict: true,
    });
    this.#scope.use(this.#state);
    this.#heartbeats = new Heartbeats({
      runtime,
      conf,
      paths: this.#paths,
      slot,
      executors: () => this.#executors,
      check: () => this.#checkRegistration(),
      failed: (error) => void this.#onFatalError(error),
    });
    this.#scope.use(this.#heartbeats);
    this.ended = this.#run();
    this.ended.catch(() => undefined);
  }

  /** Resolves when all spouts and bolts are open. Never settles when the worker ends before that. */
  get loaded(): Promise<void> {
    return this.#loaded.promise;
  }

  async #run(): Promise<void> {
    // Startup runs outside the scope, because it awaits user code that may never return.
    this.#start().catch((error: unknown) => this.#onFatalError(error));
    try {
      await Promise.race([this.#end.promise, this.#scope.ended]);
    } finally {
      await this.#close();
    }
  }

  /** Closes spouts and bolts, as far as `supervisor.worker.shutdown.sleep.secs` allows. Idempotent. */
  async stop(): Promise<void> {
    if (!this.#scope.signal.aborted) this.#runtime.log.info(`Shutting down worker ${this.#name}`);
    this.#end.resolve();
    await this.ended.catch(() => undefined);
  }

  /**
   * Fails the worker with an uncaught error. Call it synchronously from Node's handler, so that the task is still
   * known.
   */
  handleUncaught(thrown: unknown): void {
    const scope = getUserCodeScope();
    if (scope === null || scope === "module") void this.#onFatalError(thrown);
    else this.#onComponentFailure({ componentId: scope.componentId, taskId: scope.taskIds[0] ?? 0, thrown });
  }

  get #name(): string {
    const { topologyId, node, port } = this.#slot;
    return `${topologyId} ${node} ${port}`;
  }

  async #start(): Promise<void> {
    const { topologyId, node, port, workerId } = this.#slot;
    const { log } = this.#runtime;
    const { signal } = this.#scope;
    log.info(`Launching worker for ${topologyId} on ${node}:${port} with id ${workerId}`);
    this.#isRegistered = await register(this.#runtime, this.#paths, this.#slot);
    signal.throwIfAborted();
    const { monotonicMs } = this.#runtime.clock;
    const startMs = monotonicMs();
    this.#watchCluster();
    this.#scheduleFallback();
    const [placement, files, code] = await Promise.all([
      this.#firstPlacement.promise,
      ...this.#load(),
      this.#heartbeats.start(),
    ]);
    signal.throwIfAborted();
    this.#worker = this.#scope.use(this.#makeWorker(placement, files, code));
    await this.#worker.join();
    signal.throwIfAborted();
    await this.#worker.open();
    signal.throwIfAborted();
    const tookMs = Math.round(monotonicMs() - startMs);
    log.info(`Worker ${workerId} for storm ${topologyId} on ${node}:${port} has finished loading in ${tookMs} ms`);
    this.#loaded.resolve();
  }

  /** Loads the topology's structure, conf and code, concurrently with connecting to ZooKeeper. */
  #load(): [Promise<TopologyFiles>, Promise<LoadedCode>] {
    const directory = this.#paths.stormDist(this.#slot.topologyId);
    const files = readTopologyFiles(this.#runtime, directory);
    return [files, files.then(({ topology }) => this.#loadCode(this.#taskRuntime, directory, topology))];
  }

  #makeWorker(placement: Placement, files: TopologyFiles, code: LoadedCode): AssignedWorker {
    this.#executors = placement.executors;
    this.#code = code;
    this.#heartbeats.send();
    const worker = new AssignedWorker({
      runtime: this.#runtime,
      taskRuntime: this.#taskRuntime,
      conf: this.#conf,
      state: this.#state,
      slot: this.#slot,
      files,
      code,
      placement,
      artifacts: this.#paths.artifacts(this.#slot.topologyId, this.#slot.port),
      openFile: this.#openFile,
      servesResults: this.#servesResults,
      shutdown: this.#shutdown,
      directory: this.#paths.stormDist(this.#slot.topologyId),
      hangs: { hangSecs, onHang: (hang) => void this.#onThreadHang(hang) },
      resourcesDirectory: `${this.#paths.stormDist(this.#slot.topologyId)}/resources`,
      pidDirectory: this.#paths.workerPids(this.#slot.workerId),
      memory: {
        home: this.#paths.worker(this.#slot.workerId),
        writeError: (report) => this.#writeError({ componentId: Constants.SYSTEM_COMPONENT_ID, ...report }),
        onFull: (error) => void this.#onFatalError(error),
      },
      active: this.#active,
      failed: (failure) => this.#onComponentFailure(failure),
    });
    worker.setDebug(this.#debugOptions);
    if (this.#log !== null) this.#log.threadName = () => worker.threadName;
    return worker;
  }

  #watchCluster(): void {
    watchCluster({
      signal: this.#scope.signal,
      runtime: this.#runtime,
      conf: this.#conf,
      state: this.#state,
      slot: this.#slot,
      assignment: (assignment) => this.#onAssignment(assignment),
      base: (base) => {
        // Spouts emit only while the topology is ACTIVE.
        this.#active = base?.status === "ACTIVE";
        this.#worker?.setActive(this.#active && this.#leaving === null);
        this.#debugOptions = base?.component_debug ?? new Map();
        this.#worker?.setDebug(this.#debugOptions);
      },
      logConfig: (config) => this.#setLogLevels(config),
    });
  }

  /** Asks the supervisor for the worker's executors when ZooKeeper does not respond. */
  #scheduleFallback(): void {
    this.#scope.after(supervisorFallbackMs, () =>
      this.#useLocalAssignment().catch((error: unknown) => this.#fail(error)),
    );
  }

  async #useLocalAssignment(): Promise<void> {
    const assignment = await this.#heartbeats.fetchLocalAssignment();
    if (this.#hasPlacement) return;
    if (assignment !== null && computePlacement(assignment, this.#slot).executors.length > 0)
      this.#onAssignment(assignment);
    else this.#scheduleFallback();
  }

  #onAssignment(assignment: Assignment | null): void {
    if (this.#scope.signal.aborted) return;
    const placement = assignment === null ? null : computePlacement(assignment, this.#slot);
    const executors = placement?.executors ?? [];
    const isOurs = this.#executors.length === 0 ? executors.length > 0 : hasSameExecutors(executors, this.#executors);
    if (placement === null || !isOurs) {
      this.#leave(executors);
      return;
    }
    if (this.#leaving !== null) {
      this.#leaving.cancel();
      this.#leaving = null;
      this.#worker?.setActive(this.#active);
    }
    this.#hasPlacement = true;
    this.#firstPlacement.resolve(placement);
    this.#worker?.reassign(placement);
  }

  /**
   * Handles a changed assignment. Storm's worker exits immediately. This worker waits for a running supervisor to stop
   * it, because the supervisor would otherwise restart it needlessly.
   */
  #leave(assigned: readonly ExecutorRange[]): void {
    if (this.#leaving !== null) return;
    const format = (executors: readonly ExecutorRange[]) => JSON.stringify(executors);
    const isNew = this.#executors.length === 0;
    if (!isNew) {
      this.#runtime.log.info(
        `Found conflicting assignments. We shouldn't be alive! Assigned: ${format(assigned)}, Current: ${format(this.#executors)}`,
      );
    }
    this.#worker?.setActive(false);
    let delayMs = 0;
    if (isNew) delayMs = unassignedMsMax;
    else if (this.#heartbeats.isSupervisorUp) delayMs = leavingMsMax;
    this.#leaving = this.#scope.after(delayMs, () => {
      this.#runtime.log.info(`The slot is not assigned to this worker; stopping ${this.#name}`);
      this.#end.resolve();
    });
  }

  #setLogLevels(config: LogConfig | null): void {
    const { clock, log } = this.#runtime;
    const levels = this.#log?.levels;
    if (levels === undefined) return;
    for (const line of [...levels.apply(config, clock.nowMs()), ...levels.expire(clock.nowMs())]) log.info(line);
  }

  async #checkRegistration(): Promise<void> {
    if (this.#isRegistered !== null && !(await this.#isRegistered())) throw unwantedWorkerError(this.#slot);
  }

  #onComponentFailure(failure: ComponentFailure): void {
    const report = () => this.#worker?.report(failure) ?? Promise.resolve();
    const dataHost = this.#worker?.conf[topologyHostKey] == null ? readDataHost(failure.thrown) : null;
    // Do not report an error if the topology is being moved to the host that has its data.
    const reported =
      dataHost === null
        ? report()
        : moveToHost(this.#runtime, this.#conf, this.#slot.topologyId, dataHost).then((moves) =>
            moves ? undefined : report(),
          );
    void reported.then(() => this.#fail(componentError(failure)));
  }

  /**
   * Writes the report to a file for the supervisor, because ZooKeeper cannot be used while the event loop is blocked.
   */
  #reportHang(hang: Hang): void {
    const report = this.#logHang(hang);
    const file = this.#openReport(hangFile);
    file?.write(JSON.stringify(report));
    file?.close();
    if (!hang.isFatal) return;
    this.#fail(hangError(hang));
    this.#runtime.processes.signal(this.#runtime.processes.pid, "SIGKILL");
  }

  #openReport(name: string): RotatingFile | undefined {
    const path = `${this.#paths.worker(this.#slot.workerId)}/${name}`;
    return this.#openFile?.({ path, bytesMax: hangBytesMax, keptMax: 0 });
  }

  async #onThreadHang(hang: Hang): Promise<void> {
    await this.#writeError(this.#logHang(hang));
    if (hang.isFatal) this.#fail(hangError(hang));
  }

  #logHang({ componentId, text }: Hang): ErrorReport {
    const error = this.#code?.mapUserPaths(text.en) ?? text.en;
    this.#runtime.log.error(error);
    return { componentId, error, headline_zh: text.zh.split("\n")[0] ?? "" };
  }

  #writeError({ componentId, ...report }: ErrorReport): Promise<void> {
    const { topologyId, node, port } = this.#slot;
    return writeError(this.#runtime, this.#state, topologyId, componentId, {
      ...report,
      host: getLocalHostname(this.#conf) ?? node,
      port,
    });
  }

  /** Fails the worker with an error that no component caused, and reports it under `__system`. */
  async #onFatalError(thrown: unknown): Promise<void> {
    const error = thrown instanceof NetError ? await this.#portError(thrown) : thrown;
    const isWanted = !isStormLabError(error) || error.code !== "SL-WORKER-UNWANTED";
    if (isWanted && !this.#scope.signal.aborted)
      await this.#writeError({
        componentId: Constants.SYSTEM_COMPONENT_ID,
        error: formatError(error),
        ...translateHeadline(error),
      });
    this.#fail(error);
  }

  #fail(error: unknown): void {
    if (this.#scope.signal.aborted) return;
    const lines = isStormLabError(error)
      ? [error.message, error.why, error.hint, ...error.trace]
      : [getErrorMessage(error)];
    this.#runtime.log.error(`Halting process: Worker died: ${lines.join("\n    ")}`);
    this.#end.reject(error);
  }

  async #portError(error: NetError): Promise<StormLabError> {
    const { port } = this.#slot;
    const holder = await this.#portHolder(listenHost(getLocalHostname(this.#conf) ?? "") ?? "0.0.0.0", port);
    const isTaken = error.code === "EADDRINUSE";
    return workerPortError({ isTaken, port, holder, error });
  }

  /** Closes with the same timeout as the supervisor's, because a user's `close` may never return. */
  async #close(): Promise<void> {
    const runtime = this.#runtime;
    const limitMs = this.#conf.getNumber("supervisor.worker.shutdown.sleep.secs") * 1000;
    const closed = this.#scope.close().catch((error: unknown) => {
      runtime.log.warn(`A part of the worker failed while closing: ${getErrorMessage(error)}`);
    });
    if (!(await this.#shutdown.wait(closed, limitMs)))
      runtime.log.warn(`Forcing worker ${this.#name} to exit: it did not shut down in time`);
    runtime.log.info(`Shut down worker ${this.#name}`);
  }
}

const workerPortError = defineError({
  code: "SL-WORKER-PORT",
  meaning: {
    en: "A worker cannot listen on its slot's port because another program is using it.",
    zh: "worker 无法监听其 slot 的端口，因为该端口已被其他程序占用。",
  },
  hint: {
    en: "Stop that program. The supervisor will then restart the worker.",
    zh: "请停止占用端口的程序，之后 supervisor 会重启该 worker。",
  },
  retriable: true,
  describe: ({
    isTaken,
    port,
    holder,
    error,
  }: {
    isTaken: boolean;
    port: number;
    holder: string | null;
    error: NetError;
  }) => ({
    what: isTaken
      ? {
          en: `port ${port} is already in use by ${holder ?? "another program"}`,
          zh: `端口 ${port} 已被${holder === null ? "其他程序" : ` ${holder} `}占用`,
        }
      : {
          en: `the worker cannot listen on port ${port}: ${error.code}`,
          zh: `worker 无法监听端口 ${port}：${error.code}`,
        },
    why: { en: "a worker must listen on its slot's port", zh: "worker 必须监听其 slot 对应的端口" },
    hint: isTaken
      ? {
          en: "stop that program; the supervisor will then restart the worker",
          zh: "请停止占用端口的程序，之后 supervisor 会重启该 worker",
        }
      : {
          en: "in storm.yaml, storm.local.hostname must refer to this machine, and supervisor.slots.ports must be above 1023",
          zh: "storm.yaml 里的 storm.local.hostname 必须是本机，supervisor.slots.ports 必须大于 1023",
        },
    cause: error,
  }),
});
