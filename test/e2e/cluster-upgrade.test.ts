/** Upgrades a running cluster node by node, and checks that no tuple is lost. */

import assert from "node:assert/strict";
import { chmod, stat } from "node:fs/promises";
import { join } from "node:path";
import { test } from "node:test";
import { repositoryRoot, timeouts } from "../kit/index.ts";
import { readAccount } from "../kit/recorded-word-count/account.ts";
import { Acked } from "../kit/recorded-word-count/acked.ts";
import { createClusterHome } from "./cluster-processes.ts";
import { readSteps } from "./cluster-reports.ts";

const topology = join(repositoryRoot, "test", "kit", "recorded-word-count", "topology.ts");
const sentences = 6000;

test("a cluster is upgraded node by node, under a tracked word count", { timeout: timeouts.job }, async (context) => {
  await using lab = await createClusterHome();
  const folder = lab.directory.join("records");
  await lab.up();
  await lab.run(["submit", topology, "--folder", folder, "--sentences", `${sentences}`, "--rate", "200"]);
  const acked = new Acked(folder);
  await acked.reach(200, "the first sentences to be acked");
  const before = await lab.listProcesses();
  // An upgrade also tightens a folder's permissions if they were loosened.
  const clusterFolder = (JSON.parse(await lab.run(["up", "-o", "json"])) as { folder: string }).folder;
  await chmod(clusterFolder, 0o755);

  const plan = await readSteps(lab.command, "upgrade", "--dry-run");
  assert.equal(plan.match(/^verify$/gm)?.length, 3, plan);
  assert.match(await readSteps(lab.command, "upgrade", "--yes"), /^stop worker node2:\d+ program$/m);

  assert.equal((await stat(clusterFolder)).mode & 0o777, 0o700);

  const after = await lab.listProcesses();
  const old = new Set(before.map(({ pid }) => pid));
  assert.deepEqual(
    after.filter(({ pid }) => old.has(pid)),
    [],
    "each process is another one",
  );
  await acked.reach(sentences, `all ${sentences} sentences to be acked`);
  const account = await readAccount(folder, sentences);
  context.diagnostic(
    `${account.words} words, ${account.replays} replays, ${account.surplus} words counted again by them`,
  );
});
