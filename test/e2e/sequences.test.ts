/** A short form of the `sequences` soak that needs only Node. interop/engines/sequences-soak.test.ts has the rest. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { parseSequence } from "../kit/sequences/sequence.ts";
import { createLocalSite } from "./sequences/site.ts";
import { testSequences } from "./sequences/test-sequences.ts";

/** Regression cases: sequences that once produced a wrong total or a failed command. */
const known = [
  "processes bolt memory rows 1 stop:nimbus1 stop",
  "processes bolt sqlite rows 1 down up submit submit:replace:tasks",
  "processes trident sqlite rows 1 scale:zookeeper stop:supervisor1 upgrade",
].map(parseSequence);

test("the total is right after each command of a sequence", async (context) => {
  const outcomes = await testSequences(context, known, () => createLocalSite(null));
  const seen = outcomes.map(({ name }) => name);
  for (const name of ["exact", "accepted loss", "SL-STATE-LOSS", "SL-STATE-MISMATCH"])
    assert.ok(seen.includes(name), name);
});
