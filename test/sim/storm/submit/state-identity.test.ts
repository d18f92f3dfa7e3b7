/**
 * Checks that tasks record the identity of their state, and that later submits verify it. The databases are simulated,
 * and no worker runs.
 */
import assert from "node:assert/strict";
import { describe, it } from "node:test";
import { must } from "../../../../src/platform/base/index.ts";
import { SimulatedWorld } from "../../../../src/runtime/simulated/index.ts";
import { listSources, listSpoutsWithoutPosition, listStates } from "../../../../src/storm/stateful/identity/index.ts";
import { claimState, listOwnStates, MemoryStore } from "../../../../src/storm/stateful/index.ts";
import type { StateAccess, SubmitContext } from "../../../../src/storm/submit/context.ts";
import { resolveComponents } from "../../../../src/storm/submit/index.ts";
import { decideStart } from "../../../../src/storm/submit/states/decide.ts";
import { inspectStates } from "../../../../src/storm/submit/states/inspect.ts";
import {
  type Conf,
  type DataProbe,
  drpcFunctionKey,
  getGroupPositionsPath,
  kafkaGroupKey,
  MemoryTransactionalState,
  type SystemContext,
  stateKeys,
  type TopologyDescription,
} from "../../../../src/storm/topology/index.ts";
import { topologyToThrift } from "../../../../src/storm/user-code/index.ts";
import {
  Count,
  DatabaseMapStateFactory,
  Duration,
  FileBatchSpout,
  TridentTopology,
} from "../../../../src/trident/index.ts";
import savedCounts from "../../../kit/saved-counts/topology.ts";

const describeCount = (...args: string[]) => savedCounts(["/words.txt", ...args]).topology.description;
const rename = (description: TopologyDescription, from: string, to: string): TopologyDescription =>
  JSON.parse(JSON.stringify(description).replaceAll(`"${from}"`, `"${to}"`));
const bolt = describeCount("bolt");
const rows = describeCount("rows", "sqlite:/a.db");
const inGroup = (group: string) => ({
  ...bolt,
  components: bolt.components.map((each) =>
    each.id === "lines" ? { ...each, conf: { [stateKeys.kind]: "kafka", [kafkaGroupKey]: group } } : each,
  ),
});
const inSqlite = { "topology.state.provider": "sqlite" };
const inRedis = (address: string) => ({
  "topology.state.provider": "redis",
  "topology.state.provider.config": address,
});

const inMemory = { "topology.state.provider": "memory" };
const { runtime } = new SimulatedWorld({ seed: 1 }).start({ host: "laptop", name: "submit" });

class Cluster {
  sources: string[] = [];
  transactional = new MemoryTransactionalState();
  readonly databases = new Map<string, MemoryStore>();
  readonly reported: unknown[] = [];
  runs = 0;

  getDatabase(address: string): MemoryStore {
    const database = this.databases.get(address) ?? new MemoryStore();
    this.databases.set(address, database);
    return database;
  }

  /** Opens all tasks of a new topology, and lets its sources read something. `host`: null for a local run. */
  async run(description: TopologyDescription, topologyConf: Conf = {}, host: string | null = "node1"): Promise<void> {
    const components = resolveComponents(description, topologyConf);
    const transactional = host === null ? new MemoryTransactionalState() : this.transactional;
    const topology = {
      runtime,
      topologyName: "words",
      topologyId: `words-${++this.runs}-1`,
      components,
      host,
      transactional,
    };
    for (const { id, conf, parallelismHint } of components) {
      const tasks = Array.from({ length: parallelismHint }, (_, index) => index);
      const contexts = tasks.map((thisTaskIndex) => ({
        ...topology,
        conf,
        thisComponentId: id,
        thisTaskIndex,
        getComponentTasks: () => tasks,
        reportError: (error: unknown) => this.reported.push(error),
        savepoints: { isRestoring: () => false },
      }));
      for (const context of contexts as unknown as SystemContext[])
        for (const state of listOwnStates(context))
          await (
            await claimState(context, state, state.database === null ? null : this.getDatabase(state.database), 0)
          ).beforeChange();
    }
    for (const { path, group = "" } of listSources("words", components))
      await transactional.set(path ?? `${getGroupPositionsPath("words", group)}/t-0`, "1");
  }

