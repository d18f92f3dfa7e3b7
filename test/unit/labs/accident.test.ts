/** Tests the exercise of the lab `simulated` on the real spout, bolts and acker. */

import assert from "node:assert/strict";
import { it } from "node:test";
import { generateAccident, judgeAccident, playAccident } from "../../../labs/simulated/checks/accident.ts";
import { readRecord, Walk } from "../../../src/teaching/simulation/index.ts";
import { assertFailure } from "./assert-failure.ts";

const accidents = Array.from({ length: 200 }, (_, seed) => generateAccident(seed));

it("neither a run without faults nor lost acks alone explain an accident", () => {
  for (const accident of accidents)
    for (let failed = 0; failed <= accident.failed; failed++) {
      const counts = { hello: failed + 1, storm: failed + 1 };
      assert.equal(judgeAccident(accident, { counts, failed, acked: 1 }).met, false);
    }
});

it("the shortest and the longest accident can be played", async () => {
  for (const accident of [
    { hello: 1, storm: 2, failed: 1 },
    { hello: 4, storm: 3, failed: 4 },
  ]) {
    const { scene } = await Walk.replay(readRecord(await playAccident(accident), "accident.steps", "ack"));
    assert.ok(scene.name === "ack" && judgeAccident(accident, scene.view).met);
  }
});

it("a run that can no longer become the accident is told why", () => {
  const judge = (hello: number, storm: number, failed: number, acked: number) =>
    judgeAccident({ hello: 3, storm: 1, failed: 3 }, { counts: { hello, storm }, failed, acked }).seen;
  assertFailure(judge(2, 2, 1, 0), "counted-too-often", '"storm"');
  assertFailure(judge(2, 0, 4, 0), "failed-too-often");
  assertFailure(judge(3, 1, 2, 1), "early-ack");
  assertFailure(judge(3, 1, 3, 0), "not-acked", 3, 1, 3, 0);
});
