/** The hand-written descriptions of Trident topologies. An operation refers to its input by list index. */
import { awkwardValues } from "../arbitrary-values.ts";
import type { EncodedValue } from "../values.ts";
import type { Aggregation, Operation, Row, Spout, TridentDescription } from "./description.ts";

function describeTopology(...operations: readonly Operation[]): TridentDescription {
  const batches = Math.max(
    ...operations.map((operation) => (operation.type === "spout" ? operation.batches.length : 0)),
  );
  return { workers: 1, pending: 1, batches, operations };
}

/** Each list is a batch of tuples with the one field `word`. */
function words(...batches: readonly (readonly EncodedValue[])[]): Spout {
  return { type: "spout", fields: ["word"], batches: batches.map((batch) => batch.map((word) => [word])) };
}

/** Each list is a batch of tuples with the fields `word` and `n`. */
function pairs(...batches: readonly (readonly Row[])[]): Spout {
  return { type: "spout", fields: ["word", "n"], batches };
}

function aggregateWords(kind: Aggregation["kind"]): Aggregation {
  return { kind, field: "word", output: kind };
}

function persist(kind: Aggregation["kind"], guarantee: "opaque" | "transactional" | "none" = "opaque") {
  return { type: "persistentAggregate", input: 0, aggregation: aggregateWords(kind), guarantee } as const;
}

const byWord = { groupBy: ["word"] };
const query = { type: "stateQuery", input: 0, state: 1, key: ["word"], isGrouped: true, output: "seen" } as const;
const countCommits = { type: "partitionPersist", outputs: ["txid", "commits", "size"] } as const;
const window = { type: "window", aggregation: aggregateWords("sequence") } as const;
const failFirst = { type: "failure", at: 0 } as const;
const prices = pairs(
  [
    ["first", 1],
    ["second", 1],
    ["c", 2],
    ["d", 2],
  ],
  [
    ["a", 5],
    ["unknown", null],
    ["b", 3],
  ],
);

function joinSides(isLeftOuter: boolean, isRightOuter: boolean): Operation {
  const sides = [isLeftOuter, isRightOuter].map((isOuter, input) => ({ input, key: ["word"], isOuter }));
  return { type: "join", sides, outputs: ["word", "left", "right"], hint: 2 };
}

