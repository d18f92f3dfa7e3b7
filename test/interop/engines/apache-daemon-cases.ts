/** Checks the commands and scripts that manage Apache's daemons. Each case needs the one before it. */
import assert from "node:assert/strict";
import { join } from "node:path";
import { exitCodes } from "../../../src/platform/base/index.ts";
import { assertLostCodeIsRepaired, wordCount } from "../../e2e/lost-code.ts";
import { assertEvery, eventually, startProcess, timeouts, waitForOutput } from "../../kit/index.ts";
import type { Engine } from "./engine.ts";

/** Apache's nimbus must read the blobs that `doctor --fix` writes, and lead again. A topology stays. */
export async function checkLostCode({ lab }: Engine): Promise<void> {
  // On Apache Storm, the storm-lab program is a blob too. No supervisor has a whole copy, so it needs a resubmit.
  assert.match(
    await assertLostCodeIsRepaired(lab, exitCodes.preflight),
    /"kept" from node2: incomplete\n.*SL-DOCTOR-BLOB-LOST .* including storm-lab-[\s\S]*with --replace/,
  );
  assert.match(
    await lab.run(["submit", "--name", "kept", "--replace", "-c", "topology.workers=1", wordCount]),
    /topology "kept" is processing tuples/,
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
  assert.match(await lab.run(["up"]), /^cluster "classroom" is up: nothing to do\n/);
}
