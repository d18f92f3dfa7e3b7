/** Runs whole topologies with windows and joins in event time: their end, their sources, and their errors. */
import assert from "node:assert/strict";
import { describe, it } from "node:test";
import { FailedException } from "../../../src/index.ts";
import { SeededRandom } from "../../../src/runtime/index.ts";
import type { Values } from "../../../src/storm/topology/index.ts";
import {
  type CombinerAggregator,
  Count,
  DatabaseMapStateFactory,
  Duration,
  FileBatchSpout,
  FixedBatchSpout,
  KafkaTridentSpoutOpaque,
  MemoryMapStateFactory,
  type Stream,
  Sum,
  TridentTopology,
} from "../../../src/trident/index.ts";
import { drawBatches, drawQuery, queryKinds } from "../../kit/event-time/input.ts";
import { computeRows } from "../../kit/event-time/model.ts";
import { addQuery, eventFields, toRowStream } from "../../kit/event-time/queries.ts";
import { VirtualCluster } from "../../kit/virtual-cluster.ts";
import { collectOutput, quick } from "./harness.ts";

const tens = { timeField: "time", length: Duration.of(10) };
const createState = (name = "open") => new MemoryMapStateFactory(name);
const addTimes = (topology: TridentTopology, ...times: readonly unknown[]) =>
  topology.newStream("times", new FixedBatchSpout(["time"], 1, ...times.map((time) => [time])));
const count = (stream: Stream, windows: object = tens) =>
  stream.groupBy([]).windowAggregate(windows as typeof tens, createState(), [], new Count(), ["count"]);

