/**
 * Runs a spout and a bolt as processes, with storm-lab's code at both ends of the protocol.
 * Some of the processes are killed, and every item must still be acked.
 */
import assert from "node:assert/strict";
import { describe, it } from "node:test";
import { ShellBolt, ShellSpout, TopologyBuilder } from "../../../../src/index.ts";
import type { AnyComponent } from "../../../../src/storm/topology/index.ts";
import { assertEvery, generateSeeds } from "../../../kit/index.ts";
import { ListRecord, listSpout } from "../../../kit/list-spout.ts";
import { basicBolt, bolt } from "../../../kit/scripted-components.ts";
import { runComponent } from "../../../unit/storm/multilang/child/fake-worker.ts";
import { WorkerFixture } from "../worker/worker-fixture.ts";

const items = Array.from({ length: 300 }, (_, index) => [`item ${index}`]);
const here = [1, 2, 3, 4, 5].map((task) => [task, task, "s1", 6700] as const);

type Declarer = Parameters<ShellBolt["declareOutputFields"]>[0];

class Items extends ShellSpout {
  override declareOutputFields(declarer: Declarer): unknown {
    return declarer.declare(["value"]);
  }
}

class Doubled extends ShellBolt {
  override declareOutputFields(declarer: Declarer): unknown {
    return declarer.declare(["value", "copy"]);
  }
}

/**
 * A fixture whose worker starts `storm-lab component` for two of its components. The bolt's process dies at the given
 * tuples.
 */
class ComponentFixture {
  readonly record = new ListRecord();
  readonly copies = new Map<string, number>();
  readonly fixture: WorkerFixture;
  #tuples = 0;

  constructor(seed: number, deaths: readonly number[]) {
    const conf = {
      "topology.message.timeout.secs": 5,
      "topology.max.spout.pending": 40,
      "storm-lab.task.execute.max.in.flight": 3,
    };
    this.fixture = new WorkerFixture({ seed, conf }, () => this.#buildTopology());
    const components: Readonly<Record<string, () => AnyComponent>> = {
      items: listSpout(items, this.record),
      doubled: bolt({
        declares: ["value", "copy"],
        execute: async (tuple, out) => {
          if (deaths.includes(this.#tuples++)) throw new Error("dead");
          await Promise.resolve();
          for (const copy of [1, 2]) out.emit(tuple, [tuple.getString(0), copy]);
          out.ack(tuple);
        },
      }),
    };
    this.fixture.world.registerProgram("ours", (runtime, [id = ""]) =>
      runComponent(runtime, components[id] as () => AnyComponent),
    );
  }

  get isComplete(): boolean {
    return new Set(this.record.acks).size === items.length;
  }

  #buildTopology() {
    const builder = new TopologyBuilder();
    const source = builder.setSpout("items", new Items("ours", "items"));
    const doubled = builder.setBolt("doubled", new Doubled("ours", "doubled"), 2).shuffleGrouping(source);
    const count = (value: string) => void this.copies.set(value, (this.copies.get(value) ?? 0) + 1);
    builder
      .setBolt("count", basicBolt({ execute: (tuple) => count(tuple.getString(0)) }))
      .fieldsGrouping(doubled, ["value"]);
    return builder.createTopology();
  }
}

describe("a topology whose processes are our own components", () => {
  it("acks each item once, and loses none", async () => {
    const { fixture, record, copies } = await run(1, []);
    assert.deepEqual([record.fails, record.acks.length, record.emits.length], [[], items.length, items.length]);
    assert.deepEqual(new Set(copies.values()), new Set([2]));
    assert.ok(!fixture.hasLogged("Halting process"));
  });

  it("acks every item, though the processes of its bolt die", async () => {
    for (const seed of generateSeeds({ smoke: 5 })) {
      const { copies } = await run(seed, [10 + (seed % 50), 200 + (seed % 90)]);
      assert.equal(copies.size, items.length, `seed ${seed}`);
      assertEvery([...copies.values()], (count) => count >= 2, `seed ${seed}`);
    }
  });
});

/** Starts another worker after each one that ends, until everything is acked. */
async function run(seed: number, deaths: readonly number[]): Promise<ComponentFixture & { fixture: WorkerFixture }> {
  const running = new ComponentFixture(seed, deaths);
  const { fixture } = running;
  await fixture.begin(here);
  for (let lives = 0; !running.isComplete; lives++) {
    assert.ok(lives <= deaths.length, `it lives on; ${fixture.lines.map(({ line }) => line.message).join("\n")}`);
    const life = await fixture.start(1, 6700);
    await fixture.until(
      () => running.isComplete || life.outcome !== null,
      "the last ack, or the worker's end",
      120_000,
    );
    if (life.outcome === null) await fixture.finish(life.running.stop());
  }
  return running;
}
