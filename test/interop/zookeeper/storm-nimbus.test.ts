/**
 * Runs Apache Storm's nimbus with three of storm-lab's servers as its ZooKeeper.
 * It becomes the leader, stays the leader, and another one takes over.
 */
import assert from "node:assert/strict";
import { test } from "node:test";
import { prepareApacheStorm } from "../../../scripts/interop/apache-storm.ts";
import { fetchServerMode } from "../../../scripts/interop/four-letter-word.ts";
import { connectThrift } from "../../../src/network/rpc/index.ts";
import { Nimbus, NotAliveException } from "../../../src/platform/wire/thrift/index.ts";
import { openZooKeeper, type ZooKeeperClient } from "../../../src/zookeeper/index.ts";
import { startOurs } from "../../contract/zookeeper/our-servers.ts";
import { runtime } from "../../contract/zookeeper/world.ts";
import {
  createTemporaryDirectory,
  eventually,
  findFreePort,
  type RunningProcess,
  startProcess,
  timeouts,
} from "../../kit/index.ts";
import { interopSkipped } from "../interop.ts";

/** The session must outlast an election, and the pauses of up to two seconds between the tries of Apache's client. */
const sessionTimeoutMs = 8000;
/**
 * Storm's configuration has several hosts but only one port.
 * So each server listens on that port of a loopback address of its own.
 */
const hosts = ["127.0.0.1", "127.0.0.2", "127.0.0.3"] as const;

async function listChildren(client: ZooKeeperClient, path: string): Promise<string[]> {
  await client.sync(path);
  return [...((await client.getChildren(path))?.children ?? [])].sort();
}

/** Checks that Storm's nimbus answers storm-lab's client. */
async function checkOurCalls(port: number): Promise<void> {
  const host = hosts[0];
  const client = await eventually(
    () => connectThrift({ runtime, host, port, service: Nimbus, timeoutMs: timeouts.command }).catch(() => undefined),
    timeouts.command,
    "nimbus' Thrift port",
  );
  const { calls } = client;
  const { nimbuses, supervisors, topologies } = await calls.getClusterInfo();
  assert.deepEqual([nimbuses.length, supervisors, topologies], [1, [], []]);
  const leader = await calls.getLeader();
  assert.deepEqual([leader.host, leader.port, leader.isLeader], [host, port, true]);
  assert.equal(JSON.parse(await calls.getNimbusConf())["nimbus.thrift.port"], port);
  const killed: unknown = await calls.killTopology({ name: "none" }).catch((error: unknown) => error);
  assert.ok(NotAliveException.is(killed), String(killed));
  await client.close();
}

test("Apache Storm's nimbus stays leader when our ensemble loses its leader, and fails over when killed", {
  skip: interopSkipped,
}, async () => {
  await using directory = await createTemporaryDirectory();
  const port = await findFreePort();
  const clientPorts = hosts.map(() => port);
  const ours = await startOurs(3, { clientHosts: hosts, clientPorts });
  const servers = hosts.map((host) => `${host}:${port}`).join(",");
  const client = openZooKeeper(runtime, { servers, connectionTimeoutMs: timeouts.command });
  const startNimbus = async (hostName: string, thriftPort: number): Promise<RunningProcess> => {
    const folder = directory.join(hostName);
    const options = { zooKeeperHosts: hosts, zooKeeperPort: port, sessionTimeoutMs, hostName, thriftPort };
    const [java = "", ...args] = (await prepareApacheStorm({ folder, ...options })).nimbus;
    return startProcess(java, args, { cwd: directory.path });
  };
  try {
    const thriftPort = await findFreePort();
    await using first = await startNimbus("127.0.0.1", thriftPort);
    await first.waitForLine(/gained leadership/, timeouts.command);
    await first.waitForLine(/Starting thrift server/, timeouts.command);
    await checkOurCalls(thriftPort);
    const made = [
      "assignments",
      "blobstore",
      "errors",
      "leader-lock",
      "nimbuses",
      "storms",
      "supervisors",
      "workerbeats",
    ];
    const found = await listChildren(client, "/storm");
    for (const name of made) assert.ok(found.includes(name), `${name} in ${found}`);
    await using second = await startNimbus("localhost", await findFreePort());
    await second.waitForLine(/Starting thrift server/, timeouts.command);
    const both = await eventually(
      async () => {
        const list = await listChildren(client, "/storm/nimbuses");
        return list.length === 2 ? list : undefined;
      },
      timeouts.command,
      "two nimbuses",
    );
    assert.equal((await listChildren(client, "/storm/leader-lock")).length, 2);
    // A nimbus deletes its node and makes it again whenever it has reconnected.
    // Source: StormClusterStateImpl.addNimbusHost.
    const readSession = (name: string) =>
      eventually(async () => (await client.exists(`/storm/nimbuses/${name}`))?.ephemeralOwner, timeouts.command, name);
    const sessions = await Promise.all(both.map(readSession));
    const modes = await Promise.all(hosts.map((host) => fetchServerMode(port, host)));
    const leader = ours.servers[modes.indexOf("leader")];
    assert.ok(leader, `one of ${modes} leads`);
    await leader.kill();
    leader.start();
    await Promise.all(ours.servers.map((server) => server.waitUntilServing()));
    assert.deepEqual(await Promise.all(both.map(readSession)), sessions);
    assert.ok(!second.stdout.includes("gained leadership"), "the first one led all the time");
    await first.kill();
    await second.waitForLine(/gained leadership/, timeouts.command);
    assert.equal((await listChildren(client, "/storm/leader-lock")).length, 1);
  } finally {
    await client.close();
    await ours.stop();
  }
});
