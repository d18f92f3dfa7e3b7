/** Tests how a Java topology is compared with the states and streams that earlier topologies have stored. */
import assert from "node:assert/strict";
import { describe, it } from "node:test";
import { confirmLosses, listKeptComponents, listMemoryLoss } from "../../../../provision/index.ts";
import type { StormLabError } from "../../../../src/platform/base/index.ts";
import type { ComponentCommon, StormTopology } from "../../../../src/platform/wire/thrift/index.ts";
import { type BoltRecord, describeBolts, pinBolts } from "../../../../src/storm/java/submit/states/bolt-states.ts";
import { type JavaLoss, toQuestion } from "../../../../src/storm/java/submit/states/java-loss.ts";
import { checkMemoryBolts } from "../../../../src/storm/java/submit/states/memory-bolts.ts";
import { checkSavedWindows, mapWindowPaths } from "../../../../src/storm/java/submit/states/saved-windows.ts";
import {
  checkStreams,
  findDroppedStreams,
  getOwnerPath,
  readStream,
  type StreamFacts,
} from "../../../../src/storm/java/submit/states/trident-streams.ts";
import { MemoryTransactionalState, requireConsent } from "../../../../src/storm/topology/index.ts";

const stateful = "org.apache.storm.topology.StatefulBoltExecutor";
const memoryState = "org.apache.storm.trident.testing.MemoryMapState$Factory";
const redis = { "topology.state.provider": "RedisProvider", "topology.eventlogger.executors": 0 };

const assertAsks = (losses: readonly JavaLoss[] | undefined, refusal: object) =>
  assert.rejects(requireConsent({ isGiven: false }, toQuestion(losses ?? [])), refusal);
