/**
 * Tests storm-lab's client and topologies with Apache Storm's nimbus, which decodes them with its own
 * classes and returns them.
 */
import assert from "node:assert/strict";
import { readFile } from "node:fs/promises";
import { test } from "node:test";
import { prepareApacheStorm } from "../../../scripts/interop/apache-storm.ts";
import {
  AlreadyAliveException,
  KeyNotFoundException,
  NotAliveException,
} from "../../../src/platform/wire/thrift/index.ts";
import { detectEngine, downloadBlob, keepBlob, NimbusClient, uploadFile } from "../../../src/storm/client/index.ts";
import { StormConf } from "../../../src/storm/conf/index.ts";
import { type StormTopology, TopologyBuilder } from "../../../src/storm/topology/index.ts";
import { topologyFromThrift, topologyToThrift } from "../../../src/storm/user-code/index.ts";
import { startOurs } from "../../contract/zookeeper/our-servers.ts";
import { runtime } from "../../contract/zookeeper/world.ts";
import { createTemporaryDirectory, findFreePort, startProcess } from "../../kit/index.ts";
import { basicBolt, bolt, spout } from "../../kit/scripted-components.ts";
import { interopSkipped } from "../interop.ts";
import { checkBlobstoreCommand } from "./blobstore-case.ts";

const host = "127.0.0.1";
const file = Uint8Array.from({ length: 700_000 }, (_, index) => index % 251);

/** Makes a topology with every grouping that Thrift can express, and with streams, conf and parallelism. */
function buildEveryGrouping(): StormTopology {
  const builder = new TopologyBuilder();
  const execute = () => {};
  const streams = { default: ["line", "number"], errors: ["text"] };
  builder.setSpout("lines", spout({ nextTuple: () => {}, declares: streams }), 3).setNumTasks(6);
  builder.setSpout("named", spout({ nextTuple: () => {}, declares: ["task"], direct: true }));
  builder.setBolt("shuffled", bolt({ execute }), 2).shuffleGrouping("lines").allGrouping("lines", "errors");
  builder.setBolt("keyed", basicBolt({ execute })).fieldsGrouping("lines", ["number", "line"]);
  builder.setBolt("partly", bolt({ execute })).partialKeyGrouping("lines", ["line"]);
  builder.setBolt("one", bolt({ execute })).globalGrouping("lines").noneGrouping("lines", "errors");
  builder
    .setBolt("near", bolt({ execute }))
    .localOrShuffleGrouping("lines")
    .addConfiguration("own.key", { a: [1, "b"] });
  builder.setBolt("directly", bolt({ execute })).directGrouping("named");
  return builder.createTopology();
}

async function checkSubmit(client: NimbusClient, location: string): Promise<void> {
  const { calls } = client;
  const { description } = buildEveryGrouping();
  const submission = {
    name: "wc",
    uploadedJarLocation: location,
    jsonConf: '{"topology.workers":2}',
    topology: topologyToThrift(description, "topology.ts"),
    options: { initial_status: "ACTIVE" as const },
  };
  await calls.submitTopologyWithOpts(submission);
  await assert.rejects(calls.submitTopologyWithOpts(submission), (error) => AlreadyAliveException.is(error));
  const [summary] = await calls.getTopologySummaries();
  assert.deepEqual([summary?.name, summary?.status], ["wc", "ACTIVE"]);
  assert.equal(await calls.isTopologyNameAllowed({ name: "wc" }), false);
  const back = topologyFromThrift(await calls.getUserTopology({ id: summary?.id ?? "" }));
  // Nimbus adds the number of tasks to each component's conf, and does not keep the order of subscriptions.
  const toPlain = ({ components }: typeof description) =>
    components.map(({ id, kind, parallelismHint, streams, inputs, conf }) => ({
      id,
      isSpout: kind === "spout",
      parallelismHint,
      streams,
      inputs: [...inputs].sort((a, b) => (a.streamId < b.streamId ? -1 : 1)),
      conf: { ...conf, "topology.tasks": conf["topology.tasks"] ?? parallelismHint },
    }));
  assert.deepEqual(JSON.parse(JSON.stringify(toPlain(back))), JSON.parse(JSON.stringify(toPlain(description))));
  await calls.deactivate({ name: "wc" });
  await calls.killTopologyWithOpts({ name: "wc", options: { wait_secs: 0 } });
  await assert.rejects(calls.activate({ name: "none" }), (error) => NotAliveException.is(error));
}

async function checkBlobs(client: NimbusClient): Promise<void> {
  const calls = await client.getPinnedCalls();
  // This upload is never finished.
  const session = await calls.beginCreateBlob({ key: "words.txt", meta: { acl: [{ type: "OTHER", access: 7 }] } });
  await calls.uploadBlobChunk({ session, chunk: file.subarray(0, 300_000) });
  assert.equal(await keepBlob(client, "words.txt", async () => file), true);
  assert.equal(await keepBlob(client, "words.txt", () => assert.fail("it is there")), false);
  await calls.uploadBlobChunk({ session, chunk: file.subarray(300_000) });
  await calls.finishBlobUpload({ session });
  const { size, chunks } = await downloadBlob(client, "words.txt");
  const pieces: Uint8Array[] = [];
  for await (const chunk of chunks) pieces.push(chunk);
  assert.equal(size, file.length);
  assert.ok(Buffer.concat(pieces).equals(file));
  await assert.rejects(downloadBlob(client, "none"), (error) => KeyNotFoundException.is(error));
}

test("our client finds Apache Storm's nimbus, uploads files and topologies, and reads them back", {
  skip: interopSkipped,
}, async () => {
  await using directory = await createTemporaryDirectory();
  const ours = await startOurs(1);
  const thriftPort = await findFreePort();
  const zooKeeperPort = ours.servers[0]?.clientPort ?? 0;
  const options = { zooKeeperHosts: [host], zooKeeperPort, sessionTimeoutMs: 4000, hostName: host, thriftPort };
  const { nimbus: nimbusArgs, blobstore } = await prepareApacheStorm({ folder: directory.path, ...options });
  const [java = "", ...args] = nimbusArgs;
  try {
    await using nimbus = startProcess(java, args, { cwd: directory.path });
    // The client uses the same timeout as Storm's own client.
    const conf = new StormConf({
      "nimbus.seeds": ["127.0.0.3", "localhost"],
      "nimbus.thrift.port": thriftPort,
      "storm.nimbus.retry.times": 30,
    });
    await using client = new NimbusClient({ runtime, conf });
    assert.deepEqual(await client.getLeader(), { host, port: thriftPort });
    const { supervisors, nimbuses } = await client.calls.getClusterInfo();
    assert.deepEqual([supervisors.length, nimbuses.length], [0, 1]);
    assert.equal(await detectEngine(client.calls), "apache-storm");
    const location = await uploadFile(client, file);
    assert.ok((await readFile(location)).equals(file));
    await checkBlobs(client);
    const address = ["-c", `nimbus.seeds=["${host}"]`, "-c", `nimbus.thrift.port=${thriftPort}`];
    await checkBlobstoreCommand(directory, address, await blobstore());
    await checkSubmit(client, location);
    await nimbus.kill();
  } finally {
    await ours.stop();
  }
});
