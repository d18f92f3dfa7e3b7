/**
 * Tests reading Apache Storm 3's data, which uses zstd and 64-bit times. The bytes are hand-made from its storm.thrift.
 */
import assert from "node:assert/strict";
import { describe, it } from "node:test";
import { gzipSync, zstdCompressSync } from "node:zlib";
import { ClusterWorkerHeartbeat, gzipThrift } from "../../../../src/platform/wire/thrift/index.ts";
import { SimulatedWorld } from "../../../../src/runtime/simulated/index.ts";
import { findUnreadableNodes, openClusterState, toDataJson } from "../../../../src/storm/cluster-state/index.ts";
import { SimulatedZooKeeper } from "../../../../src/teaching/simulation/index.ts";
import { openZooKeeper } from "../../../../src/zookeeper/index.ts";

const encodeBeat = (time: string) => Buffer.from(`0b000100000001770d00020c0c00000000${time}0800040000000900`, "hex");
const ofStorm2 = gzipSync(encodeBeat("0800036b000000"));
const ofStorm3 = zstdCompressSync(encodeBeat("0a0003000000006b000000"));
const heartbeat = { storm_id: "w", executor_stats: [], time_secs: 0x6b000000, uptime_secs: 9 };

describe("the data of Apache Storm 3", () => {
  it("is decoded like that of Storm 2, and encoded in Storm 2's format", () => {
    const packed = gzipThrift(ClusterWorkerHeartbeat);
    assert.deepEqual([packed.decode(ofStorm2), packed.decode(ofStorm3)], [heartbeat, heartbeat]);
    assert.deepEqual(Buffer.from(packed.encode(heartbeat)), ofStorm2);
    assert.deepEqual(toDataJson("/storm/workerbeats/w/s-1", ofStorm3, false), {
      data: heartbeat,
      encoding: "zstd+thrift",
    });
    assert.throws(() => gzipThrift(ClusterWorkerHeartbeat, 10).decode(ofStorm3), /at most 10 bytes/);
  });

  it("survives the removal of Storm 2's heartbeats, and is recognized as Storm's data", async () => {
    const world = new SimulatedWorld({ seed: 1 });
    const { servers } = new SimulatedZooKeeper(world);
    const { runtime } = world.start({ host: "a" });
    const client = openZooKeeper(runtime, { servers });
    const state = openClusterState(runtime, {
      servers,
      root: "/storm",
      sessionTimeoutMs: 5000,
      connectionTimeoutMs: 20_000,
    });
    const readBeat = async () => {
      await state.makeBaseNodes();
      await client.create("/storm/workerbeats/w");
      await client.create("/storm/workerbeats/w/s-2", ofStorm2);
      await client.create("/storm/workerbeats/w/s-3", ofStorm3);
      await client.create("/storm/storms/by-hand", Buffer.from("x"));
      await client.create("/storm/storms/newer", ofStorm3);
      await state.deleteOldHeartbeats();
      assert.deepEqual(
        [await state.getWorkerHeartbeat("w", "s", 2), await state.getWorkerHeartbeat("w", "s", 3)],
        [null, heartbeat],
      );
      const found = (await findUnreadableNodes(client, "/storm")).map(({ path, isOfStorm }) => [path, isOfStorm]);
      assert.deepEqual(found, [
        ["/storm/storms/by-hand", undefined],
        ["/storm/storms/newer", true],
      ]);
    };
    await world.finish(readBeat(), { what: "the checks" });
  });
});
