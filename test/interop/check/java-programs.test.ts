/** Runs `storm-lab check` on Java programs that it cannot judge, calls a DRPC function, and interrupts a check. */

import assert from "node:assert/strict";
import { readdir, readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { after, before, describe, it } from "node:test";
import { checkMessages } from "../../../src/cli/index.ts";
import type { CheckReport } from "../../../src/index.ts";
import { createTemporaryDirectory, eventually, inOrder, textPattern, timeouts } from "../../kit/index.ts";
import { interopSkipped } from "../interop.ts";
import { createJavaCheck, type JavaCheck } from "./java-check.ts";

const programs = join(import.meta.dirname, "programs.java");

describe("check of a Java program", { skip: interopSkipped }, () => {
  let check: JavaCheck;
  before(async () => {
    check = await createJavaCheck();
  });
  after(() => check?.[Symbol.asyncDispose]());
  const assertError = async (mainClass: string, error: RegExp) => {
    await using run = check.start(programs, mainClass);
    assert.notEqual((await run.exit(timeouts.job)).code, 0);
    assert.match(run.stderr, error);
    await check.assertNothingLeft();
  };

  it("shows the exception of a bolt, with its line", () =>
    assertError("Throws", /SL-JAR-FAILED .*IllegalStateException: no price\n.*Throws\.execute\(programs\.java:24\)/));

  it("reports the call in which a bolt loops forever", () =>
    assertError("Loops", /SL-CHECK-STOPPED .*Loops\.execute\(programs\.java:\d+\)/));

  it("asks before a bolt opens a socket", () => assertError("OpensSocket", /SL-CHECK-OUTSIDE[\s\S]*java\.net/));

  it("lets main see its own file changes, and leaves the real files unchanged", async () => {
    await using folder = await createTemporaryDirectory();
    const names = ["a", "b", "c", "d"];
    for (const name of names) await writeFile(folder.join(name), "old");
    await using run = check.start(programs, "ChangesFiles", folder.path);
    await run.exit(timeouts.job);
    assert.match(run.stderr, /^a \[older\]\nb \[Old\]\nx\/y\/c \[old\]$/m);
    assert.deepEqual((await readdir(folder.path)).sort(), names);
    for (const name of names) assert.equal(await readFile(folder.join(name), "utf8"), "old");
  });

  it("says that main has submitted nothing", () => assertError("SubmitsNothing", /SL-CHECK-JAVA .*\btopology\b/));

  it("calls a DRPC function, and compares its answers in parallel and after a kill", async () => {
    await assertError("CountsLetters", /SL-CHECK-CALLS .*letters/);
    await using run = check.start(
      "--output",
      "json",
      "--seed",
      "11",
      "--call",
      "letters aaaaaaab",
      programs,
      "CountsLetters",
    );
    await run.assertExit(8, timeouts.test);
    const [parallel, , lost] = (JSON.parse(run.stdout) as CheckReport).properties;
    assert.match(parallel?.findings[0]?.sentence.en ?? "", /shuffle .* "[A-Z]\w+".* "aaaaaaab" .*"3" .*"2"/);
    assert.equal(lost?.verdict, "holds");
  });

  it("shows the first finding while it still runs", async () => {
    await using run = check.start("untracked-orders.java");
    const finding = inOrder(textPattern(checkMessages.firstFinding), "message id");
    await eventually(() => finding.exec(run.stderr) ?? undefined, timeouts.job, "a finding");
    assert.equal(run.stdout, "");
    run.signal("SIGINT");
    await run.assertExit(130, timeouts.command);
  });

  it("leaves nothing behind after Ctrl-C", async () => {
    await using run = check.start(programs, "NeverReturns");
    const findWorker = async () => (await check.listLeftovers()).find((each) => each.includes("CheckWorker"));
    await eventually(findWorker, timeouts.job, "a worker");
    run.signal("SIGINT");
    await run.assertExit(130, timeouts.command);
    await check.assertNothingLeft();
  });
});
