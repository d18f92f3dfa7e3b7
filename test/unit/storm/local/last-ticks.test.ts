/**
 * Checks that at the end of a local run, each bolt with ticks gets a last one. The intervals here are so long that no
 * regular tick comes.
 */
import assert from "node:assert/strict";
import { describe, it } from "node:test";
import { type Conf, Count, completeTopology, ShellBolt, TopologyBuilder } from "../../../../src/index.ts";
import { pause } from "../../../../src/runtime/index.ts";
import { isTick, type Tuple } from "../../../../src/storm/topology/index.ts";
import { ListRecord, listSpout } from "../../../kit/list-spout.ts";
import { basicBolt, bolt } from "../../../kit/scripted-components.ts";
import { VirtualCluster } from "../../../kit/virtual-cluster.ts";
import { splitProgram, type Trouble } from "../../../sim/storm/multilang/scripted-child.ts";
import { Join } from "../stateful/components.ts";

const tickKey = "topology.tick.tuple.freq.secs";
const longSecs = 25;

function createBuilder(tracked = true): TopologyBuilder {
  const builder = new TopologyBuilder();
  builder.setSpout("numbers", listSpout([[1], [2], [3]], new ListRecord(), { tracked }));
  return builder;
}

/** Emits the sum of the inputs since the previous tick. With `holds`, the inputs are acked only at the tick. */
function sumAtTicks(holds: boolean) {
  return bolt(() => {
    let inputs: Tuple[] = [];
    return {
      declares: ["sum"],
      execute: (tuple, collector) => {
        if (!isTick(tuple)) {
          inputs.push(tuple);
          if (!holds) collector.ack(tuple);
          return;
        }
        collector.emit(holds ? inputs : [], [inputs.reduce((sum, input) => sum + Number(input.getValue(0)), 0)]);
        if (holds) for (const input of inputs) collector.ack(input);
        inputs = [];
      },
    };
  });
}

/** Returns a function that gives the first values that a component has emitted. */
async function run(
  builder: TopologyBuilder,
  conf: Conf = {},
  { world, runtime } = new VirtualCluster(),
  deadlineMs = 10_000,
) {
  const completing = completeTopology(builder.createTopology(), { mockSources: {}, conf, runtime, deadlineMs });
  const completed = await world.finish(completing, { what: "the run ends", deadlineMs: 2 * deadlineMs });
  return (id: string) => completed.emitted(id).map(({ values }) => values[0]);
}

