/** The rules for a server that is killed and started again with its data. */
import assert from "node:assert/strict";
import { readdir } from "node:fs/promises";
import { sendFourLetterWord } from "../../../src/zookeeper/index.ts";
import { timeouts, withDeadline } from "../../kit/index.ts";
import { type Rule, tickTimeMs } from "./contract.ts";
import { Events, runtime, type World } from "./world.ts";

const longSessionMs = timeouts.command;
/** The zoo.cfg lines for these rules. Without them, a slow restart outlasts the maximum session timeout of 20 ticks. */
export const restartConfig: readonly string[] = [`maxSessionTimeout=${longSessionMs}`];

async function restart(world: World): Promise<void> {
  for (const server of world.ensemble.servers) await server.kill();
  for (const server of world.ensemble.servers) server.start();
  await Promise.all(world.ensemble.servers.map((server) => server.waitUntilServing()));
}

async function listSnapshots(world: World): Promise<readonly string[]> {
  const port = world.ensemble.servers[0]?.clientPort ?? 0;
  const conf = await sendFourLetterWord(runtime, { host: "127.0.0.1", port }, "conf", timeouts.response);
  return (await readdir(/^dataDir=(.+)$/m.exec(conf)?.[1] ?? "")).filter((name) => name.startsWith("snapshot."));
}

export const restartRules: readonly Rule[] = [
  {
    name: "acknowledged writes survive kill -9",
    async run(world) {
      const client = world.openClient();
      const top = await client.create(world.createPath());
      const made = await Promise.all(
        Array.from({ length: 100 }, () =>
          client.create(`${top}/n-`, Buffer.from("x"), { mode: "persistentSequential" }),
        ),
      );
      await client.setData(`${top}/n-0000000007`, Buffer.from("seven"));
      await client.delete(`${top}/n-0000000008`);
      const before = await client.exists(top);
      const snapshots = await listSnapshots(world);
      await restart(world);
      assert.equal(
        (await listSnapshots(world)).length,
        snapshots.length + 1,
        "a starting server writes a snapshot of the restored data",
      );
      const names = (await client.getChildren(top))?.children.map((name) => `${top}/${name}`);
      assert.deepEqual(names?.sort(), made.filter((path) => path !== `${top}/n-0000000008`).sort());
      assert.deepEqual(await client.exists(top), before);
      const seven = await client.getData(`${top}/n-0000000007`);
      assert.deepEqual([seven?.data?.toString(), seven?.stat.version], ["seven", 1]);
      const next = await client.create(`${top}/n-`, null, { mode: "persistentSequential" });
      assert.equal(next, `${top}/n-0000000100`);
    },
  },
  {
    name: "sessions, their ephemeral nodes and watches survive a restart",
    async run(world) {
      // Under Wine, a killed server's connection sometimes just falls silent. A client notices that only after two
      // thirds of its session timeout.
      const lasting = { connectionTimeoutMs: longSessionMs, sessionTimeoutMs: longSessionMs };
      const owner = world.openClient(lasting);
      const writer = world.openClient(lasting);
      const path = await owner.create(world.createPath(), null, { mode: "ephemeral" });
      const watched = await writer.create(world.createPath());
      const session = await owner.session();
      assert.equal(session.timeoutMs, longSessionMs);
      const seen = new Events();
      await owner.getData(watched, { watch: seen.handler });
      await restart(world);
      assert.equal((await writer.exists(path))?.ephemeralOwner, session.id);
      await owner.sync("/");
      assert.equal(await owner.session(), session);
      await writer.setData(watched, Buffer.from("x"));
      assert.deepEqual(await seen.next(), { type: "NodeDataChanged", path: watched });
    },
  },
  {
    name: "a session that its client gave up is closed before the next one opens",
    needs38: true,
    async run(world) {
      const owner = world.openClient({ sessionTimeoutMs: 2 * tickTimeMs });
      const path = await owner.create(world.createPath(), null, { mode: "ephemeral" });
      const session = await owner.session();
      const ended = new Promise((resolve) => session.ended.addEventListener("abort", resolve));
      for (const server of world.ensemble.servers) await server.kill();
      await withDeadline(ended, timeouts.response, "the end of the session");
      // Restarted servers give every session its whole timeout again.
      for (const server of world.ensemble.servers) server.start();
      const next = await owner.session();
      assert.notEqual(next.id, session.id);
      assert.equal(await next.create(path, null, { mode: "ephemeral" }), path);
    },
  },
  {
    name: "ACLs and credentials survive a restart",
    async run(world) {
      const ada = world.openClient();
      const other = world.openClient();
      ada.addAuth("digest", "ada:pw");
      const path = world.createPath();
      await ada.create(path, null, { acl: [{ perms: 31, scheme: "auth", id: "" }] });
      await restart(world);
      // Reconnect with a sync first, because the client retries a sync on a broken connection, but not a write.
      await Promise.all([ada.sync("/"), other.sync("/")]);
      assert.equal((await ada.setData(path, Buffer.from("x"))).version, 1);
      await assert.rejects(other.setData(path, Buffer.from("y")), { code: "SL-ZK-NO-AUTH" });
    },
  },
];