describe("a local run in event time", () => {
  for (const kind of queryKinds) {
    it(`yields the same rows as the model for ${kind}, even if each commit is replayed`, async () => {
      const random = new SeededRandom(7, kind);
      const query = drawQuery(random, kind);
      const events = drawBatches(random, query, 40).flat();
      const batches = [...Map.groupBy(events, (_, index) => Math.floor(index / 5)).values()];
      const rowsByTxid = new Map<number, string[]>();
      const topology = new TridentTopology();
      const source = topology.newStream("events", new FixedBatchSpout(eventFields, 5, ...events));
      const results = addQuery(topology, source, query, createState()).parallelismHint(3);
      const failOnce = {
        init: (txid: number) => ({ txid, rows: [] as string[] }),
        aggregate: ({ rows }: { rows: string[] }, tuple: { values: Values }) => void rows.push(String(tuple.values[0])),
        complete: ({ txid, rows }: { txid: number; rows: string[] }) => {
          const isFirst = !rowsByTxid.has(txid);
          rowsByTxid.set(txid, rows.sort());
          if (isFirst) throw new FailedException("once");
        },
      };
      toRowStream(topology, results, query).global().partitionAggregate(["row"], failOnce, []);
      await new VirtualCluster().complete(topology.build(), { ...quick, "topology.max.spout.pending": 3 });
      const expected = computeRows(query, batches);
      assert.ok(expected.flat().length > 5);
      assert.deepEqual(
        expected.map((_, index) => rowsByTxid.get(index + 1) ?? []),
        expected,
      );
    });
  }

  it("aligns daily windows to China's time zone with an offset", async () => {
    const midnightMs = Date.parse("2026-03-02T00:00:00+08:00");
    const hours = Array.from({ length: 48 }, (_, hour) => midnightMs + hour * 3_600_000);
    const days = { timeField: "time", length: Duration.days(1), offset: Duration.hours(16) };
    const rows = await collectOutput((topology) =>
      count(addTimes(topology, ...hours), days).project(["start", "count"]),
    );
    assert.deepEqual(rows, [
      [hours[0], 24],
      [hours[24], 24],
    ]);
  });

  for (const size of [1, 2, 3, 50])
    it(`loses nothing because of a single future timestamp, in batches of ${size}`, async () => {
      const readings = Array.from({ length: 120 }, (_, at) => [at % 3, at * 1000 + (at === 31 ? 86_400_000 : 0)]);
      const windows = { timeField: "time", length: Duration.seconds(10), partitionFields: ["meter"] };
      const rows = await collectOutput((topology) =>
        count(topology.newStream("meters", new FixedBatchSpout(["meter", "time"], size, ...readings)), windows),
      );
      assert.equal(
        rows.reduce((sum, row) => sum + Number(row[2]), 0),
        120,
      );
    });

  for (const fields of [["time", "file"], ["time"], ["time", "meter"]] as const)
    it(`loses nothing of two files that cover the same time, with the fields ${fields}`, async () => {
      const cluster = new VirtualCluster();
      const text = Array.from({ length: 3000 }, (_, at) => `${at}\n`).join("");
      for (const path of ["/a.log", "/b.log"])
        await cluster.finish(cluster.runtime.fs.writeFile(path, Buffer.from(text)), path);
      const topology = new TridentTopology();
      const times = topology
        .newStream("lines", new FileBatchSpout("/*.log"))
        .each(["line"], (tuple, collector) => collector.emit([Number(tuple.getString(0))]), ["time"])
        .each(["time", "file"], ({ values }, collector) => collector.emit([`${Number(values[0]) % 2}${values[1]}`]), [
          "meter",
        ]);
      const windows = fields[1] === "meter" ? { ...tens, partitionFields: ["meter"] } : tens;
      const counts: unknown[] = [];
      count(times.project(fields), windows).peek(({ values }) => counts.push(values[2]));
      await cluster.complete(topology.build());
      assert.deepEqual(counts, Array(300).fill(20));
    });

  it("closes chained windows when it ends", async () => {
    const hundreds = { timeField: "start", length: Duration.of(100) };
    const rows = await collectOutput((topology) =>
      count(addTimes(topology, 1, 2.9, 15, 99, 100, 250))
        .groupBy([])
        .windowAggregate(hundreds, createState("sums"), ["count"], new Sum(), ["sum"]),
    );
    assert.deepEqual(rows, [
      [0, 100, 4],
      [100, 200, 1],
      [200, 300, 1],
    ]);
  });

  it("combines the slices of a sliding window in the order of their times", async () => {
    const listTimes = {
      init: ({ values }: { values: Values }) => `${values[0]}`,
      combine: (first: string, second: string) => first + second,
      zero: () => "",
    };
    const windows = { timeField: "time", length: Duration.of(4), slide: Duration.of(1) };
    const rows = await collectOutput((topology) =>
      addTimes(topology, 1, 2, 3, 4, 5, 6)
        .groupBy([])
        .windowAggregate(windows, createState(), ["time"], listTimes, ["times"])
        .project(["times"]),
    );
    assert.deepEqual(rows.flat(), ["1", "12", "123", "1234", "2345", "3456", "456", "56", "6"]);
  });

  describe("a window with its state in a database", () => {
    const run = (cluster: VirtualCluster, aggregator: CombinerAggregator<unknown>, field: string) => {
      const topology = new TridentTopology();
      const state = new DatabaseMapStateFactory("sqlite:/open.db", "open");
      addTimes(topology, 1).groupBy([]).windowAggregate(tens, state, ["time"], aggregator, [field]);
      return cluster.complete(topology.build(), quick);
    };

    it("rejects a class instance, which a replay would read back as a plain object", () => {
      class Mean {}
      const mean = { init: () => new Mean(), combine: () => new Mean(), zero: () => null };
      return assert.rejects(run(new VirtualCluster(), mean, "mean"), {
        code: "SL-STATEFUL-VALUE",
        message: /is a Mean/,
      });
    });

    it("replaces a state that an earlier local run has written with another aggregate", async () => {
      const cluster = new VirtualCluster();
      await run(cluster, new Count(), "count");
      await assert.doesNotReject(run(cluster, new Sum(), "sum"));
    });
  });

  it("passes all values to a join unchanged, including a fractional timestamp", async () => {
    const rows = await collectOutput((topology) => {
      const addSide = (name: string, ...tuples: Values[]) => ({
        stream: topology.newStream(name, new FixedBatchSpout(["note", "a", "time", "b"], 1, ...tuples)),
        keyFields: ["a", "b"],
      });
      const left = addSide("left", [null, "x", 1.5, 1], ["second", "x", 2, 2]);
      const right = addSide("right", [[7], "x", 3, 2], ["", "x", 4, 1]);
      return topology.persistentJoin([left, right], tens, createState(), ["a", "b", "n1", "t1", "n2", "t2"]);
    });
    assert.deepEqual(rows, [
      ["x", 1, null, 1.5, "", 4],
      ["x", 2, "second", 2, [7], 3],
    ]);
  });

  it("reports the number of late tuples that nobody reads, and shows no open windows as a result", async () => {
    const topology = new TridentTopology();
    count(addTimes(topology, 1, 25, 2, 19, 20));
    const report = await new VirtualCluster().complete(topology.build(), quick);
    assert.match(JSON.stringify(report), /"late-tuples":2\b/);
    assert.deepEqual(Object.keys(report.results), []);
  });

  for (const time of [null, "12", Number.NaN, 1.7e18, new Date(0)]) {
    it(`ends with a clear error for the time ${String(time)}`, () =>
      assert.rejects(
        collectOutput((topology) => count(addTimes(topology, 1, time))),
        { code: "SL-TRIDENT-TIME", message: /field "time"/ },
      ));
  }
});

