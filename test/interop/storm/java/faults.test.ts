/** Tests that stuck tuples, a dead subprocess and a full heap are named with their component, for a Java topology. */

import assert from "node:assert/strict";
import { join } from "node:path";
import { after, before, describe, it } from "node:test";
import { commandTexts } from "../../../../src/cli/index.ts";
import { exitCodes } from "../../../../src/platform/base/index.ts";
import type { ReportedStatus } from "../../../e2e/cluster-reports.ts";
import { findProblem, readStatus, waitForStatus } from "../../../e2e/cluster-reports.ts";
import { problemPattern } from "../../../e2e/output-patterns.ts";
import { isSoak, textPattern, timeouts } from "../../../kit/index.ts";
import { Engine } from "../../engines/engine.ts";
import { interopSkipped } from "../../interop.ts";
import { warmHome } from "../../warm-home.ts";
import { buildJar, compileJava } from "../../word-count-jar.ts";

const script = join(import.meta.dirname, "faults.py");
const smallHeap = ["--conf", "worker.heap.memory.mb=128"];

describe("a Java topology", { skip: interopSkipped }, () => {
  let engine: Engine;
  let program: readonly string[];
  before(async () => {
    // The worker's own collector options must leave room for the array of 180 MB in a heap of 256 MB.
    process.env.JAVA_TOOL_OPTIONS = process.env.JAVA_TOOL_OPTIONS?.replaceAll("-XX:+UseSerialGC", "");
    const plan = "zookeeper: { servers: 1 }\nsupervisors: { count: 1 }\nui: { count: 0 }\n";
    engine = await Engine.start(plan, { installStorm: warmHome });
    const classes = await compileJava(engine.getPath("classes"), [join(import.meta.dirname, "faults.java")]);
    program = [await buildJar(engine.getPath("app.jar"), classes, ["."]), "Faults"];
  });
  after(() => engine?.lab[Symbol.asyncDispose]());

  const stuckCalls = new RegExp(
    [
      /\blooping\W(?=[^\n]* ack [^\n]*fail)[^\n]* 1 \D*tuple[^\n]*Faults\$Looping/.source,
      /\bpolling\W+nextTuple /.source,
      /SL-TUPLES-STUCK [^\n]*\bwaiting\W+execute .*Faults\$Sink/.source,
    ].join(".*"),
    "s",
  );
  const deadScript = /SL-JAR-FAILED .*\bscript\b.*\n.*KeyError: 'price'$/m;
  for (const [args, pattern] of [
    [["stuck"], stuckCalls],
    [["raising", script], deadScript],
    [["reporting", script], deadScript],
    [["heap", ...smallHeap], /SL-MEMORY-FULL [^\n]*\barray\b.*--conf worker\.heap\.memory\.mb=2\d\d$/ms],
  ] as const)
    it(`fails its local run with one error: ${args[0]}`, async () => {
      await using local = engine.lab.start(["local", ...program, ...args]);
      await local.assertExit(exitCodes.refused, timeouts.largeCluster);
      const output = local.stdout + local.stderr;
      assert.match(output, pattern);
      assert.doesNotMatch(output, textPattern(commandTexts.doneIn));
      assert.doesNotMatch(output, /(ShellBolt died.*){2}/s);
    });

  it("prints no error when a correct local run closes a subprocess, and spouts that wait", async () => {
    await using local = engine.lab.start(["local", ...program, "correct", script]);
    await local.assertExit(0, timeouts.largeCluster);
    assert.doesNotMatch(local.stdout + local.stderr, /error|exception|SL-/i);
  });

  const run = (...args: string[]) => engine.run(args);
  const submit = (...args: readonly string[]) => engine.run(["submit", "--no-wait", ...program, ...args]);

  it("has the calls that hold up tuples in the status of its cluster", async () => {
    await submit("stuck");
    const isStuck = (status: ReportedStatus) =>
      findProblem(status, "SL-DOCTOR-TUPLES-STUCK", '"waiting"', "execute ") &&
      findProblem(status, "SL-DOCTOR-TUPLES-STUCK", '"polling"', "Faults$Polling.nextTuple");
    const status = await waitForStatus(run, isStuck);
    assert.equal(status.problems.filter(({ code }) => code === "SL-DOCTOR-TUPLES-STUCK").length, 2);
    assert.doesNotMatch(JSON.stringify(status), /\bpatient\b/);
    await engine.killTopologies("stuck");
  });

  // The local runs above show that the error is found in both kinds of subprocess.
  for (const name of isSoak ? ["raising", "reporting"] : ["raising"])
    it(`has the own error of a ${name} subprocess in the status of its cluster`, async () => {
      await submit(name, script);
      const status = await engine.lab.runUntilMatch(
        ["status"],
        problemPattern("SL-DOCTOR-SUBPROCESS", { component: "script", error: "KeyError: 'price'" }),
      );
      assert.equal(status.match(/KeyError/g)?.length, 1, status);
      await engine.killTopologies(name);
    });

  it("has a heap that small objects have filled in the status of its cluster", async () => {
    await submit("growing", "--conf", "worker.heap.memory.mb=256");
    await waitForStatus(run, (status) => findProblem(status, "SL-DOCTOR-WORKER-MEMORY", "256 MB Java"));
    await engine.killTopologies("growing");
  });

  it("gets enough heap from the command in the status of its cluster", async () => {
    await submit("heap", ...smallHeap);
    const status = await engine.lab.runUntilMatch(
      ["status"],
      problemPattern("SL-DOCTOR-WORKER-MEMORY", { error: /(?=.*\barray\b).*\b128 MB/ }),
    );
    await engine.lab.runCommandsIn(/storm-lab rebalance [^`\n]*/.exec(status)?.[0] ?? assert.fail(status));
    await engine.lab.runUntilMatch(["logs", "heap", "--grep", "allocated"], /allocated$/m);
    assert.doesNotMatch(JSON.stringify((await readStatus(run)).problems), /memory/i);
  });
});
