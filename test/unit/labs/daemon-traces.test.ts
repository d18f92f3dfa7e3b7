/** Tests how the exercise of the lab `daemons` finds its answer in ZooKeeper. */

import assert from "node:assert/strict";
import { it } from "node:test";
import { readTraces } from "../../../labs/daemons/checks/question.ts";
import type { ZooKeeperClient } from "../../../src/zookeeper/index.ts";
import { assertFailure } from "./assert-failure.ts";

const stats: Readonly<Record<string, object>> = {
  "/storm/assignments/moved": { czxid: 0x10, mzxid: 0x2f },
  "/storm/assignments/new": { czxid: 0x50, mzxid: 0x50 },
  "/storm/supervisors/a": { czxid: 0x05, mzxid: 0x99, ephemeralOwner: 1n },
  "/storm/supervisors/b": { czxid: 0x40, mzxid: 0x41, ephemeralOwner: -2n },
};
const client = {
  exists: async (path: string) => stats[path] ?? null,
  getChildren: async () => ({ children: ["a", "b"] }),
} as unknown as ZooKeeperClient;

it("the answer has the youngest supervisor, and the last change of the assignment", async () => {
  assert.deepEqual(await readTraces(client, "/storm", "moved", 2), ["b", "0xfffffffffffffffe", "0x2f"]);
});

it("there is no answer before a worker has moved and all supervisors have registered", async () => {
  const explain = async (topologyId: string | undefined, supervisors: number) => {
    const answer = await readTraces(client, "/storm", topologyId, supervisors);
    return "en" in answer ? answer : undefined;
  };
  assertFailure(await explain(undefined, 2), "no-worker-moved", "words");
  assertFailure(await explain("new", 2), "no-worker-moved");
  assertFailure(await explain("moved", 3), "supervisor-unregistered");
});
