/** Tests how a Java topology is compared with the states and streams that earlier topologies have stored. */
import assert from "node:assert/strict";
import { describe, it } from "node:test";
import { listKeptComponents, listMemoryLoss, requireConsent } from "../../../../provision/index.ts";
import type { StormLabError } from "../../../../src/platform/base/index.ts";
import type { ComponentCommon, StormTopology } from "../../../../src/platform/wire/thrift/index.ts";
import { type BoltRecord, describeBolts, pinBolts } from "../../../../src/storm/java/submit/states/bolt-states.ts";
import { checkMemoryBolts } from "../../../../src/storm/java/submit/states/memory-bolts.ts";
import { checkSavedWindows, mapWindowPaths } from "../../../../src/storm/java/submit/states/saved-windows.ts";
import {
  checkStreams,
  findDroppedStreams,
  getOwnerPath,
  readStream,
  type StreamFacts,
} from "../../../../src/storm/java/submit/states/trident-streams.ts";
import { MemoryTransactionalState } from "../../../../src/storm/topology/index.ts";

const stateful = "org.apache.storm.topology.StatefulBoltExecutor";
const memoryState = "org.apache.storm.trident.testing.MemoryMapState$Factory";
const redis = { "topology.state.provider": "RedisProvider", "topology.eventlogger.executors": 0 };

/** Each bolt has the class in its serialized object, and a number of tasks. */
function createTopology(bolts: Record<string, [string, number]>, fields?: string[]): StormTopology {
  const entries = Object.entries(bolts).map(([id, [className, parallelism_hint]]) => {
    const inputs = fields === undefined ? [] : [[{ componentId: "lines", streamId: "default" }, { fields }] as const];
    const common = { inputs, streams: new Map(), parallelism_hint };
    return [id, { bolt_object: { serialized_java: Buffer.from(className) }, common }] as const;
  });
  return { spouts: new Map(), bolts: new Map(entries), state_spouts: new Map() };
}

describe("a stateful Java bolt", () => {
  /** Returns a function that submits to one cluster, and returns the first task id of each bolt that is pinned. */
  function createCluster() {
    const records = new Map<string, BoltRecord>();
    return (bolts: Record<string, [string, number]>, { name = "words", acceptsLoss = false, workers = 1 } = {}) => {
      const submitted = describeBolts(createTopology(bolts), { ...redis, "topology.workers": workers });
      const pinned = pinBolts({ name, submitted, records, acceptsLoss });
      assert.ok(pinned !== null);
      records.set(name, pinned.record);
      return pinned.conf["storm-lab.state.first.tasks"];
    };
  }

  it("keeps its first task ids if a bolt or an acker is added", () => {
    const submit = createCluster();
    assert.equal(submit({ count: [stateful, 2] }), undefined);
    assert.deepEqual(submit({ clean: ["Other", 3], count: [stateful, 2] }), { count: 2 });
    assert.deepEqual(submit({ count: [stateful, 2] }, { workers: 2 }), { count: 2 });
    assert.equal(submit({ count: [stateful, 2], parse: ["Other", 1] }), undefined);
  });

  it("is refused with another name or task count, and then begins with ids that hold nothing", () => {
    const submit = createCluster();
    submit({ count: [stateful, 2] });
    assert.throws(() => submit({ sum: [stateful, 2] }), { code: "SL-STATE-LOSS" });
    assert.throws(() => submit({ count: [stateful, 3] }), { code: "SL-STATE-LOSS", hint: /setNumTasks\(2\)/ });
    assert.deepEqual(submit({ count: [stateful, 3] }, { acceptsLoss: true }), { count: 4 });
    assert.deepEqual(submit({ count: [stateful, 3] }), { count: 4 });
    assert.deepEqual(submit({ count: [stateful, 2] }, { acceptsLoss: true }), { count: 7 });
  });

  it("is refused with another grouping if it has several tasks", () => {
    const regroup = (tasks: number) => {
      const describe = (fields: string[]) => describeBolts(createTopology({ count: [stateful, tasks] }, fields), redis);
      const records = new Map([["words", describe([]) as BoltRecord]]);
      return pinBolts({ name: "words", submitted: describe(["city"]), records, acceptsLoss: false });
    };
    assert.throws(() => regroup(2), { code: "SL-STATE-LOSS" });
    assert.deepEqual(regroup(1)?.record.bolts[0]?.groupings, ["fields(city)"]);
  });

  it("does not get the state of another topology", () => {
    const submit = createCluster();
    submit({ count: [stateful, 2] });
    assert.throws(() => submit({ count: [stateful, 1] }, { name: "other" }), { code: "SL-STATE-MISMATCH" });
    assert.deepEqual(submit({ count: [stateful, 1] }, { name: "other", acceptsLoss: true }), { count: 4 });
  });

  it("is not recorded if its state is in memory", () => {
    assert.equal(describeBolts(createTopology({ count: [stateful, 1] }), {}), null);
  });
});

