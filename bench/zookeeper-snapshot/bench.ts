/**
 * `npm run bench -- zookeeper-snapshot [--nodes N]` measures how long a leader lets a client wait while it sends its
 * whole tree to a follower. Each round kills the follower, changes every znode, and starts the follower again.
 * Apache ZooKeeper runs for comparison.
 */
import { parseArgs } from "node:util";
import { must } from "../../src/platform/base/index.ts";
import { createRealRuntime } from "../../src/runtime/index.ts";
import { openZooKeeper, type ZooKeeperClient } from "../../src/zookeeper/index.ts";
import { describeMachine, print } from "../kit.ts";
import { type Engine, fetchModes, prepareEnsemble, waitUntilHealthy } from "../zookeeper/ensembles.ts";

const { values } = parseArgs({ allowPositionals: true, options: { nodes: { type: "string", default: "500000" } } });
const nodesInMulti = 500;
const batches = Math.ceil(Number(values.nodes) / nodesInMulti);
const rounds = 3;
const data = Buffer.alloc(100, "x");
const runtime = createRealRuntime({ name: "bench", self: { command: [process.execPath] }, level: "error" });

print(describeMachine());
print(`\nthe longest read at the leader, in ms, while a follower gets ${batches * nodesInMulti} znodes`);
for (const engine of ["storm-lab", "apache"] as const)
  print(`${engine.padEnd(12)}${(await measure(engine)).join("  ")}`);

async function measure(engine: Engine): Promise<number[]> {
  const ensemble = await prepareEnsemble(engine);
  try {
    for (const server of ensemble.servers) server.start();
    await waitUntilHealthy(ensemble);
    const found = await fetchModes(ensemble);
    const leader = must(ensemble.servers[found.indexOf("leader")], "a leader");
    const follower = must(ensemble.servers[found.indexOf("follower")], "a follower");
    const client = openZooKeeper(runtime, { servers: `127.0.0.1:${leader.clientPort}`, sessionTimeoutMs: 40_000 });
    const waitsMs: number[] = [];
    for (let round = 0; round < rounds; round++) {
      await follower.kill();
      await writeAll(client, round === 0 ? "create" : "setData");
      follower.start();
      waitsMs.push(await readUntil(client, waitUntilHealthy(ensemble)));
    }
    await client.close();
    return waitsMs;
  } finally {
    await ensemble.stop();
  }
}

/**
 * Writes every znode. This takes more transactions than the leader keeps in memory, so the leader cannot synchronize
 * the follower with an in-memory DIFF.
 */
async function writeAll(client: ZooKeeperClient, op: "create" | "setData"): Promise<void> {
  for (let batch = 0; batch < batches; batch++)
    await client.multi(Array.from({ length: nodesInMulti }, (_, index) => ({ op, path: `/${batch}-${index}`, data })));
}

/** Reads repeatedly until `end` resolves, and returns the maximum latency in ms. */
async function readUntil(client: ZooKeeperClient, end: Promise<void>): Promise<number> {
  let isOver = false;
  let longestMs = 0;
  const ended = end.finally(() => {
    isOver = true;
  });
  while (!isOver) {
    const startMs = performance.now();
    await client.getData("/0-0");
    longestMs = Math.max(longestMs, performance.now() - startMs);
  }
  await ended;
  return Math.round(longestMs);
}
