import assert from "node:assert/strict";
import { appendFile, readFile, writeFile } from "node:fs/promises";
import { describe, it } from "node:test";
import { labMessages } from "../../../src/cli/index.ts";
import { stepMessages } from "../../../src/teaching/lab-engine/index.ts";
import {
  assertEvery,
  eventually,
  inOrder,
  repositoryRoot,
  startStormLab,
  testLanguage,
  textPattern,
  timeouts,
} from "../../kit/index.ts";
import { createClusterHome } from "../cluster-processes.ts";

/** Returns the title of the first lab's first step. */
async function readFirstTitle(language: string): Promise<string> {
  const text = await readFile(`${repositoryRoot}/labs/five-minutes/${language}.md`, "utf8");
  return /^## up: (.+)$/m.exec(text)?.[1] ?? assert.fail(text);
}

describe("storm-lab lab", () => {
  it("guides through the first lab, and a reset backs up the student's files and clears the progress", async () => {
    await using lab = await createClusterHome();
    await lab.run(["lab", "check"], 2);
    const begun = await lab.run(["lab", "start", "five-minutes"]);
    assert.ok(begun.includes(await readFirstTitle(testLanguage)), begun);
    const other = testLanguage === "en" ? "zh" : "en";
    assert.ok((await lab.run(["lab", "start", "five-minutes", "--lang", other])).includes(await readFirstTitle(other)));
    await lab.run(["lab", "check"], 8);
    await lab.up();
    await lab.waitUntilAllServe();
    assert.match(await lab.run(["lab", "check"]), /\b2\b.*nimbus.*leader.*\b3\b.*\b3\b/);
    await lab.run(["lab", "next"]);
    const folder = `${lab.directory.path}/lab-1-five-minutes`;
    await appendFile(
      `${folder}/topology.ts`,
      'if (import.meta.url.includes("stormdist")) throw new Error("no dictionary");\n',
    );
    await lab.run(["submit", `${folder}/topology.ts`, "--no-wait"]);
    const runCheck = async () => {
      await using check = lab.start(["lab", "check"]);
      await check.exit(timeouts.job);
      return inOrder(textPattern(stepMessages.problem), "worker", "no dictionary").test(check.stdout)
        ? true
        : undefined;
    };
    await eventually(runCheck, timeouts.cluster, "the check to tell what workers die of");
    await lab.run(["lab", "solution"], 2);
    await lab.run(["lab", "solution", "--anyway"]);
    assert.match(await readFile(`${folder}/solution/topology.ts`, "utf8"), /TopologyBuilder/);
    await appendFile(`${folder}/topology.ts`, "// mine\n");
    const reset = await lab.run(["lab", "reset", "lab"]);
    assert.match(reset, textPattern(labMessages.killedTopology, { name: "five-minutes" }));
    assert.match(await readFile(`${folder}/before-reset/topology.ts`, "utf8"), /mine/);
    assert.doesNotMatch(await readFile(`${folder}/topology.ts`, "utf8"), /mine/);
    const report = JSON.parse(await lab.run(["lab", "report", "-o", "json"])) as { steps: { done: boolean }[] };
    assert.equal(report.steps.length, 6);
    assertEvery(report.steps, ({ done }) => !done);
  });

  it("removes the student's scheduler from the cluster on reset, and applies no other edit of cluster.yaml", async () => {
    await using lab = await createClusterHome();
    const file = lab.directory.join("cluster.yaml");
    await writeFile(file, "name: classroom\npace: classroom\nzookeeper:\n  servers: 1\n");
    await lab.up();
    await lab.run(["lab", "start", "scheduler"]);
    await lab.run(["up", "--scheduler", "lab-23-scheduler/scheduler.ts"]);
    await writeFile(file, (await readFile(file, "utf8")).replace("servers: 1", "servers: 3"));
    const listServers = async () =>
      (await lab.listProcesses()).filter(({ role }) => role === "zookeeper").map(({ pid }) => pid);
    const before = await listServers();
    assert.match(await lab.run(["lab", "reset", "lab"]), textPattern(labMessages.schedulerRemoved));
    assert.deepEqual(await listServers(), before);
    assert.match(await lab.run(["remoteconfvalue", "storm.scheduler"]), /DefaultScheduler/);
    assert.match(await readFile(file, "utf8"), /servers: 3.*DefaultScheduler/s);
  });

  it("rejects --in java for a lab without a Java version, and on a machine without Java", async () => {
    await using lab = await createClusterHome();
    assert.match(await lab.run(["lab", "start", "acker", "--in", "java"], 2), /Java.*\W1\W+2\W/);
    const spawnOptions = { cwd: lab.directory.path, env: { STORM_LAB_HOME: lab.home, PATH: lab.directory.path } };
    await using bare = startStormLab(["lab", "start", "word-count", "--in", "java"], spawnOptions);
    await bare.assertExit(3, timeouts.cluster);
    assert.match(bare.stderr, /✗ SL-\S+ .* 2 .*JDK 17/);
  });

  it("mentions a lab's Java version when there is no terminal, and lists the languages", async () => {
    await using lab = await createClusterHome();
    assert.match(await lab.run(["lab", "start", "ledger"]), textPattern(labMessages.alsoInJava, { number: 13 }));
    assert.doesNotMatch(await lab.run(["lab", "start", "ledger", "--in", "typescript"]), /--in java/);
    assert.doesNotMatch(await lab.run(["lab", "start", "trending"]), /--in java/);
    assert.match(
      await lab.run(["lab", "list"]),
      inOrder(/word-count.*Java\W+TypeScript/, new RegExp(`three-hosts.*${textPattern(labMessages.noCode).source}`)),
    );
  });

  it("passes lab verify --static: the package ships every text of every lab", async () => {
    await using pack = startStormLab(["lab", "verify", "--static"], { cwd: repositoryRoot });
    await pack.assertExit(0, timeouts.command);
  });
});
