/**
 * `npm run bench -- lab-view [--rounds N] [--before COMMIT]` measures how long the dashboard takes to show a lab's next
 * step after the user presses `n`. This build and an earlier commit alternate, each running lab 1 on its own cluster.
 */
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { parseArgs } from "node:util";
import { repositoryRoot } from "../../test/kit/index.ts";
import { TestTerminal } from "../../test/tui/terminal.ts";
import { BenchCluster } from "../cluster/lab.ts";
import { measureResponseMs } from "../dashboard/response-time.ts";
import { describeMachine, median, print } from "../kit.ts";
import { buildCommit } from "../regression/baseline.ts";

const { values } = parseArgs({
  allowPositionals: true,
  options: { rounds: { type: "string", default: "7" }, before: { type: "string", default: "eb3eacc05" } },
});
const ratioMax = 0.25;

print(describeMachine());
await using clusters = new AsyncDisposableStack();
const builds = [];
for (const root of [fileURLToPath(buildCommit(values.before)), repositoryRoot]) {
  const cluster = clusters.use(await BenchCluster.make(root));
  await cluster.run("up", "--yes", "--ports", "free");
  builds.push({ root, cluster, times: [] as number[] });
}
for (let round = 1; round <= Number(values.rounds); round++)
  for (const { root, cluster, times } of builds) times.push(await measureNextMs(root, cluster, `round-${round}`));
const [before = 0, now = 0] = builds.map(({ times }) => median(times));
print(`\n| row | ${values.before} | now | ratio | goal |\n|---|---|---|---|---|`);
print(
  `| n to the next step | ${before.toFixed(1)} ms | ${now.toFixed(1)} ms | ${(now / before).toFixed(3)} | ≤ ${ratioMax} |`,
);

async function measureNextMs(root: string, cluster: BenchCluster, folder: string): Promise<number> {
  await cluster.run("lab", "start", "1", "--manual", "--folder", folder);
  const env = { STORM_LAB_HOME: cluster.home, STORM_LAB_CLUSTER: "", STORM_LAB_LANG: "en" };
  await using terminal = new TestTerminal([process.execPath, join(root, "bin", "storm-lab.mjs"), "dashboard"], env);
  await terminal.waitFor(/● live/);
  terminal.type("7");
  await terminal.waitFor(/step 1 of 6.*Done\./s);
  return await measureResponseMs(terminal, "n", "storm-lab submit topology.ts");
}
