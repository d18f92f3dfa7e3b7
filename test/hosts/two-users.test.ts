/**
 * Two users share a server, and one has a cluster at Storm's usual ports.
 * A network namespace keeps these ports free for the test.
 */
import assert from "node:assert/strict";
import { it } from "node:test";
import { solution } from "../e2e/local-runs.ts";
import { createTemporaryDirectory, getStormLabCommand, startProcess, timeouts, waitForOutput } from "../kit/index.ts";
import { hostsSkipped } from "./hosts-skipped.ts";

/**
 * The test's script, whose arguments are the storm-lab command. The daemons die when the namespace's first process
 * exits.
 */
const script = `ip link set lo up
mkdir ann bob
HOME=$PWD/ann "$@" up --zookeeper 1 --supervisors 1 >/dev/null
HOME=$PWD/ann "$@" submit --name homework "$TOPOLOGY" >/dev/null
HOME=$PWD/bob "$@" submit --name homework --replace "$TOPOLOGY" 2>&1 || echo "exit code $?"
HOME=$PWD/ann "$@" list`;

it("a user without a cluster cannot replace another user's topology", { skip: hostsSkipped }, async () => {
  await using folder = await createTemporaryDirectory();
  const args = ["--net", "--pid", "--kill-child", "--mount-proc", "sh", "-ec", script, "sh", ...getStormLabCommand()];
  const env = { TOPOLOGY: solution, STORM_LAB_HOME: undefined, STORM_LAB_CLUSTER: undefined, NO_COLOR: "1" };
  const output = await waitForOutput(startProcess("unshare", args, { cwd: folder.path, env }), timeouts.cluster);
  assert.match(output, /SL-CLUSTER-OTHER you have no cluster, and the nimbus at localhost:6627 belongs to another/);
  assert.match(output, /storm-lab up --ports free[\s\S]*^exit code 4$[\s\S]*^homework +ACTIVE/m);
});