const loss = { code: "SL-STATE-LOSS" };
const mismatch = { code: "SL-STATE-MISMATCH" };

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
  /** Returns a function that submits to one cluster. `firstTasks` has the first task id of each bolt that is pinned. */
  function createCluster() {
    const records = new Map<string, BoltRecord>();
    return (bolts: Record<string, [string, number]>, { name = "words", workers = 1 } = {}) => {
      const submitted = describeBolts(createTopology(bolts), { ...redis, "topology.workers": workers });
      const pinned = pinBolts({ name, submitted, records });
      assert.ok(pinned !== null);
      records.set(name, pinned.record);
      return { firstTasks: pinned.conf["storm-lab.state.first.tasks"], losses: pinned.losses };
    };
  }

  it("keeps its first task ids if a bolt or an acker is added", () => {
    const submit = createCluster();
    assert.deepEqual(submit({ count: [stateful, 2] }), { firstTasks: undefined, losses: [] });
    assert.deepEqual(submit({ clean: ["Other", 3], count: [stateful, 2] }), { firstTasks: { count: 2 }, losses: [] });
    assert.deepEqual(submit({ count: [stateful, 2] }, { workers: 2 }), { firstTasks: { count: 2 }, losses: [] });
    assert.deepEqual(submit({ count: [stateful, 2], parse: ["Other", 1] }), { firstTasks: undefined, losses: [] });
  });

  it("needs consent for another name or task count, and then begins with ids that hold nothing", async () => {
    const submit = createCluster();
    submit({ count: [stateful, 2] });
    const resized = submit({ count: [stateful, 3] });
    await assertAsks(resized.losses, { ...loss, hint: /setNumTasks\(2\)/ });
    assert.deepEqual(resized.firstTasks, { count: 4 });
    assert.deepEqual(submit({ count: [stateful, 3] }), { firstTasks: { count: 4 }, losses: [] });
    assert.deepEqual(submit({ count: [stateful, 2] }).firstTasks, { count: 7 });
    await assertAsks(submit({ sum: [stateful, 2] }).losses, loss);
  });

  it("needs consent for another grouping if it has several tasks", async () => {
    const regroup = (tasks: number) => {
      const describe = (fields: string[]) => describeBolts(createTopology({ count: [stateful, tasks] }, fields), redis);
      const records = new Map([["words", describe([]) as BoltRecord]]);
      return pinBolts({ name: "words", submitted: describe(["city"]), records });
    };
    await assertAsks(regroup(2)?.losses, loss);
    assert.deepEqual([regroup(1)?.record.bolts[0]?.groupings, regroup(1)?.losses], [["fields(city)"], []]);
  });

  it("does not get the state of another topology", async () => {
    const submit = createCluster();
    submit({ count: [stateful, 2] });
    const { firstTasks, losses } = submit({ count: [stateful, 1] }, { name: "other" });
    await assertAsks(losses, mismatch);
    assert.deepEqual(firstTasks, { count: 4 });
  });

  it("is part of one question that names all losses", async () => {
    const submit = createCluster();
    submit({ first: [stateful, 1], second: [stateful, 1] });
    await assertAsks(submit({ third: [stateful, 1] }).losses, { ...loss, message: /"first".*"second"/ });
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
      ...changes,
    });
  const resumes = { removals: [], losses: [] };

  it("resumes only its own position, unless the user accepts that of a killed topology", async () => {
    assert.deepEqual([check("words"), check(null)], [resumes, resumes]);
    await assertAsks(check("other").losses, mismatch);
    assert.throws(() => check("other", { running: ["other"] }), mismatch);
  });

  it("does not resume for a state in memory, and starts over in a trial run", async () => {
    const topology = createTopology({ "b-0": [memoryState, 1] });
    await assertAsks(check("words", { topology }).losses, loss);
    assert.deepEqual(check("words", { topology, startsOver: true }), { removals: ["spout1"], losses: [] });
    assert.deepEqual(check("words", { startsOver: true }), resumes);
  });

  it("is renamed only with consent if a state outlives it", async () => {
    const state = new MemoryTransactionalState();
    for (const [stream, owner] of Object.entries({ old: "words", foreign: "other" })) {
      await state.set(getOwnerPath(stream), owner);
      await state.set(`${stream}/coordinator/meta/7`, "120");
    }
    const dropped = await findDroppedStreams(state, "words", ["new"]);
    assert.deepEqual(dropped, ["old"]);
    const rename = (factories: string[]) => {
      const classes = ["org.apache.storm.trident.state.StateSpec", ...factories].join("\0");
      const streams = [{ name: "new", owner: null, hasPosition: false }];
      return check(null, { topology: createTopology({ "b-0": [classes, 1] }), streams, dropped });
    };
    const inRedis = "org.apache.storm.redis.trident.state.RedisMapState$Factory";
    for (const factories of [["Own"], [inRedis], [memoryState, inRedis]])
      await assertAsks(rename(factories).losses, mismatch);
    assert.deepEqual(rename([memoryState]), resumes);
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
  const first = { topology: withKafka("a"), conf: {}, used: [] };

  it("needs consent if its Kafka spout would resume", async () => {
    const again = { ...first, used: checkMemoryBolts(first).positions };
    await assertAsks(checkMemoryBolts(again).losses, loss);
    assert.deepEqual(checkMemoryBolts({ ...again, topology: withKafka("b") }), {
      positions: ["a/words", "b/words"],
      losses: [],
    });
    for (const change of [{ topology: withKafka("a", "\0\x08EARLIEST") }, { conf: redis }])
      assert.deepEqual(checkMemoryBolts({ ...again, ...change }), { positions: [], losses: [] });
  });

  it("needs consent before its worker stops, even after a drain, and no savepoint is suggested", async () => {
    const losses = listMemoryLoss("words", listKeptComponents(first.topology, {}), true);
    await assert.rejects(
      confirmLosses("classroom", losses, { isGiven: false }),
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

  const stay = { removals: [], losses: [] };

  it("stay for the same bolt, and while another group is read", async () => {
    const { state, path } = await save(3);
    for (const group of ["g", "new"])
      assert.deepEqual(await checkSavedWindows(state, describeTopology({ group })), stay);
    assert.notEqual(mapWindowPaths(describeTopology({ group: "new" })).sum, path);
  });

  it("are dropped only with consent if the spout resumes and no bolt fits", async () => {
    const { state, path } = await save(3);
    for (const change of [{ name: "other" }, { tasks: 2 }, { field: "line" }]) {
      const { removals, losses } = await checkSavedWindows(state, describeTopology(change));
      await assertAsks(losses, loss);
      assert.deepEqual(removals, [path]);
    }
  });

  it("continue with another length only with consent", async () => {
    const { state } = await save(3);
    const { removals, losses } = await checkSavedWindows(state, describeTopology({ length: 20 }));
    await assertAsks(losses, loss);
    assert.deepEqual(removals, []);
    assert.deepEqual(await checkSavedWindows(state, describeTopology({ length: 20, group: "new" })), stay);
  });

  it("are dropped if they hold nothing, or if the spout reads them again", async () => {
    const { state, path } = await save(0);
    const dropped = { removals: [path], losses: [] };
    assert.deepEqual(await checkSavedWindows(state, describeTopology({ tasks: 2 })), dropped);
    const rereading = describeTopology({ strategy: "\u0000\u0008EARLIEST" });
    assert.deepEqual(mapWindowPaths(rereading), {});
    assert.deepEqual(await checkSavedWindows((await save(3)).state, rereading), dropped);
  });
});
