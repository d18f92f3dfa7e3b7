/** Tests which of the servers that are already installed on a machine storm-lab can use. */
import assert from "node:assert/strict";
import { it } from "node:test";
import { hasSuitableServer, parseInventory } from "../../../src/services/programs/index.ts";

function listServers(processor: string, version: string) {
  const line = `program\tredis-server\t/bin/redis-server\tRedis server v=${version} sha=00000000:0 bits=64`;
  const inventory = parseInventory(`system Linux ${processor}\n${line}`);
  assert.ok(inventory);
  return (["redis", "mysql"] as const).filter((each) => hasSuitableServer(inventory.programs, each, inventory.system));
}

it("an installed Redis older than 6.0 is used only on systems for which no newer build is pinned", () => {
  assert.deepEqual(listServers("x86_64", "6.0.16"), ["redis"]);
  assert.deepEqual(listServers("x86_64", "3.2.12"), []);
  assert.deepEqual(listServers("aarch64", "3.2.12"), ["redis"]);
});

it("an inventory whose script has not run is unknown, and not empty", () => {
  assert.equal(parseInventory("This account is currently not available."), null);
});
