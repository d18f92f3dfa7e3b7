/** Tests windowed bolts in whole topologies on virtual time. */
import assert from "node:assert/strict";
import { describe, it } from "node:test";
import { Count, Duration, TopologyBuilder, type TupleWindow } from "../../../../src/index.ts";
import { pause } from "../../../../src/runtime/index.ts";
import { ListRecord, listSpout } from "../../../kit/list-spout.ts";
import { bolt } from "../../../kit/scripted-components.ts";
import { VirtualCluster, withCode } from "../../../kit/virtual-cluster.ts";
import { createSlowSpout, formatValues, Join, numberTuples, Seen } from "./components.ts";

describe("a windowed bolt", () => {
  it("gets each window when it is full, and the remainder at the end of a run; each tuple is acked once", async () => {
    const cluster = new VirtualCluster();
    const record = new ListRecord();
    const seen = new Seen();
    const builder = new TopologyBuilder();
    const source = builder.setSpout("numbers", listSpout(numberTuples(8), record));
    const joined = builder.setBolt("join", new Join().withTumblingWindow(Count.of(3))).shuffleGrouping(source);
    builder.setBolt("seen", seen.bolt).fieldsGrouping(joined, ["joined"]);
    const beganMs = cluster.runtime.clock.monotonicMs();
    const report = await cluster.complete(builder.createTopology());
    assert.deepEqual(seen.values, ["1 2 3", "4 5 6", "7 8"]);
    assert.deepEqual([record.acks.length, record.fails.length], [8, 0]);
    assert.equal(report.components.join?.acked, 8);
    assert.ok(cluster.runtime.clock.monotonicMs() - beganMs < 1000, "nobody waits for tuples that will not come");
  });

  it("may return a value by accident", async () => {
    class Returning extends Join {
      override execute(window: TupleWindow) {
        void super.execute(window);
        return [3] as never;
      }
    }
    const builder = new TopologyBuilder();
    builder.setSpout("numbers", listSpout(numberTuples(4), new ListRecord()));
    builder.setBolt("join", new Returning().withTumblingWindow(Count.of(2))).shuffleGrouping("numbers");
    const { components } = await new VirtualCluster().complete(builder.createTopology());
    assert.deepEqual([components.join?.emitted, components.join?.acked], [2, 4]);
  });

  it("gets time windows when they end, even when no more tuples arrive", async () => {
    const cluster = new VirtualCluster();
    const seen = new Seen();
    const builder = new TopologyBuilder();
    builder.setSpout("ticks", createSlowSpout(cluster, numberTuples(5)));
    const sliding = new Join().withWindow(Duration.seconds(4), Duration.seconds(2));
    builder.setBolt("join", sliding).shuffleGrouping("ticks");
    builder.setBolt("seen", seen.bolt).shuffleGrouping("join");
    const running = await cluster.submit(builder.createTopology());
    await cluster.runUntil(() => seen.values.length === 4, "the last window");
    await cluster.finish(running.kill(), "the end");
    assert.deepEqual(seen.values, ["1", "1 2 3", "2 3 4 5", "4 5"]);
  });

  it("keeps the lengths of its windows when the clock is set, and their timestamps follow the clock", async () => {
    const cluster = new VirtualCluster();
    const { clock } = cluster.runtime;
    const windows: [values: string, ageSecs: number][] = [];
    class Aged extends Join {
      override execute(window: TupleWindow): void {
        windows.push([formatValues(window), Math.round((clock.nowMs() - window.getEndTimestamp()) / 1000)]);
      }
    }
    const builder = new TopologyBuilder();
    builder.setSpout("ticks", createSlowSpout(cluster, numberTuples(5)));
    builder.setBolt("join", () => new Aged().withTumblingWindow(Duration.seconds(2))).shuffleGrouping("ticks");
    const running = await cluster.submit(builder.createTopology());
    await cluster.runUntil(() => windows.length === 1, "the first window");
    const readTime = clock.nowMs.bind(clock);
    clock.nowMs = () => readTime() + 3_600_000;
    await cluster.runUntil(() => windows.length === 3, "the last window");
    await cluster.finish(running.kill(), "the end");
    assert.deepEqual(windows, [
      ["1", 0],
      ["2 3", 0],
      ["4 5", 0],
    ]);
  });

  it("gets its windows one at a time even if it is slow, and misses none", async () => {
    const cluster = new VirtualCluster();
    const seen = new Seen();
    let working = 0;
    class Slow extends Join {
      override async execute(window: TupleWindow): Promise<void> {
        assert.equal(++working, 1);
        await pause(cluster.runtime.timers, 700);
        working--;
        this.collector.emit([formatValues(window)]);
      }
    }
    const builder = new TopologyBuilder();
    builder.setSpout("numbers", listSpout(numberTuples(5), new ListRecord()));
    builder.setBolt("join", () => new Slow().withWindow(Count.of(2))).shuffleGrouping("numbers");
    builder.setBolt("seen", seen.bolt).shuffleGrouping("join");
    await cluster.complete(builder.createTopology());
    assert.deepEqual(seen.values, ["1", "1 2", "2 3", "3 4", "4 5"]);
  });

  it("anchors what it emits to all tuples of the window", async () => {
    const cluster = new VirtualCluster();
    const record = new ListRecord();
    const seen: unknown[] = [];
    let fails = 1;
    const picky = bolt({
      execute: (tuple, out) => {
        if (tuple.getString(0) === "3 4" && fails-- > 0) return out.fail(tuple);
        seen.push(tuple.getValue(0));
        out.ack(tuple);
      },
    });
    const builder = new TopologyBuilder();
    builder.setSpout("numbers", listSpout(numberTuples(6), record));
    builder.setBolt("join", new Join().withTumblingWindow(Count.of(2))).shuffleGrouping("numbers");
    builder.setBolt("picky", picky).shuffleGrouping("join");
    await cluster.complete(builder.createTopology(), { "topology.workers": 2 });
    assert.deepEqual(record.fails.toSorted(), [2, 3]);
    assert.deepEqual(seen, ["1 2", "5 6", "3 4"]);
  });

  it("gets all the output of an upstream windowed bolt, even at the end of a run", async () => {
    const cluster = new VirtualCluster();
    const seen = new Seen();
    const builder = new TopologyBuilder();
    builder.setSpout("numbers", listSpout(numberTuples(10), new ListRecord()), 2);
    builder.setBolt("pairs", new Join().withTumblingWindow(Count.of(4)), 2).shuffleGrouping("numbers");
    builder.setBolt("all", new Join().withTumblingWindow(Duration.seconds(15))).globalGrouping("pairs");
    builder.setBolt("seen", seen.bolt).globalGrouping("all");
    await cluster.complete(builder.createTopology(), { "topology.workers": 3 });
    const [all, ...others] = seen.values;
    assert.deepEqual(others, []);
    assert.deepEqual(new Set(String(all).split(" ").map(Number)), new Set(numberTuples(10).flat()));
  });
});

