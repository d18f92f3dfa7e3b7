/**
 * Workers of a cluster in a simulated world without a supervisor.
 * The test writes the files that a supervisor would write.
 */
import type { StormLabError } from "../../../../src/platform/base/index.ts";
import { LSWorkerHeartbeat } from "../../../../src/platform/wire/thrift/index.ts";
import type { LogLine, Runtime } from "../../../../src/runtime/index.ts";
import { type SimulatedProcess, SimulatedWorld } from "../../../../src/runtime/simulated/index.ts";
import { LocalState, localStateKeys, NodePaths } from "../../../../src/storm/cluster-state/index.ts";
import { StormConf } from "../../../../src/storm/conf/index.ts";
import type { Conf, StormTopology } from "../../../../src/storm/topology/index.ts";
import { ClusterWorker, WorkerLog } from "../../../../src/storm/worker/cluster/index.ts";
import { ExecutorThread } from "../../../../src/storm/worker/index.ts";
import { SimulatedZooKeeper } from "../../../../src/teaching/simulation/index.ts";
import { buildTopologyFiles, type ExecutorPlacement, ScriptedNimbus } from "../../../kit/scripted-nimbus.ts";

/** The short classroom timeouts, and a short ZooKeeper session, so that sessions expire quickly. */
const classroom: Conf = {
  "storm.zookeeper.servers": ["zk1"],
  "storm.zookeeper.session.timeout": 4000,
  "storm.zookeeper.connection.timeout": 3000,
  "nimbus.seeds": ["nimbus"],
  "nimbus.task.launch.secs": 20,
  "supervisor.worker.shutdown.sleep.secs": 1,
  "executor.metrics.frequency.secs": 2,
  "task.refresh.poll.secs": 2,
};

export const topologyId = "wc-1-1767225600";

/** One run of a worker. */
export interface LiveWorker {
  readonly process: SimulatedProcess;
  readonly workerId: string;
  readonly running: ClusterWorker;
  /** Null while the worker runs. Afterwards `"ended"`, or the error that stopped it. */
  outcome: "ended" | StormLabError | null;
}

export class WorkerFixture {
  readonly world: SimulatedWorld;
  readonly zk: SimulatedZooKeeper;
  readonly nimbus: ScriptedNimbus;
  readonly lines: { readonly host: string; readonly line: LogLine }[] = [];
  readonly #topologyConf: Conf;
  readonly #makeTopology: (process: SimulatedProcess) => StormTopology;
  #lives = 0;

  constructor(
    options: { readonly conf?: Conf; readonly seed?: number; readonly lost?: number },
    makeTopology: (process: SimulatedProcess) => StormTopology,
  ) {
    const { seed = 1, conf = {} } = options;
    this.world = new SimulatedWorld({
      seed,
      log: (line, { host }) => {
        this.lines.push({ host: host.name, line });
      },
    });
    this.zk = new SimulatedZooKeeper(this.world);
    this.nimbus = new ScriptedNimbus(this.world, this.zk.servers);
    for (const node of [1, 2, 3]) this.nimbus.addNode(`s${node}`, this.world.host(`node${node}`).address);
    this.#topologyConf = conf;
    this.#makeTopology = makeTopology;
    this.world.registerProgram("thread", (runtime) => {
      const thread = this.world.processes.find(({ pid }) => pid === runtime.processes.pid)!;
      new ExecutorThread(runtime, () => Promise.resolve({ topology: makeTopology(thread), codeDirectory: "/" }));
      return new Promise(() => {});
    });
  }

  async begin(placed: readonly ExecutorPlacement[], status: "ACTIVE" | "INACTIVE" = "ACTIVE"): Promise<void> {
    await this.nimbus.start();
    await this.nimbus.submit(topologyId, this.#files(), new Uint8Array(), status);
    await this.nimbus.assign(topologyId, placed);
  }

  /** Starts a worker as a supervisor would: creates its folders and files, and starts its process. */
  async start(node: 1 | 2 | 3, port: number): Promise<LiveWorker> {
    const host = `node${node}`;
    const workerId = `worker-${++this.#lives}`;
    const process = this.world.start({ host, name: workerId });
    await this.finish(this.#prepare(process.runtime, workerId));
    const values = { ...classroom, "storm.local.hostname": this.world.host(host).address };
    const running = new ClusterWorker({
      runtime: process.runtime,
      conf: new StormConf(values),
      slot: { topologyId, node: `s${node}`, port, workerId },
      log: new WorkerLog({ nowMs: () => 0, write: () => undefined }),
      portHolder: (address, taken) => Promise.resolve(`the holder of ${address}:${taken}`),
      loadCode: () =>
        Promise.resolve({
          topology: this.#makeTopology(process),
          codeDirectory: "/",
          mapUserPaths: (text) => `${text} (in the author's words)`,
        }),
    });
    const live: LiveWorker = { process, workerId, running, outcome: null };
    running.ended.then(
      () => {
        live.outcome = "ended";
      },
      (error: StormLabError) => {
        live.outcome = error;
      },
    );
    return live;
  }

  paths = new NodePaths("storm-local", "logs");

  async readHeartbeat({ process, workerId }: LiveWorker): Promise<LSWorkerHeartbeat | null> {
    const file = new LocalState(process.runtime, this.paths.workerHeartbeats(workerId));
    return await this.finish(file.get(localStateKeys.workerHeartbeat, LSWorkerHeartbeat));
  }

  finish<T>(promise: Promise<T>): Promise<T> {
    return this.world.finish(promise, { what: "an answer" });
  }

  until(condition: () => boolean, what: string, deadlineMs = 60_000): Promise<void> {
    return this.world.until(condition, { what, deadlineMs });
  }

  hasLogged(fragment: string): boolean {
    return this.lines.some(({ line }) => line.message.includes(fragment));
  }

  #files() {
    const process = this.world.start({ host: "author", name: "author" });
    return buildTopologyFiles(this.#makeTopology(process).description, {
      "topology.name": "wc",
      "topology.acker.executors": 1,
      ...this.#topologyConf,
    });
  }

  async #prepare({ fs }: Runtime, workerId: string): Promise<void> {
    const { code, conf } = this.#files();
    const dist = this.paths.stormDist(topologyId);
    for (const folder of [dist, this.paths.workerPids(workerId)]) await fs.makeDirectory(folder);
    await fs.writeFile(`${dist}/stormcode.ser`, code);
    await fs.writeFile(`${dist}/stormconf.ser`, conf);
  }
}