  /** `outcome` is `begins`, `continues`, `starts over` or `asks`. */
  async decide(description: TopologyDescription, conf: Conf = {}, { isFresh = false, acceptsLoss = false } = {}) {
    const calls = {
      getNimbusConf: async () => "{}",
      getClusterInfo: async () => ({ supervisors: [{ host: "node1" }] }),
    };
    const probe: DataProbe = async (_host, { databases }) => {
      const values = databases.map(async ({ address, key }) => ({
        value: (await this.getDatabase(address).get([key]))[0] ?? null,
      }));
      return { databases: await Promise.all(values), hasFiles: [] };
    };
    const context = { client: { calls } } as unknown as SubmitContext;
    const access = { probe, savepoints: { runtime, transactional: this.transactional } } as unknown as StateAccess;
    const topology = { name: "words", description, conf };
    const inspection = await inspectStates(context, access, { topology, sources: this.sources, isApache: false });
    const progress = must(inspection.progress, "the progress");
    const { start, misfits, question } = decideStart(inspection, progress, { isFresh, acceptsLoss });
    const over = (question?.consequences.length ?? 0) > 0 ? "asks" : "starts over";
    return {
      inherited: inspection.inherited,
      outcome: { over, first: "begins", current: "continues", previous: "continues" }[start],
      kinds: misfits.map(({ kind }) => kind),
    };
  }

  /** Asserts that the command doesn't continue the state, and that a task doesn't either if that check is bypassed. */
  async assertMismatch(
    description: TopologyDescription,
    conf: Conf,
    message: RegExp,
    outcome = "starts over",
  ): Promise<void> {
    const decided = await this.decide(description, conf);
    assert.deepEqual([decided.outcome, decided.kinds[0]], [outcome, "mismatch"]);
    await assert.rejects(this.run(description, conf), { code: "SL-STATE-MISMATCH", message });
  }
}

async function startWith(...args: Parameters<Cluster["run"]>): Promise<Cluster> {
  const cluster = new Cluster();
  await cluster.run(...args);
  return cluster;
}

