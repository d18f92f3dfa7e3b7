/**
 * The rules for a client's sessions: timeouts, termination, ephemeral nodes, and the loop that opens the next session.
 */
import assert from "node:assert/strict";
import type { ConnectionState } from "../../../src/zookeeper/client/client.ts";
import { timeouts, withDeadline } from "../../kit/index.ts";
import { type Rule, tickTimeMs } from "./contract.ts";
import { Events } from "./world.ts";

export const sessionRules: readonly Rule[] = [
  {
    name: "the session time-out is clamped to 2 to 20 ticks",
    async run(world) {
      const requestedTimeouts = [1, 3000, 1_000_000];
      const sessions = requestedTimeouts.map((sessionTimeoutMs) => world.openClient({ sessionTimeoutMs }).session());
      const given = (await Promise.all(sessions)).map(({ timeoutMs }) => timeoutMs);
      assert.deepEqual(given, [2 * tickTimeMs, 3000, 20 * tickTimeMs]);
    },
  },
  {
    name: "a client may be closed before it has connected",
    async run(world) {
      const client = world.openClient();
      await client.close();
      await assert.rejects(client.exists("/"), { code: "SL-ZK-CLOSED" });
    },
  },
  {
    name: "closing a client removes its ephemeral nodes at once",
    async run(world) {
      const owner = world.openClient();
      const watcher = world.openClient();
      const path = await owner.create(world.createPath(), null, { mode: "ephemeral" });
      const seen = new Events();
      await watcher.exists(path, { watch: seen.handler });
      await owner.close();
      assert.deepEqual(await seen.next(), { type: "NodeDeleted", path });
      await assert.rejects(owner.exists(path), { code: "SL-ZK-CLOSED" });
    },
  },
  {
    name: "a session and its ephemeral nodes survive a brief disconnect",
    async run(world) {
      const link = await world.openLink();
      const owner = world.openClient({ servers: link.address });
      const other = world.openClient();
      const path = await owner.create(world.createPath(), null, { mode: "ephemeral" });
      const session = await owner.session();
      const states = new Events<ConnectionState>();
      owner.onState(states.handler);
      link.cut();
      assert.equal(await states.next("the loss of the connection"), "suspended");
      assert.equal((await other.exists(path))?.ephemeralOwner, session.id);
      link.restore();
      assert.equal(await states.next("the connection"), "reconnected");
      assert.equal(await owner.session(), session);
      assert.ok(await session.exists(path));
    },
  },
  {
    name: "a partial response is discarded when its connection closes",
    async run(world) {
      const link = await world.openLink();
      const owner = world.openClient({ servers: link.address });
      const path = await owner.create(world.createPath(), Buffer.from("value"));
      const session = await owner.session();
      const states = new Events<ConnectionState>();
      owner.onState(states.handler);
      link.tear();
      assert.equal((await owner.getData(path))?.data?.toString(), "value");
      assert.equal(await states.next("the loss of the connection"), "suspended");
      assert.equal(await states.next("the connection"), "reconnected");
      assert.equal(await owner.session(), session);
    },
  },
  {
    name: "a watch survives a disconnect, and reports missed changes",
    async run(world) {
      const link = await world.openLink();
      const watcher = world.openClient({ servers: link.address });
      const writer = world.openClient();
      const paths = [world.createPath(), world.createPath(), world.createPath(), world.createPath()] as const;
      const [data, ended, parent, coming] = paths;
      for (const path of [data, ended, parent]) await writer.create(path);
      const seen = new Events();
      await watcher.getData(data, { watch: seen.handler });
      await watcher.getData(ended, { watch: seen.handler });
      await watcher.getChildren(parent, { watch: seen.handler });
      await watcher.exists(coming, { watch: seen.handler });
      link.cut();
      await writer.setData(data, Buffer.from("x"));
      await writer.delete(ended);
      await writer.create(`${parent}/child`);
      await writer.create(coming);
      assert.deepEqual(seen.untaken, []);
      link.restore();
      const events = [];
      for (let count = 0; count < 4; count++) events.push(await seen.next());
      const byPath = new Map(events.map(({ path, type }) => [path, type]));
      assert.deepEqual(
        paths.map((path) => byPath.get(path)),
        ["NodeDataChanged", "NodeDeleted", "NodeChildrenChanged", "NodeCreated"],
      );
    },
  },
  {
    name: "a session disconnected for its timeout expires on client and servers",
    async run(world) {
      const link = await world.openLink();
      const owner = world.openClient({ servers: link.address, sessionTimeoutMs: 1000 });
      const watcher = world.openClient();
      const path = await owner.create(world.createPath(), null, { mode: "ephemeral" });
      const session = await owner.session();
      assert.ok(session.assuredMs() > 0);
      const seen = new Events();
      assert.ok(await watcher.exists(path, { watch: seen.handler }));
      const ended = new Promise((resolve) => session.ended.addEventListener("abort", resolve));
      link.cut();
      await withDeadline(ended, timeouts.response, "the end of the session");
      assert.equal(session.assuredMs(), 0);
      await assert.rejects(session.exists(path), { code: "SL-ZK-SESSION-EXPIRED" });
      assert.deepEqual(await seen.next("the end of the ephemeral node"), { type: "NodeDeleted", path });
      link.restore();
      const next = await owner.session();
      assert.notEqual(next.id, session.id);
      assert.equal(await next.exists(path), null);
      await assert.rejects(session.exists(path), { code: "SL-ZK-SESSION-EXPIRED" });
    },
  },
  {
    name: "watches set through the client carry over to the next session",
    async run(world) {
      const link = await world.openLink();
      const watcher = world.openClient({ servers: link.address, sessionTimeoutMs: 1000 });
      const writer = world.openClient();
      const missed = await writer.create(world.createPath());
      const later = await writer.create(world.createPath());
      const seen = new Events();
      await watcher.getData(missed, { watch: seen.handler });
      await watcher.getData(later, { watch: seen.handler });
      const session = await watcher.session();
      const ended = new Promise((resolve) => session.ended.addEventListener("abort", resolve));
      link.cut();
      await withDeadline(ended, timeouts.response, "the end of the session");
      await writer.setData(missed, Buffer.from("x"));
      link.restore();
      assert.deepEqual(await seen.next("the missed change"), { type: "NodeDataChanged", path: missed });
      await watcher.session();
      await writer.setData(later, Buffer.from("x"));
      assert.deepEqual(await seen.next("the later change"), { type: "NodeDataChanged", path: later });
    },
  },
  {
    name: "watches set through a session end with it",
    async run(world) {
      const link = await world.openLink();
      const watcher = world.openClient({ servers: link.address, sessionTimeoutMs: 1000 });
      const writer = world.openClient();
      const path = await writer.create(world.createPath());
      const session = await watcher.session();
      const bound = new Events();
      const free = new Events();
      await session.getData(path, { watch: bound.handler });
      await watcher.getChildren(path, { watch: free.handler });
      const ended = new Promise((resolve) => session.ended.addEventListener("abort", resolve));
      link.cut();
      await withDeadline(ended, timeouts.response, "the end of the session");
      link.restore();
      await watcher.session();
      await writer.setData(path, Buffer.from("x"));
      await writer.create(`${path}/child`);
      await free.next();
      assert.deepEqual(bound.untaken, []);
    },
  },
  {
    name: "a server that falls silent is noticed",
    async run(world) {
      const link = await world.openLink();
      const client = world.openClient({ servers: link.address, sessionTimeoutMs: 2000 });
      await client.session();
      const states = new Events<ConnectionState>();
      client.onState(states.handler);
      link.stall();
      assert.equal(await states.next("that the silence is noticed"), "suspended");
      link.restore();
      assert.ok(["reconnected", "lost"].includes(await states.next("what comes after it")));
    },
  },
  {
    name: "a server that accepts a connection but never responds is retried",
    async run(world) {
      const link = await world.openLink();
      link.stall();
      const taken = link.waitForConnection();
      const client = world.openClient({ servers: link.address, sessionTimeoutMs: 2000 });
      const root = client.exists("/");
      await withDeadline(taken, timeouts.response, "the connection");
      link.resume();
      assert.notEqual(await root, null);
    },
  },
  {
    name: "requests wait for a connection, reads are retried, and every wait is bounded",
    async run(world) {
      const link = await world.openLink();
      const client = world.openClient({ servers: link.address, connectionTimeoutMs: 1500 });
      const path = await client.create(world.createPath(), Buffer.from("x"));
      const suspended = new Events<ConnectionState>();
      client.onState(suspended.handler);
      link.cut();
      await suspended.next("the loss of the connection");
      const waiting = client.setData(path, Buffer.from("y"));
      link.restore();
      assert.equal((await waiting).version, 1);
      await suspended.next("the connection");
      link.cut();
      await suspended.next("the loss of the connection");
      await assert.rejects(client.getData(path), { code: "SL-ZK-UNREACHABLE", retriable: true });
      const given = new AbortController();
      const abandoned = client.getData(path, { signal: given.signal });
      given.abort();
      await assert.rejects(abandoned, { code: "SL-ZK-ABORTED" });
      link.restore();
    },
  },
  {
    name: "a full queue refuses at once",
    async run(world) {
      const link = await world.openLink();
      link.cut();
      const client = world.openClient({ servers: link.address, connectionTimeoutMs: 500, queueMax: 2 });
      const waiting = [client.exists("/"), client.exists("/")];
      await assert.rejects(client.exists("/"), { code: "SL-ZK-QUEUE-FULL" });
      for (const one of await Promise.allSettled(waiting)) assert.equal(one.status, "rejected");
    },
  },
];
