/**
 * Migrates a simulated cluster that runs the real nimbus, ZooKeeper and supervisor code. Where the migration would
 * start Apache Storm, the test restarts these same daemons instead.
 */
import assert from "node:assert/strict";
import { describe, it } from "node:test";
import { defaultSpec, type ProcessRow, resolveClusterLayout } from "../../../../provision/index.ts";
import { executeMigration } from "../../../../provision/migrate/execute-migration.ts";
import type { ClusterOperations, Migration } from "../../../../provision/migrate/migration.ts";
import { MigrationStore } from "../../../../provision/migrate/migration-store.ts";
import { fetchRunningTopologies, readBlobContent, requireBlobs } from "../../../../provision/migrate/running.ts";
import type { Runtime } from "../../../../src/runtime/index.ts";
import { keepBlob, NimbusClient, uploadFile } from "../../../../src/storm/client/index.ts";
import { getBlobFolder, NodePaths, openClusterState } from "../../../../src/storm/cluster-state/index.ts";
import { getZooKeeperSettings } from "../../../../src/storm/conf/index.ts";
import { MemoryTransactionalState, TopologyBuilder } from "../../../../src/storm/topology/index.ts";
import { readArchive, topologyToThrift, zipFiles } from "../../../../src/storm/user-code/index.ts";
import { getTiming, SimulatedCluster } from "../../../../src/teaching/simulation/index.ts";
import { spout } from "../../../kit/scripted-components.ts";
import { createCallbacks, createContext } from "./fixtures.ts";

const archive = new Uint8Array(await zipFiles(new Map([["resources/words.txt", Buffer.from("a b a")]])));
// Call this once in advance, because it lazily imports a module, and virtual time does not wait for imports.
await readArchive(archive);

function createOperations(cluster: SimulatedCluster, runtime: Runtime): ClusterOperations {
  const { world } = cluster;
  const conf = cluster.createConf("laptop");
  const daemons = [...cluster.nimbusHosts, ...cluster.supervisorHosts];
  const rows = daemons.map((node) => ({ node, role: cluster.getRole(node) }) as ProcessRow);
  return {
    site: {
      installsProgram: false,
      list: async () => rows,
      start: async () => [],
      stop: async (stopped) => {
        for (const { node } of stopped) world.kill(cluster.findDaemon(node)?.pid ?? -1);
        return [];
      },
      changeEngine: async () => {
        // The new nimbus must not find the old one's blobs.
        const { fs } = world.start({ host: "nimbus1", name: "node" }).runtime;
        await fs.remove(cluster.createConf("nimbus1").getString("storm.local.dir"));
      },
    },
    converge: async () => {
      for (const host of daemons) cluster.start(host);
    },
    connect: async () => {
      const opened = {
        client: new NimbusClient({ runtime, conf }),
        transactional: new MemoryTransactionalState(),
        state: openClusterState(runtime, { ...getZooKeeperSettings(conf), connectionTimeoutMs: 60_000 }),
      };
      return {
        ...opened,
        cleanupClient: opened.client,
        [Symbol.asyncDispose]: async () => void (await Promise.all([opened.client.close(), opened.state.close()])),
      };
    },
  };
}

async function setUp() {
  const cluster = new SimulatedCluster({ seed: 1, nodes: 1, nimbuses: 1, zooKeepers: 1, timing: getTiming(1) });
  const { world } = cluster;
  const context = createContext(world);
  const { runtime } = context;
  const finish = <T>(promise: Promise<T>) => world.finish(promise, { what: "the operation ends", deadlineMs: 600_000 });
  const conf = cluster.createConf("laptop");
  for (const host of cluster.zooKeeper.hosts) cluster.zooKeeper.start(host);
  for (const host of [...cluster.nimbusHosts, ...cluster.supervisorHosts]) cluster.start(host);
  await world.until(() => cluster.leaders.length > 0, { what: "nimbus leads" });
  const client = new NimbusClient({ runtime, conf });
  const builder = new TopologyBuilder();
  builder.setSpout("spout", spout({ declares: ["word"], nextTuple: () => {} }), 2);
  const topology = topologyToThrift(builder.createTopology().description, "topology.js");
  const uploadedJarLocation = await finish(uploadFile(client, archive));
  const submission = { name: "words", uploadedJarLocation, topology, jsonConf: '{"own.key":7}' };
  await finish(client.calls.submitTopologyWithOpts({ ...submission, options: { initial_status: "INACTIVE" } }));
  await finish(keepBlob(client, "dictionary", () => Promise.resolve(Buffer.from("abc"))));
  const operations = createOperations(cluster, runtime);
  const desiredLayout = await finish(resolveClusterLayout(context, defaultSpec));
  const file = { text: "", source: null };
  const steps: string[] = [];
  const migration: Migration = {
    progress: createCallbacks(steps),
    operations,
    context: context,
    name: desiredLayout.spec.name,
    layout: desiredLayout,
    from: "apache-storm",
    to: "storm-lab",
    desiredLayout,
    formerFile: file,
    clusterFile: file,
    kept: new MigrationStore(runtime, desiredLayout.folder),
    waitSecs: 1,
    takesSavepoints: true,
    acceptsStateLoss: false,
    stateDatabase: undefined,
  };
  const readTopologies = async () => {
    await using opened = await operations.connect();
    return await fetchRunningTopologies(opened);
  };
  const before = await finish(readTopologies());
  const assertRestored = async () => {
    const after = await finish(readTopologies());
    const describe = (all: typeof after) =>
      all.map(({ base, conf }) => [base.name, base.status, base.component_executors?.get("spout"), conf["own.key"]]);
    assert.deepEqual(describe(after), [["words", "INACTIVE", 2, 7]]);
    assert.notEqual(after[0]?.id, before[0]?.id);
    assert.deepEqual(await finish(readBlobContent(client, `${after[0]?.id}-stormjar.jar`)), archive);
    assert.equal(Buffer.from(await finish(readBlobContent(client, "dictionary"))).toString(), "abc");
    assert.equal(await finish(runtime.fs.stat(migration.kept.folder)), null);
  };
  const loseBlob = async (key: string) => {
    await finish(keepBlob(client, key, () => Promise.resolve(Buffer.from("classes"))));
    const { blobs } = new NodePaths(cluster.createConf("nimbus1").getString("storm.local.dir"), "");
    await finish(world.start({ host: "nimbus1", name: "user" }).runtime.fs.remove(getBlobFolder(blobs, `data_${key}`)));
  };
  return { finish, migration, before, client, loseBlob, steps, readTopologies, assertRestored };
}

