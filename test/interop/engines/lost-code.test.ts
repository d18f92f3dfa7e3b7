/** Checks that Apache's nimbus reads the blobs that `doctor --fix` writes, and leads again. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { assertLostCodeIsRepaired, wordCount } from "../../e2e/lost-code.ts";
import { timeouts } from "../../kit/index.ts";
import { interopSkipped } from "../interop.ts";
import { Engine, quickJava } from "./engine.ts";

const plan = `engine: apache-storm\nzookeeper: { servers: 1 }\nsupervisors: { count: 1, slots: 2 }\n${quickJava}`;

test("Apache Storm gets lost code back from its supervisor", {
  skip: interopSkipped,
  timeout: timeouts.test,
}, async () => {
  await using lab = (await Engine.start(plan)).lab;
  await assertLostCodeIsRepaired(lab);

  // On Apache Storm, the storm-lab program is a blob too. No supervisor has a whole copy, so it needs a resubmit.
  assert.match(await lab.run(["doctor"]), /SL-DOCTOR-BLOB-LOST kept needs the blob storm-lab-/);
  assert.match(
    await lab.run(["submit", "--name", "kept", "--replace", "-c", "topology.workers=1", wordCount]),
    /tuples flow in kept/,
  );
  assert.doesNotMatch(await lab.run(["doctor"]), /SL-DOCTOR-BLOB-LOST/);
});