describe("a sliding window", () => {
  /** Returns the numbers that are replayed when the result of the window 3 4 5 6 is lost. */
  async function listReplays(windowed: Join): Promise<unknown[]> {
    const record = new ListRecord();
    const picky = bolt({
      execute: (tuple, out) =>
        tuple.getString(0) === "3 4 5 6" && record.fails.length === 0 ? out.fail(tuple) : out.ack(tuple),
    });
    const builder = new TopologyBuilder();
    builder.setSpout("numbers", listSpout(numberTuples(6), record));
    builder.setBolt("join", windowed.withWindow(Count.of(4), Count.of(2))).shuffleGrouping("numbers");
    builder.setBolt("picky", picky).shuffleGrouping("join");
    await new VirtualCluster().complete(builder.createTopology());
    return record.fails.map((index) => Number(index) + 1).toSorted();
  }

  it("replays all tuples of a lost result, or only the new ones if the result is anchored to getNew()", async () => {
    class AnchoredToNew extends Join {
      override execute(window: TupleWindow): void {
        this.collector.emit(window.getNew(), [formatValues(window)]);
      }
    }
    assert.deepEqual(await listReplays(new Join()), [3, 4, 5, 6]);
    assert.deepEqual(await listReplays(new AnchoredToNew()), [5, 6]);
  });

  it("keeps its tuples even if it is long and the bolt reads it much later", async () => {
    const kept: TupleWindow[] = [];
    class Keeping extends Join {
      override execute(window: TupleWindow): void {
        kept.push(window);
      }
    }
    const builder = new TopologyBuilder();
    const numbers = numberTuples(3000);
    builder.setSpout("numbers", listSpout(numbers, new ListRecord()));
    builder.setBolt("keep", () => new Keeping().withWindow(Count.of(400), Count.of(100))).shuffleGrouping("numbers");
    await new VirtualCluster().complete(builder.createTopology());
    assert.equal(kept.length, 30);
    for (const [index, window] of kept.entries()) {
      const end = 100 * (index + 1);
      assert.equal(formatValues(window), numbers.slice(Math.max(0, end - 400), end).join(" "));
      assert.equal(window.get(), window.get());
    }
  });
});

describe("an invalid window", () => {
  const catchError = async (windowed: Join, conf = {}) => {
    const cluster = new VirtualCluster();
    const builder = new TopologyBuilder();
    builder.setSpout("numbers", listSpout(numberTuples(1), new ListRecord()));
    builder.setBolt("join", windowed).shuffleGrouping("numbers");
    await cluster.complete(builder.createTopology(), conf);
  };

  it("is rejected if it exceeds topology.message.timeout.secs or topology.max.spout.pending", async () => {
    const createLongWindow = () => new Join().withWindow(Duration.seconds(20), Duration.seconds(10));
    await catchError(createLongWindow(), { "topology.message.timeout.secs": 30 });
    await assert.rejects(
      catchError(createLongWindow(), { "topology.message.timeout.secs": 29 }),
      withCode("SL-WINDOW-LIMIT"),
    );
    await catchError(createLongWindow(), {
      "topology.message.timeout.secs": 29,
      "topology.enable.message.timeouts": false,
    });
    const createWideWindow = () => new Join().withTumblingWindow(Count.of(50));
    await assert.rejects(
      catchError(createWideWindow(), { "topology.max.spout.pending": 99 }),
      withCode("SL-WINDOW-LIMIT"),
    );
    await catchError(createWideWindow(), { "topology.max.spout.pending": 100 });
  });

  it("is rejected if it is unset, has zero length, or has a late-tuple stream without timestamps", async () => {
    await assert.rejects(catchError(new Join()), withCode("SL-WINDOW"));
    await assert.rejects(catchError(new Join().withTumblingWindow(Duration.of(0))), withCode("SL-WINDOW"));
    const late = new Join().withTumblingWindow(Count.of(1)).withLateTupleStream("late");
    await assert.rejects(catchError(late), withCode("SL-WINDOW"));
  });
});
