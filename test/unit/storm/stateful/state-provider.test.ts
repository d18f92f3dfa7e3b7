import assert from "node:assert/strict";
import { describe, it } from "node:test";
import { inspect } from "node:util";
import { redactSecrets } from "../../../../src/platform/base/index.ts";
import { getStateAddress } from "../../../../src/storm/stateful/identity/state-address.ts";
import { enterGeneration } from "../../../../src/storm/stateful/state-generation.ts";
import { MemoryStore } from "../../../../src/storm/stateful/state-store.ts";
import { type Conf, type SystemContext, topologyDefaults } from "../../../../src/storm/topology/index.ts";

function getAddress(provider?: string, config?: string): string | null {
  const given = provider === undefined ? {} : { "topology.state.provider": provider };
  const conf = { ...topologyDefaults, ...given, "topology.state.provider.config": config ?? null };
  return getStateAddress(conf, "/srv/storm-lab", "word-count");
}

describe("the state provider", () => {
  it("is no database by default", () => {
    assert.equal(getAddress(), null);
    assert.equal(getAddress("memory"), null);
  });

  it("uses one SQLite file for each topology, unless a file is configured", () => {
    assert.equal(getAddress("sqlite"), "sqlite:/srv/storm-lab/state/word-count.db");
    assert.equal(getAddress("sqlite", "sqlite:/data/counts.db"), "sqlite:/data/counts.db");
  });

  it("accepts a Redis URL, or the JSON config of Storm's own Redis provider", () => {
    const provider = "org.apache.storm.redis.state.RedisKeyValueStateProvider";
    assert.equal(getAddress("redis"), "redis://127.0.0.1:6379/0");
    assert.equal(getAddress("redis", "redis://db:7000/1"), "redis://db:7000/1");
    const pool = { host: "db", port: 7000, database: 2, password: "a:b@c" };
    assert.equal(getAddress(provider, JSON.stringify({ jedisPoolConfig: pool })), "redis://:a%3Ab%40c@db:7000/2");
    assert.equal(
      getAddress(provider, redactSecrets(JSON.stringify({ jedisPoolConfig: pool }))),
      "redis://:*****@db:7000/2",
    );
    assert.equal(getAddress(provider, "{}"), "redis://127.0.0.1:6379/0");
  });

  it("is rejected if it is unknown or its config is malformed, without leaking a password", () => {
    assert.throws(() => getAddress("org.apache.storm.hbase.state.HBaseKeyValueStateProvider"), {
      code: "SL-STATEFUL-PROVIDER",
    });
    assert.throws(() => getAddress("redis", "{host"), { code: "SL-STATEFUL-PROVIDER" });
    assert.throws(
      () => getAddress("redis", '{"password": sesame}'),
      (error) => !inspect(error).includes("sesame"),
    );
  });
});

describe("the generations of a state", () => {
  /** A task of a topology that was submitted at `second`. */
  const createContext = (second: number, generation: number) => {
    const conf: Conf = { "storm-lab.state.generation": generation };
    const topology = { topologyName: "wc", topologyId: `wc-1-${second}`, host: "node1" };
    return { ...topology, conf, thisComponentId: "count", thisTaskId: 3, thisTaskIndex: 0 } as SystemContext;
  };
  const findState = async (store: MemoryStore, context: SystemContext) =>
    `${(await enterGeneration(store, context)).prefix}count#0`;
  const put = async (store: MemoryStore, context: SystemContext, text: string) =>
    store.write(new Map([[`${await findState(store, context)}/value/a`, text]]));
  const get = async (store: MemoryStore, context: SystemContext) =>
    (await store.get([`${await findState(store, context)}/value/a`]))[0];

  it("keep a replaced topology's late writes out of the fresh state, even within the same second", async () => {
    for (const before of [0, 5000]) {
      const store = new MemoryStore();
      const old = createContext(10, before);
      const fresh = createContext(10, 10_500);
      await put(store, old, "old");
      assert.equal(await get(store, fresh), undefined);
      await put(store, fresh, "new");
      await put(store, old, "late");
      assert.equal(await get(store, fresh), "new");
    }
  });

  it("do not pile up, and leave the user's keys and other topologies alone", async () => {
    const store = new MemoryStore();
    const others = { "wc/totals": "1", "wc/day-1/total": "2", "wc2/count#0/value/a": "3" };
    await store.write(new Map(Object.entries(others)));
    await put(store, createContext(0, 0), "first");
    for (const second of [1, 2, 3]) {
      await put(store, createContext(second - 1, (second - 1) * 1000), "late");
      await put(store, createContext(second, second * 1000), "new");
    }
    const own = { "wc/__generation": "3000", "wc/__3000/count#0/value/a": "new" };
    assert.deepEqual(Object.fromEntries(await store.scan("")), { ...others, ...own });
  });

  it("resume from the newest generation on a cluster whose ZooKeeper has no record of it", async () => {
    const store = new MemoryStore();
    await put(store, createContext(10, 10_500), "kept");
    assert.equal(await get(store, createContext(60, 0)), "kept");
  });
});

it("a Redis cluster in Storm's JSON is refused, instead of using 127.0.0.1", () => {
  const config = JSON.stringify({ jedisClusterConfig: { nodes: ["node1:7000"] } });
  const conf = { "topology.state.provider": "redis", "topology.state.provider.config": config };
  assert.throws(() => getStateAddress(conf, "/lab", "words"), {
    code: "SL-STATEFUL-PROVIDER",
    message: /jedisClusterConfig/,
  });
});

it("a local run empties the state of a local run whose input it reads again, but not that of a cluster", async () => {
  const task = { conf: {}, topologyName: "words", topologyId: "words-1-2", host: null, defersTaskIds: false };
  const store = new MemoryStore();
  const key = "words/count#0/value/a";
  const identity = { format: 2, name: "count", topologyId: "words-1-1", generation: 0, database: "sqlite:/a.db" };
  const writeIdentity = (isLocal: boolean) =>
    store.write(new Map([["words/__identity/count", JSON.stringify({ ...identity, positions: ["files"], isLocal })]]));
  await store.write(new Map([[key, "1"]]));
  await writeIdentity(false);
  await assert.rejects(enterGeneration(store, task), { code: "SL-STATE-MISMATCH" });
  assert.deepEqual(await store.get([key]), ["1"]);
  await writeIdentity(true);
  await enterGeneration(store, task);
  assert.deepEqual(await store.get([key]), [undefined]);
});
