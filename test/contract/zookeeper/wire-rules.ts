/**
 * The rules for the client protocol itself: error numbers, zxids, special xids, handshakes, and what a server refuses.
 */
import assert from "node:assert/strict";
import { connect } from "node:net";
import type { Acl } from "../../../src/platform/wire/zookeeper/index.ts";
import { timeouts, withDeadline } from "../../kit/index.ts";
import { type Rule, tickTimeMs } from "./contract.ts";
import type { World } from "./world.ts";

const open: readonly Acl[] = [{ perms: 31, scheme: "world", id: "anyone" }];
const none = { data: [], exist: [], child: [], persistent: [], persistentRecursive: [] };

function create(path: string, flags = 0, acl = open) {
  return { op: "create", path, data: null, acl, flags } as const;
}

/** ZooKeeper satisfies this rule since version 3.9. */
export const eventZxidRule: Rule = {
  name: "an event carries the zxid of its change, but not one that the client has missed",
  async run(world) {
    const wire = await world.openWire();
    const path = world.createPath();
    const changes = [create(path), { op: "setData", path, data: null, version: -1 } as const, create(`${path}/x`)];
    const zxids: number[] = [];
    for (const change of changes) {
      await wire.request({ op: change === changes[2] ? "getChildren" : "exists", path, watch: true });
      zxids.push((await wire.request(change)).zxid);
    }
    await wire.request({ op: "exists", path: `${path}/x`, watch: true });
    zxids.push((await wire.request({ op: "delete", path: `${path}/x`, version: -1 })).zxid);
    await wire.request({ op: "setWatches", relativeZxid: 0, watches: { ...none, data: [path] } });
    assert.deepEqual(wire.eventZxids, [...zxids, -1]);
  },
};

