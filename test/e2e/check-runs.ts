/** Runs `storm-lab check` in an empty folder with a home of its own. */
import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { must } from "../../src/platform/base/index.ts";
import type { CheckReport } from "../../src/teaching/topology-check/index.ts";
import { createTemporaryDirectory, repositoryRoot, startStormLab, timeouts } from "../kit/index.ts";

export const corpusFolder = join(repositoryRoot, "test", "corpus", "typescript");

/** Returns the first finding with this cause in a report that was printed as JSON. */
export function findCause(json: string, cause: string) {
  const findings = (JSON.parse(json) as CheckReport).properties.flatMap((property) => property.findings);
  return must(
    findings.find((finding) => finding.cause === cause),
    `${cause} in ${findings.map((each) => each.cause)}`,
  );
}

export async function createCheckFolder() {
  const directory = await createTemporaryDirectory();
  const env = { STORM_LAB_HOME: directory.join("home"), NO_COLOR: "1" };
  const start = (...args: readonly string[]) => startStormLab(["check", ...args], { cwd: directory.path, env });
  return {
    directory,
    start,
    run: async (code: number, ...args: readonly string[]) => {
      await using child = start(...args);
      await child.assertExit(code, timeouts.job);
      return { stdout: child.stdout, stderr: child.stderr };
    },
    /**
     * Writes `topology.mjs`, in which the corpus's OrderSpout feeds a bolt named `work`. `body` is the body of the
     * bolt's `execute`.
     */
    writeTopology: (body: string) =>
      writeFile(
        directory.join("topology.mjs"),
        `import fs from "node:fs"; import { execSync } from "node:child_process";
import { createBolt, defineTopology, OrderSpout } from "${pathToFileURL(join(corpusFolder, "parts.ts"))}";
export default defineTopology((builder) => {
  builder.setSpout("orders", new OrderSpout());
  builder.setBolt("work", createBolt([], () => (tuple, collector) => { ${body} })).shuffleGrouping("orders");
});`,
      ),
    [Symbol.asyncDispose]: () => directory[Symbol.asyncDispose](),
  };
}
