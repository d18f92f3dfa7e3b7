/** Tests JoinBolt in whole topologies on virtual time. */
import assert from "node:assert/strict";
import { describe, it } from "node:test";
import { Count, Duration, JoinBolt, TopologyBuilder } from "../../../../src/index.ts";
import { SimulatedWorld } from "../../../../src/runtime/simulated/index.ts";
import { LocalCluster } from "../../../../src/storm/local/index.ts";
import { ListRecord, listSpout } from "../../../kit/list-spout.ts";
import { bolt, spout } from "../../../kit/scripted-components.ts";
import { VirtualCluster, withCode } from "../../../kit/virtual-cluster.ts";

/** The rows of each spout. The first field is `key`, and the second is named after the spout. */
type Inputs = Readonly<Record<string, readonly (readonly [key: unknown, value: unknown])[]>>;

const window = Duration.seconds(10);
const joinAb = () => new JoinBolt("a", "key").join("b", "key", "a");

async function runJoin(join: JoinBolt, inputs: Inputs, { tasks = 1, failed = "" } = {}) {
  const rows: (readonly unknown[])[] = [];
  const records: Record<string, ListRecord> = {};
  const builder = new TopologyBuilder();
  const declarer = builder.setBolt("join", join.withTumblingWindow(window), tasks);
  for (const [id, items] of Object.entries(inputs)) {
    records[id] = new ListRecord();
    builder.setSpout(id, listSpout(items, records[id], { fields: ["key", id], replay: false }));
    declarer.fieldsGrouping(id, ["key"]);
  }
  const sink = bolt({
    execute: (tuple, out) => {
      rows.push(tuple.getValues());
      if (tuple.getValue(0) === failed) out.fail(tuple);
      else out.ack(tuple);
    },
  });
  builder.setBolt("sink", sink).globalGrouping("join");
  await new VirtualCluster().complete(builder.createTopology());
  return { rows, records, lines: rows.map((row) => row.map(String).join(" ")) };
}

