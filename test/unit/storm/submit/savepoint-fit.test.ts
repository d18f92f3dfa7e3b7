import assert from "node:assert/strict";
import { describe, it } from "node:test";
import { FileSpout } from "../../../../src/connectors/index.ts";
import { formatEntries, type Section } from "../../../../src/storm/savepoint/index.ts";
import {
  fitSections,
  listUnsavedComponents,
  type RestoredTopology,
  requireOwnStreams,
} from "../../../../src/storm/submit/savepoint/fit.ts";
import { fitSavepoint } from "../../../../src/storm/submit/savepoint/fit-savepoint.ts";
import { stateKeys, TopologyBuilder } from "../../../../src/storm/topology/index.ts";
import {
  Count,
  DatabaseMapStateFactory,
  FileBatchSpout,
  FixedBatchSpout,
  type MapState,
  MemoryMapStateFactory,
  type StateFactory,
  TridentTopology,
} from "../../../../src/trident/index.ts";
import savedCounts from "../../../kit/saved-counts/topology.ts";

type Factory = StateFactory<MapState<number>>;

const inMemory = (name: string): Factory => new MemoryMapStateFactory(name);
const inDatabase = (name: string): Factory => new DatabaseMapStateFactory("sqlite:/words.db", name);

/** The stream is counted into each of the states. */
function countInto(streamName: string, ...factories: Factory[]): RestoredTopology {
  const topology = new TridentTopology();
  const stream = topology.newStream<"line" | "file">(streamName, new FileBatchSpout("/words.txt"));
  for (const factory of factories) stream.groupBy(["line"]).persistentAggregate(factory, [], new Count(), ["count"]);
  return { name: "words", description: topology.build().description, conf: {} };
}

const sizes = { taskIndex: 0, tasks: 1, entries: 1, bytes: 1 };
const sections: readonly Section[] = [
  { kind: "positions", component: "$mastercoord-bg0", name: "lines", ...sizes },
  { kind: "trident", component: "b-1-count", name: "counts", txid: 1, ...sizes },
];
const listIds = (topology: RestoredTopology) => fitSections(sections, topology).map(({ component }) => component);
const refusal = (why: RegExp) => ({ code: "SL-SAVEPOINT-RESTORE", why });

describe("the sections of a savepoint", () => {
  it("fit the same Trident topology with another kind of state", () => {
    assert.deepEqual(fitSections(sections, countInto("lines", inDatabase("counts"))), sections);
  });

  it("follow a state's name to a component that Trident has renumbered", () => {
    const topology = countInto("lines", inMemory("added"), inMemory("counts"));
    assert.deepEqual(listIds(topology), ["$mastercoord-bg0", "b-2-count"]);
    assert.deepEqual(listUnsavedComponents(fitSections(sections, topology), topology), ["b-1-count"]);
  });

  it("do not fit a renamed stream, which would count its files again", () => {
    assert.throws(() => listIds(countInto("other", inMemory("counts"))), refusal(/stream "lines".* no stream/));
  });

  it("do not fit a stream that no longer reads the saved files", () => {
    const files: Section = { kind: "files", component: "$mastercoord-bg0", name: "lines", ...sizes };
    const other = new TridentTopology();
    other.newStream("lines", new FixedBatchSpout(["line"], 1, ["a"])).peek(() => {});
    const topology = countInto("lines", inMemory("counts"));
    assert.deepEqual(fitSections([files], topology), [files]);
    assert.throws(
      () => fitSections([files], { ...topology, description: other.build().description }),
      refusal(/"lines"/),
    );
  });

  it("do not fit a renamed state", () => {
    for (const factory of [inMemory("other"), inDatabase("other")])
      assert.throws(() => listIds(countInto("lines", factory)), refusal(/state "counts".* no state/));
  });

  it("are not joined when two components have a state of the same name", () => {
    const second: Section = { kind: "trident", component: "b-2-count", name: "counts", txid: 1, ...sizes };
    const topology = countInto("lines", inMemory("counts"));
    assert.throws(() => fitSections([...sections, second], topology), refusal(/"b-2-count"/));
  });

  it("are left for the task to check if the state factory is user-defined", () => {
    const own: Factory = {
      guarantee: "opaque",
      makeState: (conf, context) => inMemory("counts").makeState(conf, context),
    };
    assert.deepEqual(listIds(countInto("lines", own)), ["$mastercoord-bg0", "b-1-count"]);
  });

  it("do not fit a component of the same id that stores a different kind of data", () => {
    const builder = new TopologyBuilder();
    builder.setSpout("lines", new FileSpout("/words.txt"));
    const topology = { name: "words", description: builder.createTopology().description, conf: {} };
    const section = { component: "lines", ...sizes };
    assert.equal(fitSections([{ kind: "files", ...section }], topology).length, 1);
    assert.throws(() => fitSections([{ kind: "kafka", ...section }], topology), refusal(/"lines"/));
  });
});