describe("the last tick", () => {
  for (const workers of [1, 3]) {
    for (const holds of [false, true]) {
      it(`goes upstream first (${workers} workers) if bolts ack ${holds ? "on ticks" : "at once"}`, async () => {
        const builder = createBuilder();
        builder.setBolt("last", sumAtTicks(holds)).shuffleGrouping("numbers").shuffleGrouping("second");
        builder.setBolt("second", sumAtTicks(holds)).shuffleGrouping("first");
        builder.setBolt("first", sumAtTicks(holds), 2).allGrouping("numbers");
        const emitted = await run(builder, { [tickKey]: longSecs, "topology.workers": workers });
        assert.deepEqual(["first", "second", "last"].map(emitted), [[6, 6], [12], [18]]);
      });
    }
  }

  it("comes after the windows upstream of the bolt, and before those downstream", async () => {
    const builder = createBuilder();
    builder.setBolt("before", () => new Join().withTumblingWindow(Count.of(1))).shuffleGrouping("numbers");
    builder.setBolt("sum", sumAtTicks(false)).shuffleGrouping("before").addConfiguration(tickKey, longSecs);
    const behind = builder.setBolt("behind", () => new Join().withTumblingWindow(Count.of(10)));
    behind.shuffleGrouping("sum").shuffleGrouping("numbers");
    assert.deepEqual((await run(builder))("behind"), ["1 2 3 6"]);
  });

  it("waits for a bolt that acks from a timer", async () => {
    const cluster = new VirtualCluster();
    const builder = createBuilder();
    const late = bolt({
      declares: ["value"],
      execute: (tuple, collector) =>
        void pause(cluster.runtime.timers, 1000 * tuple.getNumber(0)).then(() => {
          collector.emit(tuple, tuple.getValues());
          collector.ack(tuple);
        }),
    });
    builder.setBolt("late", late).shuffleGrouping("numbers");
    builder.setBolt("sum", sumAtTicks(false)).shuffleGrouping("late").addConfiguration(tickKey, longSecs);
    assert.deepEqual((await run(builder, {}, cluster))("sum"), [6]);
  });

  it("comes again for tuples that are replayed after it", async () => {
    const builder = createBuilder();
    let calls = 0;
    builder.setBolt("sum", sumAtTicks(true)).shuffleGrouping("numbers").addConfiguration(tickKey, longSecs);
    const failOnce = bolt({
      execute: (tuple, collector) => (calls++ === 0 ? collector.fail(tuple) : collector.ack(tuple)),
    });
    builder.setBolt("store", failOnce).shuffleGrouping("sum");
    assert.deepEqual((await run(builder))("sum"), [6, 6]);
  });

  it("comes once to a bolt that reads its own results", async () => {
    const builder = createBuilder();
    builder.setBolt("sum", sumAtTicks(false)).shuffleGrouping("numbers").shuffleGrouping("sum");
    assert.deepEqual((await run(builder, { [tickKey]: longSecs }))("sum"), [6]);
  });

  it("stops the periodic ticks, so that a slow bolt does not stay busy forever", async () => {
    const cluster = new VirtualCluster();
    const builder = createBuilder();
    builder.setBolt("sum", sumAtTicks(false)).shuffleGrouping("numbers").addConfiguration(tickKey, 1);
    const slow = basicBolt({ execute: (tuple) => (isTick(tuple) ? pause(cluster.runtime.timers, 3000) : undefined) });
    builder.setBolt("slow", slow).shuffleGrouping("sum").addConfiguration(tickKey, longSecs);
    assert.deepEqual((await run(builder, {}, cluster))("sum"), [6]);
  });

  it("is not sent in a LocalCluster, whose topologies keep running", async () => {
    const builder = createBuilder();
    builder.setBolt("sum", sumAtTicks(false)).shuffleGrouping("numbers");
    const { components } = await new VirtualCluster().complete(builder.createTopology(), { [tickKey]: longSecs });
    assert.equal(components.sum?.emitted, 0);
  });
});

describe("a local run with a bolt that is a process", () => {
  class Split extends ShellBolt {
    override declareOutputFields(declarer: Parameters<ShellBolt["declareOutputFields"]>[0]): unknown {
      return declarer.declare(["word"]);
    }
  }

  /** The process emits the first value of each tuple, also of a tick. */
  function runProcess(trouble: readonly [Trouble, number], conf: Conf, tracked: boolean) {
    const cluster = new VirtualCluster();
    cluster.world.registerProgram(
      "python3",
      splitProgram(() => trouble),
    );
    const builder = createBuilder(tracked);
    builder.setBolt("split", () => new Split("python3", "split.py").changeChildCWD(false)).shuffleGrouping("numbers");
    return run(builder, conf, cluster);
  }

  it("ends after the process has handled its last tick, which it does not ack", async () => {
    const emitted = await runProcess(["acks no tick", 0], { [tickKey]: longSecs }, true);
    assert.deepEqual(emitted("split"), ["1", "2", "3", `${longSecs}`]);
  });

  it("sends the last tick to a process that acks only on ticks", async () => {
    const emitted = await runProcess(["gathers", 4], { [tickKey]: longSecs }, true);
    assert.deepEqual(emitted("split"), ["1", "2", "3", `${longSecs}`]);
  });

  it("ends if the process acks no tuple, and none is tracked", async () => {
    assert.deepEqual((await runProcess(["gathers", 100], {}, false))("split"), ["1", "2", "3"]);
  });
});
