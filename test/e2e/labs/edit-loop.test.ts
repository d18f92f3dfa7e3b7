/** Tests the way from a student's save to the lab's verdict. */

import assert from "node:assert/strict";
import { appendFile, readFile, writeFile } from "node:fs/promises";
import { it } from "node:test";
import { exitCodes } from "../../../src/platform/base/index.ts";
import { stepMessages } from "../../../src/teaching/lab-engine/index.ts";
import { eventually, inOrder, textPattern, timeouts } from "../../kit/index.ts";
import { createClusterHome } from "../cluster-processes.ts";

/** Matches the verdict's line about the student's code. */
const codeLine = (rest = "") => new RegExp(`^ +${textPattern(stepMessages.code).source} ${rest}`, "m");
const outdatedLine = codeLine(`.*${textPattern(stepMessages.outdated).source}`);

it("a check judges the student's own run, but only for the same code, arguments and input", async () => {
  await using lab = await createClusterHome();
  await lab.up("--zookeeper", "1");
  const folder = lab.directory.join("work");
  await lab.run(["lab", "start", "word-count", "--folder", folder]);
  const program = `${folder}/first-topology.ts`;
  await appendFile(program, 'console.log("got: process " + process.pid);\n');
  const runLocal = async (exitCode: number, ...args: string[]) => {
    await using own = lab.startIn(folder, ["local", "./first-topology.ts", ...args]);
    await own.assertExit(exitCode, timeouts.command);
    return /process (\d+)/.exec(own.stdout)?.[1];
  };
  const findJudged = async () => {
    await using check = lab.start(["lab", "check"]);
    await check.assertExit(exitCodes.labNotMet, timeouts.command);
    return /process\s+(\d+)/.exec(check.stdout)?.[1] ?? assert.fail(check.stdout);
  };
  assert.notEqual(await runLocal(0, "more"), await findJudged());
  for (const file of [program, `${folder}/sample.txt`]) {
    const own = await runLocal(0);
    assert.equal(await findJudged(), own);
    await appendFile(file, "\n");
    assert.notEqual(await findJudged(), own);
  }
  // The verdict on a failed run shows its error instead of its output.
  await appendFile(program, 'throw new Error("no luck in process " + process.pid);\n');
  assert.equal(await runLocal(exitCodes.usage), await findJudged());
  assert.match(await readFile(`${folder}/report/steps/first.json`, "utf8"), /SL-TOPOLOGY-LOAD.*no luck/);
});

it("a check tells of a syntax error, and of older code on the cluster until its hint is typed", async () => {
  await using lab = await createClusterHome();
  await lab.up("--zookeeper", "1");
  const folder = lab.directory.join("work");
  await lab.run(["lab", "start", "groupings", "--folder", folder]);
  await lab.run(["lab", "predict", "1"]);
  await lab.run(["lab", "next"]);
  const check = async () => {
    await using command = lab.start(["lab", "check"]);
    await command.assertExit(exitCodes.labNotMet, timeouts.command);
    return command.stdout;
  };
  const program = `${folder}/topology.ts`;
  const code = await readFile(program, "utf8");
  await writeFile(program, `\nconst = 1;\n${code}`);
  assert.match(await check(), codeLine(" *topology\\.ts:2 "));
  await writeFile(program, code);
  // An inactive topology never passes the step.
  await lab.run(["submit", program, "--inactive"]);
  await writeFile(program, code);
  assert.doesNotMatch(await check(), codeLine());
  await appendFile(program, "// changed\n");
  const outdated = await check();
  const [, hint = ""] =
    inOrder(outdatedLine, /^\S+ +storm-lab (submit .*?) {3}/).exec(outdated) ?? assert.fail(outdated);
  await using replace = lab.startIn(folder, [...hint.split(" "), "--inactive"]);
  await replace.assertExit(exitCodes.done, timeouts.command);
  assert.doesNotMatch(await check(), codeLine());

  await appendFile(program, "// changed again\n");
  await lab.run(["activate", "groupings"]);
  const findPass = async () => {
    await using command = lab.start(["lab", "check"]);
    return (await command.exit(timeouts.command)).code === exitCodes.done ? command.stdout : undefined;
  };
  assert.match(
    await eventually(findPass, timeouts.cluster, "the step to pass"),
    inOrder(textPattern(stepMessages.met), outdatedLine),
  );
});
