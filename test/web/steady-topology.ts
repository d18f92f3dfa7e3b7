/** A slow, endless word count on three workers, for the page to show. */
import { mkdtemp } from "node:fs/promises";
import { join } from "node:path";
import type { ClusterHome } from "../e2e/cluster-processes.ts";
import { repositoryRoot } from "../kit/index.ts";

const steady = join(repositoryRoot, "test", "kit", "recorded-word-count", "topology.ts");

/** Submits the word count, unless an earlier test has left it running. */
export async function runSteady(lab: ClusterHome): Promise<void> {
  if (/recorded-word-count +ACTIVE/.test(await lab.run(["list"]))) return;
  await lab.runUntilMatch(["list"], /^(?!.*recorded-word-count)/s);
  const folder = await mkdtemp(lab.directory.join("records-"));
  await lab.run(["submit", steady, "--folder", folder, "--sentences", "1000000", "--rate", "50"]);
}
