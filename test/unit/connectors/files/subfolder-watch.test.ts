import assert from "node:assert/strict";
import { it } from "node:test";
import { SubfolderWatch } from "../../../../src/connectors/files/subfolder-watch.ts";
import { SimulatedWorld } from "../../../../src/runtime/simulated/index.ts";

it("a spout with stored positions reports a subfolder and continues, and a new one is refused", async () => {
  const world = new SimulatedWorld({ seed: 1 });
  const { runtime } = world.start({ host: "node1", name: "worker" });
  const codes: string[] = [];
  const context = { runtime, host: "node1", reportError: ({ code }: { code: string }) => codes.push(code) };
  const check = (hasBegun: boolean) =>
    world.finish(new SubfolderWatch(context as never, "/logs", hasBegun).check(), { what: "the check" });
  await world.finish(runtime.fs.makeDirectory("/logs/may"), { what: "an empty subfolder" });
  await check(false);
  await world.finish(runtime.fs.makeDirectory("/logs/may/1"), { what: "its first entry" });
  await assert.rejects(check(false), { code: "SL-FILES-SUBFOLDER" });
  await check(true);
  assert.deepEqual(codes, ["SL-FILES-SUBFOLDER"]);
});
