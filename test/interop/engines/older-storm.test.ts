/** Tests Apache Storm 2.6, which many clusters still run. All that a class does with a cluster must work there too. */
import assert from "node:assert/strict";
import { join } from "node:path";
import { after, before, describe, test } from "node:test";
import { olderApacheStormVersion } from "../../../scripts/interop/apache-storm-jars.ts";
import { startDRPCProcess } from "../../e2e/drpc-process.ts";
import { eventually, findFreePorts, repositoryRoot, timeouts } from "../../kit/index.ts";
import { readAccount } from "../../kit/recorded-word-count/account.ts";
import { Acked } from "../../kit/recorded-word-count/acked.ts";
import { ApacheCluster } from "../apache-cluster.ts";
import { interopSkipped } from "../interop.ts";

const sentences = 200;
const topology = join(repositoryRoot, "test", "kit", "recorded-word-count", "topology.ts");
const name = "recorded-word-count";
const exclamation = join(repositoryRoot, "labs", "06-drpc", "solution", "exclamation.ts");

describe(`on Apache Storm ${olderApacheStormVersion}`, { skip: interopSkipped }, () => {
  let cluster: ApacheCluster;
  let drpcPorts: readonly string[];
  before(async () => {
    const [port = 0, invocationsPort = 0, ...slots] = await findFreePorts(4);
    drpcPorts = [`drpc.port=${port}`, `drpc.invocations.port=${invocationsPort}`];
    const functions = { "drpc.servers": ["127.0.0.1"], "drpc.invocations.port": invocationsPort };
    cluster = await ApacheCluster.start({ ...functions, "supervisor.slots.ports": slots }, olderApacheStormVersion);
  });
  after(() => cluster?.[Symbol.asyncDispose]());

  const list = async () => (await cluster.listTopologies()).map((row) => `${row.name} ${row.status}`);

  test("the word count is acked, listed, rebalanced and killed", async () => {
    const records = cluster.directory.join("records");
    const text = ["--folder", records, "--sentences", `${sentences}`, "--rate", `${sentences}`];
    await cluster.run(["submit", "--no-wait", topology, ...text]);
    await new Acked(records).reach(sentences, "all sentences to be acked");
    assert.ok((await readAccount(records, sentences)).words > sentences);
    await cluster.run(["rebalance", name, "-w", "0", "-e", "split=1"]);
    const isActive = async () => (await list()).join() === `${name} ACTIVE` || undefined;
    await eventually(isActive, timeouts.cluster, "the end of the rebalance");
    await using monitor = cluster.startCommand(["monitor", name, "-m", "split", "-i", "1"]);
    await monitor.waitForLine(new RegExp(`^${name}\tsplit\t1\t`, "m"), timeouts.cluster);
    await cluster.run(["kill", name, "-w", "0"]);
    await eventually(async () => (await list()).length === 0 || undefined, timeouts.cluster, "an empty list");
  });

  test("a DRPC topology answers a call", async () => {
    await using drpc = startDRPCProcess(cluster.directory, [...drpcPorts, "drpc.http.port=0"]);
    await drpc.ports;
    await cluster.run(["submit", "--no-wait", exclamation, "exclamation-drpc", "1"]);
    const addressArgs = ['drpc.servers=["127.0.0.1"]', ...drpcPorts].flatMap((conf) => ["--conf", conf]);
    // The call waits for the worker to start.
    const call = ["drpc", "call", "exclamation", "hello", "--timeout", `${timeouts.cluster / 1000 - 10}`];
    assert.equal((await cluster.run([...call, ...addressArgs])).stdout, "hello!\n");
  });
});
