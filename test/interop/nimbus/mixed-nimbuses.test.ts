/**
 * Runs storm-lab's nimbus and Apache Storm's in one cluster.
 * They wait in one queue for the leadership, copy each other's code, and take over from each other.
 */
import assert from "node:assert/strict";
import { test } from "node:test";
import { prepareApacheStorm } from "../../../scripts/interop/apache-storm.ts";
import { connectThrift } from "../../../src/network/rpc/index.ts";
import { Nimbus } from "../../../src/platform/wire/thrift/index.ts";
import { runtime } from "../../contract/zookeeper/world.ts";
import { NimbusProcess } from "../../e2e/nimbus-process.ts";
import { ZooKeeperProcess } from "../../e2e/zookeeper-process.ts";
import { createTemporaryDirectory, eventually, findFreePort, startProcess, timeouts } from "../../kit/index.ts";
import { buildWordCountThrift } from "../../kit/word-count-thrift.ts";
import { interopSkipped } from "../interop.ts";

const host = "127.0.0.1";

test("Apache Storm's nimbus copies our topology's code, and becomes leader when our nimbus dies", {
  skip: interopSkipped,
}, async () => {
  await using folder = await createTemporaryDirectory();
  const zookeeper = await ZooKeeperProcess.prepare(folder, ["clientPortAddress=127.0.0.1", "admin.enableServer=false"]);
  await using _zk = await zookeeper.waitUntilServing();
  const ours = await NimbusProcess.prepare(folder, zookeeper.clientPort);
  await using first = await ours.waitUntilLeader();
  // The two nimbuses need different hosts, because Storm distinguishes nimbuses only by their hosts.
  const thriftPort = await findFreePort();
  const options = {
    zooKeeperHosts: [host],
    zooKeeperPort: zookeeper.clientPort,
    sessionTimeoutMs: 10_000,
    hostName: "localhost",
    thriftPort,
    // Apache's nimbus may miss a new blob until its next sync, which by default is two minutes later.
    conf: { "nimbus.code.sync.freq.secs": 5 },
  };
  const storm = await prepareApacheStorm({ folder: folder.join("apache"), ...options });
  const [java = "", ...args] = storm.nimbus;
  await using apache = startProcess(java, args, { cwd: folder.path });
  await apache.waitForLine(/Starting thrift server/, timeouts.command);
  const withCalls = async <T>(use: (calls: Awaited<ReturnType<typeof connect>>["calls"]) => Promise<T>): Promise<T> => {
    const client = await connect();
    try {
      return await use(client.calls);
    } finally {
      await client.close();
    }
  };
  const connect = () =>
    eventually(
      () =>
        connectThrift({ runtime, host, port: thriftPort, service: Nimbus, timeoutMs: timeouts.command }).catch(
          () => undefined,
        ),
      timeouts.command,
      "Apache's Thrift port",
    );

  assert.equal((await withCalls(({ getLeader }) => getLeader())).port, ours.port, "it sees that ours leads");
  await ours.submit("wc", buildWordCountThrift(), { "topology.min.replication.count": 2 });
  assert.doesNotMatch(first.stdout + first.stderr, /desired replication count/);
  // The count may drop for a moment, because Apache's nimbus deletes its znode of a blob whenever it registers it.
  // Source: StormClusterStateImpl.setupBlob.
  const findReplicated = async () =>
    (await ours.call((calls) => calls.getTopologySummaries())).find((each) => each.replication_count === 2);
  const summary = await eventually(findReplicated, timeouts.command, "two copies of the code");
  const [seen] = await withCalls(({ getTopologySummaries }) => getTopologySummaries());
  assert.deepEqual([seen?.id, seen?.name, seen?.status], [summary.id, "wc", "ACTIVE"]);
  const both = await ours.call(({ getClusterInfo }) => getClusterInfo());
  assert.deepEqual(both.nimbuses.map(({ host: name, isLeader }) => [name, isLeader]).sort(), [
    [host, true],
    ["localhost", false],
  ]);

  await first.kill();
  await apache.waitForLine(
    /Accepting leadership, all active topologies and corresponding dependencies found locally/,
    timeouts.command,
  );
  await using again = ours.start();
  await again.waitForLine(/Queued up for leader lock/, timeouts.command);
  assert.equal((await ours.call(({ getLeader }) => getLeader())).port, thriftPort, "ours sees that Apache's leads");
  await withCalls(({ deactivate }) => deactivate({ name: "wc" }));
  await apache.kill();
  await again.waitForLine(/Accepting leadership/, timeouts.command);
  assert.equal((await ours.call(({ getTopologySummaries }) => getTopologySummaries()))[0]?.status, "INACTIVE");
  await ours.call(({ killTopologyWithOpts }) => killTopologyWithOpts({ name: "wc", options: { wait_secs: 0 } }));
  await again.waitForLine(/Killing topology: wc-/, timeouts.command);
});