export const tridentExamples: Readonly<Record<string, TridentDescription>> = {
  "each, filter, map, flatMap and project": describeTopology(
    pairs([
      ["a", 1],
      ["", 3],
      [null, 2],
      ["ab", null],
    ]),
    { type: "each", input: 0, field: "n", output: "copy" },
    { type: "filter", input: 1, field: "word", keeps: "not-null" },
    { type: "map", input: 2, outputs: ["x", "y", "z"] },
    { type: "flatMap", input: 3 },
    { type: "project", input: 4, fields: ["z", "x"] },
  ),
  "groupBy compares keys by value": describeTopology(words(awkwardValues), {
    type: "aggregate",
    input: 0,
    ...byWord,
    aggregations: [aggregateWords("count")],
    hint: 3,
  }),
  "states compare keys by value": describeTopology(
    words(awkwardValues, awkwardValues),
    { ...persist("count"), ...byWord, hint: 2 },
    { ...persist("total", "transactional"), ...byWord, hint: 3 },
    query,
  ),
  "a join compares keys by value": describeTopology(
    pairs(awkwardValues.map((key, index) => [key, index])),
    pairs(awkwardValues.map((key, index) => [key, index + 100])),
    joinSides(false, false),
  ),
  "joins of all types, with repeated and null keys": describeTopology(
    pairs(
      [
        ["a", 1],
        ["a", 2],
        [null, 3],
        ["b", 4],
      ],
      [],
    ),
    pairs(
      [
        ["a", 5],
        [null, 6],
        ["c", 7],
        ["a", 8],
      ],
      [["a", 9]],
    ),
    joinSides(false, false),
    joinSides(false, true),
    joinSides(true, true),
  ),
  "minBy and maxBy skip null, and keep the last of equal values": describeTopology(
    prices,
    { type: "minBy", input: 0, field: "n", isGuarded: false },
    { type: "maxBy", input: 0, field: "n", isGuarded: false },
  ),
  "minBy of an empty batch": describeTopology(pairs([]), { type: "minBy", input: 0, field: "n", isGuarded: false }),
  "a combiner whose zero is null": describeTopology(words([5, 3], []), {
    type: "aggregate",
    input: 0,
    aggregations: [aggregateWords("strict-least")],
  }),
  "a total whose zero is null, after an empty batch": describeTopology(words([5, 3], []), persist("strict-least")),
  "chained aggregators of all kinds, also of an empty batch": describeTopology(words([1, 2, 3], [], [4]), {
    type: "aggregate",
    input: 0,
    aggregations: (["sum", "checksum", "echo"] as const).map(aggregateWords),
    hint: 3,
  }),
  "a chained aggregator that emits nothing": describeTopology(words([1]), {
    type: "aggregate",
    input: 0,
    aggregations: (["count", "silent"] as const).map(aggregateWords),
  }),
  "a combiner's result with the name of a field": describeTopology(words([1]), {
    type: "aggregate",
    input: 0,
    aggregations: [{ kind: "sum", field: "word", output: "word" }],
  }),
  "a reducer's result with the name of a field": describeTopology(words([1]), {
    type: "aggregate",
    input: 0,
    aggregations: [{ kind: "total", field: "word", output: "word" }],
  }),
  "a result with the name of a group's field": describeTopology(words([1]), {
    type: "aggregate",
    input: 0,
    ...byWord,
    aggregations: [{ kind: "total", field: "word", output: "word" }],
  }),
  "a query comes before the update of a combiner": describeTopology(
    words(["a"], ["a"]),
    { ...persist("count"), ...byWord },
    query,
  ),
  "a query comes after the update of a reducer": describeTopology(
    words(["a"], ["a"]),
    { ...persist("total"), ...byWord },
    query,
  ),
  "a query behind a combiner, which is two operations, comes after the update": describeTopology(
    words(["a"], ["a"]),
    { type: "repartition", input: 0, by: "global" },
    { type: "partitionAggregate", input: 1, aggregation: aggregateWords("count") },
    persist("count"),
    { ...query, input: 2, state: 3, key: [], isGrouped: false },
  ),
  "a query of the new values sees them": describeTopology(
    words(["a"], ["a"]),
    { ...persist("count"), ...byWord },
    { ...query, input: 1, isGrouped: false },
  ),
  "a total of an empty batch": describeTopology(
    words([], ["a"], []),
    { ...persist("count"), hint: 3 },
    { ...persist("total"), hint: 2 },
  ),
  "partitionPersist skips empty batches and partitions": describeTopology(
    words(["a"], [], ["b", "c"]),
    { type: "repartition", input: 0, by: "global" },
    { ...countCommits, input: 1, hint: 2 },
  ),
  "a hint right after a repartitioning": describeTopology(
    words(["a", "b"]),
    { type: "repartition", input: 0, by: "shuffle", hint: 3 },
    { type: "flatMap", input: 1 },
  ),
  "a hint behind a FixedBatchSpout": describeTopology(
    { ...words(["a", "b"], ["c"]), isFixed: true },
    { type: "partitionAggregate", input: 0, aggregation: aggregateWords("count"), hint: 3 },
  ),
  "a hint after a merge": describeTopology(words(["a", "b", "c"]), words(["d", "e"]), {
    type: "merge",
    inputs: [0, 1],
    hint: 2,
  }),
  "each repartitioning into three partitions": describeTopology(
    words(["a", "bb", "ccc"], [1, 2], [null]),
    ...(["batchGlobal", "global", "broadcast", "custom", "shuffle", "localOrShuffle", ["word"]] as const).flatMap(
      (by, index): Operation[] => [
        { type: "repartition", input: 0, by },
        { type: "project", input: 2 * index + 1, fields: ["word"], hint: 3 },
      ],
    ),
  ),
  "one stream, partitioned in two ways for a merge": describeTopology(
    words(["a", "b"]),
    { type: "repartition", input: 0, by: "global" },
    { type: "repartition", input: 0, by: "broadcast" },
    { type: "merge", inputs: [1, 2] },
  ),
  "a join of a stream with itself": describeTopology(
    pairs([
      ["a", 1],
      ["a", 2],
    ]),
    {
      type: "join",
      sides: [0, 0].map((input) => ({ input, key: ["word"], isOuter: false })),
      outputs: ["word", "left", "right"],
    },
  ),
  "windows by count span batches": describeTopology(
    words([1, 2, 3], [], [4, 5, 6, 7]),
    { ...window, input: 0, length: 2, slide: 2 },
    { ...window, input: 0, length: 3, slide: 2 },
  ),
  "windows after partitionBy": describeTopology(
    words([1, 2, 1, 2]),
    { type: "repartition", input: 0, by: ["word"] },
    { ...window, input: 1, length: 2, slide: 2, hint: 2 },
  ),
  "a window whose slide exceeds its length": describeTopology(words([1, 2, 3]), {
    ...window,
    input: 0,
    length: 1,
    slide: 2,
  }),
  "a window by time closes without later tuples": describeTopology(words([7]), {
    ...window,
    input: 0,
    length: 500,
    slide: 500,
    isByTime: true,
  }),
  "a replay of a window's result": describeTopology(
    words([1, 2, 3], [4, 5, 6]),
    { ...window, input: 0, length: 3, slide: 3 },
    { ...failFirst, input: 1 },
  ),
  "a failure behind a bolt with a window comes after that bolt's commit": describeTopology(
    words([1, 2, 3], [4]),
    { type: "project", input: 0, fields: ["word"] },
    { ...window, input: 1, length: 2, slide: 2 },
    { type: "repartition", input: 1, by: "global" },
    { ...failFirst, input: 3 },
  ),
  "a replay before the commit": describeTopology(
    words(["a", "b"], ["a"]),
    { type: "failure", input: 0, at: 1 },
    { ...persist("count", "none"), input: 1, ...byWord },
  ),
  ...Object.fromEntries(
    (["opaque", "transactional", "none"] as const).map((guarantee) => [
      `a replay after the commit, with the guarantee ${guarantee}`,
      describeTopology(
        words(["a", "b"], ["a"]),
        { ...persist("count", guarantee), ...byWord },
        { ...failFirst, input: 1 },
      ),
    ]),
  ),
  "an opaque replay lacks a word that the next batch brings": describeTopology(
    { ...words(["a", "b"], ["a"]), replays: [[["b"]]] },
    { ...persist("count"), ...byWord },
    { ...failFirst, input: 1 },
  ),
  "an opaque spout and a transactional state": describeTopology(
    { ...words(["a"]), replays: [] },
    persist("count", "transactional"),
  ),
};
