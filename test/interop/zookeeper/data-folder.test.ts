/**
 * Moves a data folder from storm-lab's server to Apache's and back, in both directions. Every node, number, ACL and
 * session must be there, and a connected client continues its session with the other server.
 */

import assert from "node:assert/strict";
import { readFile, writeFile } from "node:fs/promises";
import { test } from "node:test";
import { startApacheZooKeeper } from "../../../scripts/interop/apache-zookeeper.ts";
import { openZooKeeper, type ZooKeeperClient } from "../../../src/zookeeper/index.ts";
import { tickTimeMs } from "../../contract/zookeeper/contract.ts";
import { startOurs } from "../../contract/zookeeper/our-servers.ts";
import { type ContractEnsemble, runtime } from "../../contract/zookeeper/world.ts";
import { createClusterHome } from "../../e2e/cluster-processes.ts";
import { readSteps } from "../../e2e/cluster-reports.ts";
import { createTemporaryDirectory, findFreePort, timeouts } from "../../kit/index.ts";
import { interopSkipped } from "../interop.ts";
import { shareZooKeeper } from "../shared-zookeeper.ts";

interface ServerOptions {
  readonly folder: string;
  readonly clientPorts: readonly number[];
  readonly config: readonly string[];
}
type Start = (options: ServerOptions) => Promise<ContractEnsemble>;

const startOwn: Start = (options) => startOurs(1, options);
const startApache: Start = (options) => startApacheZooKeeper({ tickTimeMs, ...options });

/** Writes everything that a server can hold, so that each kind of record is in the log and the snapshot. */
async function fill(client: ZooKeeperClient, top: string): Promise<void> {
  await client.create(top, Buffer.from("top"));
  await client.create(`${top}/词`, Buffer.from([0, 255, 10, 13]));
  await client.create(`${top}/none`);
  await client.create(`${top}/ephemeral`, Buffer.from("mine"), { mode: "ephemeral" });
  await client.create(`${top}/container`, null, { mode: "container" });
  await client.create(`${top}/container/child`);
  await client.create(`${top}/mortal`, null, { mode: "persistentWithTtl", ttlMs: 3_600_000 });
  await client.create(`${top}/guarded`, Buffer.from("g"), { acl: [{ perms: 31, scheme: "auth", id: "" }] });
  await client.create(`${top}/acl`);
  const acl = [
    { perms: 1, scheme: "world", id: "anyone" },
    { perms: 31, scheme: "ip", id: "127.0.0.1" },
  ];
  await client.setAcl(`${top}/acl`, acl);
  for (let count = 0; count < 60; count++) {
    await client.create(`${top}/n-`, Buffer.from(String(count)), { mode: "persistentSequential" });
    await client.setData(top, Buffer.from(String(count)));
    if (count % 3 === 0) await client.delete(`${top}/n-${String(7 + count).padStart(10, "0")}`);
  }
  await client.create(top).catch(() => undefined);
  await client.multi([
    { op: "create", path: `${top}/multi`, data: Buffer.from("m") },
    { op: "setData", path: `${top}/multi`, data: Buffer.from("n") },
    { op: "delete", path: `${top}/none` },
  ]);
  await client.multi([
    { op: "create", path: `${top}/never` },
    { op: "check", path: `${top}/multi`, version: 77 },
  ]);
}

/** Returns the server's data for the whole tree, by path. */
async function dumpTree(client: ZooKeeperClient): Promise<Map<string, unknown>> {
  const found = new Map<string, unknown>();
  const left = ["/"];
  for (let path = left.pop(); path !== undefined; path = left.pop()) {
    const node = await client.getData(path);
    found.set(path, { ...node, acl: (await client.getAcl(path))?.acl });
    const names = [...((await client.getChildren(path))?.children ?? [])].sort();
    left.push(...names.map((name) => (path === "/" ? `/${name}` : `${path}/${name}`)));
  }
  // The server makes this node again at each start, since it holds the server's own configuration.
  found.delete("/zookeeper/config");
  return found;
}

async function move(from: Start, to: Start, config: readonly string[]): Promise<void> {
  await using directory = await createTemporaryDirectory();
  const port = await findFreePort();
  // The session must survive both restarts, however slow the machine is.
  const sessionTimeoutMs = timeouts.cluster;
  const options = {
    folder: directory.path,
    clientPorts: [port],
    config: [...config, `maxSessionTimeout=${sessionTimeoutMs}`],
  };
  const auth = [{ scheme: "digest", auth: Buffer.from("ada:pw") }];
  const client = openZooKeeper(runtime, {
    servers: `127.0.0.1:${port}`,
    sessionTimeoutMs,
    connectionTimeoutMs: timeouts.response,
    auth,
  });
  let servers = await from(options);
  try {
    await fill(client, "/first");
    const session = await client.session();
    for (const [index, next] of [to, from].entries()) {
      const before = await dumpTree(client);
      await servers.stop();
      servers = await next(options);
      assert.deepEqual(await dumpTree(client), before, `after move ${index + 1}`);
      assert.equal(await client.session(), session, "the session goes on");
      await fill(client, `/again-${index}`);
    }
    await client.close();
    const other = openZooKeeper(runtime, {
      servers: `127.0.0.1:${port}`,
      connectionTimeoutMs: timeouts.response,
      auth,
    });
    assert.equal(await other.exists("/first/ephemeral"), null);
    await other.close();
  } finally {
    // Ignore an error here, so that it does not hide the test's own failure.
    await client.close().catch(() => undefined);
    await servers.stop();
  }
}

test("our data folder opens in Apache ZooKeeper, and then in our server again", { skip: interopSkipped }, () =>
  move(startOwn, startApache, []),
);
test("Apache ZooKeeper's data folder opens in our server, and then in Apache's again", { skip: interopSkipped }, () =>
  move(startApache, startOwn, ["snapshot.compression.method=snappy"]),
);
test("a data folder with many snapshots opens in both servers", { skip: interopSkipped }, () =>
  move(startApache, startOwn, ["snapCount=40", "snapshot.compression.method=gz"]),
);

test("up keeps the data when cluster.yaml changes ZooKeeper's engine", { skip: interopSkipped }, async () => {
  await using lab = await createClusterHome();
  await shareZooKeeper(lab.home);
  const nothingElse = "exposeApache: true\nsupervisors: { count: 0 }\ndrpc: { count: 0 }\nui: { count: 0 }\n";
  await writeFile(lab.directory.join("plan.yaml"), `zookeeper: { servers: 1, engine: storm-lab }\n${nothingElse}`);
  await lab.up("--file", "plan.yaml");
  await lab.run(["zk", "create", "/kept", "yes"]);
  const file = `${lab.getFolder()}/cluster.yaml`;
  for (const engine of ["apache", "storm-lab"]) {
    await writeFile(file, (await readFile(file, "utf8")).replace(/engine: [\w-]+/, `engine: ${engine}`));
    assert.match(await readSteps((...args) => lab.run(args), "up", "--file", file), /^stop zookeeper1/m);
    assert.match(await lab.run(["zk", "get", "/kept"]), /yes/);
  }
});
