/** Tests the doctor with a wrong clock and a slow disk, which tests can produce only in simulation. */
import assert from "node:assert/strict";
import { describe, it } from "node:test";
import { checkServices } from "../../../../provision/doctor/storm/service-checks.ts";
import { gatherServiceFacts } from "../../../../provision/doctor/storm/service-facts.ts";
import { checkServers } from "../../../../provision/doctor/zookeeper/server-checks.ts";
import { gatherServerFacts } from "../../../../provision/doctor/zookeeper/server-facts.ts";
import type { Runtime } from "../../../../src/runtime/index.ts";
import { SimulatedWorld } from "../../../../src/runtime/simulated/index.ts";
import { openClusterState } from "../../../../src/storm/cluster-state/index.ts";
import { StormConf } from "../../../../src/storm/conf/index.ts";
import type { Problem } from "../../../../src/storm/health/index.ts";
import { SimulatedZooKeeper } from "../../../../src/teaching/simulation/index.ts";
import { loadZooKeeperServer, openZooKeeper } from "../../../../src/zookeeper/index.ts";

const skewMs = 60_000;
const root = "/storm";

function listCodes(findings: readonly Problem[]): string[] {
  return findings.map(({ code }) => code.replace("SL-DOCTOR-", ""));
}

describe("the doctor in a simulated world", () => {
  it("finds the machine whose clock is wrong, whether it runs on that machine or on another", async () => {
    const world = new SimulatedWorld({ seed: 1, logLevel: "error" });
    const { servers } = new SimulatedZooKeeper(world);
    const hosts = ["node1", "node2", "node3"].map((host) => world.start({ host }).runtime);
    world.setClockSkew("node2", skewMs);
    for (const [index, runtime] of hosts.entries()) {
      const state = openClusterState(runtime, { servers, root, sessionTimeoutMs: 2000, connectionTimeoutMs: 5000 });
      await world.finish(state.makeBaseNodes(), { what: "Storm's nodes" });
      const createInfo = () => ({
        time_secs: Math.floor(runtime.clock.nowMs() / 1000),
        hostname: `node${index + 1}`,
        meta: [6700],
      });
      state.keepSupervisor(`s${index + 1}`, 1000, createInfo);
    }
    await world.run({ forMs: 5000 });
    const conf = new StormConf({ "storm.zookeeper.servers": [servers], "nimbus.seeds": ["node1"] });
    const diagnose = async (runtime: Runtime | undefined) => {
      assert.ok(runtime !== undefined);
      const facts = await world.finish(gatherServiceFacts(runtime, conf), { what: "the facts" });
      const found = checkServices(facts, "");
      return found.flatMap(({ code, values }) => (code === "SL-DOCTOR-SKEW" ? [values] : []));
    };
    const [seen, ...more] = await diagnose(hosts[0]);
    assert.deepEqual([seen?.host, more], ["node2", []]);
    assert.ok(Math.abs(Number(seen?.seconds) - skewMs / 1000) <= 2);
    assert.deepEqual(
      (await diagnose(hosts[1])).map(({ host }) => host),
      ["localhost", "node2"],
    );
  });

  it("finds a disk that is slow to fsync ZooKeeper's writes", async () => {
    const world = new SimulatedWorld({ seed: 1, logLevel: "error" });
    const { runtime } = world.start({ host: "zk1" });
    const { readZooConfig, startServer } = await loadZooKeeperServer();
    const config = "tickTime=500\ndataDir=/data\nclientPort=2181\n4lw.commands.whitelist=*\n";
    await world.finish(runtime.fs.writeFile("/zoo.cfg", Buffer.from(config)), { what: "zoo.cfg" });
    const starting = readZooConfig(runtime, "/zoo.cfg").then((read) => startServer(runtime, read));
    await world.finish(starting, { what: "the server" });
    const client = openZooKeeper(runtime, { servers: "127.0.0.1:2181" });
    const inspect = async () => {
      const write = async (): Promise<void> => {
        for (let count = 0; count < 20; count++) await client.create("/n-", null, { mode: "persistentSequential" });
      };
      await world.finish(write(), { what: "twenty writes" });
      const target = { configFile: "/zoo.cfg", ownId: null, start: "" };
      return listCodes(checkServers([await world.finish(gatherServerFacts(runtime, target), { what: "the facts" })]));
    };
    assert.deepEqual(await inspect(), []);
    world.setDisk("zk1", { syncMs: { min: 300, max: 500 } });
    assert.deepEqual(await inspect(), ["ZK-FSYNC"]);
  });
});
