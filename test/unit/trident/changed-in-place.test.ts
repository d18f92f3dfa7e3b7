/** Checks that each tuple counts once, also if user code changes a value in place. */
import assert from "node:assert/strict";
import { describe, it } from "node:test";
import { FailedException } from "../../../src/index.ts";
import { copyValue } from "../../../src/trident/copy-value.ts";
import {
  type CombinerAggregator,
  DatabaseMapStateFactory,
  FixedBatchSpout,
  MapGet,
  MemoryMapStateFactory,
  type ReducerAggregator,
  type TridentTopology,
  type TridentTuple,
} from "../../../src/trident/index.ts";
import type { MapState, StateFactory } from "../../../src/trident/state/state.ts";
import { collectOutput } from "./harness.ts";

interface Total {
  count: number;
}

function add(first: Total, second: Total): Total {
  first.count += second.count;
  return first;
}

const factories: Record<string, <T>() => StateFactory<MapState<T>>> = {
  memory: () => new MemoryMapStateFactory("totals"),
  "an opaque database": () => new DatabaseMapStateFactory("sqlite:/data/totals.db", "totals"),
  "a transactional database": () => new DatabaseMapStateFactory("sqlite:/data/totals.db", "totals", "transactional"),
};

/** Three batches. Each has the word `a` twice, and `b` once. */
function streamWords(topology: TridentTopology) {
  const rows = ["a", "a", "b", "a", "a", "b", "a", "a", "b"].map((word) => [word, { count: 1 }]);
  return topology.newStream("words", new FixedBatchSpout(["word", "one"], 3, ...rows));
}

type TotalAggregator = CombinerAggregator<Total> | ReducerAggregator<Total>;

/** Returns the last count of each word. `onValue` gets each new value. */
async function countWords(
  factory: StateFactory<MapState<Total>>,
  aggregator: TotalAggregator,
  onValue: (total: Total) => void,
): Promise<Record<string, number>> {
  const counts: Record<string, number> = {};
  const count = (topology: TridentTopology) =>
    streamWords(topology)
      .groupBy(["word"])
      .persistentAggregate(factory, ["one"], aggregator, ["total"])
      .newValuesStream()
      .peek((tuple) => {
        const total = tuple.getValue(1) as Total;
        counts[tuple.getString(0)] = total.count;
        onValue(total);
      });
  await collectOutput(count, { "topology.workers": 1 });
  return counts;
}

/** Returns a function that fails the second batch twice, each time after its commit. */
function failTwice(): () => void {
  let calls = 0;
  return () => {
    calls++;
    if (calls === 3 || calls === 4) throw new FailedException("again");
  };
}

const getOne = (tuple: TridentTuple) => tuple.getValue(0) as Total;

for (const [place, createFactory] of Object.entries(factories)) {
  describe(`a state in ${place}`, () => {
    const zero = { count: 0 };
    const aggregators: Record<string, TotalAggregator> = {
      "a reducer": { init: () => ({ count: 0 }), reduce: (total, tuple) => add(total, getOne(tuple)) },
      "a reducer whose init is a constant": { init: () => zero, reduce: (total, tuple) => add(total, getOne(tuple)) },
      "a combiner": { init: getOne, combine: add, zero: () => ({ count: 0 }) },
      "a combiner whose zero is null": { init: getOne, combine: add, zero: () => null as never },
      "a combiner whose zero is a constant": { init: getOne, combine: add, zero: () => zero },
    };
    for (const [kind, aggregator] of Object.entries(aggregators)) {
      it(`counts a replayed batch once if ${kind} mutates its value`, async () => {
        assert.deepEqual(await countWords(createFactory(), aggregator, failTwice()), { a: 6, b: 3 });
      });
    }

    it("is unaffected when a later operation mutates a new value", async () => {
      const fail = failTwice();
      const spoil = (total: Total) => {
        total.count = -100;
        fail();
      };
      const reducer = { init: () => ({ count: 0 }), reduce: ({ count }: Total) => ({ count: count + 1 }) };
      assert.deepEqual(await countWords(createFactory(), reducer, spoil), { a: 6, b: 3 });
    });

    it("is unaffected when a query result is mutated", async () => {
      const reducer = { init: () => ({ count: 0 }), reduce: ({ count }: Total) => ({ count: count + 1 }) };
      const answers: number[] = [];
      await collectOutput((topology) => {
        const totals = streamWords(topology)
          .groupBy(["word"])
          .persistentAggregate(createFactory(), ["one"], reducer, ["total"]);
        return totals
          .newValuesStream()
          .stateQuery(totals, ["word"], new MapGet(), ["found"])
          .peek((tuple) => {
            const found = tuple.getValueByField("found") as Total;
            if (tuple.getString(0) === "a") answers.push(found.count);
            found.count = -100;
          });
      });
      assert.deepEqual(answers, [2, 4, 6]);
    });
  });
}

describe("a state in a database", () => {
  it("preserves non-JSON values for a new worker, and restores them when a batch is undone", async () => {
    const texts = new Map<string, string | undefined>();
    const database = {
      get: async (keys: readonly string[]) => keys.map((key) => texts.get(key)),
      scan: async (prefix: string) => new Map([...texts].filter(([key]) => key.startsWith(prefix))),
      write: async (changes: Map<string, string | undefined>) => {
        for (const [key, text] of changes) texts.set(key, text);
      },
    };
    const context = {
      runtime: { clock: { monotonicMs: () => 0 }, databases: { open: async () => database } },
      conf: {},
      addFailureCleanup: () => {},
      getComponentTasks: () => [1],
      thisTaskIndex: 0,
    };
    const factory = new DatabaseMapStateFactory<Set<bigint>>("redis://localhost:6379/0", "users");
    for (const [txid, user] of [
      [1, 1n],
      [2, 2n],
      [2, 3n],
    ] as const) {
      const state = await factory.makeState({}, context as never);
      await state.beginCommit(txid);
      await state.multiUpdate([["home"]], [user], (users = new Set(), added) => users.add(added));
      await state.commit(txid);
    }
    const state = await factory.makeState({}, context as never);
    assert.deepEqual(await state.multiGet([["home"]]), [new Set([1n, 3n])]);
  });
});

describe("a copy of a value", () => {
  class Mean {
    readonly parts = [{ sum: 1 }];
    self: unknown = this;
  }

  it("shares no mutable data, and preserves classes and cycles", () => {
    const create = () => ({
      mean: new Mean(),
      byKey: new Map([["a", [1]]]),
      seen: new Set([1]),
      at: new Date(0),
      bytes: Buffer.of(1),
    });
    const value = create();
    const copy = copyValue(value);
    assert.deepEqual(copy, value);
    assert.equal(copy.mean.self, copy.mean);
    for (const part of copy.mean.parts) part.sum++;
    copy.byKey.get("a")?.push(2);
    copy.seen.add(2);
    copy.at.setTime(1);
    copy.bytes.fill(2);
    assert.deepEqual(value, create());
  });

  it("shares the objects that cannot be copied safely", () => {
    class Hidden {
      #count = 1;
      getCount(): number {
        return this.#count;
      }
    }
    for (const part of [new Hidden(), new URL("http://localhost"), new WeakMap(), { run: () => 1 }])
      assert.equal(copyValue([part])[0], part);
  });
});