describe("a restore while other topologies exist", () => {
  const restored = countInto("lines", inDatabase("counts"));
  const toOther = (topology: RestoredTopology, conf = {}) => ({ ...topology, name: "other", conf });

  it("is refused if it would overwrite the position of their stream", () => {
    for (const factory of [inDatabase("theirs"), inMemory("theirs")]) {
      const others = [toOther(countInto("lines", factory))];
      assert.throws(() => requireOwnStreams(restored, others), {
        code: "SL-STATE-MISMATCH",
        message: /"other" .*stream .*"lines"/,
      });
    }
  });

  it("proceeds if the stream has another name, or a generation of its own", () => {
    const volatile = countInto("lines", inMemory("counts"));
    requireOwnStreams(restored, [toOther(countInto("theirs", inDatabase("theirs")))]);
    requireOwnStreams(restored, [toOther(volatile, { [stateKeys.generation]: 5 })]);
    requireOwnStreams(volatile, [toOther(restored)]);
  });
});

describe("the state of a bolt with a different number of tasks", () => {
  const { description } = savedCounts(["/words.txt", "bolt", "memory", "3"]).topology;

  /** Each of the earlier tasks has saved one key. */
  function fit(keys: readonly string[], components = description.components) {
    const saved = keys.map(
      (_, taskIndex): Section => ({ ...sizes, kind: "bolt", component: "count", taskIndex, tasks: keys.length }),
    );
    async function* readSection(index: number) {
      yield formatEntries([[JSON.stringify(keys[index]), "1"]]);
    }
    return fitSavepoint({ sections: saved, readSection }, { name: "words", description: { components }, conf: {} });
  }

  // In Java, the hash of the list ["a"] is 128, and that of ["b"] is 129.
  it("can be restored if each saved key is in the task that the fields grouping picks for it", async () => {
    assert.deepEqual(
      (await fit(["a", "b"])).map(({ groupingFields }) => groupingFields),
      [1, 1],
    );
  });

  it("cannot be restored if a key was saved by another task, unless the task count is unchanged", async () => {
    await assert.rejects(fit(["a", "a"]), refusal(/its key "a" is not the value/));
    assert.equal((await fit(["a", "a", "a"])).length, 3);
  });

  it("cannot be restored with another grouping, unless one task has saved it", () => {
    const topology = { name: "words", description, conf: {} };
    const restore = (tasks: number, grouping: string) =>
      fitSections([{ ...sizes, kind: "bolt", component: "count", tasks, groupings: [grouping] }], topology).length;
    for (const tasks of [2, 3]) assert.throws(() => restore(tasks, "fields(line)"), refusal(/"count"/));
    assert.deepEqual([restore(3, "fields(word)"), restore(1, "shuffle()")], [1, 1]);
  });

  it("cannot be restored without a fields grouping", async () => {
    const inputs = [{ componentId: "split", streamId: "default", grouping: { type: "shuffle" } }] as const;
    const shuffled = description.components.map((each) => (each.id === "count" ? { ...each, inputs } : each));
    await assert.rejects(fit(["a", "b"], shuffled), refusal(/had 2 tasks and now has 3/));
  });
});
