/** Checks that Trident compares keys by value: in groups, in joins, and in states in memory and in databases. */
import assert from "node:assert/strict";
import { describe, it } from "node:test";
import type { Values } from "../../../src/storm/topology/index.ts";
import {
  Count,
  DatabaseMapStateFactory,
  FixedBatchSpout,
  MemoryMapStateFactory,
  type TridentTopology,
} from "../../../src/trident/index.ts";
import { equalKeys } from "../storm/topology/equal-keys.ts";
import { collectOutput } from "./harness.ts";

/** Pairs each key with its row index. A field cannot be undefined. */
const tuples = equalKeys.flatMap((row, index) => row.map((key) => [key ?? null, index]));
const sizes = equalKeys.map((row) => row.length);

function streamKeys(topology: TridentTopology, name: string, batchSize = tuples.length) {
  return topology.newStream(name, new FixedBatchSpout(["key", name], batchSize, ...tuples));
}

/**
 * Returns the highest count for each row of `equalKeys`. `getRow` maps a tuple to its row, and the tuple's last value
 * is the count.
 */
function getCounts(seen: readonly Values[], getRow: (values: Values) => unknown): number[] {
  const counts = equalKeys.map(() => 0);
  for (const values of seen) {
    const row = getRow(values) as number;
    counts[row] = Math.max(counts[row] ?? 0, values.at(-1) as number);
  }
  return counts;
}

const oneWorker = { "topology.workers": 1 };
/** Compares by identity, because a single worker passes keys without copying them. */
const findRow = ([key]: Values) => equalKeys.findIndex((row) => row.includes(key));

describe("keys that are equal by value", () => {
  it("are one group, in any task of any worker", async () => {
    for (const fields of [["key"], ["key", "same"]]) {
      const seen = await collectOutput((topology) =>
        streamKeys(topology, "row")
          .each(["row"], (_tuple, collector) => collector.emit(["a"]), ["same"])
          .groupBy(fields)
          .chainedAgg()
          .aggregate(["row"], { init: () => -1, reduce: (_row, tuple) => tuple.getNumber(0) }, ["last"])
          .aggregate(["row"], new Count(), ["count"])
          .chainEnd()
          .parallelismHint(3),
      );
      assert.equal(seen.length, equalKeys.length);
      assert.deepEqual(
        getCounts(seen, (values) => values.at(-2)),
        sizes,
      );
    }
  });

  it("are joined with each other, and with no other key", async () => {
    const seen = await collectOutput((topology) =>
      topology
        .join(
          [
            { stream: streamKeys(topology, "left"), keyFields: ["key"] },
            { stream: streamKeys(topology, "right"), keyFields: ["key"] },
          ],
          ["key", "left", "right"],
        )
        .parallelismHint(3),
    );
    const expected = sizes.flatMap((size, row) => Array.from({ length: size * size }, () => `${row},${row}`));
    assert.deepEqual(seen.map((values) => values.slice(1).join()).sort(), expected.sort());
  });

  const factories = {
    memory: () => new MemoryMapStateFactory<number>("counts"),
    "SQLite, opaque": () => new DatabaseMapStateFactory<number>("sqlite:/data/keys.db", "counts"),
    "SQLite, transactional": () =>
      new DatabaseMapStateFactory<number>("sqlite:/data/keys.db", "counts", "transactional"),
  };
  const aggregators = { combiner: new Count(), reducer: { init: () => 0, reduce: (count: number) => count + 1 } };
  for (const [place, createFactory] of Object.entries(factories)) {
    for (const [kind, aggregator] of Object.entries(aggregators)) {
      it(`are aggregated together by a ${kind} in ${place}`, async () => {
        const count = (topology: TridentTopology) =>
          streamKeys(topology, "row", 5)
            .groupBy(["key"])
            .persistentAggregate(createFactory(), ["key"], aggregator, ["count"])
            .parallelismHint(3)
            .newValuesStream();
        assert.deepEqual(getCounts(await collectOutput(count, oneWorker), findRow), sizes);
      });
    }
  }
});
