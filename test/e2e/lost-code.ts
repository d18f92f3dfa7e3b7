/** Wipes nimbus's disk during a word count, and repairs the cluster by following the hints. Used for both engines. */

import assert from "node:assert/strict";
import { readFile, rm } from "node:fs/promises";
import { doctorMessages } from "../../src/cli/index.ts";
import { exitCodes } from "../../src/platform/base/index.ts";
import { join } from "../../src/platform/base/paths.ts";
import { repositoryRoot, textPattern, timeouts } from "../kit/index.ts";
import type { ClusterHome } from "./cluster-processes.ts";
import { findProblem, waitForStatus } from "./cluster-reports.ts";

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
  const status = await lab.runUntilMatch(["ps", "-o", "json"], /(?:"role":"worker"[^}]*"state":"running".*){2}/);
  const [goneId] = /gone-\d+-\d+/.exec(status) ?? [];
  await lab.run(["stop", "nimbus1"]);
  await rm(`${lab.getFolder()}/node1/storm-local`, { recursive: true });
  await rm(`${lab.getFolder()}/node2/storm-local/supervisor/stormdist/${goneId}/stormjar.jar`);

  const names = /✗ SL-\S+ .*\bgone\W+kept\b/;
  assert.match(await runExpecting(exitCodes.partlyDone, "up"), names);
  await waitForStatus(lab.command, (report) =>
    ["gone", "kept"].every((name) => findProblem(report, "SL-DOCTOR-CODE-LOST", name)),
  );
  const findings = await runExpecting(exitCodes.preflight, "doctor");
  assert.match(findings, /SL-DOCTOR-CODE-LOST.*\Wkept\W/);
  assert.match(findings, /SL-DOCTOR-CODE-LOST.*\Wgone\W.*(?:\n {2}.*)*doctor --fix/);
  assert.doesNotMatch(findings, /SL-DOCTOR-NIMBUS-LEADER/);

  const fixed = await runExpecting(fixExitCode, "doctor", "--fix", "--yes");
  assert.equal(await lab.run(["blobstore", "cat", "notes"]), await readFile(wordCount, "utf8"));
  const discard = textPattern(doctorMessages["forget-topology"], { topology: "gone" });
  assert.match(fixed, new RegExp(`${discard.source}\\W+${textPattern(doctorMessages.done).source}`));
  await runExpecting(exitCodes.done, "up");
  assert.deepEqual((await lab.run(["list"])).match(/^\w+(?= +ACTIVE)/gm), ["kept"]);
  return fixed;
}
