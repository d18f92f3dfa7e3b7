/**
 * Checks, for each kind of state, that a batch gives the same results whether its keys are sent in chunks (many keys in
 * one tuple) or one per tuple.
 */
import assert from "node:assert/strict";
import { describe, it } from "node:test";
import { encodeKey, type Values } from "../../../src/storm/topology/index.ts";
import {
  ChangelogMapStateFactory,
  type CombinerAggregator,
  Count,
  DatabaseMapStateFactory,
  FixedBatchSpout,
  MapGet,
  type MapState,
  MemoryMapStateFactory,
  type ReducerAggregator,
  type StateFactory,
  TridentTopology,
} from "../../../src/trident/index.ts";
import { chunkLimits } from "../../../src/trident/steps/chunk-writer.ts";
import { VirtualCluster, withCode } from "../../kit/virtual-cluster.ts";
import { equalKeys } from "../storm/topology/equal-keys.ts";
import { collectOutput, quick } from "./harness.ts";

const database = "sqlite:/data/counts.db";
const factories: Readonly<Record<string, () => StateFactory<MapState<unknown>>>> = {
  memory: () => new MemoryMapStateFactory("counts"),
  rows: () => new DatabaseMapStateFactory(database, "counts"),
  "a changelog": () => new ChangelogMapStateFactory(database, "counts"),
};
const awkward = equalKeys.flat().filter((key) => key !== undefined);
const words = Array.from({ length: chunkLimits.keysMin + 100 }, (_, index) => `word${index}`);
const batch: readonly Values[] = [...words, ...awkward].map((key) => [key, "tea"]);
const createSpout = () => new FixedBatchSpout(["key", "kind"], batch.length, ...batch, ...batch);

/** A non-neutral zero makes any extra call of `zero` or `combine` visible in the result. */
const skewed: CombinerAggregator<number> = {
  init: () => 1,
  combine: (first, second) => 2 * first + second,
  zero: () => 1,
};
const listing: CombinerAggregator<number[]> = {
  init: () => [1],
  combine: (first, second) => [...first, ...second],
  zero: () => [],
};

async function withoutChunks<T>(work: () => Promise<T>): Promise<T> {
  const { keysMin } = chunkLimits;
  chunkLimits.keysMin = Number.POSITIVE_INFINITY;
  return work().finally(() => Object.assign(chunkLimits, { keysMin }));
}

async function count(factory: StateFactory<MapState<unknown>>, aggregator: CombinerAggregator<unknown> = new Count()) {
  const topology = new TridentTopology();
  const grouped = topology.newStream("keys", createSpout()).groupBy(["key"]);
  grouped.persistentAggregate(factory, [], aggregator, ["count"]).parallelismHint(3);
  return new VirtualCluster().complete(topology.build(), quick);
}

function countExecuted({ components }: Awaited<ReturnType<typeof count>>): number {
  return Object.values(components).reduce((sum, { executed }) => sum + executed, 0);
}

describe("a batch with many keys", () => {
  for (const [name, createFactory] of Object.entries(factories)) {
    it(`gives the same new values in chunks as in single tuples, in ${name}`, async () => {
      for (const [fields, aggregator] of [
        [["key"], skewed],
        [["kind", "key"], listing],
        [["kind", "key"], new Count()],
      ] as const) {
        const collect = async () => {
          const values = await collectOutput((topology) =>
            topology
              .newStream("keys", createSpout())
              .groupBy(fields)
              .persistentAggregate(createFactory(), [], aggregator as CombinerAggregator<unknown>, ["count"])
              .parallelismHint(3)
              .newValuesStream(),
          );
          return values.map(encodeKey).sort();
        };
        const chunked = await collect();
        assert.equal(chunked.length, 2 * (words.length + equalKeys.length));
        assert.deepEqual(chunked, await withoutChunks(collect));
      }
    });
  }

  it("gives the same results when nobody reads the new values, in far fewer tuples", async () => {
    const expected = await withoutChunks(() => count(new MemoryMapStateFactory("counts"), skewed));
    for (const name of ["memory", "a changelog"]) {
      const report = await count((factories[name] as () => StateFactory<MapState<unknown>>)(), skewed);
      assert.deepEqual(report.results, expected.results);
      assert.ok(countExecuted(report) < countExecuted(expected) / 10, `${countExecuted(report)} tuples`);
    }
  });
});

describe("a reducer with a large batch", () => {
  const history: ReducerAggregator<string> = {
    init: () => "",
    reduce: (text, tuple) => `${text}${encodeKey(tuple.getValues())}`,
  };
  // Each word comes six times, with runs of equal amounts.
  const plain = [1, 1, 2, "2", null, null].flatMap((amount) => words.map((word) => [word, "tea", amount]));
  const withObjects = [...plain, ...awkward.map((key) => [key, "tea", 3]), ["word1", "tea", [4]], ...plain];

  function build(topology: TridentTopology, rows: readonly Values[], key: string[], input: string[]) {
    return topology
      .newStream("rows", new FixedBatchSpout(["word", "kind", "amount"], rows.length, ...rows))
      .groupBy(key)
      .persistentAggregate(new MemoryMapStateFactory<string>("texts"), input, history, ["text"])
      .parallelismHint(3);
  }

  it("gets each key's tuples in their order, as it does without chunks", async () => {
    for (const [rows, key, input] of [
      [plain, ["word"], []],
      [plain, [], []],
      [plain, ["kind", "word"], ["amount", "word"]],
      [withObjects, ["word"], ["word", "amount"]],
    ] as const) {
      const collect = async () => {
        const values = await collectOutput((topology) => build(topology, rows, [...key], [...input]).newValuesStream());
        return values.map(encodeKey).sort();
      };
      const chunked = await collect();
      assert.ok(chunked.length >= (key.length === 0 ? 1 : words.length));
      assert.deepEqual(chunked, await withoutChunks(collect));
    }
  });

  it("gets far fewer tuples", async () => {
    const topology = new TridentTopology();
    build(topology, plain, ["word"], ["amount"]);
    const executed = countExecuted(await new VirtualCluster().complete(topology.build(), quick));
    assert.ok(executed < plain.length / 4, `${executed} tuples`);
  });
});

describe("newStaticState", () => {
  it("rejects a changelog, even behind a user-defined factory", async () => {
    const factory = new ChangelogMapStateFactory(database, "counts");
    const wrapped: StateFactory<MapState<unknown>> = {
      guarantee: factory.guarantee,
      makeState: factory.makeState.bind(factory),
    };
    const queried = collectOutput((topology) =>
      topology
        .newStream("keys", createSpout())
        .stateQuery(topology.newStaticState(wrapped), ["key"], new MapGet(), ["count"]),
    );
    await assert.rejects(queried, withCode("SL-TRIDENT-STATIC"));
  });
});
