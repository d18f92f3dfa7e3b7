/**
 * Writes and rotates a log while workers that read it are killed. No line may be lost, and only a few may be
 * duplicated.
 */
import assert from "node:assert/strict";
import { describe, it } from "node:test";
import { FileSpout, TopologyBuilder } from "../../../src/index.ts";
import { generateSeeds } from "../../kit/index.ts";
import { bolt } from "../../kit/scripted-components.ts";
import { WorkerFixture } from "../storm/worker/worker-fixture.ts";
import { lineCount, logWriter } from "./log-writer.ts";

const here = [1, 2, 3, 4].map((task) => [task, task, "s1", 6700] as const);

class Reader {
  readonly fixture: WorkerFixture;
  readonly times = new Map<string, number>();

  constructor(seed: number, pattern: string) {
    const conf = { "topology.message.timeout.secs": 5, "topology.max.spout.pending": 50 };
    this.fixture = new WorkerFixture({ seed, conf }, () => {
      const builder = new TopologyBuilder();
      builder.setSpout("lines", new FileSpout(pattern), 2);
      const note = bolt({
        execute: (tuple, out) => {
          const line = tuple.getString(0);
          this.times.set(line, (this.times.get(line) ?? 0) + 1);
          out.ack(tuple);
        },
      });
      builder.setBolt("note", note).shuffleGrouping("lines");
      return builder.createTopology();
    });
  }

  get isComplete(): boolean {
    return this.times.size === lineCount;
  }
}

describe("FileSpout on a cluster", () => {
  it("reads every line of a rotated log, though its worker is killed", async () => {
    for (const seed of generateSeeds({ smoke: 6 })) {
      const reader = new Reader(seed, "/logs/app.log*");
      const { fixture, times } = reader;
      await fixture.begin(here);
      fixture.world.start({ host: "node1", name: "writer", program: logWriter });
      let live = await fixture.start(1, 6700);
      for (let kills = 0; kills < 4; kills++) {
        await fixture.world.run({ forMs: 2000 + fixture.world.host("node1").random.below(8000) });
        fixture.world.kill(live.process.pid);
        live = await fixture.start(1, 6700);
      }
      await fixture.until(() => reader.isComplete, `every line, seed ${seed}`, 120_000);
      await fixture.world.run({ forMs: 3000 });
      const before = [...times.values()].reduce((sum, each) => sum + each, 0);
      fixture.world.kill(live.process.pid);
      await fixture.start(1, 6700);
      await fixture.world.run({ forMs: 10_000 });
      const after = [...times.values()].reduce((sum, each) => sum + each, 0);
      assert.equal(after, before, `seed ${seed}: what was acked for a while is not read again`);
      assert.deepEqual(
        new Set(times.keys()),
        new Set(Array.from({ length: lineCount }, (_, index) => `line ${index}`)),
      );
    }
  });

  it("finds the rest of a file that was renamed while no worker ran", async () => {
    const reader = new Reader(1, "/logs/app.log");
    const { fixture, times } = reader;
    const { fs } = fixture.world.start({ host: "node1" }).runtime;
    const append = async (name: string, text: string): Promise<void> => {
      await fs.makeDirectory("/logs");
      const file = await fs.open(`/logs/${name}`, "append");
      await file.write(Buffer.from(text), 0);
      await file.close();
    };
    await fixture.begin(here);
    await fixture.finish(append("app.log", "1\n2\n"));
    const live = await fixture.start(1, 6700);
    await fixture.until(() => times.size === 2, "the first lines");
    await fixture.world.run({ forMs: 3000 });
    fixture.world.kill(live.process.pid);
    await fixture.finish(append("app.log", "3\n"));
    await fixture.finish(fs.rename("/logs/app.log", "/logs/app.log.1"));
    await fixture.finish(append("app.log", "4\n"));
    await fixture.start(1, 6700);
    await fixture.until(() => times.size === 4, "the other lines");
    assert.deepEqual(new Set(times.values()), new Set([1]));
  });
});
