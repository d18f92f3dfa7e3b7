import assert from "node:assert/strict";
import { describe, it } from "node:test";
import { must } from "../../../src/platform/base/index.ts";
import { SimulatedWorld } from "../../../src/runtime/simulated/index.ts";
import { openZooKeeper } from "../../../src/zookeeper/index.ts";
import type { Database } from "../../../src/zookeeper/server/disk/database.ts";
import { type Member, SimulatedEnsemble } from "./ensemble.ts";

const nodeCount = 600;

function listNodes({ server }: Member): string[] {
  const { nodes } = must(server, "a running server").database.tree;
  return [...nodes].map(([path, node]) => `${path} ${node.dataLength} ${Object.values(node.stat())}`).sort();
}

describe("a leader whose follower lacks a large tree", () => {
  for (const [kind, reason, settings, dataBytes] of [
    ["SNAP", "the log may not be used", ["snapshotSizeFactor=-1"], 4000],
    ["DIFF", "the log has what is missing", ["snapshotSizeFactor=100000"], 4000],
    ["SNAP", "too much of one log file is missing", [], 8000],
  ] as const) {
    const data = Buffer.alloc(dataBytes, "x");
    it(`accepts writes while it sends a ${kind} because ${reason}, and the follower ends with the same tree`, async () => {
      const logs: string[] = [];
      const world = new SimulatedWorld({ seed: 1, log: ({ message }) => logs.push(message) });
      /** The leader's last zxid when each chunk of a snapshot was encoded. */
      const zxids: number[] = [];
      const wrapDatabase = (_server: string, database: Database) => {
        const serialize = database.serialize.bind(database);
        database.serialize = function* () {
          for (const piece of serialize()) {
            zxids.push(database.lastProcessedZxid);
            yield piece;
          }
        };
        return database;
      };
      const ensemble = new SimulatedEnsemble({ world, size: 3, tickMs: 500, settings, wrapDatabase });
      ensemble.startAll();
      await world.until(() => ensemble.isHealthy, { what: "all servers serve" });
      const leader = must(ensemble.leader, "a leader");
      const follower = must(
        ensemble.members.find((member) => member !== leader),
        "a follower",
      );
      const { runtime } = world.start({ host: "user" });
      const client = openZooKeeper(runtime, { servers: `${leader.host}:2181`, sessionTimeoutMs: 5000 });
      await world.finish(client.create("/first", null), { what: "a write" });
      await world.run({ forMs: 100 });
      ensemble.kill(follower);
      const made = Array.from({ length: nodeCount }, (_, index) => client.create(`/n${index}`, data));
      await world.finish(Promise.all(made), { what: "the tree is made" });
      zxids.length = 0;
      logs.length = 0;

      const change = async (first: number) => {
        for (let turn = first; !ensemble.isHealthy; turn += 10) {
          const path = `/n${turn % nodeCount}`;
          await client.delete(path);
          await client.create(path, data);
          await client.setData(path, Buffer.concat([data, data]));
        }
      };
      ensemble.start(follower);
      await world.finish(Promise.all([...Array(10).keys()].map(change)), { what: "the follower serves" });
      await world.run({ forMs: 1000 });

      assert.ok(logs.some((line) => line.startsWith(kind === "SNAP" ? "Sending snapshot" : "Sending DIFF")));
      if (kind === "SNAP") assert.notEqual(zxids[0], zxids.at(-1), "the whole image was encoded in one turn");
      assert.deepEqual(listNodes(follower), listNodes(leader));
      ensemble.powerOff(follower);
      ensemble.start(follower);
      await world.until(() => ensemble.isHealthy, { what: "the follower serves from its disk" });
      assert.deepEqual(listNodes(follower), listNodes(leader));
    });
  }
});
