/** Decides which of a machine's own servers are suitable. */
import assert from "node:assert/strict";
import { it } from "node:test";
import { parseInventory } from "../../../src/services/programs/inventory.ts";

const listServers = (processor: string, version: string) =>
  parseInventory(`system Linux ${processor}\nredis Redis server v=${version} sha=00000000:0 bits=64`)?.servers;

it("an inventory counts a Redis before 6.0 only where no newer one is pinned", () => {
  assert.deepEqual(listServers("x86_64", "6.0.16"), ["redis"]);
  assert.deepEqual(listServers("x86_64", "3.2.12"), []);
  assert.deepEqual(listServers("aarch64", "3.2.12"), ["redis"]);
});

it("an inventory whose script has not run is unknown, and not empty", () => {
  assert.equal(parseInventory("This account is currently not available."), null);
});
