/**
 * Stops each daemon after 0, 1, 2, … scheduler steps, each time in a new simulation with the same seed. No resource may
 * stay open.
 */
import assert from "node:assert/strict";
import { describe, it } from "node:test";
import { LSSupervisorId } from "../../../../src/platform/wire/thrift/index.ts";
import { pause, type Runtime, waitForAbort } from "../../../../src/runtime/index.ts";
import { SimulatedWorld } from "../../../../src/runtime/simulated/index.ts";
import { LocalState } from "../../../../src/storm/cluster-state/index.ts";
import { StormConf } from "../../../../src/storm/conf/index.ts";
import { startDRPC } from "../../../../src/storm/drpc/index.ts";
import { startNimbus } from "../../../../src/storm/nimbus/index.ts";
import { startSupervisor } from "../../../../src/storm/supervisor/index.ts";
import { TopologyBuilder } from "../../../../src/storm/topology/index.ts";
import { ClusterWorker } from "../../../../src/storm/worker/cluster/index.ts";
import { SimulatedZooKeeper } from "../../../../src/teaching/simulation/index.ts";
import { startUi } from "../../../../src/web/ui/index.ts";
import { loadZooKeeperServer } from "../../../../src/zookeeper/index.ts";
import { ListRecord, listSpout } from "../../../kit/list-spout.ts";
import { buildTopologyFiles, ScriptedNimbus } from "../../../kit/scripted-nimbus.ts";
import { trackResources } from "./open-resources.ts";

interface Case {
  /** Starts the daemon's dependencies, and writes its files. */
  readonly prepare?: (world: SimulatedWorld, runtime: Runtime) => Promise<void>;
  readonly start: (options: {
    runtime: Runtime;
    conf: StormConf;
    signal: AbortSignal;
  }) => Promise<{ stop(): Promise<void> }>;
  /** The log line that ends the daemon's startup. Stops are tested until `earlyRunMs` after it. */
  readonly lastLine: RegExp;
}

const earlyRunMs = 20;
/** The peer of a closed socket needs a moment to close its side. */
const settleMs = 20;
const conf = new StormConf({
  "storm.zookeeper.servers": ["zk1"],
  "storm.zookeeper.connection.timeout": 3000,
  "storm.local.dir": "/local",
  "nimbus.seeds": ["nimbus"],
  "supervisor.slots.ports": [6700],
  "storm-lab.nimbus.metrics.port": 7010,
  "storm-lab.supervisor.metrics.port": 7020,
});
const slot = { topologyId: "wc-1-1", node: "s1", port: 6700, workerId: "w1" };

/** Stops the daemon after `steps` turns. Returns the leaked resources, and whether its startup phase had finished. */
async function stopAfter(steps: number, { prepare, start, lastLine }: Case) {
  let endMs = Number.POSITIVE_INFINITY;
  const world: SimulatedWorld = new SimulatedWorld({
    seed: 1,
    log: ({ message }, { name }) => {
      if (name === "daemon" && lastLine.test(message)) endMs = Math.min(endMs, world.nowMs + earlyRunMs);
    },
  });
  const process = world.start({ host: "node", name: "daemon" });
  const { runtime } = process;
  await prepare?.(world, runtime);
  const listOpen = trackResources(world, process);
  let turns = 0;
  const dispatch = process.dispatch.bind(process);
  process.dispatch = (callback) =>
    dispatch(() => {
      turns++;
      callback();
    });
  const stop = new AbortController();
  const stopped = start({ runtime, conf, signal: stop.signal }).then(
    (running) => waitForAbort(stop.signal).then(() => running.stop()),
    (error: Error) => assert.equal(error.name, "AbortError", error),
  );
  await world.until(() => turns >= steps || world.nowMs >= endMs, { what: `${lastLine} is logged` });
  const isLast = world.nowMs >= endMs;
  stop.abort();
  await world.finish(stopped, { what: `the stop after ${steps} steps`, deadlineMs: 4000 });
  await world.run({ forMs: settleMs });
  return { open: listOpen(), isLast };
}

/** Returns the number of steps, and what each stop has left open. */
async function stopAtEveryStep(daemon: Case) {
  const leaks: string[] = [];
  for (let steps = 0; ; steps++) {
    const { open, isLast } = await stopAfter(steps, daemon);
    if (open.length > 0) leaks.push(`${steps}: ${open.join(", ")}`);
    if (isLast) return { steps, leaks };
  }
}

async function startZooKeeper(world: SimulatedWorld): Promise<void> {
  new SimulatedZooKeeper(world);
  await world.run({ forMs: 200 });
}

function buildTopology() {
  const builder = new TopologyBuilder();
  builder.setSpout("say", listSpout([["a"], ["b"]], new ListRecord()));
  return builder.createTopology();
}

const files = buildTopologyFiles(buildTopology().description, { "topology.name": "wc", "topology.acker.executors": 1 });

async function assignTopology(world: SimulatedWorld): Promise<void> {
  await startZooKeeper(world);
  const nimbus = new ScriptedNimbus(world, "zk1:2181");
  nimbus.addNode(slot.node, world.host("node").address);
  await nimbus.start();
  await nimbus.submit(slot.topologyId, files, new Uint8Array(), "ACTIVE");
  await nimbus.assign(
    slot.topologyId,
    [1, 2].map((task) => [task, task, slot.node, slot.port] as const),
  );
}

