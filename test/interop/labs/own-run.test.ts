/** Tests a lab check that runs while the student's own Java program is running. */
import assert from "node:assert/strict";
import { it } from "node:test";
import { exitCodes } from "../../../src/platform/base/index.ts";
import { createClusterHome } from "../../e2e/cluster-processes.ts";
import { timeouts } from "../../kit/index.ts";
import { interopSkipped } from "../interop.ts";
import { shareStorm } from "../shared-storm.ts";
import { readSolution, writeFiles } from "./java-labs.ts";

it("a lab checks only after the student's own Java run has ended", { skip: interopSkipped }, async () => {
  await using lab = await createClusterHome();
  await shareStorm(lab.home);
  await lab.run(["up", "--yes", "--ports", "free"]);
  const folder = lab.directory.join("work");
  await lab.run(["lab", "start", "2", "--in", "java", "--folder", folder]);
  await writeFiles(await readSolution(2), folder);
  await using own = lab.startIn(folder, ["local", "--until", "ctrl-c", ".", "FirstTopology"]);
  await own.waitForLine(/got: /, timeouts.cluster);
  await using check = lab.start(["lab", "check"]);
  await check.assertExit(exitCodes.labNotMet, timeouts.command);
  assert.match(check.stdout, /the check did not finish.*your own storm-lab local/s);
  own.signal("SIGINT");
  await own.exit(timeouts.command);
  assert.match(await lab.run(["lab", "check"]), /HELLO STORM/);
});
