/**
 * Starts the JVM of a supervisor's next Java worker in advance, with the heap and options of its last one. It does so
 * only for the topologies of a lab or `dev`, and only while one of them has a permit. docs/design/java.md says why.
 */
import { getErrorMessage } from "../../platform/base/index.ts";
import { resolve } from "../../platform/base/paths.ts";
import { type Child, listFolderIfExists, type Runtime, Scope, systemFeatures, waitFor } from "../../runtime/index.ts";
import { labSourcesKey } from "../../software/lab-folders.ts";
import {
  buildStandbyArgs,
  type JvmCommand,
  type Permit,
  parseJvmCommand,
  planAssignment,
  Standby,
} from "../../software/standby/index.ts";
import { createUuid } from "../cluster-state/index.ts";
import { devSessionKey } from "../conf/index.ts";
import { buildJavaCommand, getWorkerClassListPath, type JavaWorker, type NodeJava } from "../java/worker/index.ts";
import type { WorkerFiles } from "./worker-files.ts";

/** A Java worker that has no id and no folder yet. */
export type PlannedJavaWorker = Omit<JavaWorker, "workerId" | "home">;

export interface AssignableJvm {
  readonly workerId: string;
  readonly child: Child;
  /** Turns the JVM into the worker. Call it once the worker's folder is complete. */
  assign(): void;
}

interface WaitingJvm extends AsyncDisposable {
  readonly workerId: string;
  readonly child: Child;
  readonly java: string;
  readonly command: JvmCommand;
}

/** The standby starts once the new worker uses little processor time, so that it does not delay the first results. */
const rest = { intervalMs: 1000, cpuMsMax: 120, timeoutMs: 8000 };
/** The properties that name the topology and the slot. StandbyJvm.java configures Log4j again with their new values. */
const lateProperties = ["storm.id", "worker.port", "workers.artifacts", "java.library.path"];

export class StandbyJavaWorker {
  readonly #runtime: Runtime;
  readonly #files: WorkerFiles;
  readonly #folder: string;
  readonly #java: Pick<NodeJava, "followPermits" | "preparePath">;
  readonly #scope: Scope;
  #standby: Promise<Standby<WaitingJvm>> | null = null;
  #last: PlannedJavaWorker | null = null;

  /** `folder` is for this supervisor alone. It holds the standby's logs, and must be on the workers' log volume. */
  constructor(
    runtime: Runtime,
    files: WorkerFiles,
    folder: string,
    java: Pick<NodeJava, "followPermits" | "preparePath">,
  ) {
    this.#runtime = runtime;
    this.#files = files;
    this.#folder = folder;
    this.#java = java;
    this.#scope = new Scope(runtime);
  }

