import assert from "node:assert/strict";
import { test } from "node:test";
import { checkDivergedServers } from "../../../../provision/doctor/zookeeper/diverged-servers.ts";
import { revertTwo } from "../../zookeeper/reverted-ensemble.ts";

async function examine(settings: readonly string[]) {
  const { world, members, write, finish } = await revertTwo(2, 8, settings);
  // A follower reports the leader's zxid only after a write.
  await write("later", 1);
  const servers = members.map(({ host }) => ({ host, port: 2181 }));
  const findings = await finish(checkDivergedServers(world.start({ host: "user" }).runtime, servers));
  return findings.map(({ code, values }) => [code, values.server]);
}

test("the doctor names the server that has kept other data than the reverted ones", async () => {
  assert.deepEqual(await examine([]), [["SL-DOCTOR-ZK-DIVERGED", "zk3:2181"]]);
  assert.deepEqual(await examine(["forceSnapshotSync=true"]), []);
});