describe("the state of a stateful bolt", () => {
  it("is created without a prompt, and is resumed in later runs", async () => {
    assert.equal((await new Cluster().decide(bolt, inSqlite)).outcome, "continues");
    const cluster = await startWith(bolt, inSqlite);
    await cluster.run(bolt, inSqlite);
    assert.equal((await cluster.decide(bolt, inSqlite)).outcome, "continues");
  });

  it("keeps its location and format when a submit specifies neither", async () => {
    const moved = { ...inSqlite, "storm-lab.state.database": "redis://db/1", "storm-lab.state.changelog": true };
    for (const conf of [inSqlite, inRedis("redis://db/2"), moved])
      assert.deepEqual(await (await startWith(bolt, conf)).decide(bolt), {
        inherited: conf,
        outcome: "continues",
        kinds: [],
      });
  });

  it("needs its password again, which is recorded nowhere", async () => {
    const conf = inRedis("redis://:sesame@db/0");
    const cluster = await startWith(bolt, conf);
    assert.doesNotMatch((await cluster.transactional.get("__states/words/count")) ?? "sesame", /sesame/);
    await assert.rejects(cluster.decide(bolt), { code: "SL-STATE-MISMATCH", message: /a password/ });
    assert.equal((await cluster.decide(bolt, conf)).outcome, "continues");
  });

  it("is not continued with a different location, format, task count or source, and remains usable afterwards", async () => {
    const cluster = await startWith(bolt, inSqlite);
    await cluster.assertMismatch(bolt, inRedis("redis://db/0"), /now specifies redis/);
    await cluster.assertMismatch(bolt, inMemory, /in memory/);
    await cluster.assertMismatch(bolt, { ...inSqlite, "storm-lab.state.changelog": true }, /saved as rows/, "asks");
    await cluster.assertMismatch(describeCount("bolt", "", "3"), inSqlite, /tasks .* 2 to 3/, "asks");
    await cluster.assertMismatch(rename(bolt, "lines", "text"), inSqlite, /a new id/, "asks");
    assert.equal((await cluster.decide(bolt)).outcome, "continues");
  });

  it("is not continued with another grouping, and only a database that would be cleared needs consent", async () => {
    const regrouped = rename(bolt, "word", "line");
    for (const [conf, outcome] of [
      [inSqlite, "asks"],
      [{}, "starts over"],
    ] as const) {
      const cluster = await startWith(bolt, conf);
      await cluster.assertMismatch(regrouped, conf, /from fields\(word\)/, outcome);
      assert.equal((await cluster.decide(regrouped, conf, { isFresh: true })).outcome, "starts over");
    }
  });

  it("is reported as emptied if it is in memory and its worker restarts", async () => {
    for (const [description, conf, codes] of [
      [bolt, {}, []],
      [bolt, inMemory, ["SL-STATEFUL-EMPTIED"]],
      [describeCount("memory"), {}, ["SL-STATEFUL-EMPTIED"]],
      [bolt, inSqlite, []],
    ] as const) {
      const cluster = await startWith(description, conf);
      assert.deepEqual(cluster.reported, []);
      cluster.runs--;
      await cluster.run(description, conf);
      assert.deepEqual([...new Set(cluster.reported.map((error) => (error as { code: string }).code))], codes);
    }
  });

  it("is not continued if its KafkaSpout has another consumer group, or a new cluster", async () => {
    const cluster = await startWith(inGroup("first"), inSqlite);
    await cluster.assertMismatch(inGroup("second"), inSqlite, /group first/, "asks");
    assert.equal((await cluster.decide(inGroup("first"))).outcome, "continues");
    cluster.transactional = new MemoryTransactionalState();
    await cluster.assertMismatch(inGroup("first"), inSqlite, /no record of how far/);
  });

  it("starts over if it is added behind a KafkaSpout that has read records", async () => {
    const added = inGroup("first");
    const cluster = await startWith({ ...added, components: added.components.filter(({ id }) => id !== "count") });
    assert.equal((await cluster.decide(added, inSqlite)).outcome, "starts over");
    assert.equal((await cluster.decide(inGroup("second"), inSqlite)).outcome, "continues");
  });

  it("starts over if it is connected to a spout that has already read, but not to a new one", async () => {
    const spout = {
      ...must(
        bolt.components.find(({ id }) => id === "lines"),
        "the spout",
      ),
      id: "more",
    };
    const connect = (each: typeof spout) => ({
      ...each,
      inputs: [...each.inputs, { ...each.inputs[0]!, componentId: "more" }],
    });
    const connected = bolt.components.map((each) => (each.id === "split" ? connect(each) : each));
    const next = { ...bolt, components: [...connected, spout] };
    const unconnected = await startWith({ ...bolt, components: [...bolt.components, spout] });
    assert.equal((await unconnected.decide(next)).outcome, "starts over");
    assert.equal((await (await startWith(bolt)).decide(next)).outcome, "continues");
  });

  it("starts over if either the state or its source's position is missing", async () => {
    const down = await startWith(bolt, inSqlite);
    down.transactional = new MemoryTransactionalState();
    await down.assertMismatch(bolt, inSqlite, /no record of how far/);
    const emptied = await startWith(bolt, inSqlite);
    emptied.databases.clear();
    await emptied.assertMismatch(bolt, inSqlite, /no longer exists in/);
    for (const cluster of [down, emptied])
      assert.equal((await cluster.decide(bolt, inSqlite, { isFresh: true })).outcome, "starts over");
  });

  it("can be resumed from a copy of its database, and then no longer from the original", async () => {
    const cluster = await startWith(bolt, inRedis("redis://old/0"));
    await cluster.getDatabase("redis://new/0").write(await cluster.getDatabase("redis://old/0").scan(""));
    await cluster.run(bolt, inRedis("redis://new/0"));
    await cluster.assertMismatch(bolt, inRedis("redis://old/0"), /stored it in redis:\/\/new/, "asks");
  });

  it("is resumed after a task dies between writing its identity to the database and to ZooKeeper", async (t) => {
    for (const cluster of [new Cluster(), await startWith(bolt, inSqlite)]) {
      const database = cluster.getDatabase("sqlite:$STORM_LAB_HOME/state/words.db");
      const write = database.write.bind(database);
      t.mock.method(
        database,
        "write",
        async (changes: Map<string, string>) => {
          await write(changes);
          throw new Error("killed");
        },
        { times: 2 },
      );
      for (let run = 0; run < 2; run++) await assert.rejects(cluster.run(bolt, inSqlite), /killed/);
      await cluster.run(bolt, inSqlite);
      assert.equal((await cluster.decide(bolt)).outcome, "continues");
    }
  });

  it("starts over if it was lost from memory or its bolt is renamed, because its source resumes", async () => {
    const lost = await (await startWith(bolt, inMemory)).decide(bolt, inMemory);
    assert.deepEqual([lost.outcome, lost.kinds], ["starts over", ["lost"]]);
    const renamed = rename(bolt, "count", "sum");
    assert.equal((await (await startWith(bolt)).decide(renamed)).outcome, "starts over");
    assert.equal((await (await startWith(bolt, inSqlite)).decide(renamed, inSqlite)).outcome, "asks");
  });

  it("starts over only with consent if the program writes to a database, or continues without the state", async () => {
    const cluster = await startWith(bolt);
    cluster.sources = ['import { MysqlConnection } from "storm-lab";'];
    const renamed = rename(bolt, "count", "sum");
    assert.equal((await cluster.decide(bolt)).outcome, "continues");
    assert.equal((await cluster.decide(renamed)).outcome, "asks");
    assert.equal((await cluster.decide(renamed, {}, { isFresh: true })).outcome, "starts over");
    assert.equal((await cluster.decide(renamed, {}, { acceptsLoss: true })).outcome, "continues");
  });

  it("is not shared between a local run and a cluster", async () => {
    await assert.rejects(
      (await startWith(bolt, inSqlite)).run(bolt, inSqlite, null),
      /belongs to a topology on a cluster/,
    );
    const cluster = await startWith(bolt, inSqlite, null);
    await cluster.assertMismatch(bolt, inSqlite, /the state of a local run/);
  });

  it("has a position for a file spout, but none for a spout of the user's own", () => {
    const list = (components: TopologyDescription["components"]) =>
      listSpoutsWithoutPosition(listStates("words", components), components);
    assert.deepEqual(list(bolt.components), []);
    assert.deepEqual(list(bolt.components.map((each) => (each.id === "lines" ? { ...each, conf: {} } : each))), [
      "lines",
    ]);
    const calls = { [drpcFunctionKey]: "count" };
    assert.deepEqual(list(bolt.components.map((each) => (each.id === "lines" ? { ...each, conf: calls } : each))), []);
  });
});

