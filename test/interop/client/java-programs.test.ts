/**
 * Runs Java programs that fail, or that print their result only at the end.
 * The user's own first error must be the one that is shown.
 */

import assert from "node:assert/strict";
import { copyFile, mkdir, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { after, before, describe, it } from "node:test";
import { commandTexts } from "../../../src/cli/index.ts";
import { type ClusterHome, createClusterHome } from "../../e2e/cluster-processes.ts";
import { readFindings } from "../../e2e/doctor-findings.ts";
import { errorLabels } from "../../e2e/output-patterns.ts";
import { inOrder, testLanguage, textPattern, timeouts } from "../../kit/index.ts";
import { interopSkipped } from "../interop.ts";
import { submittedPattern } from "../output-patterns.ts";
import { warmHome } from "../warm-home.ts";
import { buildJar, compileJava } from "../word-count-jar.ts";

const refused = 11;
/** The bolt, its watermark, the input that holds it, the open windows, the next one's end, and the late tuples. */
const watermarkLine = /close\W\D*19\d\d-\S+ [\d:]+\D* times\W\D*1 \D*[\d:]+0\D* 2 \D*tuple/;

describe("a student's Java program", { skip: interopSkipped }, () => {
  let lab: ClusterHome;
  before(async () => {
    lab = await createClusterHome();
    await warmHome(lab.home);
    const classes = await compileJava(lab.directory.join("classes"), [join(import.meta.dirname, "programs.java")]);
    await writeFile(join(classes, "tree.txt"), "oak");
    await buildJar(lab.directory.join("app.jar"), classes, ["."]);
    await copyFile(join(import.meta.dirname, "late-times.java"), lab.directory.join("LateTimes.java"));
    await copyFile(join(import.meta.dirname, "overtaken-times.java"), lab.directory.join("OvertakenTimes.java"));
    await copyFile(join(import.meta.dirname, "busy-cleanup.java"), lab.directory.join("BusyCleanup.java"));
  });
  after(() => lab?.[Symbol.asyncDispose]());

  it("prints in cleanup() at the end of a local run", async () => {
    const output = await lab.run(["local", "app.jar", "Student", "submit"]);
    assert.match(output, /^counted \{a=2, b=2\}$/m);
    assert.match(output, /storm-lab(\.mjs)? submit app\.jar Student submit$/m);
  });

  it("prints in cleanup() with its own LocalCluster too, and gets the hint to submit", async () => {
    const output = await lab.run(["local", "app.jar", "Student", "own-cluster"]);
    assert.match(output, /^counted \{a=2, b=2\}$/m);
    assert.match(output, /storm-lab(\.mjs)? submit app\.jar Student own-cluster$/m);
  });

  it("stops a busy bolt after its current tuple, and only then calls cleanup()", async () => {
    assert.match(await lab.run(["local", "BusyCleanup.java"]), /^begun 3, finished 3$/m);
  });

  for (const [cause, tasks, names] of [
    ["another spout task", ["2", "1"], /times\[1\].*times\[0\]|times\[0\].*times\[1\]/],
    ["a parallel bolt", ["1", "3"], /"parse"/],
  ] as const)
    it(`fails a local run in which ${cause} makes ordered records late`, async () => {
      await using local = lab.start(["local", "OvertakenTimes.java", ...tasks]);
      await local.assertExit(11, timeouts.largeCluster);
      assert.match(local.stderr, /SL-WINDOW-OVERTAKEN/);
      assert.match(local.stderr, names);
    });

  it("ends a local run with the watermark and the late tuples of its window", async () => {
    await using local = lab.start(["local", "LateTimes.java"]);
    await local.assertExit(0, timeouts.largeCluster);
    assert.match(local.stderr, / 2 \D*tuple.* \d+[13579] \(1970-.* -89999 \(1969-/);
    assert.match(local.stdout + local.stderr, watermarkLine);
  });

  it("opens its resources as files in a local run", async () => {
    assert.match(await lab.run(["local", "app.jar", "Student", "resource"]), /^oak oak$/m);
  });

  it("can be a folder with a Flux file", async () => {
    await mkdir(lab.directory.join("flux"));
    await copyFile(join(import.meta.dirname, "programs.java"), lab.directory.join("flux/programs.java"));
    const yaml = "name: letters\nspouts: [{ id: s, className: org.apache.storm.testing.TestWordSpout }]\n";
    await writeFile(lab.directory.join("flux/words.yaml"), yaml);
    await using local = lab.start(["local", "flux", "words.yaml"]);
    await local.waitForLine(/\d \S {2}s [1-9]/, timeouts.largeCluster);
    local.signal("SIGINT");
    await local.exit(timeouts.command);
  });

  it("prints in cleanup() after Ctrl-C, which reaches Java, too", async () => {
    await using local = lab.start(["local", "app.jar", "Student", "endless"]);
    await local.waitForLine(/all letters came/, timeouts.cluster);
    process.kill(Number(/pid (\d+)/.exec(local.stdout)?.[1]), "SIGINT");
    local.signal("SIGINT");
    await local.exit(timeouts.command);
    assert.match(local.stdout, /^counted \{a=2, b=2\}$/m);
    assert.doesNotMatch(local.stderr, /SL-/);
  });

  it("ends a local run when main throws after it has made a LocalCluster", async () => {
    const errors = await lab.run(["local", "app.jar", "Student", "misspelt"], refused);
    assert.match(errors, /SL-JAVA-MISTAKE \w+\.java:\d+\W.*\bleters\b.*\bletters\b/);
  });

  it("shows no error for a thread that Storm has interrupted, but all other errors", async () => {
    await using local = lab.start(["local", "app.jar", "Student", "interrupted"]);
    await local.exit(timeouts.cluster);
    assert.deepEqual(local.stderr.match(/(?<=\[ERROR\] ).*/g), ["no disk", "my report", "my line"]);
    assert.match(local.stderr, /no disk\njava\.lang\.RuntimeException: full\n\tat Student\.main/);
    assert.equal(local.stderr.match(/InterruptedException$/gm)?.length, 4);
  });

  describe("a Java program on a cluster", () => {
    before(async () => {
      await writeFile(lab.directory.join("small.yaml"), "zookeeper: { servers: 1 }\nsupervisors: { count: 1 }\n");
      await lab.up("--file", "small.yaml");
    });

    it("ends submit when main throws, although another thread is still running", async () => {
      const errors = await lab.run(["submit", "app.jar", "Student", "thread"], refused);
      assert.match(errors, /SL-JAR-FAILED .* IllegalStateException: my mistake\n.*Student\.main\(programs\.java:\d+\)/);
    });

    it("runs its LocalCluster's topology on the cluster, where its LocalDRPC and a client can call it", async () => {
      assert.match(
        await lab.run(["submit", "app.jar", "Student", "drpc"]),
        inOrder(/^answer tea$/, submittedPattern("echo")),
      );
      assert.match(await lab.run(["run", "app.jar", "Student", "client"]), /^answer milk$/m);
      await lab.run(["kill", "echo", "-w", "0"]);
    });

    it("that sleeps after submitting to its LocalCluster is ended by `submit`, and refused by `run`", async () => {
      assert.match(await lab.run(["run", "app.jar", "Student", "sleeper"], refused), /`local`.*`run`|`run`.*`local`/);
      await using submit = lab.start(["submit", "app.jar", "Student", "sleeper", "--no-wait"]);
      await submit.assertExit(0, timeouts.command);
      assert.match(submit.stdout, submittedPattern("sleeper"));
      assert.match(submit.stderr, textPattern(commandTexts.idleProgramEnded));
      await lab.run(["kill", "sleeper", "-w", "0"]);
    });

    it("gets a usable error for a missing argument, a wrong class and a topology name in use", async () => {
      assert.match(await lab.run(["submit", "app.jar", "Student"], refused), /\n(?=.*Student\.main).* 0 /);
      await lab.runCommandsIn(await lab.run(["submit", "app.jar", "student", "submit", "--no-wait"], 2).then(findHint));
      await lab.runCommandsIn(await lab.run(["submit", "app.jar", "Student", "submit"], refused).then(findHint));
      await lab.runUntilMatch(["list"], /^(?![\s\S]*letters)/);
    });

    it("gets a warning for nimbus.host in its conf, which Apache Storm 2.8.3 ignores", async () => {
      await using submit = lab.start(["submit", "app.jar", "Student", "old-conf", "--no-wait"]);
      await submit.assertExit(0, timeouts.command);
      const warnings = submit.stderr.split("\n").filter((line) => line.startsWith(commandTexts.warning[testLanguage]));
      assert.deepEqual(
        warnings.map((line) => /[a-z]+\.[a-z.]+/.exec(line)?.[0]),
        ["nimbus.host"],
      );
      await lab.run(["kill", "old-conf", "-w", "0"]);
    });

    it("has its late tuples shown by `get-errors`, and its watermark by `results`", async () => {
      await lab.run(["submit", "LateTimes.java"]);
      await lab.runUntilMatch(["get-errors", "late-times", "-o", "json"], /"kind":"late-tuples","count":2\b/);
      await lab.runUntilMatch(["get-errors", "late-times"], / \d+[13579] \(1970-.* -89999 \(1969-/);
      await lab.runUntilMatch(["results", "late-times"], watermarkLine);
      const log = await lab.run(["logs", "late-times", "--grep", "late tuple|CGroup"]);
      assert.match(log, /Received a late tuple/);
      assert.doesNotMatch(log, /CGroup/);
      await lab.run(["kill", "late-times", "-w", "0"]);
    });

    it("has a worker's startup crash shown by `get-errors`, `status` and `doctor`", async () => {
      const cause = /IllegalStateException: no dictionary/;
      await lab.run(["submit", "app.jar", "Student", "unreadable", "--no-wait"]);
      await lab.runUntilMatch(["get-errors", "unreadable"], cause);
      assert.match(await lab.run(["status"]), cause);
      const findings = await readFindings(lab.start(["doctor", "-o", "json"]));
      assert.match(findings.find(({ code }) => code === "SL-DOCTOR-WORKER-START")?.what ?? "", cause);
    });
  });
});

function findHint(errors: string): string {
  return (
    new RegExp(`^ +${errorLabels.fix} +(?:[^\`\\n]*\`)?(storm-lab [^\`\\n]*)`, "m").exec(errors)?.[1] ??
    assert.fail(errors)
  );
}
