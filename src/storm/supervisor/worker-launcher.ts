/** Starts and stops worker processes, and adopts them after a supervisor restart. */

import { must, writeJson } from "../../platform/base/index.ts";
import { resolve } from "../../platform/base/paths.ts";
import { type LocalAssignment, LSApprovedWorkers } from "../../platform/wire/thrift/index.ts";
import {
  Channel,
  type Child,
  hashText,
  listFolderIfExists,
  type Runtime,
  readTextIfExists,
  type SpawnOptions,
  stretchTimeout,
  systemFeatures,
} from "../../runtime/index.ts";
import { readHeapMb } from "../../software/apache/given-options.ts";
import {
  type ClusterState,
  createUuid,
  type ErrorReport,
  getArtifactsPath,
  type LocalState,
} from "../cluster-state/index.ts";
import {
  agentOptionsKey,
  devSessionKey,
  javaTuningKey,
  listMappedBlobs,
  readMemoryLimitMb,
  type StormConf,
  toHeapOption,
} from "../conf/index.ts";
import {
  buildJavaCommand,
  buildJavaWorkerConf,
  dependenciesFolder,
  findLogin,
  type JavaPrograms,
  type JavaWorker,
  listClusterHosts,
  type NodeJava,
  olderJavaKey,
  readJavaComponents,
} from "../java/worker/index.ts";
import { isWindowed } from "../topology/index.ts";
import type { CodeStore } from "./code-store.ts";
import { watchJavaExit } from "./java-exit.ts";
import { readMemoryError } from "./memory-error.ts";
import { StandbyJavaWorker } from "./standby-java-worker.ts";
import { type StandbyProcess, StandbyWorkers } from "./standby-workers.ts";
import { readTopologyConf, readWorkerSettings } from "./topology-conf.ts";
import { prepareDebugger } from "./worker-debugger.ts";
import { javaShutdownSecs, type WorkerFiles, type WorkerPid } from "./worker-files.ts";

export interface LauncherOptions {
  readonly supervisorId: string;
  /** storm.log.dir. */
  readonly logDir: string;
  /** Extra command-line arguments for the worker's configuration, such as `--config FILE`. */
  readonly workerArgs: readonly string[];
  readonly conf: StormConf;
  readonly rereadConf?: () => Promise<StormConf>;
  readonly confFile?: string | undefined;
  readonly thriftPort: number;
  readonly localDir: string;
  readonly java?: NodeJava;
  readonly code: CodeStore;
  readonly state: Pick<ClusterState, "admit">;
}

export interface LaunchedWorker {
  readonly workerId: string;
  /** Resolves when the worker exits, with any error that it could not report itself, or null. */
  readonly ended: Promise<ErrorReport | null>;
}

/** Storm's key for the ids and ports of the workers that this supervisor has launched. */
const approvedKey = "approved-workers";
/** The key for the timeout after which Storm's worker halts itself during shutdown. */
const shutdownKey = "supervisor.worker.shutdown.sleep.secs";

export class WorkerLauncher {
  readonly #runtime: Runtime;
  readonly #files: WorkerFiles;
  readonly #localState: LocalState;
  readonly #options: LauncherOptions;
  readonly #standbys: StandbyWorkers;
  readonly #javaStandby: StandbyJavaWorker | undefined;
  #approved = new Map<string, number>();

