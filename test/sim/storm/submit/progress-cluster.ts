/** Runs the operations of the test of progress on storm-lab's own daemons in a simulated world. */
import assert from "node:assert/strict";
import { must } from "../../../../src/platform/base/index.ts";
import type { Runtime } from "../../../../src/runtime/index.ts";
import { pause } from "../../../../src/runtime/index.ts";
import type { SimulatedProcess } from "../../../../src/runtime/simulated/index.ts";
import { NimbusClient } from "../../../../src/storm/client/index.ts";
import { drainTopology, openSavepointContext } from "../../../../src/storm/drain/index.ts";
import type { SubmitContext, SubmitEvent } from "../../../../src/storm/submit/index.ts";
import { submitTopology } from "../../../../src/storm/submit/submit-topology.ts";
import { ClusterWorker } from "../../../../src/storm/worker/cluster/index.ts";
import { getTiming, SimulatedCluster } from "../../../../src/teaching/simulation/index.ts";
import type { Cluster } from "../../../kit/progress/run-operations.ts";
import { buildProgram, topologyName as name, type Output, type Program } from "../../../kit/progress/topology.ts";

const input = "/input";
const deadlineMs = 240_000;
/** An uninterrupted `submit --replace` takes about this long. */
const replaceMs = 6000;

export class SimulatedProgressCluster implements Cluster {
  readonly #cluster: SimulatedCluster;
  readonly #outputs: Output[] = [];
  #hasCrashed = false;
  readonly #workerPids = new Set<number>();
  /** The user's shell. It is on the node, because the input is there. */
  readonly #runtime: Runtime;

  static async start(seed: number): Promise<SimulatedProgressCluster> {
    const started = new SimulatedProgressCluster(seed);
    await started.#cluster.zooKeeper.waitUntilHealthy();
    await started.#finish(started.#runtime.fs.makeDirectory(input));
    await started.#startDaemons();
    return started;
  }

