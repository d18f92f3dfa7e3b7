/** Checks the commands and scripts that manage Apache's daemons. Each case needs the one before it. */

import assert from "node:assert/strict";
import { join } from "node:path";
import { doctorMessages, flowTexts } from "../../../src/cli/index.ts";
import { exitCodes } from "../../../src/platform/base/index.ts";
import { readSteps } from "../../e2e/cluster-reports.ts";
import { assertLostCodeIsRepaired, wordCount } from "../../e2e/lost-code.ts";
import {
  assertEvery,
  eventually,
  inOrder,
  startProcess,
  textPattern,
  timeouts,
  waitForOutput,
} from "../../kit/index.ts";
import type { Engine } from "./engine.ts";

/** Apache's nimbus must read the blobs that `doctor --fix` writes, and lead again. A topology stays. */
export async function checkLostCode({ lab }: Engine): Promise<void> {
  // On Apache Storm, the storm-lab program is a blob too. No supervisor has a whole copy, so it needs a resubmit.
  assert.match(
    await assertLostCodeIsRepaired(lab, exitCodes.preflight),
    inOrder(/\bkept\b/, textPattern(doctorMessages.incomplete), /\n.*SL-DOCTOR-BLOB-LOST .*storm-lab-/, "--replace"),
  );
  assert.match(
    await lab.run(["submit", "--name", "kept", "--replace", "-c", "topology.workers=1", wordCount]),
    textPattern(flowTexts.tuplesFlow, { name: "kept" }),
  );
  assert.doesNotMatch(await lab.run(["doctor"]), /SL-DOCTOR-BLOB-/);
}

export async function checkScripts(engine: Engine): Promise<void> {
  const { lab } = engine;
  const runScript = (name: string) => waitForOutput(startProcess(join(lab.getFolder(), name), []), timeouts.cluster);
  await runScript("stop-all.sh");
  assertEvery(await lab.listProcesses(), ({ state }) => state === "stopped");
  await runScript("start-all.sh");
  await eventually(async () => (await engine.listWorkerPids())[0], timeouts.cluster, "a worker");
  assert.equal(await readSteps((...args) => lab.run(args), "up"), "");
}
