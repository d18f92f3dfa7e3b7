/**
 * The rules for three servers: all show the same data, a majority keeps serving, sessions move, and nothing
 * acknowledged is lost.
 */
import assert from "node:assert/strict";
import { sendFourLetterWord, type ZooKeeperClient } from "../../../src/zookeeper/index.ts";
import { eventually, timeouts } from "../../kit/index.ts";
import type { Rule } from "./contract.ts";
import type { ContractServer } from "./world.ts";
import { Events, runtime, type World } from "./world.ts";

function getAddress(server: ContractServer | undefined): string {
  assert.ok(server);
  return `127.0.0.1:${server.clientPort}`;
}

async function rejoin(server: ContractServer): Promise<void> {
  server.start();
  await server.waitUntilServing();
}

function findLeader(world: World): Promise<ContractServer> {
  return eventually(
    async () => {
      for (const server of world.ensemble.servers) if (await isLeader(server)) return server;
      return undefined;
    },
    timeouts.response,
    "a leader",
  );
}

async function isLeader(server: ContractServer): Promise<boolean> {
  const answer = await sendFourLetterWord(
    runtime,
    { host: "127.0.0.1", port: server.clientPort },
    "srvr",
    timeouts.response,
  );
  return /^Mode: leader$/m.test(answer);
}

export const ensembleRules: readonly Rule[] = [
  {
    name: "a write through one server is read through every other after sync",
    async run(world) {
      const writer = world.openClient({ servers: getAddress(world.ensemble.servers[0]) });
      const path = await writer.create(world.createPath(), Buffer.from("x"));
      for (const server of world.ensemble.servers) {
        const reader = world.openClient({ servers: getAddress(server) });
        await reader.sync(path);
        assert.equal((await reader.getData(path))?.data?.toString(), "x");
      }
    },
  },
  {
    name: "a watch on one server reports a change made through another",
    async run(world) {
      const [first, second] = world.ensemble.servers;
      const watcher = world.openClient({ servers: getAddress(first) });
      const writer = world.openClient({ servers: getAddress(second) });
      const path = await writer.create(world.createPath());
      await watcher.sync(path);
      const seen = new Events();
      await watcher.getData(path, { watch: seen.handler });
      await writer.setData(path, Buffer.from("x"));
      assert.deepEqual(await seen.next(), { type: "NodeDataChanged", path });
    },
  },
  {
    name: "sequence numbers grow across servers",
    async run(world) {
      const clients = world.ensemble.servers.map((server) => world.openClient({ servers: getAddress(server) }));
      const parent = world.createPath();
      await clients[0]?.create(parent);
      await Promise.all(clients.map((client) => client.sync("/")));
      const thirty = clients.flatMap((client) => Array<ZooKeeperClient>(10).fill(client));
      const made = await Promise.all(
        thirty.map((client) => client.create(`${parent}/n-`, null, { mode: "persistentSequential" })),
      );
      const numbers = made.map((path) => Number(path.slice(-10))).sort((a, b) => a - b);
      assert.deepEqual(
        numbers,
        Array.from({ length: 30 }, (_, index) => index),
      );
    },
  },
  {
    name: "a session moves to another server when its own dies, with its ephemeral nodes",
    async run(world) {
      const client = world.openClient();
      const other = world.openClient();
      const path = await client.create(world.createPath(), null, { mode: "ephemeral" });
      const session = await client.session();
      for (const server of world.ensemble.servers) {
        await server.kill();
        await client.sync(path);
        assert.equal((await client.exists(path))?.ephemeralOwner, session.id);
        await other.sync(path);
        assert.equal((await other.exists(path))?.ephemeralOwner, session.id);
        await rejoin(server);
      }
      assert.equal(await client.session(), session);
    },
  },
  {
    name: "what was acknowledged survives the loss of the leader",
    async run(world) {
      const client = world.openClient();
      const parent = await client.create(world.createPath());
      for (let round = 0; round < 3; round++) {
        const down = await findLeader(world);
        const acknowledged = new Set<string>();
        const writes = Array.from({ length: 50 }, (_, index) =>
          client.create(`${parent}/r${round}-${index}`).then(
            (path) => acknowledged.add(path),
            (error: { code?: string }) => assert.equal(error.code, "SL-ZK-CONNECTION-LOSS"),
          ),
        );
        await writes[0];
        await down.kill();
        await Promise.all(writes);
        await client.sync(parent);
        const names = new Set((await client.getChildren(parent))?.children.map((name) => `${parent}/${name}`));
        for (const path of acknowledged) assert.ok(names.has(path), `${path} was acknowledged`);
        await rejoin(down);
      }
    },
  },
  {
    name: "service stops without a majority, and resumes with one",
    async run(world) {
      const [first, second, third] = world.ensemble.servers;
      assert.ok(first && second && third);
      const client = world.openClient();
      const path = await client.create(world.createPath(), Buffer.from("x"));
      await first.kill();
      await second.kill();
      const impatient = world.openClient({ servers: getAddress(third), connectionTimeoutMs: 1500 });
      await assert.rejects(impatient.setData(path, Buffer.from("y")), { code: "SL-ZK-UNREACHABLE" });
      await Promise.all([rejoin(first), rejoin(second)]);
      await third.waitUntilServing();
      await client.sync(path);
      assert.equal((await client.getData(path))?.data?.toString(), "x");
    },
  },
];
