/** A nimbus that has lost its disk leads again after `doctor --fix`. */
import assert from "node:assert/strict";
import { it } from "node:test";
import { timeouts } from "../kit/index.ts";
import { createClusterHome } from "./cluster-processes.ts";
import { assertLostCodeIsRepaired } from "./lost-code.ts";

it("fetches lost code from a supervisor, and forgets the topology that has no copy", {
  timeout: timeouts.job,
}, async () => {
  await using lab = await createClusterHome();
  await lab.up("--zookeeper", "1", "--supervisors", "1");
  await assertLostCodeIsRepaired(lab);
  await lab.runUntilMatch(["results", "kept"], /^ *\w+ +\d+$/m);
  assert.match(await lab.run(["status", "--exit-code"]), /kept +ACTIVE/);
});