describe("a Trident stream in Java", () => {
  const check = (owner: string | null, changes: Partial<StreamFacts> = {}) =>
    checkStreams({
      name: "words",
      topology: createTopology({ "b-0": ["RedisMapState", 1] }),
      streams: [{ name: "spout1", owner, hasPosition: true }],
      dropped: [],
      running: [],
      startsOver: false,
      acceptsLoss: false,
      ...changes,
    });

  it("resumes only its own position, unless the user accepts that of a killed topology", () => {
    assert.deepEqual([check("words"), check(null), check("other", { acceptsLoss: true })], [[], [], []]);
    assert.throws(() => check("other"), { code: "SL-STATE-MISMATCH" });
    assert.throws(() => check("other", { acceptsLoss: true, running: ["other"] }), { code: "SL-STATE-MISMATCH" });
  });

  it("does not resume for a state in memory, and starts over in a trial run", () => {
    const topology = createTopology({ "b-0": [memoryState, 1] });
    assert.throws(() => check("words", { topology }), { code: "SL-STATE-LOSS" });
    assert.deepEqual(check("words", { topology, startsOver: true }), ["spout1"]);
    assert.deepEqual(check("words", { startsOver: true }), []);
  });

  it("is renamed only with consent if a state outlives it", async () => {
    const state = new MemoryTransactionalState();
    for (const [stream, owner] of Object.entries({ old: "words", foreign: "other" })) {
      await state.set(getOwnerPath(stream), owner);
      await state.set(`${stream}/coordinator/meta/7`, "120");
    }
    const dropped = await findDroppedStreams(state, "words", ["new"]);
    assert.deepEqual(dropped, ["old"]);
    const rename = (factories: string[], changes: Partial<StreamFacts> = {}) => {
      const classes = ["org.apache.storm.trident.state.StateSpec", ...factories].join("\0");
      const streams = [{ name: "new", owner: null, hasPosition: false }];
      return check(null, { topology: createTopology({ "b-0": [classes, 1] }), streams, dropped, ...changes });
    };
    const inRedis = "org.apache.storm.redis.trident.state.RedisMapState$Factory";
    for (const factories of [["Own"], [inRedis], [memoryState, inRedis]])
      assert.throws(() => rename(factories), { code: "SL-STATE-MISMATCH" });
    assert.deepEqual([rename([memoryState]), rename([inRedis], { acceptsLoss: true })], [[], []]);
  });

  it("has a position only if its spout has stored something", async () => {
    const state = new MemoryTransactionalState();
    await state.set("fixed/coordinator/meta/7", "null");
    await state.set("lines/coordinator/meta/7", "120");
    await state.set("kafka/user/partition_0/7", "{}");
    const streams = await Promise.all(["fixed", "lines", "kafka"].map((name) => readStream(state, name)));
    assert.deepEqual(
      streams.map(({ hasPosition }) => hasPosition),
      [false, true, true],
    );
  });
});

