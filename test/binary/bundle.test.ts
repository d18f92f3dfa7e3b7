/** Takes the executable's own bundle to a machine without Node, and types there only what storm-lab advises. */

import assert from "node:assert/strict";
import { mkdir } from "node:fs/promises";
import { describe, it } from "node:test";
import { commandTexts } from "../../src/cli/index.ts";
import { must } from "../../src/platform/base/index.ts";
import { errorLabels } from "../e2e/output-patterns.ts";
import { assertServesDocs, docsArgs } from "../e2e/served-docs.ts";
import { createTemporaryDirectory, startProcess, textPattern, timeouts, waitForOutput } from "../kit/index.ts";
import { binarySkipped, executable } from "./built.ts";

describe("a bundle for a classroom without a network", { skip: binarySkipped }, () => {
  it("is imported with the advised commands, and its executable's hints work without the PATH", async () => {
    await using directory = await createTemporaryDirectory();
    const cwd = directory.join("my course");
    await mkdir(cwd);
    const env = { PATH: `/usr/bin:/bin:${cwd}/bin`, HOME: cwd, STORM_LAB_HOME: undefined };
    const options = { cwd, env };
    const type = (line: string) =>
      waitForOutput(startProcess("sh", ["-ec", `exec 2>&1; ${line}`], options), timeouts.job);
    const follow = (output: string, advice: RegExp) => type(must(advice.exec(output)?.[1], `${advice} in ${output}`));
    const exported = await type(`'${executable}' bundle export 'the lab.tar'`);
    const imported = await follow(exported, /^ {2}(tar .*)/ms);
    for (const output of [exported, imported])
      assert.ok(
        output.split(textPattern(commandTexts.copying, { bar: /\S*/, megabytes: /\d+/, total: /\d+/ })).length > 10,
        output,
      );
    assert.match(
      await follow(await type("! ./storm-lab explain nothing"), new RegExp(`${errorLabels.fix} {2}[^\`\n]*\`(.+?)\``)),
      /SL-BUNDLE-SPACE/,
    );
    assert.match(await type("./storm-lab clusters"), /course\/storm-lab' up`/);
    await follow(imported, /^ {2}(.* path add)$/m);
    assert.match(await type("storm-lab clusters"), /`storm-lab up`/);

    await using docs = startProcess(`${cwd}/storm-lab`, docsArgs, options);
    await assertServesDocs(docs);
    await assertIsForStudents(`${cwd}/storm-lab`, options);
  });
});

/** The graded labs must work without their solutions, and commands that need a solution must say so. */
async function assertIsForStudents(program: string, options: Parameters<typeof startProcess>[2]): Promise<void> {
  const run = async (commandLine: string, exitCode: number) => {
    await using command = startProcess(program, commandLine.split(" "), options);
    await command.assertExit(exitCode, timeouts.job);
    return command.stdout + command.stderr;
  };
  for (const commandLine of ["grade 13 .", "lab verify 13", "new lab mine --ledger"])
    assert.match(await run(commandLine, 2), /SL-LAB-STUDENT-COPY/);
  await run("lab start ledger --in typescript", 0);
  assert.match(await run("lab solution --anyway", 2), /SL-LAB-SOLUTION/);
  await run("lab next", 0);
  assert.match(await run("lab check", 8), /balances\["/);
}
