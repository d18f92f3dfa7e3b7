/**
 * Kills every kind of process of a cluster under a tracked word count. STORM_LAB_CLUSTER_KILL_SECONDS sets the length.
 */
import { join } from "node:path";
import { test } from "node:test";
import { isSoak, repositoryRoot, timeouts } from "../kit/index.ts";
import { assertAcksUnderKills } from "./cluster-kills.ts";
import { createClusterHome } from "./cluster-processes.ts";
import { kinds } from "./process-faults.ts";

const seconds = Number(process.env.STORM_LAB_CLUSTER_KILL_SECONDS ?? (isSoak ? 30 : 15));
const topology = join(repositoryRoot, "test", "kit", "recorded-word-count", "topology.ts");

test("every sentence is acked while the cluster's processes are killed", {
  timeout: seconds * 2000 + timeouts.job,
}, async (context) => {
  await using lab = await createClusterHome();
  await lab.up();
  await assertAcksUnderKills(context, {
    lab,
    seconds,
    kinds,
    submit: (args) => lab.run(["submit", topology, ...args]),
  });
});
