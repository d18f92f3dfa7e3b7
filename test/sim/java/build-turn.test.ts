import assert from "node:assert/strict";
import { it } from "node:test";
import { takeBuildTurn } from "../../../src/java/build/build-turn.ts";
import { pause } from "../../../src/runtime/index.ts";
import { SimulatedWorld } from "../../../src/runtime/simulated/index.ts";

it("a build waits for a running build of the same sources, but not for a killed one, and not forever", async () => {
  const world = new SimulatedWorld({ seed: 1 });
  const { runtime } = world.start({ host: "desk" });
  const { fs, clock, timers } = runtime;
  const marker = "/home/building";
  const measureWaitSecs = async () => {
    const startMs = clock.monotonicMs();
    await using _turn = await takeBuildTurn(runtime, marker);
    return Math.round((clock.monotonicMs() - startMs) / 1000);
  };
  const build = async () => {
    const first = await takeBuildTurn(runtime, marker);
    void pause(timers, 5000).then(() => first[Symbol.asyncDispose]());
    assert.equal(await measureWaitSecs(), 5);
    await fs.writeFile(marker, Buffer.from(`${runtime.processes.pid}\nan earlier process`));
    assert.equal(await measureWaitSecs(), 0);
    await takeBuildTurn(runtime, marker);
    assert.equal(await measureWaitSecs(), 60);
  };
  await world.finish(build(), { what: "the builds", deadlineMs: 120_000 });
});
