/** Tests the operations on a Trident stream (Storm, "Trident API overview"). */
import assert from "node:assert/strict";
import { describe, it } from "node:test";
import type { TridentTuple } from "../../../src/trident/index.ts";
import {
  Count,
  FilterNull,
  MapGet,
  MemoryMapStateFactory,
  Sum,
  type TridentFunction,
  TridentTopology,
} from "../../../src/trident/index.ts";
import { VirtualCluster, withCode } from "../../kit/virtual-cluster.ts";
import { collectOutput, createBatchSpout, quick } from "./harness.ts";

const numbers = () =>
  createBatchSpout(
    ["a", "b", "c"],
    [
      [1, 2, 3],
      [4, 1, 6],
    ],
    [[3, 0, 8]],
  );

/** The example of Storm's documentation: it emits as many tuples as the field "b" says. */
class Times implements TridentFunction {
  execute(tuple: TridentTuple, { emit }: Parameters<TridentFunction["execute"]>[1]): void {
    for (let i = 0; i < tuple.getNumber(0); i++) emit([i]);
  }
}

describe("operations within a partition", () => {
  it("yield the expected tuples for each, filter, project, map and flatMap", async () => {
    const added = await collectOutput((topology) => topology.newStream("n", numbers()).each(["b"], new Times(), ["d"]));
    assert.deepEqual(added, [
      [1, 2, 3, 0],
      [1, 2, 3, 1],
      [4, 1, 6, 0],
    ]);
    const kept = await collectOutput((topology) =>
      topology
        .newStream<"a" | "b" | "c">("n", numbers())
        .each(["b", "a"], (t) => t.getNumber(0) < t.getNumber(1))
        .project(["c", "a"]),
    );
    assert.deepEqual(kept, [
      [6, 4],
      [8, 3],
    ]);
    const mapped = await collectOutput((topology) =>
      topology
        .newStream("n", numbers())
        .map((tuple) => [tuple.getNumber(0) * 10], ["tens"])
        .flatMap(({ values }) => [values, values]),
    );
    assert.deepEqual(mapped.flat(), [10, 10, 30, 30, 40, 40]);
  });

  it("ignore a value that a function returns by accident", async () => {
    const seen = await collectOutput((topology) => {
      const emitOdd: TridentFunction["execute"] = (tuple, collector) =>
        (tuple.getNumber(0) % 2 === 1 && collector.emit(["odd"])) as undefined;
      return topology.newStream<"a">("n", createBatchSpout(["a"], [[1], [2], [3]])).each(["a"], emitOdd, ["b"]);
    });
    assert.deepEqual(seen, [
      [1, "odd"],
      [3, "odd"],
    ]);
  });

  it("wait for async functions before they finish the batch", async () => {
    const order: number[] = [];
    const seen = await collectOutput((topology) =>
      topology
        .newStream<"a">("n", createBatchSpout(["a"], [[1], [2], [3]]))
        .each(
          ["a"],
          async (tuple, collector) => {
            order.push(tuple.getNumber(0));
            await Promise.resolve();
            order.push(-tuple.getNumber(0));
            collector.emit([tuple.getNumber(0) * 2]);
          },
          ["b"],
        )
        .aggregate(["b"], new Sum(), ["sum"]),
    );
    assert.deepEqual(seen, [[12]]);
    assert.deepEqual(order, [1, 2, 3, -1, -2, -3]);
  });
});