  /** Removes the files of a standby whose supervisor was killed. `isWorker` tells whether it had become a worker. */
  async cleanUp(isWorker: (workerId: string) => boolean): Promise<void> {
    for (const workerId of await listFolderIfExists(this.#runtime.fs, this.#folder))
      if (!isWorker(workerId)) await this.#files.remove(workerId);
    await this.#runtime.fs.remove(this.#folder);
  }

  /** Starts a standby like `worker`, whose process is `child`, once that process has come to rest. */
  keepLike(worker: PlannedJavaWorker, child: Child): void {
    if (!canUseStandby(worker) || this.#scope.signal.aborted) return;
    this.#last = worker;
    this.#scope.spawn(async () => {
      await this.#waitForRest(child);
      if (this.#last !== worker || this.#scope.signal.aborted) return;
      this.#standby ??= this.#java.followPermits().then((permit) => this.#open(permit));
      (await this.#standby).prepare();
    });
  }

  /**
   * Returns the standby if it is the JVM that `worker` would get. Its logs are then in the worker's log folder, and the
   * caller must assign or kill it. Only a new submission gets it, so a worker that has died restarts as usual.
   */
  async take(worker: PlannedJavaWorker): Promise<AssignableJvm | null> {
    const { fs, log, processes } = this.#runtime;
    const isKnown = worker.assignment.topology_id === this.#last?.assignment.topology_id;
    if (isKnown || !canUseStandby(worker) || (await fs.stat(`${worker.artifacts}/worker.log.out`)) !== null)
      return null;
    const waiting = await (await this.#standby)?.take();
    if (waiting == null) return null;
    const { workerId, child } = waiting;
    try {
      if (!processes.isAlive(child.pid)) throw new Error("it has exited");
      const assignment = planAssignment(waiting.command, this.#planCommand(worker, workerId), lateProperties);
      if (assignment === null || waiting.java !== worker.java)
        throw new Error("the worker needs a different heap size or different options");
      const logs = `${this.#folder}/${workerId}`;
      await fs.makeDirectory(worker.artifacts);
      for (const name of await fs.list(logs)) await fs.rename(`${logs}/${name}`, `${worker.artifacts}/${name}`);
      for (const path of [`${this.#files.getHome(workerId)}/artifacts`, logs]) await fs.remove(path);
      log.info(`SLOT ${worker.port}: the standby JVM ${child.pid} becomes worker ${workerId}`);
      return { workerId, child, assign: () => child.sendInput?.(assignment) };
    } catch (error) {
      log.info(`SLOT ${worker.port}: not using the standby JVM: ${getErrorMessage(error)}`);
      // Best effort: the worker must start even if the standby's files remain.
      await Promise.allSettled([waiting[Symbol.asyncDispose]()]);
      return null;
    }
  }

  /** Stops the standby. A JVM that has become a worker keeps running. */
  close(): Promise<void> {
    return this.#scope.close();
  }

  #open(permit: Permit): Standby<WaitingJvm> {
    this.#scope.use(permit);
    return this.#scope.use(new Standby(async () => this.#last && this.#start(this.#last), permit));
  }

  async #waitForRest({ pid }: Child): Promise<void> {
    let usedMs = Number.NEGATIVE_INFINITY;
    const { intervalMs, timeoutMs, cpuMsMax } = rest;
    await waitFor(this.#runtime, { what: "an idle worker", intervalMs, timeoutMs, signal: this.#scope.signal }, () => {
      const beforeMs = usedMs;
      usedMs = this.#runtime.processes.getCpuMs(pid) ?? Number.NaN;
      return usedMs - beforeMs <= cpuMsMax;
    });
  }

  /** Java writes its gc.log and heap dump through the link `artifacts`, whose target changes at the assignment. */
  #planCommand(worker: PlannedJavaWorker, workerId: string): JvmCommand {
    const home = this.#files.getHome(workerId);
    const { args } = buildJavaCommand(
      { ...worker, workerId, home, artifacts: `${home}/artifacts` },
      this.#runtime.processes.environment,
    );
    return parseJvmCommand(args);
  }

  /** Returns null if the options include an agent, or name the topology or the slot, as `%ID%` does. */
  async #start(last: PlannedJavaWorker): Promise<WaitingJvm | null> {
    const { fs, processes, random, log } = this.#runtime;
    const workerId = createUuid(random);
    const home = this.#files.getHome(workerId);
    const logs = `${this.#folder}/${workerId}`;
    // Java keeps its first library path, so that path goes through the worker's future link `resources`.
    const unassigned = {
      ...last,
      port: 0,
      codeDirectory: home,
      assignment: { ...last.assignment, topology_id: "standby" },
    };
    const { options, classPath } = this.#planCommand(unassigned, workerId);
    const command = {
      options: options.map((option) =>
        option.replace(/^(-Dworkers\.artifacts=).*/, (_, name) => `${name}${home}/standby-logs`),
      ),
      classPath: classPath.slice(0, classPath.indexOf(`${home}/stormjar.jar`)),
      argv: [getWorkerClassListPath()],
    };
    if (planAssignment(command, this.#planCommand(last, workerId), lateProperties) === null) return null;
    const cleanUp = new AsyncDisposableStack();
    try {
      cleanUp.defer(() => this.#files.remove(workerId).then(() => fs.remove(logs)));
      for (const path of [logs, `${home}/tmp`]) await fs.makeDirectory(path);
      await fs.link(resolve(logs), `${home}/artifacts`);
      await fs.writeFile(`${home}/storm.yaml`, Buffer.from("{}"));
      const child = await processes.spawn({
        program: last.java,
        args: buildStandbyArgs(command),
        cwd: home,
        env: { PATH: await this.#java.preparePath(`${home}/tmp/bin`) },
        detached: true,
        awaitsInput: true,
        output: { stdout: `${logs}/worker.log.out`, stderr: `${logs}/worker.log.err` },
      });
      cleanUp.defer(() => child.signal("SIGKILL"));
      log.info(`Started the standby JVM ${child.pid} for the next Java worker`);
      return { workerId, child, java: last.java, command, [Symbol.asyncDispose]: () => cleanUp.disposeAsync() };
    } catch (error) {
      log.warn(`Could not start a standby JVM: ${getErrorMessage(error)}`);
      await cleanUp.disposeAsync();
      return null;
    }
  }
}

/** StandbyJvm.java is in the jar of `tuning`. A running JVM cannot change its environment. */
function canUseStandby({ topologyConf, tuning }: PlannedJavaWorker): boolean {
  const isEdited = labSourcesKey in topologyConf || devSessionKey in topologyConf;
  const hasEnvironment = Object.keys(topologyConf["topology.environment"] ?? {}).length > 0;
  return isEdited && !hasEnvironment && tuning !== null && systemFeatures.hasLinks;
}