describe("a migration", () => {
  it("submits each topology again with its status, executors, conf and code, and keeps the user's blobs", async () => {
    const { finish, migration, before, steps, assertRestored } = await setUp();
    await finish(executeMigration(migration, before));
    await assertRestored();
    assert.deepEqual(
      steps.map((text) => text.split(" ", 1)[0]),
      ["back", "stop", "stop", "upload", "resubmit"],
    );
  });

  it("loses nothing when the new engine fails to start, and a second attempt completes it", async () => {
    const { finish, migration, before, assertRestored } = await setUp();
    const operations = { ...migration.operations, converge: () => Promise.reject(new Error("no Java")) };
    await assert.rejects(finish(executeMigration({ ...migration, operations }, before)), /no Java/);
    assert.deepEqual(await finish(migration.kept.listTopologies()), ["words"]);
    await finish(executeMigration({ ...migration, from: migration.to }, null));
    await assertRestored();
  });

  it("resumes after an earlier attempt killed all topologies and died before they were gone", async () => {
    const { finish, migration, before, readTopologies, assertRestored } = await setUp();
    const interruption = new AbortController();
    const { up } = migration.progress;
    const onStep: typeof up.onStep = ({ text }) => void (text.en.startsWith("stop words") && interruption.abort());
    const progress = { ...migration.progress, up: { ...up, onStep, signal: interruption.signal } };
    await assert.rejects(finish(executeMigration({ ...migration, progress }, before)), {
      code: "SL-MIGRATE-INTERRUPTED",
    });
    assert.deepEqual(await finish(readTopologies()), []);
    await finish(executeMigration(migration, []));
    await assertRestored();
  });

  it("stays pending until the user's cluster.yaml names the new engine", async () => {
    const { finish, migration, before, assertRestored } = await setUp();
    const { fs } = migration.context.runtime;
    const file = { path: "/own/cluster.yaml", text: "engine: storm-lab\n" };
    await assert.rejects(finish(executeMigration(migration, before, file)), { code: "ENOENT" });
    assert.equal(await finish(migration.kept.isOpen()), true);
    await finish(fs.makeDirectory("/own"));
    await finish(executeMigration({ ...migration, from: migration.to }, null, file));
    assert.equal(Buffer.from(await finish(fs.readFile(file.path))).toString(), file.text);
    await assertRestored();
  });

  it("stays pending when the new engine fails to start, even if it has nothing to submit", async () => {
    const { finish, migration } = await setUp();
    const operations = { ...migration.operations, converge: () => Promise.reject(new Error("no Java")) };
    await assert.rejects(finish(executeMigration({ ...migration, operations, from: migration.to }, null)), /no Java/);
    assert.equal(await finish(migration.kept.isOpen()), true);
  });

  it("is not blocked by a blob that ZooKeeper lists, but whose data is lost", async () => {
    const { finish, migration, before, loseBlob, assertRestored } = await setUp();
    await loseBlob("dep-old.jar");
    await finish(executeMigration(migration, before));
    await assertRestored();
  });

  it("is refused if a topology needs a library jar that is lost", async () => {
    const { finish, migration, before, client, loseBlob } = await setUp();
    const running = before.map((one) => ({ ...one, topology: { ...one.topology, dependency_jars: ["dep-a.jar"] } }));
    await loseBlob("dep-a.jar");
    await assert.rejects(finish(requireBlobs(migration, client, running)), { code: "SL-MIGRATE-BLOB" });
  });

  it("neither stops nor deletes a topology that it has not saved", async () => {
    const { finish, migration, before, readTopologies } = await setUp();
    const site = { ...migration.operations.site, stop: () => assert.fail("it has stopped processes") };
    const operations = { ...migration.operations, site };
    await assert.rejects(finish(executeMigration({ ...migration, operations }, null)), { code: "SL-MIGRATE-LEFT" });
    assert.deepEqual(
      (await finish(readTopologies())).map(({ id }) => id),
      before.map(({ id }) => id),
    );
  });

  it("stops no topology after an interruption", async () => {
    const { finish, migration, before, readTopologies } = await setUp();
    const progress = { ...migration.progress, up: { ...migration.progress.up, signal: AbortSignal.abort() } };
    await assert.rejects(finish(executeMigration({ ...migration, progress }, before)), {
      code: "SL-MIGRATE-INTERRUPTED",
    });
    assert.deepEqual(await finish(readTopologies()), before);
  });
});