describe("aggregations", () => {
  it("yield a result for each batch, also an empty one, and for each group", async () => {
    const words = () =>
      createBatchSpout(
        ["word", "n"],
        [
          ["a", 1],
          ["b", 2],
          ["a", 3],
        ],
        [
          ["c", 4],
          ["a", 5],
          ["c", 6],
        ],
      );
    const sums = await collectOutput((topology) =>
      topology
        .newStream<"word" | "n">("w", words())
        .shuffle()
        .each(["word"], (t) => t.getString(0) === "a")
        .parallelismHint(3)
        .aggregate(["n"], new Sum(), ["sum"]),
    );
    assert.deepEqual(sums, [[4], [5]]);
    const none = await collectOutput((topology) =>
      topology
        .newStream<"word" | "n">("w", words())
        .each(["n"], () => false)
        .aggregate(["n"], new Count(), ["count"])
        .parallelismHint(3),
    );
    assert.deepEqual(none, [[0], [0]]);
    const grouped = await collectOutput((topology) =>
      topology
        .newStream<"word" | "n">("w", words())
        .shuffle()
        .each(["word"], new FilterNull())
        .parallelismHint(2)
        .groupBy(["word"])
        .chainedAgg()
        .aggregate(["n"], new Sum(), ["sum"])
        .aggregate(["n"], new Count(), ["count"])
        .chainEnd()
        .parallelismHint(3),
    );
    assert.deepEqual(grouped, [
      ["a", 4, 2],
      ["a", 5, 1],
      ["b", 2, 1],
      ["c", 10, 2],
    ]);
  });

  it("find the smallest and the largest of a partition", async () => {
    const rows = () =>
      createBatchSpout(
        ["key", "n"],
        [
          ["a", 3],
          ["b", 1],
          ["c", 2],
        ],
        [["d", 9]],
      );
    const least = await collectOutput((topology) => topology.newStream<"key" | "n">("r", rows()).minBy("n"));
    assert.deepEqual(least, [
      ["b", 1],
      ["d", 9],
    ]);
    const most = await collectOutput((topology) => topology.newStream<"key" | "n">("r", rows()).maxBy("n"));
    assert.deepEqual(most, [
      ["a", 3],
      ["d", 9],
    ]);
  });

  it("yield one result per batch across all partitions when they use a reducer", async () => {
    const longest = {
      init: () => "",
      reduce: (best: string, tuple: TridentTuple) =>
        tuple.getString(0).length > best.length ? tuple.getString(0) : best,
    };
    const seen = await collectOutput((topology) =>
      topology
        .newStream<"word">("w", createBatchSpout(["word"], [["a"], ["ccc"], ["bb"]], [["dddd"]]))
        .shuffle()
        .aggregate(["word"], longest, ["longest"])
        .parallelismHint(2),
    );
    assert.deepEqual(seen, [["ccc"], ["dddd"]]);
  });

  it("pass a persistent reducer each key's tuples in order, with any number of fields", async () => {
    const lister = { init: () => "", reduce: (text: string, { values }: TridentTuple) => `${text}(${values})` };
    const createRows = (...numbers: number[]) => numbers.map((number) => [number % 2 === 1 ? "odd" : "even", number]);
    const cases: Array<[input: Array<"key" | "n">, lists: string[]]> = [
      [[], ["()", "()()", "()()()"]],
      [["n"], ["(2)", "(1)(3)", "(1)(3)(5)"]],
      [
        ["n", "key"],
        ["(2,even)", "(1,odd)(3,odd)", "(1,odd)(3,odd)(5,odd)"],
      ],
    ];
    for (const [input, lists] of cases) {
      const seen = await collectOutput((topology) =>
        topology
          .newStream<"key" | "n">("n", createBatchSpout(["key", "n"], createRows(1, 2, 3), createRows(5)))
          .groupBy(["key"])
          .persistentAggregate(new MemoryMapStateFactory<string>("lists"), input, lister, ["list"])
          .newValuesStream(),
      );
      assert.deepEqual(
        seen.map(([, list]) => list),
        lists,
      );
    }
  });
});

