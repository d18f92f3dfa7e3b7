/** Runs the hand-written descriptions on storm-lab, and compares with Apache Storm's recorded outcomes. */
import assert from "node:assert/strict";
import { describe, it } from "node:test";
import { apacheStormVersion } from "../../scripts/interop/apache-storm-jars.ts";
import { compareOutcomes, formatMismatches, runOnStormLab } from "./compare.ts";
import { differences } from "./differences/index.ts";
import { computeDigest, readRecording } from "./recording.ts";
import { suites } from "./suites.ts";

for (const suite of suites) {
  describe(`${suite.name}, compared with the results of Apache Storm ${apacheStormVersion}`, () => {
    const recording = readRecording(suite);
    const hint = `npm run differential -- ${suite.name} --record`;
    const shown = new Set<string>();

    it("has a recorded result for each example, and no others", () => {
      assert.deepEqual([...recording.keys()], Object.keys(suite.examples), hint);
    });

    for (const [title, description] of Object.entries(suite.examples)) {
      it(title, async () => {
        const answer = recording.get(title);
        assert.equal(answer?.digest, computeDigest(description), hint);
        assert.equal(answer.version, apacheStormVersion, hint);
        const stormLab = await runOnStormLab(suite, description);
        const { unexplained, allowed } = compareOutcomes(suite, description, stormLab, [answer.outcome]);
        assert.equal(formatMismatches(unexplained), "");
        for (const id of allowed) shown.add(id);
      });
    }

    it("allows only differences that an example shows, and that the table lists", () => {
      const ids = Object.keys(suite.allowed).sort();
      assert.deepEqual([...shown].sort(), ids);
      assert.deepEqual(
        ids.filter((id) => !differences.some((difference) => difference.id === id)),
        [],
      );
    });
  });
}