  constructor(runtime: Runtime, files: WorkerFiles, localState: LocalState, options: LauncherOptions) {
    this.#runtime = runtime;
    this.#files = files;
    this.#localState = localState;
    this.#options = options;
    const { logDir, supervisorId, workerArgs, java } = options;
    this.#javaStandby =
      java && new StandbyJavaWorker(runtime, files, `${logDir}/standby-workers/${supervisorId}`, java);
    this.#standbys = new StandbyWorkers(runtime, `${logDir}/standby-workers`, (port, workerId) => ({
      program: "storm-lab",
      args: ["worker", "-", supervisorId, String(port), workerId, ...workerArgs],
    }));
  }

  /** Returns the ids and ports of the workers that the supervisor's previous process has launched and not removed. */
  async open(): Promise<ReadonlyMap<string, number>> {
    const saved = await this.#localState.get(approvedKey, LSApprovedWorkers);
    this.#approved = new Map(saved?.approved_workers);
    // A folder without an approved worker belongs to a launch that never started a process.
    for (const workerId of await this.#files.list()) {
      const port = await this.#files.readPort(workerId);
      if (!this.#approved.has(workerId) && port !== null) this.#approved.set(workerId, port);
    }
    await this.#javaStandby?.cleanUp((workerId) => this.#approved.has(workerId));
    return new Map(this.#approved);
  }

  /**
   * The worker is recorded as approved first, so that it can be adopted if the supervisor dies mid-launch. A failed
   * launch is undone.
   */
  async launch(
    port: number,
    assignment: LocalAssignment,
    codeDirectory: string,
    generation: number,
  ): Promise<LaunchedWorker> {
    const { fs, log, random } = this.#runtime;
    const { supervisorId, logDir } = this.#options;
    const topologyId = assignment.topology_id;
    const topologyConf = await readTopologyConf(this.#runtime, codeDirectory);
    const java = await this.#prepareJava(topologyId, codeDirectory, topologyConf);
    await using undo = new AsyncDisposableStack();
    const debugging = undo.use(await prepareDebugger(this.#runtime, topologyConf, port, java !== undefined));
    const { conf, settings } = await this.#readWorkerConf(codeDirectory, topologyConf, java !== undefined);
    const artifacts = getArtifactsPath(logDir, topologyId, port);
    const limitMb = java === undefined ? readMemoryLimitMb(topologyConf, conf.values) : null;
    const hasStandby = java === undefined && limitMb === null && debugging === null && canUseStandby(topologyConf);
    if (hasStandby) await fs.makeDirectory(artifacts);
    const standby = hasStandby ? await this.#standbys.take(port, artifacts) : null;
    const planned = { ...this.#options, conf, topologyConf, assignment, port, codeDirectory, artifacts };
    const javaStandby = debugging === null ? this.#javaStandby : undefined;
    const jvm = java && (await javaStandby?.take({ ...planned, ...java }));
    const started = standby ?? jvm;
    const workerId = started?.workerId ?? createUuid(random);
    // Ignore a cleanup error, for example from a full disk, so that the caller sees the launch error.
    undo.defer(() => this.cleanUp(workerId).catch(() => {}));
    undo.defer(() => started?.child.signal("SIGKILL"));
    await this.#approve(workerId, port);
    await this.#files.prepare(workerId, port, topologyId, settings);
    if (generation > 0) await this.#files.recordGeneration(workerId, generation);
    await fs.makeDirectory(artifacts);
    const home = this.#files.getHome(workerId);
    const worker = { ...planned, workerId, home, jdwpPort: debugging?.jdwpPort };
    const env = buildEnvironment(topologyConf);
    for (const { name } of listMappedBlobs(topologyConf))
      await fs.link(resolve(codeDirectory, name), `${home}/${name}`);
    if (java !== undefined) env.PATH = await this.#prepareFolder({ ...worker, ...java }, env.PATH);
    log.info(
      `Launching worker with assignment ${topologyId} for this supervisor ${supervisorId} on port ${port} with id ${workerId}`,
    );
    const command =
      java === undefined
        ? buildNodeCommand(worker)
        : buildJavaCommand({ ...worker, ...java }, { ...this.#runtime.processes.environment, ...env });
    const topologyName = String(topologyConf["topology.name"] ?? topologyId);
    const explainJavaExit =
      java && (await watchJavaExit(fs, { artifacts, topologyName, heapMb: readHeapMb(command.args) }));
    const child: Child =
      started?.child ??
      (await this.#runtime.processes.spawn({
        ...command,
        ...toHeapOption(limitMb),
        env,
        detached: true,
        output: { stdout: `${artifacts}/worker.log.out`, stderr: `${artifacts}/worker.log.err` },
        ...debugging?.adjustSpawn(artifacts, home),
      }));
    if (standby !== null) new Channel<StandbyProcess, object>(child).notify.assign(topologyId);
    jvm?.assign();
    undo.defer(() => child.signal("SIGKILL"));
    if (hasStandby) this.#standbys.keepBeside(port, child);
    if (java !== undefined) javaStandby?.keepLike({ ...planned, ...java }, child);
    await this.#files.recordPid(workerId, child.pid);
    undo.move();
    const ended = child.exited.then(({ code, signal }) => {
      void debugging?.[Symbol.asyncDispose]();
      this.#onExit(workerId, port, code, signal);
      const error =
        explainJavaExit?.(code) ?? readMemoryError(fs, { artifacts, home, topologyName, limitMb }, { code, signal });
      // Best effort: the exit is reported even if its cause cannot be read.
      return error.catch(() => null);
    });
    return { workerId, ended };
  }

  /**
   * As in Storm, a new worker gets the current storm.yaml, and not the one that the supervisor has started with. If the
   * configuration does not come from a file, it cannot change, and no settings are recorded.
   */
  async #readWorkerConf(codeDirectory: string, topologyConf: JavaWorker["topologyConf"], isJava: boolean) {
    const { conf: own, rereadConf, confFile } = this.#options;
    if (rereadConf === undefined) return { conf: own, settings: null };
    // Best effort: without the text, or if the file changes before the next line, `status` compares all values.
    const text = confFile === undefined ? null : await readTextIfExists(this.#runtime.fs, confFile).catch(() => null);
    // Best effort: while the file is broken, the supervisor's own settings are the last known good ones.
    const conf = await rereadConf().catch(() => own);
    const settings = await readWorkerSettings(this.#runtime, conf, codeDirectory, topologyConf, isJava);
    return { conf, settings: { ...settings, fileHash: text === null || conf === own ? undefined : hashText(text) } };
  }

  /** Stops the standby workers. Assigned workers keep running. */
  async close(): Promise<void> {
    await Promise.all([this.#standbys.close(), this.#javaStandby?.close()]);
  }

  /**
   * Fetches Java and Storm for a topology, and grants its workers access to its znodes. Undefined for non-Java
   * topologies.
   */
  async #prepareJava(
    topologyId: string,
    codeDirectory: string,
    topologyConf: JavaWorker["topologyConf"],
  ): Promise<(JavaPrograms & Pick<JavaWorker, "dependencyCount">) | undefined> {
    const { conf, code, state, java } = this.#options;
    const components = await readJavaComponents(this.#runtime, codeDirectory);
    if (components === null) return undefined;
    const login = findLogin(conf, topologyId);
    const transactionalRoot = String({ ...conf.values, ...topologyConf }["transactional.zookeeper.root"]);
    if (login !== null)
      await state.admit({ topologyId, login, transactionalRoot, components: new Set(components.keys()) });
    if (java === undefined) return undefined;
    const isTuned = (topologyConf[javaTuningKey] ?? conf.get(javaTuningKey)) !== false;
    const prefersOlder = topologyConf[olderJavaKey] === true;
    const programs = await java.fetchPrograms((key, path) => code.download(key, path), isTuned, prefersOlder);
    const agents = [
      ...(agentOptionsKey in topologyConf ? await java.prepareServicesAgent(programs, listClusterHosts(conf)) : []),
      ...([topologyConf, ...components.values()].some(isWindowed) ? await java.prepareProgressAgent(programs) : []),
    ];
    const dependencies = await listFolderIfExists(this.#runtime.fs, `${codeDirectory}/${dependenciesFolder}`);
    return { ...programs, options: [...programs.options, ...agents], dependencyCount: dependencies.length };
  }

  /** Fills the working folder of a Java worker, and returns its PATH. Source: Container.setup of Storm 2.8. */
  async #prepareFolder(worker: JavaWorker, path?: string): Promise<string> {
    const { home, codeDirectory, artifacts } = worker;
    const { fs } = this.#runtime;
    const java = must(this.#options.java, "Java on this node");
    const conf = {
      ...buildJavaWorkerConf(worker),
      [shutdownKey]: stretchTimeout(this.#runtime.timers, worker.conf.getNumber(shutdownKey)) + javaShutdownSecs,
    };
    await fs.writeFile(`${home}/storm.yaml`, Buffer.from(writeJson(conf)));
    // Delete the previous worker's results, whose watermarks would otherwise look current.
    await fs.remove(`${artifacts}/results.json`);
    // Java writes its gc.log into this folder.
    if (!systemFeatures.hasLinks) await fs.makeDirectory(`${home}/artifacts`);
    else {
      await fs.link(resolve(artifacts), `${home}/artifacts`);
      await fs.link(resolve(codeDirectory, "resources"), `${home}/resources`);
    }
    return java.preparePath(`${home}/tmp/bin`, path);
  }

  /** Signals only the worker, which stops its own subprocesses. */
  async terminate(workerId: string): Promise<void> {
    const running = await this.#files.listRunning(workerId);
    this.#signal(
      running.filter(({ isComponent }) => !isComponent),
      "SIGTERM",
    );
  }

  async kill(workerId: string): Promise<void> {
    this.#signal(await this.#files.listRunning(workerId), "SIGKILL");
  }

  /** Deletes the files of a worker that has exited, and kills any subprocesses that it left behind. */
  async cleanUp(workerId: string): Promise<void> {
    await this.kill(workerId);
    await this.#files.remove(workerId);
    this.#approved.delete(workerId);
    await this.#save();
  }

  async #approve(workerId: string, port: number): Promise<void> {
    this.#approved.set(workerId, port);
    await this.#save();
  }

  #save(): Promise<void> {
    return this.#localState.put(approvedKey, LSApprovedWorkers, { approved_workers: new Map(this.#approved) });
  }

  #signal(pids: readonly WorkerPid[], signal: "SIGTERM" | "SIGKILL"): void {
    for (const { pid } of pids) {
      this.#runtime.processes.signal(pid, signal);
      // Resume the process, because a stopped process cannot handle SIGTERM.
      this.#runtime.processes.signal(pid, "SIGCONT");
    }
  }

  #onExit(workerId: string, port: number, code: number | null, signal: string | null): void {
    this.#runtime.log.info(`Worker process ${workerId} on port ${port} exited with ${signal ?? `code: ${code}`}`);
  }
}

/** A worker with blobs runs in its own folder, where the blobs are. Others use the supervisor's working directory. */
function buildNodeCommand(
  worker: LauncherOptions & Pick<JavaWorker, "topologyConf" | "assignment" | "port" | "workerId" | "home">,
): Pick<SpawnOptions, "program" | "args" | "cwd"> {
  const { assignment, supervisorId, port, workerId, workerArgs, localDir, logDir } = worker;
  const args = ["worker", assignment.topology_id, supervisorId, String(port), workerId, ...workerArgs];
  if (listMappedBlobs(worker.topologyConf).length === 0) return { program: "storm-lab", args };
  // Pass absolute paths, because the configured ones may be relative to the supervisor's working directory.
  const folders = ["-c", `storm.local.dir=${resolve(localDir)}`, "-c", `storm.log.dir=${resolve(logDir)}`];
  return { program: "storm-lab", args: [...args, ...folders], cwd: worker.home };
}

/** A standby inherits the supervisor's environment and working directory, so the topology must not need its own. */
function canUseStandby(topologyConf: JavaWorker["topologyConf"]): boolean {
  const isPlain =
    Object.keys(buildEnvironment(topologyConf)).length === 0 && listMappedBlobs(topologyConf).length === 0;
  return isPlain && topologyConf[devSessionKey] !== undefined;
}

function buildEnvironment(topologyConf: Readonly<Record<string, unknown>>): Record<string, string> {
  const variables = (topologyConf["topology.environment"] ?? {}) as Readonly<Record<string, unknown>>;
  return Object.fromEntries(Object.entries(variables).map(([name, value]) => [name, String(value)]));
}
