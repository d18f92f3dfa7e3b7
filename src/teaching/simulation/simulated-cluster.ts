/**
 * A whole cluster in a simulated world: ZooKeeper servers, nimbuses, supervisors and their workers, all of them
 * storm-lab's own daemons. Use `world` to inject faults.
 */
import type { LogLine, Runtime } from "../../runtime/index.ts";
import { type SimulatedProcess, SimulatedWorld } from "../../runtime/simulated/index.ts";
import { type RunningNimbus, startNimbus } from "../../storm/nimbus/index.ts";
import { startSupervisor } from "../../storm/supervisor/index.ts";
import { ClusterWorker } from "../../storm/worker/cluster/index.ts";
import { createNodeConf, type Timing } from "./cluster-conf.ts";
import { SimulatedZooKeeper } from "./simulated-zookeeper.ts";
import { buildWordCount, type WordCountTask } from "./word-count.ts";

export interface ClusterOptions {
  readonly seed: number;
  readonly nodes: number;
  readonly nimbuses: number;
  readonly zooKeepers: number;
  readonly timing: Timing;
  /** Gets every line that a daemon logs. */
  readonly log?: (line: LogLine, process: SimulatedProcess) => void;
}

export interface WorkerProcess {
  readonly process: SimulatedProcess;
  readonly host: string;
  readonly port: number;
  readonly topologyId: string;
  /** The word-count tasks that have started in this worker. */
  readonly tasks: WordCountTask[];
}

/** Receives the events that are not visible in ZooKeeper. */
export interface ClusterListener {
  onWorkerStarted(worker: WorkerProcess): void;
  onWorkerEnded(worker: WorkerProcess): void;
  onAcked(topologyId: string): void;
}

export class SimulatedCluster {
  readonly world: SimulatedWorld;
  readonly zooKeeper: SimulatedZooKeeper;
  readonly nimbusHosts: readonly string[];
  readonly supervisorHosts: readonly string[];
  readonly timing: Timing;
  listener: ClusterListener | null = null;
  readonly #daemons = new Map<string, SimulatedProcess>();
  readonly #nimbuses = new Map<string, RunningNimbus>();
  readonly #workers = new Map<number, WorkerProcess>();

  constructor({ seed, nodes, nimbuses, zooKeepers, timing, log }: ClusterOptions) {
    this.timing = timing;
    this.world = new SimulatedWorld({ seed, ...(log === undefined ? { logLevel: "error" } : { log }) });
    this.nimbusHosts = Array.from({ length: nimbuses }, (_, index) => `nimbus${index + 1}`);
    this.supervisorHosts = Array.from({ length: nodes }, (_, index) => `node${index + 1}`);
    this.zooKeeper = new SimulatedZooKeeper(this.world, { size: zooKeepers, tickMs: timing.tickMs });
    this.world.registerProgram("storm-lab", (runtime, args) => this.#runWorker(runtime, args));
  }

  /** All hosts of the cluster: ZooKeeper's, then nimbus's, then the supervisors'. */
  get hosts(): readonly string[] {
    return [...this.zooKeeper.hosts, ...this.nimbusHosts, ...this.supervisorHosts];
  }

  /** Returns the kind of daemon that a host runs. */
  getRole(host: string): "zookeeper" | "nimbus" | "supervisor" {
    if (this.zooKeeper.hosts.includes(host)) return "zookeeper";
    return this.nimbusHosts.includes(host) ? "nimbus" : "supervisor";
  }

  createConf(host: string) {
    const { timing, nimbusHosts: nimbuses, zooKeeper } = this;
    return createNodeConf({ timing, zooKeepers: zooKeeper.hosts, nimbuses, host });
  }

  /** Starts the nimbus or the supervisor of a host, unless it is already running. */
  start(host: string): void {
    if (this.findDaemon(host) !== null) return;
    const isNimbus = this.nimbusHosts.includes(host);
    const process = this.world.start({
      host,
      name: isNimbus ? "nimbus" : "supervisor",
      program: (runtime) => (isNimbus ? this.#runNimbus(runtime, host) : this.#runSupervisor(runtime, host)),
    });
    this.#daemons.set(host, process);
  }

  /** Returns the running nimbus, supervisor or ZooKeeper server of a host. */
  findDaemon(host: string): SimulatedProcess | null {
    const process = this.zooKeeper.hosts.includes(host) ? this.zooKeeper.process(host) : this.#daemons.get(host);
    return process?.alive === true ? process : null;
  }

  /** The nimbuses that consider themselves the leader. */
  get leaders(): readonly string[] {
    return this.nimbusHosts.filter(
      (host) => this.findDaemon(host) !== null && this.#nimbuses.get(host)?.leads === true,
    );
  }

  get workers(): readonly WorkerProcess[] {
    return [...this.#workers.values()].filter(({ process }) => process.alive);
  }

  async #runNimbus(runtime: Runtime, host: string): Promise<number> {
    this.#nimbuses.delete(host);
    const running = await startNimbus({ runtime, conf: this.createConf(host), hostName: host, user: "student" });
    this.#nimbuses.set(host, running);
    await running.ended;
    return 0;
  }

  async #runSupervisor(runtime: Runtime, host: string): Promise<number> {
    const running = await startSupervisor({
      runtime,
      conf: this.createConf(host),
      hostName: host,
      workerArgs: [],
      unpack: ({ fs }, archive, directory) => fs.writeFile(`${directory}/archive`, archive),
    });
    await running.ended;
    return 0;
  }

  /** Runs a worker that a supervisor started, and looks up its simulated process by pid. */
  async #runWorker(runtime: Runtime, args: readonly string[]): Promise<number> {
    const [, topologyId = "", node = "", portText = "", workerId = ""] = args;
    const { pid } = runtime.processes;
    const process = this.world.processes.find((each) => each.pid === pid);
    if (process === undefined) return 1;
    const host = process.host.name;
    const worker: WorkerProcess = { process, host, port: Number(portText), topologyId, tasks: [] };
    this.#workers.set(pid, worker);
    this.listener?.onWorkerStarted(worker);
    void process.exited.then(() => {
      this.#workers.delete(pid);
      this.listener?.onWorkerEnded(worker);
    });
    const running = new ClusterWorker({
      runtime,
      conf: this.createConf(host),
      slot: { topologyId, node, port: Number(portText), workerId },
      loadCode: (_runtime, _directory, { bolts }) => {
        const parallelism = bolts.get("split")?.common.parallelism_hint ?? 1;
        const acked = () => this.listener?.onAcked(topologyId);
        const topology = buildWordCount(parallelism, { process, acked, tasks: worker.tasks });
        return Promise.resolve({ topology, codeDirectory: "/", mapUserPaths: (text) => text });
      },
    });
    runtime.processes.onSignal("SIGTERM", () => void running.stop());
    return running.ended.then(
      () => 0,
      () => 1,
    );
  }
}