it("a Trident stream without a database doesn't share its progress with another topology's", async () => {
  assert.equal((await new Cluster().decide(describeCount("memory"))).outcome, "begins");
  assert.equal((await new Cluster().decide(rows)).outcome, "continues");
});

describe("a Trident state in a database", () => {
  it("is resumed with a different task count, but not with a different stream or format", async () => {
    const cluster = await startWith(rows);
    assert.equal((await cluster.decide(describeCount("rows", "sqlite:/a.db", "3"))).outcome, "continues");
    await cluster.assertMismatch(rename(rows, "lines", "text"), {}, /no record of how far/, "asks");
    await cluster.assertMismatch(describeCount("changelog", "sqlite:/a.db"), {}, /saved as rows/, "asks");
  });

  it("needs consent for a count window with fewer tasks, or other event-time windows", async () => {
    const describeWindow = (tasks: number, seconds?: number) => {
      const topology = new TridentTopology();
      const stream = topology.newStream("lines", new FileBatchSpout("/words.txt"));
      const state = new DatabaseMapStateFactory<never>("sqlite:/a.db", "open");
      const windows =
        seconds === undefined
          ? stream.tumblingWindow(10, state, [], new Count(), ["n"])
          : stream
              .groupBy(["file"])
              .windowAggregate({ timeField: "line", length: Duration.seconds(seconds) }, state, [], new Count(), ["n"]);
      windows.parallelismHint(tasks);
      return topology.build().description;
    };
    const counted = await startWith(describeWindow(3));
    assert.equal((await counted.decide(describeWindow(2))).outcome, "asks");
    assert.equal((await counted.decide(describeWindow(4))).outcome, "continues");
    const timed = await startWith(describeWindow(3, 10));
    assert.equal((await timed.decide(describeWindow(2, 10))).outcome, "continues");
    await timed.assertMismatch(describeWindow(3, 5), {}, /10000.*5000/, "asks");
  });

  it("is refused by the command and by its tasks if it has an unknown format", async () => {
    const cluster = await startWith(rows);
    await cluster.getDatabase("sqlite:/a.db").write(new Map([["counts/identity", '{"format":99,"name":"counts"}']]));
    const refusal = { code: "SL-DATA-FORMAT", message: /"counts" .*format 99/ };
    await assert.rejects(cluster.decide(rows), refusal);
    await assert.rejects(cluster.run(rows), refusal);
  });

  it("refuses a local run if it belongs to a cluster", async () => {
    await assert.rejects((await startWith(rows)).run(rows, {}, null), /belongs to a topology on a cluster/);
  });

  it("starts empty without a prompt if the stream and the state have new names", async () => {
    assert.equal(
      (await (await startWith(rows)).decide(rename(rename(rows, "lines", "text"), "counts", "sums"))).outcome,
      "continues",
    );
  });

  it("is cleared by a fresh submit only as an explicit state loss", async () => {
    const cluster = await startWith(rows);
    const decide = async (description: TopologyDescription, acceptsLoss = false) =>
      (await cluster.decide(description, {}, { isFresh: true, acceptsLoss })).outcome;
    assert.equal(await decide(rows), "continues");
    assert.equal(await decide(rows, true), "asks");
    assert.equal(await decide(describeCount("changelog", "sqlite:/a.db")), "asks");
    assert.equal(await decide(describeCount("rows", "sqlite:/new.db")), "starts over");
  });

  it("does not send its password to nimbus", () => {
    const { bolts } = topologyToThrift(describeCount("rows", "redis://:sesame@db/0"), "topology.ts");
    const confs = [...bolts.values()].map(({ common }) => common.json_conf).join();
    assert.match(confs, /@db/);
    assert.doesNotMatch(confs, /sesame/);
  });
});