async function writeWorkerFiles({ fs }: Runtime): Promise<void> {
  const code = `/local/supervisor/stormdist/${slot.topologyId}`;
  for (const folder of [code, `/local/workers/${slot.workerId}/pids`]) await fs.makeDirectory(folder);
  await fs.writeFile(`${code}/stormcode.ser`, files.code);
  await fs.writeFile(`${code}/stormconf.ser`, files.conf);
}

const zooCfg = "dataDir=/data\nclientPort=2181\nadmin.enableServer=true\nautopurge.purgeInterval=1\n";
const ensembleCfg = `${zooCfg}initLimit=5\nsyncLimit=2\nserver.1=node:2888:3888\nserver.2=peer:2888:3888\n`;

const { readZooConfig, startServer } = await loadZooKeeperServer();

async function startWithConfig(runtime: Runtime, text: string, signal?: AbortSignal) {
  await runtime.fs.writeFile("/zoo.cfg", Buffer.from(text));
  return startServer(runtime, await readZooConfig(runtime, "/zoo.cfg"), signal);
}

async function writeMyId({ fs }: Runtime, id: number): Promise<void> {
  await fs.makeDirectory("/data");
  await fs.writeFile("/data/myid", Buffer.from(`${id}`));
}

const nimbus: Case["start"] = (options) => startNimbus({ ...options, hostName: "node", user: "student" });
const supervisor: Case["start"] = (options) =>
  startSupervisor({ ...options, hostName: "node", workerArgs: [], unpack: () => Promise.resolve() });

const cases: Readonly<Record<string, Case>> = {
  nimbus: { prepare: startZooKeeper, start: nimbus, lastLine: /Accepting leadership/ },
  "nimbus without ZooKeeper": { start: nimbus, lastLine: /Waiting for ZooKeeper/ },
  "a supervisor": {
    prepare: async (world, runtime) => {
      world.registerProgram("storm-lab", () => new Promise(() => {}));
      await assignTopology(world);
      const state = new LocalState(runtime, "/local/supervisor/localstate");
      await world.finish(state.put("supervisor-id", LSSupervisorId, { supervisor_id: slot.node }), { what: "its id" });
    },
    start: supervisor,
    lastLine: /Launching worker/,
  },
  "a supervisor without ZooKeeper": { start: supervisor, lastLine: /Waiting for ZooKeeper/ },
  "a worker": {
    prepare: async (world, runtime) => {
      await assignTopology(world);
      await world.finish(writeWorkerFiles(runtime), { what: "its files" });
    },
    start: async ({ runtime }) => {
      const loadCode = async () => ({ topology: buildTopology(), codeDirectory: "/", mapUserPaths: String });
      return new ClusterWorker({ runtime, conf, slot, loadCode, servesResults: true });
    },
    lastLine: /has finished loading/,
  },
  DRPC: { start: startDRPC, lastLine: /Starting Distributed RPC/ },
  "the UI and the log viewer": {
    prepare: startZooKeeper,
    start: (options) => startUi({ ...options, pageFolder: null }),
    lastLine: /Starting ui server/,
  },
  "a standalone ZooKeeper": {
    start: async ({ runtime, signal }) => {
      const running = await startWithConfig(runtime, zooCfg, signal);
      runtime.log.info("It serves");
      return running;
    },
    lastLine: /It serves/,
  },
  "a member of an ensemble": {
    prepare: async (world, runtime) => {
      const peer = world.start({ host: "peer" }).runtime;
      await world.finish(Promise.all([writeMyId(runtime, 1), writeMyId(peer, 2)]), { what: "the ids" });
      await world.finish(startWithConfig(peer, ensembleCfg), { what: "the peer" });
    },
    start: ({ runtime, signal }) => startWithConfig(runtime, ensembleCfg, signal),
    lastLine: /LEADER ELECTION TOOK/,
  },
};

describe("stopping a daemon at each step of its startup", () => {
  for (const [name, daemon] of Object.entries(cases))
    it(`leaves no resource of ${name} open`, async (test) => {
      const { steps, leaks } = await stopAtEveryStep(daemon);
      test.diagnostic(`${steps} steps`);
      assert.deepEqual(leaks, []);
    });

  it("finds each kind of resource that a daemon leaks at a single step", async () => {
    const { leaks } = await stopAtEveryStep({
      prepare: async (world) => world.registerProgram("script", () => new Promise(() => {})),
      start: async ({ runtime: { timers, net, fs, processes, log }, signal }) => {
        await pause(timers, 1);
        signal.throwIfAborted();
        await pause(timers, 1);
        if (signal.aborted) {
          const handlers = { data: () => {}, close: () => {} };
          timers.after(1000, () => {});
          await fs.open("/file", "create");
          await net.listen({ port: 1 }, (socket) => socket.handle(handlers));
          (await net.connect({ host: "node", port: 1, timeoutMs: 100 })).handle(handlers);
          await processes.spawn({ program: "script", args: [] });
        }
        log.info("It runs");
        return { stop: async () => {} };
      },
      lastLine: /It runs/,
    });
    assert.match(
      leaks.join("\n"),
      /^1: timer after 1000 ms, file \/file, \w*Listener, \w*Socket, \w*Socket, child script$/,
    );
  });
});