describe("several streams", () => {
  const left = () =>
    createBatchSpout(
      ["key", "x"],
      [
        ["a", 1],
        ["b", 2],
        ["b", 3],
      ],
    );
  const right = () =>
    createBatchSpout(
      ["y", "id"],
      [
        ["one", "b"],
        ["two", "c"],
      ],
    );

  it("are merged into one that has the tuples of all", async () => {
    const seen = await collectOutput((topology) =>
      topology.merge(topology.newStream("l", left()), topology.newStream("r", right())),
    );
    assert.deepEqual(seen, [
      ["a", 1],
      ["b", 2],
      ["b", 3],
      ["one", "b"],
      ["two", "c"],
    ]);
  });

  it("begin a batch if one of their spouts is ready", async () => {
    const cluster = new VirtualCluster();
    const topology = new TridentTopology();
    const idle = Object.assign(createBatchSpout(["key", "x"]), {
      getCoordinator: () => ({ isReady: () => false, initializeTransaction: () => null }),
    });
    let seen = 0;
    topology.merge(topology.newStream("l", left()), topology.newStream("idle", idle)).peek(() => seen++);
    await cluster.submit(topology.build(), quick);
    await cluster.runUntil(() => seen === 3, "the tuples of the ready spout come");
  });

  it("are joined within a batch, with nulls on an outer side", async () => {
    const runJoin = (type: "inner" | "outer") =>
      collectOutput((topology) =>
        topology
          .join(
            [
              { stream: topology.newStream<"key" | "x">("l", left()), keyFields: ["key"] },
              { stream: topology.newStream<"y" | "id">("r", right()), keyFields: ["id"], type },
            ],
            ["key", "x", "y"],
          )
          .parallelismHint(3),
      );
    assert.deepEqual(await runJoin("inner"), [
      ["b", 2, "one"],
      ["b", 3, "one"],
    ]);
    assert.deepEqual(await runJoin("outer"), [
      ["a", 1, null],
      ["b", 2, "one"],
      ["b", 3, "one"],
    ]);
  });
});

describe("a mistake in a Trident topology", () => {
  const deferRun = (make: Parameters<typeof collectOutput>[0]) => () => collectOutput(make);
  it("is rejected: an unknown or duplicate field, an invalid stream name, or a mismatched merge", async () => {
    await assert.rejects(
      deferRun((t) => t.newStream<string>("n", numbers()).project(["aa"])),
      withCode("SL-FIELD-UNKNOWN"),
    );
    await assert.rejects(
      deferRun((t) => t.newStream<string>("n", numbers()).each(["a"], new Times(), ["b"])),
      withCode("SL-TRIDENT-FIELD"),
    );
    await assert.rejects(
      deferRun((t) => t.newStream("n/m", numbers())),
      withCode("SL-TRIDENT-STREAM"),
    );
    await assert.rejects(
      deferRun((t) => t.merge(t.newStream("a", numbers()), t.newStream("b", createBatchSpout(["x"], [[1]])))),
      withCode("SL-TRIDENT-FIELD"),
    );
  });

  it("is rejected, as by Storm: a combiner's result named like a field, or any result named like a group field", async () => {
    await assert.rejects(
      deferRun((t) => t.newStream("n", numbers()).aggregate(["a"], new Sum(), ["a"])),
      withCode("SL-TRIDENT-FIELD"),
    );
    await assert.rejects(
      deferRun((t) =>
        t
          .newStream("n", numbers())
          .groupBy(["a"])
          .aggregate([], { init: () => 0, reduce: () => 1 }, ["a"]),
      ),
      withCode("SL-TRIDENT-FIELD"),
    );
  });

  it("is rejected: a call without input fields, which Java allows", () => {
    const topology = new TridentTopology();
    const stream = topology.newStream("n", numbers());
    const grouped = stream.groupBy(["a"]);
    const factory = new MemoryMapStateFactory<number>("counts");
    const state = grouped.persistentAggregate(factory, [], new Count(), ["count"]);
    const calls = [
      [stream, stream.each, new Times(), ["z"]],
      [stream, stream.aggregate, new Count(), ["z"]],
      [stream, stream.partitionPersist, factory, { updateState: () => {} }],
      [stream, stream.stateQuery, state, new MapGet(), ["z"]],
      [grouped, grouped.persistentAggregate, factory, new Count(), ["z"]],
    ] as const;
    for (const [target, method, ...args] of calls)
      assert.throws(() => Reflect.apply(method, target, args), withCode("SL-TRIDENT-FIELD"), method.name);
  });

  it("fails the run if a function emits too many values", async () => {
    await assert.rejects(
      deferRun((t) => t.newStream<string>("n", numbers()).each(["a"], (_, { emit }) => emit([1, 2]), ["z"])),
      /SL-EMIT-VALUES|emitted/,
    );
  });
});
