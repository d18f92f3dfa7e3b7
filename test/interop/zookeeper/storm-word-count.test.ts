/**
 * Runs a Java word count on Apache Storm, with three storm-lab servers as its ZooKeeper, and kills the ensemble's
 * leader meanwhile. No word may be lost or counted twice, no worker may be replaced, and Storm's statistics in
 * ZooKeeper must match the counts.
 */
import assert from "node:assert/strict";
import { mkdir, readdir, readFile } from "node:fs/promises";
import { join } from "node:path";
import { test } from "node:test";
import { prepareApacheStorm } from "../../../scripts/interop/apache-storm.ts";
import { fetchServerMode } from "../../../scripts/interop/four-letter-word.ts";
import { connectThrift } from "../../../src/network/rpc/index.ts";
import { Nimbus } from "../../../src/platform/wire/thrift/index.ts";
import { type ClusterState, openClusterState } from "../../../src/storm/cluster-state/index.ts";
import { startOurs } from "../../contract/zookeeper/our-servers.ts";
import type { ContractEnsemble } from "../../contract/zookeeper/world.ts";
import { runtime } from "../../contract/zookeeper/world.ts";
import {
  createTemporaryDirectory,
  eventually,
  findFreePorts,
  type RunningProcess,
  startProcess,
  timeouts,
} from "../../kit/index.ts";
import { killWorkersOnDispose, listWorkerPids } from "../apache-workers.ts";
import { interopSkipped } from "../interop.ts";
import { useClassArchive } from "../shared-storm.ts";
import { buildWordCountJar } from "../word-count-jar.ts";

const sessionTimeoutMs = 8000;
const hosts = ["127.0.0.1", "127.0.0.2", "127.0.0.3"] as const;
const lines = 2000;
const pauseMs = 5;

/** Counts the words of all lines. */
function computeExpectedCounts(): Map<string, number> {
  const counts = new Map<string, number>();
  for (let line = 0; line < lines; line++) {
    for (const word of ["storm", `word-${line % 7}`, `line-${line % 100}`]) {
      counts.set(word, (counts.get(word) ?? 0) + 1);
    }
  }
  return counts;
}

async function readCounts(folder: string): Promise<Map<string, number>> {
  const names = (await readdir(folder)).filter((name) => name.startsWith("count-"));
  const counts = new Map<string, number>();
  for (const name of names) {
    for (const [, word = "", count] of (await readFile(join(folder, name), "utf8")).matchAll(/^(\S+) (\d+)$/gm)) {
      assert.ok(!counts.has(word), `two executors count ${word}`);
      counts.set(word, Number(count));
    }
  }
  return counts;
}

/** Returns the numbers of emitted, acked and failed tuples of the spout. They are 0 before its first ack. */
async function readSpoutCounts(folder: string): Promise<readonly number[]> {
  const text = await readFile(join(folder, "spout"), "utf8").catch(() => "0 0 0");
  return text.trim().split(" ").map(Number);
}

function start([program = "", ...args]: readonly string[], cwd: string): RunningProcess {
  return startProcess(program, args, { cwd });
}

async function runCommand(args: readonly string[], cwd: string): Promise<string> {
  await using child = start(args, cwd);
  await child.assertExit(0, timeouts.cluster);
  return child.stdout + child.stderr;
}

/** Acks that the spout's executors have reported to ZooKeeper. */
async function readReportedAcks(state: ClusterState, id: string, port: number): Promise<number> {
  const [supervisor = ""] = await state.listSupervisorIds();
  const heartbeat = await state.getWorkerHeartbeat(id, supervisor, port);
  let acked = 0;
  for (const [, { specific }] of heartbeat?.executor_stats ?? []) {
    for (const count of specific.spout?.acked.get(":all-time")?.values() ?? []) acked += count;
  }
  return acked;
}

/** Uses storm-lab's own client for Storm's Thrift. */
async function killTopology(port: number, name: string): Promise<void> {
  const client = await connectThrift({
    runtime,
    host: "127.0.0.1",
    port,
    service: Nimbus,
    timeoutMs: timeouts.cluster,
  });
  try {
    await client.calls.killTopologyWithOpts({ name, options: { wait_secs: 1 } });
  } finally {
    await client.close();
  }
}

async function loseLeader(ours: ContractEnsemble, port: number, results: string): Promise<void> {
  const modes = await Promise.all(hosts.map((host) => fetchServerMode(port, host)));
  const leader = ours.servers[modes.indexOf("leader")];
  assert.ok(leader, `one of ${modes} leads`);
  await leader.kill();
  assert.ok(((await readSpoutCounts(results))[1] ?? lines) < lines, "the words are still being counted");
  leader.start();
}

