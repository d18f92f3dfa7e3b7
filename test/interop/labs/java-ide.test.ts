/** Runs the Java solutions as an IDE does: with plain `java`, and the class path that Maven makes of their pom. */
import assert from "node:assert/strict";
import { cp, readFile } from "node:fs/promises";
import { describe, it } from "node:test";
import {
  createTemporaryDirectory,
  isSoak,
  repositoryRoot,
  startProcess,
  timeouts,
  waitForOutput,
} from "../../kit/index.ts";
import { interopSkipped } from "../interop.ts";
import { readSolution, writeFiles } from "./java-labs.ts";
import { javaSolutions } from "./java-solution-table.ts";
import { assertEventuallyEqual } from "./run-java-solution.ts";

/**
 * Main classes, with either a line that the class must print or the name of its entry in `javaSolutions`. The labs
 * share their pom, so one lab of each kind is enough: plain topologies, DRPC, and a project that reads an input file.
 */
const programs: Readonly<Record<string, Readonly<Record<string, RegExp | string>>>> = {
  "word-count": { WordCountTopology: "wordcount2" },
  drpc: { Exclamation: /^Results for 'hello': hello!$/ },
  ledger: { LedgerTopology: "ledger" },
};

describe("plain java", { skip: interopSkipped }, () => {
  // Outside the soak, java-forms.test.ts compiles each lab from its pom, and one lab runs.
  for (const [lab, classes] of Object.entries(programs).filter(([id]) => isSoak || id === "word-count"))
    it(`runs the solution of lab ${lab}`, async () => {
      await using directory = await createTemporaryDirectory();
      await writeFiles(await readSolution(lab), directory.path);
      await assertRuns(directory.path, classes);
    });

  it("runs the project of new java", async () => {
    await using directory = await createTemporaryDirectory();
    await cp(`${repositoryRoot}/src/templates/java`, directory.path, { recursive: true });
    await assertRuns(directory.path, { WordCountTopology: /\bthe=4\b/ });
  });
});

async function assertRuns(cwd: string, classes: Readonly<Record<string, RegExp | string>>): Promise<void> {
  // IDEA sets this property, and omits dependencies with the `provided` scope.
  const asIdea = ["-Didea.version=2025.1", "-DincludeScope=runtime", "-Dmdep.outputFile=target/class-path"];
  await waitForOutput(
    startProcess("mvn", ["-B", ...asIdea, "compile", "dependency:build-classpath"], { cwd }),
    timeouts.job,
  );
  const classPath = `target/classes:${await readFile(`${cwd}/target/class-path`, "utf8")}`;
  const options = ["-Dfile.encoding=UTF-8", `-Djava.io.tmpdir=${cwd}/target`, "-cp", classPath];
  for (const [name, result] of Object.entries(classes)) {
    await using java = startProcess("java", [...options, `org.example.${name}`], { cwd });
    if (typeof result === "string") {
      const { read, expected } = javaSolutions.find(({ topology }) => topology === result) ?? assert.fail(result);
      assert.ok(typeof read === "function");
      // The table expects lines in a worker's log format.
      await assertEventuallyEqual(() => read(java.stdout.replace(/^/gm, " o.e.Bolt [INFO] ")), expected);
    } else await java.waitForLine(result, timeouts.largeCluster);
    assert.doesNotMatch(java.stdout, /\[ERROR\]| INFO /);
  }
}