describe("windows over a Kafka source", () => {
  const addRecords = (topology: TridentTopology) =>
    topology
      .newStream("records", new KafkaTridentSpoutOpaque({ bootstrapServers: "none", topics: ["t"], maxPollRecords: 1 }))
      .each(["value"], (tuple, collector) => collector.emit([Number(tuple.getString(0))]), ["time"]);

  it("are rejected without the partition fields, unless the user asks for a single event time", () => {
    const times = addRecords(new TridentTopology()).project(["time"]);
    assert.throws(() => count(times), { code: "SL-TRIDENT-WINDOW", message: /"records" is partitioned/ });
    count(count(times, { ...tens, partitionFields: [] }), { ...tens, timeField: "start" });
  });
});

describe("an operation in event time", () => {
  const topology = new TridentTopology();
  const times = addTimes(topology, 1);
  const side = { stream: times, keyFields: [] };
  const wrongWindows = {
    "a misspelt option": { ...tens, lag: Duration.of(1) },
    "a length together with a gap": { ...tens, sessionGap: Duration.of(1) },
    "options without a time field": { length: tens.length },
    "a number in place of a duration": { ...tens, allowedLateness: 5 },
    "a slide above the length": { ...tens, slide: Duration.of(11) },
    "a rewindTo that is no date": { ...tens, rewindTo: "yesterday" },
    "a gap of 0": { timeField: "time", sessionGap: Duration.of(0) },
  };
  for (const [name, windows] of Object.entries(wrongWindows))
    it(name, () => assert.throws(() => count(times, windows), { code: "SL-TRIDENT-WINDOW" }));

  it("rejects an unknown field, a reducer, an outer join, mismatched keys and a missing input", () => {
    assert.throws(() => count(times, { ...tens, timeField: "tiem" }), { code: "SL-FIELD-UNKNOWN" });
    const reducer = { init: () => 0, reduce: () => 0 } as unknown as Count;
    const outer = { ...side, type: "outer" };
    for (const build of [
      () => times.groupBy([]).windowAggregate(tens, createState(), [], reducer, ["count"]),
      () => topology.persistentJoin([side, outer], null, createState(), ["left", "right"]),
      () => topology.persistentJoin([side, { ...side, keyFields: ["time"] }], null, createState(), ["left"]),
      () => count(times).lateStream(1),
    ])
      assert.throws(build, { code: "SL-TRIDENT-WINDOW" });
  });

  it("rejects a state that cannot undo a batch", () => {
    for (const guarantee of ["transactional", "none"] as const) {
      const state = new DatabaseMapStateFactory("sqlite:/open.db", "open", guarantee);
      assert.throws(() => topology.persistentJoin([side, side], tens, state, ["left", "right"]), {
        code: "SL-TRIDENT-JOURNAL",
      });
    }
  });
});
