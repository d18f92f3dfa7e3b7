/** Checks that a server with the zoo.cfg that storm-lab writes does not fill its disk. */
import assert from "node:assert/strict";
import { it } from "node:test";
import { formatZooConfig, layoutEnsemble } from "../../../provision/zookeeper-ensemble/layout.ts";
import { must } from "../../../src/platform/base/index.ts";
import { SimulatedWorld } from "../../../src/runtime/simulated/index.ts";
import { loadZooKeeperServer, openZooKeeper } from "../../../src/zookeeper/index.ts";

const megabyte = 1_000_000;
const hourMs = 3_600_000;

it("a server purges at least half of the 150 MB of logs that it writes in six hours", async () => {
  const world = new SimulatedWorld({ seed: 1, logLevel: "error" });
  const finish = <T>(promise: Promise<T>) => world.finish(promise, { what: "a step of the test" });
  const layout = layoutEnsemble("/lab", 1, { portBase: null, tickTimeMs: 20_000, hosts: ["zk"] });
  const server = must(layout.servers[0], "a server");
  const { runtime } = world.start({ host: "zk" });
  await finish(runtime.fs.makeDirectory(server.dataDir));
  await finish(runtime.fs.writeFile(`${server.dataDir}/myid`, Buffer.from("1")));
  const { readZooConfig, startServer } = await loadZooKeeperServer();
  await finish(runtime.fs.writeFile("/zoo.cfg", Buffer.from(formatZooConfig(layout, server))));
  await finish(startServer(runtime, await finish(readZooConfig(runtime, "/zoo.cfg"))));
  const client = openZooKeeper(runtime, { servers: `zk:${server.clientPort}`, sessionTimeoutMs: 400_000 });
  await finish(client.create("/a"));
  for (let hour = 0; hour < 6; hour++) {
    for (let write = 0; write < 25; write++) await finish(client.setData("/a", Buffer.alloc(megabyte)));
    await world.run({ forMs: hourMs });
  }
  const folder = `${server.dataLogDir}/version-2`;
  let bytes = 0;
  for (const name of await finish(runtime.fs.list(folder)))
    bytes += must(await finish(runtime.fs.stat(`${folder}/${name}`)), name).size;
  assert.ok(bytes > 0 && bytes < 75 * megabyte, `${bytes} bytes`);
});
