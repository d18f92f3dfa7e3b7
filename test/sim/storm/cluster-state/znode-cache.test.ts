/** Checks that watched reads are served from memory, and never return older data than the client has already seen. */
import assert from "node:assert/strict";
import { describe, it } from "node:test";
import { SimulatedWorld } from "../../../../src/runtime/simulated/index.ts";
import { cacheOnly, ZnodeCache } from "../../../../src/storm/cluster-state/znode-cache.ts";
import { Znodes } from "../../../../src/storm/cluster-state/znodes.ts";
import { SimulatedZooKeeper } from "../../../../src/teaching/simulation/index.ts";
import { openZooKeeper, type ZooKeeperClient } from "../../../../src/zookeeper/index.ts";

/** Starts a cache. With `losesWatches`, its reads set no watch. */
async function startCache(seed: number, losesWatches = false) {
  const world = new SimulatedWorld({ seed, logLevel: "error" });
  const zk = new SimulatedZooKeeper(world);
  const finish = <T>(promise: Promise<T>) => world.finish(promise, { what: "an answer" });
  const options = { servers: zk.servers, sessionTimeoutMs: 3000 };
  const { runtime } = world.start({ host: "reader" });
  const own = openZooKeeper(runtime, options);
  const other = openZooKeeper(world.start({ host: "writer" }).runtime, options);
  const requests: string[] = [];
  const client: ZooKeeperClient = {
    ...own,
    getData: (path, readOptions) => {
      requests.push(path);
      return own.getData(path, losesWatches ? {} : readOptions);
    },
  };
  const cache = new ZnodeCache(runtime.clock, client, new Znodes(client));
  await zk.waitUntilHealthy();
  await finish(own.create("/node", Buffer.from("first")));
  const read = async (watch?: () => void, path = "/node") => (await finish(cache.read(path, watch)))?.data?.toString();
  return { world, zk, finish, own, other, cache, requests, read };
}

describe("the cache of znodes", () => {
  it("queries the server once for watched reads, and every time for other reads", async () => {
    const { read, requests } = await startCache(1);
    assert.deepEqual([await read(cacheOnly), await read(() => {}), requests.length], ["first", "first", 1]);
    assert.deepEqual([await read(), requests.length], ["first", 2]);
  });

  it("fires each watch once on a change, including the watch of a cached read", async () => {
    const { read, finish, own, other } = await startCache(2);
    const calls: string[] = [];
    for (const name of ["asked", "remembered"]) await read(() => void calls.push(name));
    for (const text of ["second", "third"]) {
      await finish(other.setData("/node", Buffer.from(text)));
      await finish(own.sync("/node"));
      assert.equal(await read(cacheOnly), text);
    }
    assert.deepEqual(calls, ["asked", "remembered"]);
  });

  it("shows the client's own write as soon as it is acknowledged", async () => {
    const { finish, own, cache } = await startCache(3);
    const writeAndRead = async (text: string) => {
      await own.multi([
        { op: "setData", path: "/node", data: Buffer.from(text) },
        { op: "create", path: `/node/${text}` },
      ]);
      const [node, names] = await Promise.all([cache.read("/node", cacheOnly), cache.listChildren("/node", cacheOnly)]);
      return [node?.data?.toString(), names.at(-1)];
    };
    for (const text of ["a", "b", "c"]) assert.deepEqual(await finish(writeAndRead(text)), [text, text]);
  });

  it("does not cache a missing znode that is not watched", async () => {
    const { read, finish, own, cache } = await startCache(4);
    assert.equal(await read(cacheOnly, "/later"), undefined);
    assert.deepEqual(await finish(cache.listChildren("/later", cacheOnly)), []);
    await finish(own.create("/later", Buffer.from("here")));
    await finish(own.create("/later/child"));
    assert.equal(await read(cacheOnly, "/later"), "here");
    assert.deepEqual(await finish(cache.listChildren("/later", cacheOnly)), ["child"]);
  });

  it("serves no reads while the client is disconnected", async () => {
    const { read, world, zk } = await startCache(5);
    await read(cacheOnly);
    for (const host of [...zk.serving.keys()]) zk.kill(host);
    await world.run({ forMs: 500 });
    await assert.rejects(read(cacheOnly), { code: "SL-ZK-UNREACHABLE" });
  });

  it("sees a change after ten seconds when its watch is lost", async () => {
    const { read, world, finish, own } = await startCache(6, true);
    await read(cacheOnly);
    await finish(own.setData("/node", Buffer.from("second")));
    assert.equal(await read(cacheOnly), "first");
    await world.run({ forMs: 10_000 });
    assert.equal(await read(cacheOnly), "second");
  });
});
