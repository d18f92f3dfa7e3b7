/** Takes a bundle to a student whose Maven reaches no repository. The student builds the labs in Java there. */
import assert from "node:assert/strict";
import { cp, mkdir, readFile, writeFile } from "node:fs/promises";
import { describe, it } from "node:test";
import { createClusterHome } from "../../e2e/cluster-processes.ts";
import { startProcess, startStormLab, timeouts, waitForOutput } from "../../kit/index.ts";
import { interopSkipped } from "../interop.ts";

/** The whole proof takes minutes: `npm run soak -- java-labs`. */
const provesEveryStep = process.env.STORM_LAB_EVERY_STEP === "1";

const buildSettings = (repository: string) => `<settings><localRepository>${repository}</localRepository>
<mirrors><mirror><id>away</id><mirrorOf>*</mirrorOf><url>https://127.0.0.1:1/</url></mirror></mirrors></settings>`;

describe("a classroom that uses Java", { skip: interopSkipped }, () => {
  it("builds and runs the labs from a bundle", async () => {
    await using classHome = await createClusterHome();
    const cwd = classHome.directory.path;
    const teacher = { cwd, env: { STORM_LAB_HOME: `${cwd}/teacher` } };
    await waitForOutput(startStormLab(["bundle", "export", "lab.tar.gz", "--java"], teacher), timeouts.test);

    await mkdir(`${cwd}/.m2`);
    await writeFile(`${cwd}/.m2/settings.xml`, buildSettings(`${cwd}/repository`));
    const env = {
      STORM_LAB_HOME: classHome.home,
      STORM_HOME: undefined,
      MAVEN_OPTS: `${process.env.MAVEN_OPTS ?? ""} -Duser.home=${cwd}`,
    };
    const runCommand = (commandLine: string) =>
      waitForOutput(startStormLab(commandLine.split(" "), { cwd, env }), timeouts.test);
    const imported = JSON.parse(await runCommand("bundle import lab.tar.gz -o json"));
    assert.equal(imported.maven, `${cwd}/repository`);
    assert.ok(
      imported.software.includes(`${classHome.home}/apache/apache-storm-1.1.1`),
      "old sources need storm-core 1.1.1",
    );
    assert.ok(
      imported.software.includes(`${classHome.home}/apache/apache-kafka-3.9.2`),
      "a course project needs Kafka",
    );

    await classHome.up();
    const folders: string[] = [];
    for (const lab of [2, 6]) {
      const { folder } = JSON.parse(
        (await runCommand(`lab start ${lab} --in java -o json`)).trim().split("\n").at(-1) ?? "",
      );
      await runCommand("lab solution --anyway");
      await cp(`${folder}/solution`, folder, { recursive: true });
      folders.push(folder);
    }
    assert.match(await runCommand("lab start"), /mvn -q package/);
    await runCommand("down --yes");
    for (const folder of folders)
      await waitForOutput(startProcess("mvn", ["-q", "package"], { cwd: folder, env }), timeouts.test);
    assert.match(
      await runCommand(`local ${folders[1]}/target/drpc.jar org.example.Exclamation`),
      /Results for 'hello': hello!/,
    );
    await runCommand("lab reset");
    assert.doesNotMatch(await readFile(`${folders[1]}/src/main/java/org/example/ExclaimBolt.java`, "utf8"), /"!"/);

    if (provesEveryStep) {
      assert.match(await runCommand("lab verify 2 --in java"), /^17 stages came out as intended/m);
      assert.match(await runCommand("lab verify 6 --in java"), /^18 stages came out as intended/m);
    }
  });
});