  private constructor(seed: number) {
    this.#cluster = new SimulatedCluster({ seed, nodes: 1, nimbuses: 1, zooKeepers: 1, timing: getTiming(1) });
    const { world } = this.#cluster;
    world.registerProgram("storm-lab", (runtime, args) => this.#runWorker(runtime, args));
    this.#runtime = world.start({ host: "node1", name: "shell" }).runtime;
  }

  submit(program: Program, replaces: boolean): Promise<void> {
    return this.#finish(this.#submit(program, replaces, new AbortController().signal));
  }

  async interruptReplace(program: Program, share: number): Promise<void> {
    const interruption = new AbortController();
    this.#runtime.timers.after(share * replaceMs, () => interruption.abort());
    await this.#finish(
      this.#submit(program, true, interruption.signal).catch((error: unknown) => {
        if (!interruption.signal.aborted) throw error;
      }),
    );
  }

  kill(): Promise<void> {
    return this.#call(({ calls }) => calls.killTopologyWithOpts({ name, options: { wait_secs: 0 } }));
  }

  /** Waits for its end, because nimbus refuses to activate or rebalance the topology before. */
  rebalance(workers: number): Promise<void> {
    return this.#call(async ({ calls }) => {
      await calls.rebalance({ name, options: { wait_secs: 0, num_workers: workers } });
      while ((await calls.getTopologySummaryByName({ name })).status === "REBALANCING")
        await pause(this.#runtime.timers, 500);
    });
  }

  setActive(isActive: boolean): Promise<void> {
    return this.#call(({ calls }) => (isActive ? calls.activate({ name }) : calls.deactivate({ name })));
  }

  /** As the commands do, it ends the workers while nimbus is up, and releases the lease afterwards. */
  async restart(command: "stop" | "restart" | "upgrade"): Promise<void> {
    const cluster = this.#cluster;
    const stop = async (processes: readonly (SimulatedProcess | null)[]) => {
      for (const each of processes) if (each !== null) this.#runtime.processes.signal(each.pid, "SIGTERM");
      await Promise.all(processes.map(async (each) => each?.exited));
    };
    await this.#finish(
      this.#withContext(new AbortController().signal, async (context) => {
        const lease = await drainTopology({ ...context, savepoints: context.states?.savepoints }, name);
        if (command !== "restart") cluster.world.kill(must(cluster.findDaemon("node1"), "a supervisor").pid);
        await stop(this.#workers);
        await lease?.release();
      }),
    );
    if (command === "restart") return;
    cluster.world.kill(must(cluster.findDaemon("nimbus1"), "nimbus").pid);
    if (command === "stop")
      for (const host of cluster.zooKeeper.hosts) {
        cluster.zooKeeper.kill(host);
        cluster.zooKeeper.start(host);
      }
    await this.#startDaemons();
  }

  async crashWorker(): Promise<void> {
    this.#hasCrashed = true;
    this.#cluster.world.kill(must(this.#workers.at(-1), "a worker").pid);
  }

  async append(file: string, text: string): Promise<void> {
    const write = async () => {
      const opened = await this.#runtime.fs.open(`${input}/${file}`, "append");
      await opened.write(Buffer.from(text), 0).finally(() => opened.close());
    };
    await this.#finish(write());
  }

  fetchGeneration(): Promise<number> {
    return this.#call(async ({ calls }) => {
      const { id, status } = await calls.getTopologySummaryByName({ name });
      if (status === "KILLED") throw new Error("the topology is killed");
      return JSON.parse(await calls.getTopologyConf({ id }))["storm-lab.state.generation"];
    });
  }

  readOutput(): readonly Output[] {
    return this.#outputs;
  }

  until(isDone: () => boolean): Promise<void> {
    let seen = -1;
    const hasChangedAndIsDone = () => {
      const hasChanged = seen !== this.#outputs.length;
      seen = this.#outputs.length;
      return hasChanged && isDone();
    };
    return this.#cluster.world.until(hasChangedAndIsDone, { what: "the output", deadlineMs });
  }

  get #workers(): SimulatedProcess[] {
    return [...this.#workerPids].flatMap((pid) =>
      this.#cluster.world.processes.filter((each) => each.pid === pid && each.alive),
    );
  }

  async #startDaemons(): Promise<void> {
    const cluster = this.#cluster;
    for (const host of ["nimbus1", "node1"]) cluster.start(host);
    // The new nimbus must have begun, because the old one still counts as the leader until then.
    await cluster.world.run({ forMs: 100 });
    await cluster.world.until(() => cluster.leaders.length > 0, { what: "a leader", deadlineMs });
  }

  #submit(program: Program, replaces: boolean, signal: AbortSignal): Promise<void> {
    const { topology, conf = null } = buildProgram(program, { input, write: () => {}, pause: async () => {} });
    const packed = { archive: new TextEncoder().encode(JSON.stringify(program)), entry: "topology.ts", sources: [] };
    const source = { path: "/topology.ts", args: [], workingDirectory: "/", executable: null };
    return this.#withContext(signal, async (context) => {
      await submitTopology(
        context,
        { ...source, replace: replaces ? () => true : undefined },
        { name, conf, topology },
        packed,
      );
    });
  }

  async #withContext(signal: AbortSignal, work: (context: SubmitContext) => Promise<void>): Promise<void> {
    const runtime = this.#runtime;
    const conf = this.#cluster.createConf("node1");
    await using client = new NimbusClient({ runtime, conf, signal });
    await using lasting = new NimbusClient({ runtime, conf });
    await using savepoints = openSavepointContext({ runtime, client: lasting, signal, onProgress: () => {} }, conf);
    const probe = async () => ({ databases: [], hasFiles: [] });
    const onEvent = ({ type }: SubmitEvent) => {
      assert.ok(this.#hasCrashed || (type !== "undrained" && type !== "warning"), type);
    };
    await work({ runtime, client, signal, onEvent, states: { savepoints, probe } });
  }

  #call<T>(work: (client: NimbusClient) => Promise<T>): Promise<T> {
    const client = new NimbusClient({ runtime: this.#runtime, conf: this.#cluster.createConf("node1") });
    return this.#finish(work(client).finally(() => client.close()));
  }

  #finish<T>(promise: Promise<T>): Promise<T> {
    return this.#cluster.world.finish(promise, { what: "the command", deadlineMs });
  }

  async #runWorker(
    runtime: Runtime,
    [, topologyId = "", node = "", port, workerId = ""]: readonly string[],
  ): Promise<number> {
    this.#workerPids.add(runtime.processes.pid);
    const surroundings = {
      input,
      write: (output: Output) => void this.#outputs.push(output),
      pause: (ms: number) => pause(runtime.timers, ms),
    };
    const worker = new ClusterWorker({
      runtime,
      conf: this.#cluster.createConf("node1"),
      slot: { topologyId, node, port: Number(port), workerId },
      loadCode: async ({ fs }, directory) => {
        const program = JSON.parse(Buffer.from(await fs.readFile(`${directory}/archive`)).toString());
        return {
          topology: buildProgram(program, surroundings).topology,
          codeDirectory: "/",
          mapUserPaths: (text) => text,
        };
      },
    });
    runtime.processes.onSignal("SIGTERM", () => void worker.stop());
    return worker.ended.then(
      () => 0,
      () => 1,
    );
  }
}
