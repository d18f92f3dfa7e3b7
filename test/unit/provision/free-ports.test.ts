import assert from "node:assert/strict";
import { it } from "node:test";
import { findFreePortBlock } from "../../../provision/index.ts";
import { SimulatedWorld } from "../../../src/runtime/simulated/index.ts";

it("commands that choose free ports at the same time get different blocks", async () => {
  const world = new SimulatedWorld({ seed: 1 });
  const choosing = Array.from({ length: 40 }, () => findFreePortBlock(world.start({ host: "room" }).runtime));
  const blocks = await world.finish(Promise.all(choosing), { what: "every command has its block" });
  assert.equal(new Set(blocks).size, blocks.length);
});
