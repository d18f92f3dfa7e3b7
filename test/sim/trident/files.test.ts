/** Writes and rotates a log while the workers that count its lines are killed. Each line must count once. */
import assert from "node:assert/strict";
import { describe, it } from "node:test";
import { SeededRandom } from "../../../src/runtime/index.ts";
import { SimulatedWorld } from "../../../src/runtime/simulated/index.ts";
import { topologyDefaults } from "../../../src/storm/topology/index.ts";
import { Count, DatabaseMapStateFactory, FileBatchSpout, TridentTopology } from "../../../src/trident/index.ts";
import { generateSeeds } from "../../kit/index.ts";
import { lineCount, logWriter } from "../connectors/log-writer.ts";
import { Coordinator } from "../storm/executor/coordinator.ts";
import { createRemoteState } from "./remote-state.ts";

const recoveryMs = 120_000;
const database = "sqlite:/data/counts.db";

async function buildLineCount(
  seed: number,
): Promise<{ readonly counts: ReadonlyMap<string, number>; readonly deaths: number }> {
  const random = new SeededRandom(seed, "files");
  const world = new SimulatedWorld({ seed, logLevel: "error" });
  const memory = createRemoteState(random);
  const coordinator = new Coordinator({
    world,
    workers: 1,
    conf: {
      ...topologyDefaults,
      "topology.message.timeout.secs": 2,
      "topology.trident.batch.emit.interval.millis": 100,
      "topology.max.spout.pending": 1 + random.below(3),
    },
    makeTopology: () => {
      const topology = new TridentTopology();
      topology
        .newStream("log", new FileBatchSpout("/logs/app.log*"))
        .parallelismHint(2)
        .groupBy(["line"])
        .persistentAggregate(new DatabaseMapStateFactory<number>(database, "lines"), ["line"], new Count(), ["count"]);
      return topology.build();
    },
    restartDelayMs: () => random.below(1000),
    moves: () => false,
    transactional: ({ runtime }) => memory(runtime),
  });
  coordinator.startAll();
  world.start({ host: coordinator.getHost(0), name: "writer", program: logWriter });
  for (let kill = 0; kill < 5; kill++) {
    await world.run({ forMs: random.below(6000) });
    const pid = coordinator.findPid(0);
    if (pid !== undefined) world.killAtOperation(pid, 1 + random.below(500));
  }
  const { runtime } = world.start({ host: coordinator.getHost(0) });
  const state = await world.finish(runtime.databases.open(database), { what: "the counts" });
  const endMs = world.nowMs + recoveryMs;
  for (;;) {
    // Wait long enough for a duplicate count to appear.
    await world.run({ forMs: 3000 });
    const found = await world.finish(state.scan(""), { what: "the counts" });
    const lines = [...found].filter(([key]) => key.includes("line "));
    if (lines.length < lineCount && world.nowMs < endMs) continue;
    assert.deepEqual(coordinator.failures, []);
    return { counts: new Map(lines.map(([key, text]) => [key, Number(text)])), deaths: coordinator.deaths };
  }
}

describe("FileBatchSpout", () => {
  it("counts every line of a rotated log once, though its worker dies", async () => {
    let deaths = 0;
    for (const seed of generateSeeds({ smoke: 8 })) {
      const sight = await buildLineCount(seed);
      deaths += sight.deaths;
      assert.equal(sight.counts.size, lineCount, `seed ${seed}`);
      assert.deepEqual(new Set(sight.counts.values()), new Set([1]), `seed ${seed}`);
    }
    assert.ok(deaths > 0);
  });
});
