/** Keeps `npm run test:all` short enough that somebody runs it. A new slow test has to replace an old one. */
import assert from "node:assert/strict";
import { it } from "node:test";
import { readDurations } from "../../scripts/test/durations.ts";
import { getTier } from "../../scripts/test/tiers.ts";
import { repositoryRoot } from "../kit/index.ts";

const minutesMax = 200;

it(`the recorded jobs of test:all take at most ${minutesMax} processor minutes`, () => {
  const jobs = Object.entries(readDurations(`${repositoryRoot}/test/durations.json`));
  const counted = jobs.filter(([name]) => getTier(name) !== "soak");
  const minutes = counted.reduce((sum, [, { cpuSecs, clockSecs }]) => sum + (cpuSecs ?? clockSecs), 0) / 60;
  assert.ok(minutes <= minutesMax, `they take ${minutes.toFixed(1)}`);
});