export const wireRules: readonly Rule[] = [
  eventZxidRule,
  {
    name: "each error has its numeric code",
    async run(world) {
      const wire = await world.openWire();
      const path = world.createPath();
      const missing = world.createPath();
      await wire.request(create(path));
      await wire.request(create(`${path}/e`, 1));
      const numbers = {
        exists: (await wire.request(create(path))).error,
        noParent: (await wire.request(create(`${missing}/x`))).error,
        underEphemeral: (await wire.request(create(`${path}/e/x`))).error,
        noNode: (await wire.request({ op: "getData", path: missing, watch: false })).error,
        notEmpty: (await wire.request({ op: "delete", path, version: -1 })).error,
        badVersion: (await wire.request({ op: "setData", path, data: null, version: 7 })).error,
        noAcl: (await wire.request(create(missing, 0, []))).error,
        badAcl: (await wire.request(create(missing, 0, [{ perms: 31, scheme: "moon", id: "man" }]))).error,
        noWatcher: (await wire.request({ op: "removeWatches", path, type: "any" })).error,
        root: (await wire.request({ op: "delete", path: "/", version: -1 })).error,
        badMode: (await wire.request(create(missing, 99))).error,
      };
      assert.deepEqual(numbers, {
        exists: -110,
        noParent: -101,
        underEphemeral: -108,
        noNode: -101,
        notEmpty: -111,
        badVersion: -103,
        noAcl: -114,
        badAcl: -114,
        noWatcher: -121,
        root: -8,
        badMode: -8,
      });
    },
  },
  {
    name: "create rejects an invalid path with −8",
    async run(world) {
      const wire = await world.openWire();
      const base = world.createPath();
      await wire.request(create(base));
      const wrong = ["relative", `${base}/`, `${base}/.`, `${base}/..`];
      wrong.push(`${base}/a\u0000b`, `${base}/a\u001fb`, `${base}/a\u007fb`, `${base}/😀`);
      for (const path of wrong) {
        assert.equal((await wire.request(create(path))).error, -8, JSON.stringify(path));
      }
      // These invalid paths give NoNode (-101), because the server looks up the parent before it validates the path.
      for (const path of [`${base}//x`, `${base}/../x`, `${base}/./x`]) {
        assert.equal((await wire.request(create(path))).error, -101, path);
      }
      assert.equal((await wire.request(create(`${base}/`, 2))).reply?.path, `${base}/0000000000`);
    },
  },
  {
    name: "a write returns its own zxid, a read the latest zxid, and zxids never decrease",
    async run(world) {
      const wire = await world.openWire();
      const path = world.createPath();
      const created = await wire.request({ ...create(path), op: "create2" });
      assert.equal(created.zxid, created.reply?.stat.czxid);
      const set = await wire.request({ op: "setData", path, data: Buffer.from("x"), version: -1 });
      assert.equal(set.zxid, set.reply?.stat.mzxid);
      assert.ok(set.zxid > created.zxid);
      const read = await wire.request({ op: "getData", path, watch: false });
      assert.ok(read.zxid >= set.zxid);
      const refused = await wire.request(create(path));
      assert.equal(refused.error, -110);
      assert.ok(refused.zxid > set.zxid, "a refused write has a zxid of its own");
    },
  },
  {
    name: "a failed multi returns 0, the failing operation's code, then −2",
    async run(world) {
      const wire = await world.openWire();
      const a = world.createPath();
      const b = world.createPath();
      const answer = await wire.request({
        op: "multi",
        operations: [create(a), { op: "delete", path: b, version: -1 }, create(b), create(`${a}/x`)],
      });
      assert.equal(answer.error, 0);
      assert.deepEqual(answer.reply?.results, [
        { op: "error", error: 0 },
        { op: "error", error: -101 },
        { op: "error", error: -2 },
        { op: "error", error: -2 },
      ]);
    },
  },
  {
    name: "every kind of create returns a result in a multi",
    async run(world) {
      const wire = await world.openWire();
      const path = world.createPath();
      const answer = await wire.request({
        op: "multi",
        operations: [
          { ...create(path), op: "create2" },
          { ...create(`${path}/c`, 4), op: "createContainer" },
          { ...create(`${path}/t`, 5), op: "createTtl", ttlMs: 60_000 },
          { op: "setData", path, data: Buffer.from("x"), version: 0 },
        ],
      });
      assert.deepEqual(
        answer.reply?.results.map(({ op }) => op),
        ["create2", "create2", "create2", "setData"],
      );
      const [first, , , last] = answer.reply?.results ?? [];
      assert.ok(first?.op === "create2" && last?.op === "setData");
      assert.deepEqual([first.stat.czxid, first.stat.version], [answer.zxid, 0]);
      assert.deepEqual([last.stat.czxid, last.stat.mzxid, last.stat.version], [answer.zxid, answer.zxid, 1]);
    },
  },
  {
    name: "one connection is one watcher: one event for a change, data and child watch together",
    async run(world) {
      const wire = await world.openWire();
      const path = world.createPath();
      await wire.request(create(path));
      await wire.request({ op: "getData", path, watch: true });
      await wire.request({ op: "exists", path, watch: true });
      await wire.request({ op: "getChildren", path, watch: true });
      await wire.request({ op: "delete", path, version: -1 });
      await wire.request({ op: "sync", path: "/" });
      assert.deepEqual(wire.events, [`2 ${path}`]);
      assert.deepEqual(
        wire.order.slice(-3).map((entry) => (typeof entry === "string" ? entry : entry.type)),
        [2, "delete", "sync"],
      );
    },
  },
  {
    name: "the child's event comes before the parent's",
    async run(world) {
      const wire = await world.openWire();
      const path = world.createPath();
      await wire.request(create(path));
      await wire.request({ op: "exists", path: `${path}/x`, watch: true });
      await wire.request({ op: "getChildren2", path, watch: true });
      await wire.request(create(`${path}/x`));
      await wire.request({ op: "getData", path: `${path}/x`, watch: true });
      await wire.request({ op: "getChildren", path, watch: true });
      await wire.request({ op: "delete", path: `${path}/x`, version: -1 });
      await wire.request({ op: "sync", path: "/" });
      assert.deepEqual(wire.events, [`1 ${path}/x`, `4 ${path}`, `2 ${path}/x`, `4 ${path}`]);
    },
  },
  {
    name: "setWatches fires for missed changes, and restores the other watches",
    async run(world) {
      const wire = await world.openWire();
      const other = await world.openWire();
      const path = world.createPath();
      await other.request(create(path));
      const names = ["same", "changed", "gone", "came", "absent", "parent", "calm"] as const;
      const getPath = (name: (typeof names)[number]) => `${path}/${name}`;
      for (const name of names) if (name !== "came" && name !== "absent") await other.request(create(getPath(name)));
      const since = (await wire.request({ op: "sync", path: "/" })).zxid;
      await other.request({ op: "setData", path: getPath("changed"), data: Buffer.from("x"), version: -1 });
      await other.request({ op: "delete", path: getPath("gone"), version: -1 });
      await other.request(create(getPath("came")));
      await other.request(create(`${getPath("parent")}/x`));
      await wire.request({ op: "sync", path: "/" });
      const watches = {
        ...none,
        data: [getPath("same"), getPath("changed"), getPath("gone")],
        exist: [getPath("came"), getPath("absent")],
        child: [getPath("parent"), getPath("calm"), getPath("gone")],
      };
      const answer = await wire.request({ op: "setWatches", relativeZxid: since, watches });
      assert.equal(answer.error, 0);
      const expectedEvents = [
        `3 ${getPath("changed")}`,
        `2 ${getPath("gone")}`,
        `1 ${getPath("came")}`,
        `4 ${getPath("parent")}`,
        `2 ${getPath("gone")}`,
      ];
      assert.deepEqual(wire.events.sort(), expectedEvents.sort());
      await other.request({ op: "setData", path: getPath("same"), data: Buffer.from("x"), version: -1 });
      await other.request(create(getPath("absent")));
      await other.request(create(`${getPath("calm")}/x`));
      await wire.request({ op: "sync", path: "/" });
      const armed = [`3 ${getPath("same")}`, `1 ${getPath("absent")}`, `4 ${getPath("calm")}`];
      assert.deepEqual(wire.events.sort(), [...expectedEvents, ...armed].sort());
    },
  },
  {
    name: "ping, auth and setWatches keep their own xids",
    async run(world) {
      const wire = await world.openWire();
      const before = [wire.request({ op: "ping" }), wire.request({ op: "exists", path: "/", watch: false })];
      const first = await Promise.all(before);
      // Apache's server answers credentials as soon as it reads them, before older requests in its pipeline.
      const auth = await wire.request({ op: "auth", scheme: "digest", auth: Buffer.from("ada:pw") });
      const then = await Promise.all([
        wire.request({ op: "setWatches2", relativeZxid: 0, watches: none }),
        wire.request({ op: "ping" }),
        wire.request({ op: "exists", path: "/", watch: false }),
      ]);
      assert.deepEqual(
        [...first, auth, ...then].map(({ error }) => error),
        [0, 0, 0, 0, 0, 0],
      );
    },
  },
  {
    name: "refused credentials are answered with −115, then the connection ends",
    async run(world) {
      const wire = await world.openWire();
      const { error } = await wire.request({ op: "auth", scheme: "moon", auth: Buffer.from("man") });
      assert.equal(error, -115);
      await wire.waitForClose();
    },
  },
  {
    name: "a session can be resumed only with its password",
    async run(world) {
      const first = await world.openWire();
      const path = world.createPath();
      await first.request(create(path, 1));
      const { sessionId, password, timeoutMs } = first.response;
      first.drop();
      const thief = await world.openWire({ sessionId, password: Buffer.alloc(16, 1) });
      assert.deepEqual([thief.response.timeoutMs, thief.response.sessionId], [0, 0n]);
      await thief.waitForClose();
      const again = await world.openWire({ sessionId, password, timeoutMs });
      assert.deepEqual(
        [again.response.sessionId, again.response.timeoutMs, again.response.password],
        [sessionId, timeoutMs, password],
      );
      const node = await again.request({ op: "exists", path, watch: false });
      assert.equal(node.reply?.stat.ephemeralOwner, sessionId);
    },
  },
  {
    name: "a session moves to its newest connection, the older one ends",
    async run(world) {
      const first = await world.openWire();
      const { sessionId, password } = first.response;
      const second = await world.openWire({ sessionId, password });
      assert.equal(second.response.sessionId, sessionId);
      await first.waitForClose();
      assert.equal((await second.request(create(world.createPath()))).error, 0);
    },
  },
  {
    name: "an ephemeral node remains until its disconnected session times out",
    async run(world) {
      // Connect the observing client first, because it must read the node before the owner's session times out.
      const other = world.openClient();
      await other.session();
      const owner = await world.openWire({ timeoutMs: 2 * tickTimeMs });
      const path = world.createPath();
      await owner.request(create(path, 1));
      owner.drop();
      const gone = new Promise<void>((resolve) => {
        void other.exists(path, { watch: () => resolve() }).then((stat) => assert.ok(stat, "it stays at first"));
      });
      await withDeadline(gone, timeouts.response, "the end of the ephemeral node");
      assert.equal(await other.exists(path), null);
      const { sessionId, password } = owner.response;
      const late = await world.openWire({ sessionId, password });
      assert.equal(late.response.timeoutMs, 0);
    },
  },
  {
    name: "closeSession is answered, then the connection ends and the session is unknown",
    async run(world) {
      const wire = await world.openWire();
      const { sessionId, password } = wire.response;
      assert.equal((await wire.request({ op: "closeSession" })).error, 0);
      await wire.waitForClose();
      assert.equal((await world.openWire({ sessionId, password })).response.timeoutMs, 0);
    },
  },
  {
    name: "a client that is ahead of the server is disconnected without a response",
    async run(world) {
      await assert.rejects(world.openWire({ lastZxidSeen: 2 ** 50 }), /closed|ECONNRESET/);
    },
  },
  {
    name: "a handshake without the read-only byte is answered without it",
    async run(world) {
      const handshake = Buffer.alloc(4 + 44);
      handshake.writeInt32BE(44, 0);
      handshake.writeInt32BE(10_000, 4 + 4 + 8);
      handshake.writeInt32BE(16, 4 + 4 + 8 + 4 + 8);
      const answer = await exchange(world, handshake, 4 + 36);
      assert.equal(answer.readInt32BE(0), 36);
      assert.equal(answer.length, 4 + 36);
    },
  },
  {
    name: "an oversized or malformed packet closes only that connection",
    async run(world) {
      const wire = await world.openWire();
      const tooLong = Buffer.alloc(8);
      tooLong.writeInt32BE(0x7fffffff, 0);
      await exchange(world, tooLong, Number.POSITIVE_INFINITY);
      const negative = Buffer.alloc(8);
      negative.writeInt32BE(-5, 0);
      await exchange(world, negative, Number.POSITIVE_INFINITY);
      assert.equal((await wire.request({ op: "exists", path: "/", watch: false })).error, 0);
    },
  },
];

/**
 * Sends raw bytes to the first server. Returns the response once `expectedBytes` bytes have arrived, or when it has
 * closed the connection.
 */
function exchange(world: World, bytes: Buffer, expectedBytes: number): Promise<Buffer> {
  const { promise, resolve } = Promise.withResolvers<Buffer>();
  const socket = connect({ host: "127.0.0.1", port: world.ensemble.servers[0]?.clientPort ?? 0 });
  let answer = Buffer.alloc(0);
  socket.on("error", () => {});
  socket.on("data", (part: Buffer) => {
    answer = Buffer.concat([answer, part]);
    if (answer.length >= expectedBytes) socket.destroy();
  });
  socket.on("close", () => resolve(answer));
  socket.write(bytes);
  return withDeadline(promise, timeouts.response, "the server's reaction to raw bytes");
}