describe("a Java bolt with a state in memory", () => {
  function withKafka(group: string, strategy = "\0\x14UNCOMMITTED_EARLIEST"): StormTopology {
    const json_conf = JSON.stringify({ "config.groupid": group, "config.topics": "words" });
    const common = { inputs: [], streams: new Map(), json_conf };
    const spout = { spout_object: { serialized_java: Buffer.from(strategy) }, common };
    return { ...createTopology({ count: [stateful, 1] }), spouts: new Map([["kafka", spout]]) };
  }
  const first = { name: "words", topology: withKafka("a"), conf: {}, used: [], acceptsLoss: false };

  it("is refused if its Kafka spout would resume", () => {
    const again = { ...first, used: checkMemoryBolts(first) };
    assert.throws(() => checkMemoryBolts(again), { code: "SL-STATE-LOSS" });
    assert.deepEqual(checkMemoryBolts({ ...again, acceptsLoss: true }), ["a/words"]);
    assert.deepEqual(checkMemoryBolts({ ...again, topology: withKafka("b") }), ["a/words", "b/words"]);
    assert.deepEqual(checkMemoryBolts({ ...again, topology: withKafka("a", "\0\x08EARLIEST") }), []);
    assert.deepEqual(checkMemoryBolts({ ...again, conf: redis }), []);
  });

  it("needs consent before its worker stops, and no savepoint is suggested", () => {
    const losses = listMemoryLoss("words", listKeptComponents(first.topology, {}));
    assert.throws(
      () => requireConsent("classroom", losses, false),
      ({ code, messages }: StormLabError) => code === "SL-STATE-LOSS" && !messages.hint.en.includes("savepoint"),
    );
    assert.deepEqual(listKeptComponents(createTopology({ count: [stateful, 1] }), {}).inMemory, []);
  });
});

describe("the saved windows of a Java bolt", () => {
  function describeTopology({
    name = "sums",
    group = "g",
    tasks = 1,
    field = "value",
    strategy = "",
    length = 10,
  } = {}) {
    const spout = {
      spout_object: { serialized_java: Buffer.from(strategy) },
      common: {
        inputs: [],
        streams: new Map([["default", { output_fields: [field], direct: false }]]),
        json_conf: JSON.stringify({ "config.groupid": group, "config.topics": "t" }),
      },
    };
    const common: ComponentCommon = {
      inputs: [[{ componentId: "kafka", streamId: "default" }, { fields: [] }]],
      streams: new Map(),
      parallelism_hint: tasks,
      json_conf: JSON.stringify({ "topology.bolts.window.length.count": length }),
    };
    const bolts = new Map([["sum", { bolt_object: { serialized_java: Buffer.alloc(0) }, common }]]);
    return { name, conf: {}, topology: { spouts: new Map([["kafka", spout]]), bolts, state_spouts: new Map() } };
  }

  async function save(tuples: number) {
    const state = new MemoryTransactionalState();
    const path = mapWindowPaths(describeTopology()).sum;
    await state.set(
      `${path}/user/saved-0`,
      JSON.stringify({ tuples, window: { "topology.bolts.window.length.count": 10 } }),
    );
    return { state, path };
  }

  it("stay for the same bolt, and while another group is read", async () => {
    const { state, path } = await save(3);
    for (const group of ["g", "new"])
      assert.deepEqual(await checkSavedWindows(state, describeTopology({ group }), false), []);
    assert.notEqual(mapWindowPaths(describeTopology({ group: "new" })).sum, path);
  });

  it("are dropped only with consent if the spout resumes and no bolt fits", async () => {
    const { state, path } = await save(3);
    for (const change of [{ name: "other" }, { tasks: 2 }, { field: "line" }]) {
      await assert.rejects(checkSavedWindows(state, describeTopology(change), false), { code: "SL-STATE-LOSS" });
      assert.deepEqual(await checkSavedWindows(state, describeTopology(change), true), [path]);
    }
  });

  it("continue with another length only with consent", async () => {
    const { state } = await save(3);
    const longer = describeTopology({ length: 20 });
    await assert.rejects(checkSavedWindows(state, longer, false), { code: "SL-STATE-LOSS" });
    assert.deepEqual(await checkSavedWindows(state, longer, true), []);
    assert.deepEqual(await checkSavedWindows(state, describeTopology({ length: 20, group: "new" }), false), []);
  });

  it("are dropped if they hold nothing, or if the spout reads them again", async () => {
    const { state, path } = await save(0);
    assert.deepEqual(await checkSavedWindows(state, describeTopology({ tasks: 2 }), false), [path]);
    const rereading = describeTopology({ strategy: "\u0000\u0008EARLIEST" });
    assert.deepEqual(mapWindowPaths(rereading), {});
    assert.deepEqual(await checkSavedWindows((await save(3)).state, rereading, false), [path]);
  });
});
