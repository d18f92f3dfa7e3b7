/** Checks that a nimbus that has lost its disk leads again after `doctor --fix`. */

import assert from "node:assert/strict";
import { rm } from "node:fs/promises";
import { it } from "node:test";
import { doctorMessages } from "../../src/cli/index.ts";
import { exitCodes } from "../../src/platform/base/index.ts";
import { inOrder, textPattern, timeouts } from "../kit/index.ts";
import { createClusterHome } from "./cluster-processes.ts";
import { assertLostCodeIsRepaired } from "./lost-code.ts";

it("fetches lost code from a supervisor, and forgets the topology that has no copy", {
  timeout: timeouts.job,
}, async () => {
  await using lab = await createClusterHome();
  await lab.up("--zookeeper", "1", "--supervisors", "1");
  assert.match(
    await assertLostCodeIsRepaired(lab, exitCodes.done),
    inOrder(
      textPattern(doctorMessages["restore-code"], { topology: "kept", node: "node2" }),
      textPattern(doctorMessages.done),
    ),
  );

  // A supervisor without a copy gets the restored code from nimbus, and its worker runs it.
  await lab.run(["stop"]);
  await rm(`${lab.getFolder()}/node2/storm-local/supervisor/stormdist`, { recursive: true });
  await lab.run(["up"]);
  await lab.runUntilMatch(["results", "kept"], /^ +\w+ +[\d,]+$/m);
  assert.match(await lab.run(["status", "--exit-code"]), /kept +ACTIVE/);
});
