/** Tests a topology whose SQLite file is on an unreachable host, with the real nimbus and ZooKeeper in simulation. */
import assert from "node:assert/strict";
import { describe, it } from "node:test";
import { type ClusterLayout, defaultSpec, resolveClusterLayout } from "../../../provision/index.ts";
import { recordLostFiles } from "../../../provision/operations/plan-losses.ts";
import type { Loss } from "../../../provision/plan/loss.ts";
import { NimbusClient, uploadFile } from "../../../src/storm/client/index.ts";
import { TransactionalZnodes } from "../../../src/storm/cluster-state/index.ts";
import { getTransactionalSettings } from "../../../src/storm/conf/index.ts";
import {
  buildHealthReport,
  collectFacts,
  createHandBuiltSource,
  type HealthSource,
} from "../../../src/storm/health/index.ts";
import { getSqliteFilePath } from "../../../src/storm/topology/index.ts";
import { readArchive, topologyToThrift, zipFiles } from "../../../src/storm/user-code/index.ts";
import { getTiming, SimulatedCluster } from "../../../src/teaching/simulation/index.ts";
import savedCounts from "../../kit/saved-counts/topology.ts";
import { createContext } from "./migrate/fixtures.ts";

const archive = new Uint8Array(await zipFiles(new Map([["resources/words.txt", Buffer.from("a b a")]])));
// Call this once in advance, because it lazily imports a module, and virtual time does not wait for imports.
await readArchive(archive);
const { description } = savedCounts(["/words.txt", "bolt", "sqlite:/a.db"]).topology;
const key = "/a.db";

async function setUp() {
  const cluster = new SimulatedCluster({ seed: 1, nodes: 1, nimbuses: 1, zooKeepers: 1, timing: getTiming(1) });
  const { world } = cluster;
  const context = createContext(world);
  const { runtime } = context;
  const finish = <T>(promise: Promise<T>) => world.finish(promise, { what: "the operation ends" });
  const conf = cluster.createConf("laptop");
  for (const host of cluster.zooKeeper.hosts) cluster.zooKeeper.start(host);
  for (const host of [...cluster.nimbusHosts, ...cluster.supervisorHosts]) cluster.start(host);
  await world.until(() => cluster.leaders.length > 0, { what: "nimbus leads" });
  const client = new NimbusClient({ runtime, conf });
  const transactional = new TransactionalZnodes(runtime, getTransactionalSettings(conf));
  await finish(transactional.set(`${getSqliteFilePath(key)}/host`, "gone"));
  await finish(transactional.set(`${getSqliteFilePath(key)}/topology`, "words-7-1"));
  const jsonConf = JSON.stringify({ "topology.state.provider": "sqlite", "storm-lab.topology.host": "gone" });
  const uploadedJarLocation = await finish(uploadFile(client, archive));
  const topology = topologyToThrift(description, "topology.js");
  await finish(client.calls.submitTopology({ name: "words", uploadedJarLocation, topology, jsonConf }));

  const clientYaml = "/storm.yaml";
  const servers = {
    "storm.zookeeper.servers": cluster.zooKeeper.hosts,
    "storm.zookeeper.port": conf.get("storm.zookeeper.port"),
  };
  await finish(runtime.fs.writeFile(clientYaml, Buffer.from(JSON.stringify(servers))));
  const containers = await finish(resolveClusterLayout(context, { ...defaultSpec, target: "containers" }));
  const nodes = containers.nodes.map((node) => ({ ...node, address: cluster.nimbusHosts[0] ?? "" }));
  const layout: ClusterLayout = { ...containers, nodes, clientYaml };
  return { cluster, context, finish, client, layout };
}

describe("a state on an unreachable host", () => {
  it("is shown by status as unreachable, and as lost once a plan has deleted it", async () => {
    const { cluster, context, finish, client, layout } = await setUp();
    const { runtime } = context;
    const { conf } = client;
    const source: HealthSource = {
      ...createHandBuiltSource(runtime, conf),
      clusterOption: "--cluster classroom",
    };
    const diagnose = async () =>
      buildHealthReport(await finish(collectFacts(runtime, source)), source.clusterOption).problems;
    const [away] = await diagnose();
    assert.equal(
      away?.what.en,
      'the state of topology "words" in /a.db is unavailable because no supervisor is running on gone',
    );
    const submit = "storm-lab submit TOPOLOGY.ts --name words --replace";
    const onHost = `--conf storm-lab.topology.host=${cluster.supervisorHosts[0]} --cluster classroom`;
    assert.deepEqual(away?.next?.commands, [`${submit} --fresh ${onHost}`, `${submit} --from FILE ${onHost}`]);

    const deleted: Loss = { kind: "file", outcome: "deleted", topology: "words", key, path: key, host: "gone" };
    await finish(recordLostFiles(context, layout, { summary: { en: "", zh: "" }, actions: [], losses: [deleted] }));
    const [lost] = await diagnose();
    assert.equal(lost?.what.en, 'the state of topology "words" was lost because /a.db was deleted along with gone');
  });
});
