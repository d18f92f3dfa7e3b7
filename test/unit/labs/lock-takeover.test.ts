/** Checks how lab 10 tells a takeover of the lock from a new start. */

import assert from "node:assert/strict";
import { it } from "node:test";
import { judgeTakeover } from "../../../labs/lock/checks/judge.ts";
import { assertFailure } from "./assert-failure.ts";

/** Carla's last heartbeat is at 5 s. Anna joins the queue, and gets the lock. The times also serve as zxids. */
function judge(joinedMs: number, lockedMs: number) {
  const createTurn = (seller: string, session: bigint, firstMs: number, lastMs: number) => ({
    seller,
    session,
    queue: [],
    firstMs,
    lastMs,
    firstZxid: firstMs,
    lastZxid: lastMs,
  });
  return judgeTakeover({
    queue: [{ name: "lock-0000000000", owner: 2n, createdZxid: joinedMs, createdMs: joinedMs, watches: [] }],
    turns: [createTurn("carla", 1n, 0, 5000), createTurn("anna", 2n, lockedMs, lockedMs)],
    changedZxid: lockedMs,
    childWatches: 0,
    stock: "0",
  });
}

it("a program that starts right after the holder's end has not waited for it", () => {
  assertFailure(judge(5900, 6000).seen, "no-takeover");
});

it("a waiter that gets the lock at once has seen no session expire", () => {
  assertFailure(judge(4000, 6000).seen, "no-expiry");
});

it("a waiter takes over after the session timeout, even if it joined just after the last heartbeat", () => {
  for (const joinedMs of [4000, 5900]) assert.equal(judge(joinedMs, 15_500).met, true);
});