/** Returns the counts once every word has been counted. The files lag by a second. */
async function waitForFinalCounts(folder: string): Promise<Map<string, number>> {
  const words = [...computeExpectedCounts().values()].reduce((sum, count) => sum + count, 0);
  return eventually(
    async () => {
      const found = await readCounts(folder);
      return [...found.values()].reduce((sum, count) => sum + count, 0) >= words ? found : undefined;
    },
    timeouts.cluster,
    "the counts of the last words",
  );
}

/** Checks that the statistics that Storm has written to ZooKeeper match the topology's counts. */
async function compareWithZooKeeper(state: ClusterState, port: number): Promise<void> {
  const [id = ""] = await state.listTopologyIds();
  assert.match(id, /^words-1-\d+$/);
  const base = await state.getStormBase(id);
  assert.deepEqual([base?.name, base?.num_workers], ["words", 1]);
  assert.equal((await state.getAssignment(id))?.executor_node_port?.length, 6, "one spout, four bolts, an acker");
  await eventually(
    async () => ((await readReportedAcks(state, id, port)) === lines ? true : undefined),
    timeouts.cluster,
    `${lines} acks in the worker's heartbeat`,
  );
}

const quickConf = {
  "nimbus.monitor.freq.secs": 2,
  "supervisor.monitor.frequency.secs": 1,
  "executor.metrics.frequency.secs": 1,
  "topology.stats.sample.rate": 1,
  "topology.component.resources.onheap.memory.mb": 64,
};

test("Apache Storm counts words while our ensemble loses its leader", { skip: interopSkipped }, async () => {
  await useClassArchive();
  await using directory = await createTemporaryDirectory();
  const [zooKeeperPort = 0, thriftPort = 0, supervisorPort = 0, slot = 0] = await findFreePorts(4);
  const home = directory.join("home");
  const results = directory.join("results");
  await mkdir(results);
  const jar = await buildWordCountJar(directory.path);
  const ours = await startOurs(3, { clientHosts: hosts, clientPorts: hosts.map(() => zooKeeperPort) });
  const servers = hosts.map((host) => `${host}:${zooKeeperPort}`).join(",");
  const state = openClusterState(runtime, {
    servers,
    root: "/storm",
    sessionTimeoutMs,
    connectionTimeoutMs: timeouts.cluster,
  });
  const storm = await prepareApacheStorm({
    folder: home,
    zooKeeperHosts: hosts,
    zooKeeperPort,
    sessionTimeoutMs,
    hostName: "127.0.0.1",
    thriftPort,
    conf: {
      "supervisor.slots.ports": [slot],
      "supervisor.thrift.port": supervisorPort,
      ...quickConf,
    },
  });
  try {
    await using _workers = killWorkersOnDispose(home);
    await using nimbus = start(storm.nimbus, directory.path);
    await nimbus.waitForLine(/gained leadership/, timeouts.cluster);
    await using supervisor = start(storm.supervisor, directory.path);
    await supervisor.waitForLine(/Starting supervisor with id/, timeouts.cluster);
    const submit = storm.submit(jar, "WordCount", ["words", results, `${lines}`, `${pauseMs}`]);
    assert.match(await runCommand(submit, home), /Finished submitting topology: words/);

    await eventually(
      async () => ((await readSpoutCounts(results))[1] ?? 0) > 0 || undefined,
      timeouts.cluster,
      "the first acks",
    );
    const before = await listWorkerPids(home);
    assert.equal(before.length, 1);
    await loseLeader(ours, zooKeeperPort, results);
    await eventually(
      async () => (await readSpoutCounts(results))[1] === lines || undefined,
      timeouts.cluster,
      "every line's ack",
    );
    assert.deepEqual(await readSpoutCounts(results), [lines, lines, 0]);
    assert.deepEqual(await waitForFinalCounts(results), computeExpectedCounts());
    assert.deepEqual(await listWorkerPids(home), before, "the same worker all the time");

    await compareWithZooKeeper(state, slot);
    await killTopology(thriftPort, "words");
    await eventually(
      async () => (await state.listTopologyIds()).length + (await state.listAssignmentIds()).length === 0 || undefined,
      timeouts.cluster,
      "the killed topology's nodes to go",
    );
    const hasEnded = async () => (await listWorkerPids(home)).length === 0 || undefined;
    await eventually(hasEnded, timeouts.cluster, "the worker's end");
  } finally {
    await state.close();
    await ours.stop();
  }
});
