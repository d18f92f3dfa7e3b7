/** Checks that with two clusters, commands require a cluster name, and their hints target that cluster. */

import assert from "node:assert/strict";
import { commandTexts } from "../../src/cli/index.ts";
import { textPattern } from "../kit/index.ts";
import type { ClusterHome } from "./cluster-processes.ts";
import { solution } from "./local-runs.ts";

/** One of the clusters must be named guest, and have a UI. */
export async function assertCommandsNeedClusterName(lab: ClusterHome): Promise<void> {
  for (const command of ["status", "list", "submit"])
    assert.match(await lab.run([command, ...(command === "submit" ? [solution] : [])], 2), /SL-CLUSTER-WHICH/);
  const submitted = await lab.run(["submit", solution, "--name", "on guest", "--cluster", "guest"]);
  assert.match(submitted, textPattern(commandTexts.submittedAs, { name: "on guest", size: /\d+/, cluster: "guest" }));
  // The last hinted command runs until Ctrl-C, and needs a running topology.
  const [before = "", hint = ""] = submitted.split(/(?=storm-lab results )/);
  const [results = ""] = await lab.runCommandsIn(hint.replace(" --watch", " -o json"));
  assert.match(results, /"name":"on guest"/);
  const [listed = "", status = "", killed = "", board = ""] = await lab.runCommandsIn(
    before.replace("open --board", "open --print --board"),
  );
  assert.match(board, /\/board#on%20guest\n$/);
  assert.match(listed, /^on guest +ACTIVE/m);
  assert.match(status, textPattern(commandTexts.cluster, { name: "guest" }));
  assert.match(killed, /^.*\Won guest\n$/);
  assert.doesNotMatch(await lab.run(["list", "--cluster", "guest"]), /^on guest +ACTIVE/m);
  const paused = await lab.run(["fault", "pause", "ui1", "--cluster", "guest"]);
  assert.match((await lab.runCommandsIn(paused)).join(), textPattern(commandTexts.resumed, { ids: /ui1\n$/ }));
}
