/** Compares the programs of test/differential/storm-1 with the recorded answers of Storm 1.1.1 on JDK 8. */
import assert from "node:assert/strict";
import { writeFile } from "node:fs/promises";
import { after, before, describe, it } from "node:test";
import { buildOldPrograms, listAnswers, readStorm1Answers } from "../../differential/storm-1/reference.ts";
import { type ClusterHome, createClusterHome } from "../../e2e/cluster-processes.ts";
import { isSoak, startStormLab, timeouts } from "../../kit/index.ts";
import { interopSkipped } from "../interop.ts";
import { warmHome } from "../warm-home.ts";

describe("old programs with a backlog", { skip: interopSkipped }, () => {
  let lab: ClusterHome;
  let jar: string;
  before(async () => {
    lab = await createClusterHome();
    await warmHome(lab.home);
    jar = await buildOldPrograms(lab.directory.join("programs"));
  });
  after(() => lab?.[Symbol.asyncDispose]());

  it("give Storm 1's answers in a local run", async () => {
    await using local = startStormLab(["local", jar, "OldPrograms"], { env: { STORM_LAB_HOME: lab.home } });
    await local.assertExit(0, timeouts.job);
    assert.deepEqual(listAnswers(local.stdout), readStorm1Answers());
  });

  // client/old-values.test.ts shows that the workers of a cluster keep the old behaviour too.
  if (isSoak)
    it("give Storm 1's answers on a cluster", async () => {
      await writeFile(lab.directory.join("small.yaml"), "zookeeper: { servers: 1 }\nsupervisors: { count: 1 }\n");
      await lab.up("--file", "small.yaml");
      for (const name of ["polling-two-workers", "rules"]) {
        const isOfProgram = (line: string) => line.startsWith(`answer ${name}:`);
        await lab.run(["submit", jar, "OldPrograms", name]);
        const output = await lab.runUntilMatch(["results", name], /answer /);
        assert.deepEqual(listAnswers(output), readStorm1Answers().filter(isOfProgram));
        await lab.run(["kill", name, "-w", "0"]);
      }
    });
});
