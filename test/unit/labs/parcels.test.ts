/** Tests the judge of lab 5's exercise with a model of its topology. */

import assert from "node:assert/strict";
import { it } from "node:test";
import { generateOrders } from "../../../labs/acking/checks/parcels.ts";
import { createInputRandom } from "../../../src/teaching/lab-engine/index.ts";
import { assertFailure } from "./assert-failure.ts";

/** How a bolt differs from the right one. */
interface Flaws {
  readonly size?: number;
  /** How many of a parcel's orders are acked without being its anchors. */
  readonly unanchored?: number;
  readonly skipsReplays?: boolean;
  /** What the spout prints for a cancelled order. Null means that the bolt packs it. */
  readonly cancelled?: string | null;
  readonly shipped?: string;
  /** True models a ShipBolt that the student has changed. */
  readonly losesNothing?: boolean;
}

function pack(input: readonly string[], flaws: Flaws): string[] {
  return input
    .join("\n")
    .split("\n\n")
    .flatMap((round) => packRound(round.split("\n"), flaws));
}

function packRound(input: readonly string[], flaws: Flaws): string[] {
  const { size = 3, unanchored = 0, cancelled = "acked", shipped = "acked" } = flaws;
  const queue = input.map((line) => line.split(" "));
  const printed: string[] = [];
  const waiting: string[] = [];
  const losses = queue.flatMap(([id, , times = 0]) => Array.from({ length: Number(times) }, () => id));
  for (const [id = "", status] of queue) {
    if (status === "cancelled" && cancelled !== null) printed.push(`order ${id}: ${cancelled}`);
    else if (status === "replayed" && flaws.skipsReplays) printed.push(`order ${id}: acked`);
    else waiting.push(id);
    if (waiting.length < size) continue;
    const loss = flaws.losesNothing ? -1 : losses.findIndex((each = "") => waiting.includes(each));
    const isLost = loss >= 0;
    if (isLost) losses.splice(loss, 1);
    printed.push(`parcel ${isLost ? "lost" : "shipped"}: ${waiting.join(" ")}`);
    for (const [index, each] of waiting.splice(0).entries()) {
      const hasFailed = isLost && index >= unanchored;
      printed.push(`order ${each}: ${hasFailed ? "failed" : shipped}`);
      if (hasFailed) queue.push([each, "replayed"]);
    }
  }
  return printed;
}

it("the orders expose each typical mistake of a bolt that collects tuples", () => {
  for (let seed = 0; seed < 20; seed++) {
    const { input, judge } = generateOrders(createInputRandom(seed));
    const explain = (flaws: Flaws) => judge(pack(input, flaws)).seen;
    assert.equal(judge(pack(input, {})).met, true);
    for (const unanchored of [1, 2, 3]) assertFailure(explain({ unanchored }), "early-ack");
    assertFailure(explain({ skipsReplays: true }), "not-repacked");
    assertFailure(explain({ size: 1 }), "wrong-parcel-size", 3);
    assertFailure(explain({ cancelled: null }), "unpaid-order");
    assertFailure(explain({ cancelled: "timed out" }), "cancelled-timed-out");
    assertFailure(explain({ cancelled: "given up" }), "cancelled-failed");
    assertFailure(explain({ shipped: "timed out" }), "timed-out");
    assertFailure(explain({ losesNothing: true }), "no-parcel-lost");
    assertFailure(judge(pack([...input, "", ...input], {})).seen, "shipped-twice");
  }
});
