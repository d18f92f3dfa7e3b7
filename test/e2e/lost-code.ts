/** Wipes nimbus's disk during a word count, and repairs the cluster by following the hints. Used for both engines. */

import assert from "node:assert/strict";
import { readFile, rm } from "node:fs/promises";
import { exitCodes } from "../../src/platform/base/index.ts";
import { join } from "../../src/platform/base/paths.ts";
import { repositoryRoot, timeouts } from "../kit/index.ts";
import type { ClusterHome } from "./cluster-processes.ts";

export const wordCount = join(repositoryRoot, "labs", "five-minutes", "starter", "topology.ts");

/**
 * `lab` has a cluster with one nimbus, and one supervisor on node2. `fixExitCode` is the expected exit code of
 * `doctor --fix`, whose output is returned.
 */
export async function assertLostCodeIsRepaired(lab: ClusterHome, fixExitCode: number): Promise<string> {
  const runExpecting = async (exitCode: number, ...args: string[]) => {
    await using command = lab.start(args);
    await command.assertExit(exitCode, timeouts.largeCluster);
    return command.stdout + command.stderr;
  };
  await lab.run(["blobstore", "create", "notes", "-f", wordCount]);
  const conf = ["-c", "topology.workers=1", "-c", 'topology.blobstore.map={"notes":{"localname":"notes.txt"}}'];
  for (const name of ["kept", "gone"]) await lab.run(["submit", "--name", name, ...conf, wordCount]);
  const status = await lab.runUntilMatch(["ps"], /(?:worker .* running[\s\S]*){2}/);
  const [goneId] = /gone-\d+-\d+/.exec(status) ?? [];
  await lab.run(["stop", "nimbus1"]);
  await rm(`${lab.getFolder()}/node1/storm-local`, { recursive: true });
  await rm(`${lab.getFolder()}/node2/storm-local/supervisor/stormdist/${goneId}/stormjar.jar`);

  const names = /no nimbus can become the leader, because none has the code for gone, kept/;
  assert.match(await runExpecting(exitCodes.partlyDone, "up"), names);
  await lab.runUntilMatch(
    ["status"],
    /^(?=.*none has the code for topology "gone")(?=.*none has the code for topology "kept")/s,
  );
  const findings = await runExpecting(exitCodes.preflight, "doctor");
  assert.match(findings, /SL-DOCTOR-CODE-LOST.*"kept"/);
  assert.match(findings, /SL-DOCTOR-CODE-LOST.*"gone"(?:\n {2}.*)*discard/);
  assert.doesNotMatch(findings, /SL-DOCTOR-NIMBUS-LEADER/);

  const fixed = await runExpecting(fixExitCode, "doctor", "--fix", "--yes");
  assert.equal(await lab.run(["blobstore", "cat", "notes"]), await readFile(wordCount, "utf8"));
  assert.match(fixed, /discard topology "gone".*: done/);
  await runExpecting(exitCodes.done, "up");
  assert.deepEqual((await lab.run(["list"])).match(/^\w+(?= +ACTIVE)/gm), ["kept"]);
  return fixed;
}