describe("a JoinBolt", () => {
  it("emits each pair with equal keys, and a null key matches nothing", async () => {
    const a = [
      [1, "a0"],
      [2, "a1"],
      [1, "a2"],
      [null, "a3"],
    ] as const;
    const b = [
      [1, "b0"],
      [3, "b1"],
      [1, "b2"],
      [null, "b3"],
    ] as const;
    const { lines } = await runJoin(joinAb().select("a, b"), { a, b });
    assert.deepEqual(lines, ["a0 b0", "a0 b2", "a2 b0", "a2 b2"]);
  });

  it("keeps every row of a left join, even if its key is null or its prior input had no match", async () => {
    const join = new JoinBolt("a", "key").leftJoin("b", "key", "a").leftJoin("c", "key", "b").select("a, b, c");
    const a = [
      [1, "a0"],
      [2, "a1"],
      [null, "a2"],
    ] as const;
    const { lines } = await runJoin(join, {
      a,
      b: [[1, "b0"]],
      c: [
        [1, "c0"],
        [2, "c1"],
      ],
    });
    assert.deepEqual(lines, ["a0 b0 c0", "a1 null null", "a2 null null"]);
  });

  it("compares keys by value, in one task and in several", async () => {
    const large = 2n ** 53n;
    const a = [
      [[1, 2], "list"],
      [{ x: 1, y: 2 }, "map"],
      [large + 1n, "long"],
      [new Set(["p"]), "set"],
      ["1", "text"],
    ] as const;
    const b = [
      [[1, 2], "list"],
      [{ y: 2, x: 1 }, "map"],
      [large + 1n, "long"],
      [large, "no"],
      [new Set(["q"]), "no"],
      [1, "no"],
    ] as const;
    for (const tasks of [1, 3]) {
      const { lines } = await runJoin(joinAb().select("a, b"), { a, b }, { tasks });
      assert.deepEqual(lines.toSorted(), ["list list", "long long", "map map"]);
    }
  });

  it("reads nested keys and values, and the fields of one input", async () => {
    const join = new JoinBolt("a", "a.user.id")
      .join("b", "key", "a")
      .select("key, b:key , b.city, b.toString, a.none.deeper");
    const { rows } = await runJoin(join, {
      a: [
        ["first", { user: new Map([["id", 7]]) }],
        [null, { user: { id: 7 } }],
        ["no user", null],
      ],
      b: [[7, { city: "Lund" }]],
    });
    assert.deepEqual(rows, [
      ["first", 7, "Lund", null, null],
      [7, 7, "Lund", null, null],
    ]);
  });

  it("anchors a result only to its own tuples", async () => {
    const inputs = {
      a: [
        [1, "a0"],
        [2, "a1"],
        [3, "a2"],
      ],
      b: [
        [2, "b0"],
        [1, "b1"],
      ],
    } as const;
    const { records } = await runJoin(joinAb().select("a"), inputs, { failed: "a1" });
    assert.deepEqual([records.a?.fails, records.a?.acks.toSorted()], [[1], [0, 2]]);
    assert.deepEqual([records.b?.fails, records.b?.acks], [[0], [1]]);
  });

  it("names inputs by their streams, emits on its output stream, and joins only within a window", async () => {
    const waiting = [
      ["a", 1],
      ["b", 1],
      ["a", 2],
      ["a", 3],
      ["b", 2],
      ["b", 3],
    ] as [string, number][];
    const rows = spout({
      declares: { a: ["key"], b: ["id"] },
      nextTuple: (out) => {
        const row = waiting.shift();
        if (row === undefined) out.exhausted();
        else out.emit(row[0], [row[1]]);
      },
    });
    const seen: unknown[] = [];
    const join = new JoinBolt(JoinBolt.Selector.STREAM, "a", "key").join("b", "id", "a").select("b:id");
    const builder = new TopologyBuilder();
    builder.setSpout("rows", rows);
    const declarer = builder.setBolt("join", join.withOutputStream("joined").withTumblingWindow(Count.of(3)));
    declarer.globalGrouping("rows", "a").globalGrouping("rows", "b");
    const sink = bolt({ execute: (tuple) => void seen.push(tuple.getValueByField("b:id")) });
    builder.setBolt("sink", sink).globalGrouping("join", "joined");
    await new VirtualCluster().complete(builder.createTopology());
    assert.deepEqual(seen, [1, 3]);
  });

  it("refuses a join that cannot be built", () => {
    const mistakes = [
      () => joinAb().join("b", "key", "a"),
      () => joinAb().leftJoin("a", "key", "b"),
      () => joinAb().join("c", "key", "key"),
      () => joinAb().join("c", "c:key", "a"),
      () => joinAb().select("a,,b"),
      () => joinAb().select(["a", "b"] as never),
      () => Reflect.apply(joinAb().select, joinAb(), ["a", "b"]),
      () => new JoinBolt("a" as never, "b", "key"),
      () => new JoinBolt("a", undefined as never),
    ];
    for (const mistake of mistakes) assert.throws(mistake, withCode("SL-JOIN"), String(mistake));
  });

  it("reports join settings that do not match its inputs", async () => {
    const inputs = { a: [[1, "a0"]], b: [[1, "b0"]] } as const;
    const mistakes: readonly (readonly [JoinBolt, RegExp])[] = [
      [joinAb(), /has no output fields/],
      [joinAb().join("c", "key", "a").select("a"), /component "c", but the bolt does not subscribe/],
      [new JoinBolt("STREAM", "a", "key").select("a"), /stream "a", but the bolt does not subscribe/],
      [new JoinBolt("a", "key").select("a"), /subscribes to "b", which is not part of its join/],
      [new JoinBolt("a", "b").join("b", "key", "a").select("a"), /field "a:b" does not exist/],
      [joinAb().select("name"), /field "name" does not exist/],
      [joinAb().select("c:key"), /field "c:key" does not exist/],
      [joinAb().select("a.city"), /key "city" in a string/],
    ];
    for (const [join, message] of mistakes) await assert.rejects(runJoin(join, inputs), message);
  });

  it("warns if its groupings send equal keys to different tasks", async () => {
    const listWarnings = async (tasks: number, second: "allGrouping" | "shuffleGrouping") => {
      const lines: string[] = [];
      const world = new SimulatedWorld({ seed: 1, logLevel: "warn", log: ({ message }) => void lines.push(message) });
      const cluster = new LocalCluster({ runtime: world.start({ host: "local", name: "local" }).runtime });
      const builder = new TopologyBuilder();
      for (const id of ["a", "b"]) builder.setSpout(id, listSpout([], new ListRecord(), { fields: ["key"] }));
      const declarer = builder.setBolt("join", joinAb().select("key").withTumblingWindow(window), tasks);
      declarer.shuffleGrouping("a")[second]("b");
      const running = await world.finish(cluster.submitTopology("t", {}, builder.createTopology()), {
        what: "the start",
      });
      await world.finish(running.kill(), { what: "the end" });
      return lines;
    };
    assert.match((await listWarnings(2, "shuffleGrouping")).join(), /Rows will be missing/);
    assert.deepEqual(await listWarnings(2, "allGrouping"), []);
    assert.deepEqual(await listWarnings(1, "shuffleGrouping"), []);
  });
});
