/** A promise from a Trident operation is awaited or is an error. It never passes for a value. */
import assert from "node:assert/strict";
import { it } from "node:test";
import { FailedException } from "../../../src/storm/topology/index.ts";
import {
  FixedBatchSpout,
  MemoryMapStateFactory,
  type Stream,
  Sum,
  type TridentTopology,
  type TridentTuple,
} from "../../../src/trident/index.ts";
import { collectOutput } from "./harness.ts";

function numbers(topology: TridentTopology): Stream {
  return topology.newStream("n", new FixedBatchSpout(["n"], 10, ...Array.from({ length: 10 }, (_, at) => [at + 1])));
}

/** Returns the tuple's number. A larger number comes sooner. */
async function lookUp(tuple: TridentTuple): Promise<number> {
  for (let turn = tuple.getNumber(0); turn < 30; turn++) await Promise.resolve();
  return tuple.getNumber(0);
}

it("an asynchronous filter, map and flatMap give their results in the order of the tuples", async () => {
  const join = { init: () => "", reduce: (text: string, tuple: TridentTuple) => `${text} ${tuple.getNumber(0)}` };
  const output = await collectOutput((topology) =>
    numbers(topology)
      .filter(async (tuple) => (await lookUp(tuple)) > 7)
      .map(async (tuple) => [(await lookUp(tuple)) * 2])
      .flatMap(async (tuple) => [[await lookUp(tuple)], [0]])
      .aggregate(["n"], join, ["text"]),
  );
  assert.deepEqual(output, [[" 16 0 18 0 20 0"]]);
});

it("a batch is replayed if an asynchronous peek fails it", async () => {
  let calls = 0;
  const output = await collectOutput((topology) =>
    numbers(topology)
      .peek(async () => {
        if (++calls === 10) throw new FailedException("once");
      })
      .aggregate(["n"], new Sum(), ["sum"]),
  );
  assert.deepEqual({ output, calls }, { output: [[55]], calls: 20 });
});

it("a query's asynchronous execute emits into its batch", async () => {
  const output = await collectOutput((topology) => {
    const state = topology.newStaticState({ guarantee: "none", makeState: () => null });
    return numbers(topology)
      .stateQuery(
        state,
        ["n"],
        { batchRetrieve: (_, tuples) => tuples, execute: async (tuple, _, { emit }) => emit([await lookUp(tuple)]) },
        ["found"],
      )
      .aggregate(["found"], new Sum(), ["sum"]);
  });
  assert.deepEqual(output, [[55]]);
});

it("each method of an aggregator must be synchronous", async () => {
  const one = (): number => 1;
  const combiner = { zero: one, init: one, combine: one };
  const reducer = { init: one, reduce: one };
  for (const aggregator of [combiner, reducer, { init: one, aggregate: one, complete: one }])
    for (const method of Object.keys(aggregator)) {
      const wrong = { ...aggregator, [method]: () => Promise.reject(new Error("never awaited")) } as typeof reducer;
      const uses = [
        (stream: Stream) => stream.aggregate(["n"], wrong, ["x"]),
        (stream: Stream) =>
          stream.groupBy(["n"]).persistentAggregate(new MemoryMapStateFactory("x"), [], wrong, ["x"]).newValuesStream(),
      ];
      for (const use of "complete" in aggregator ? uses.slice(0, 1) : uses)
        await assert.rejects(
          collectOutput((topology) => use(numbers(topology))),
          { code: "SL-CODE-ASYNC" },
          method,
        );
    }
});
