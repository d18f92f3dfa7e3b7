/**
 * Tests the Java labs on Windows. Java is slow under Wine, so only three labs are verified step by step, and the others
 * only run their solutions. Lab 24 is omitted, because Wine has no Redis.
 */
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { after, before, describe, it } from "node:test";
import { assertEveryStageHolds } from "../e2e/verified-lab.ts";
import { installLibraries, readSolution, writeFiles } from "../interop/labs/java-labs.ts";
import { javaSolutions } from "../interop/labs/java-solution-table.ts";
import { assertJavaSolution } from "../interop/labs/run-java-solution.ts";
import { startWindows, stormLabCommand, type Windows, windowsSkipped } from "./windows.ts";

describe("the labs in Java on Windows", { skip: windowsSkipped }, () => {
  let windows: Windows;
  before(async () => {
    windows = await startWindows({ hasJava: true, hasPython: true });
    // Wine has no curl to download them.
    await installLibraries(join(windows.home, ".storm-lab"));
    await windows.stormLab("up", "--yes", "--ports", "free");
  });
  after(() => windows?.[Symbol.asyncDispose]());

  const run = (cwd: string, args: readonly string[]) => windows.run([...stormLabCommand, ...args], { cwd });

  it("starts lab 20, and runs its solution without a cluster", async () => {
    await windows.stormLab("lab", "start", "20", "--in", "java");
    const cwd = join(windows.home, "lab-20-project-java");
    assert.match(readFileSync(join(cwd, "pom.xml"), "utf8"), /storm-client/);
    await writeFiles(await readSolution(20), cwd);
    assert.match(await run(cwd, ["local", ".", "inputs/market.txt"]), /bakery=2450/);
  });

  for (const lab of ["7", "23"])
    it(`verifies lab ${lab}, whose programs are clients of ZooKeeper`, async () => {
      assertEveryStageHolds(await windows.stormLab("lab", "verify", lab, "--in", "java"));
    });

  it("verifies lab 12, whose checks read the log of a Java worker", async () => {
    assertEveryStageHolds(await windows.stormLab("lab", "verify", "12", "--in", "java", "--cluster", "classroom"));
  });

  // Skip lab 12, which is verified above: these files are generated on Linux, where Python's command is different.
  for (const solution of javaSolutions.filter(({ lab }) => lab !== 12))
    it(`runs the solution of lab ${solution.lab}: ${solution.topology}`, async () => {
      const student = { folder: windows.home, home: join(windows.home, ".storm-lab"), run };
      await assertJavaSolution(student, solution, await readSolution(solution.lab));
    });

  it("leaves no process and no file after down", async () => {
    await windows.stormLab("down", "--yes");
    assert.deepEqual(await windows.listLeftovers(), []);
  });
});
