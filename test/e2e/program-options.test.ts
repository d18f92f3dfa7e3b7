/** Checks that `local`, `dev`, `submit` and `check` use each shared option, or refuse it. */
import assert from "node:assert/strict";
import { it } from "node:test";
import { commandTexts, devTexts } from "../../src/cli/index.ts";
import { exitCodes } from "../../src/platform/base/index.ts";
import { createTemporaryDirectory, startStormLab, textPattern, timeouts } from "../kit/index.ts";
import { writeTopologyFile } from "./local-runs.ts";

/** Command lines that must be refused, each because of its last option. */
const refused = [
  "local a.ts --jars a.jar",
  "local a.jar --workers 7",
  "dev a.ts --allow-host far",
  "dev a.ts --debugger",
  "dev a.ts --cluster --until idle",
  "submit a.ts --with redis",
  "submit a.jar --until=idle",
  "check a.ts --artifacts a:b:1",
  "check a.jar --workers 2",
  "check a.jar -w 2",
];

for (const line of refused)
  it(`refuses ${line}`, async () => {
    await using run = startStormLab(line.split(" "));
    await run.assertExit(exitCodes.usage, timeouts.command);
    assert.match(run.stderr, new RegExp(`SL-COMMAND-VALUE .*${line.match(/(?<= )-[\w-]+/g)?.at(-1)}`));
  });

const bolt = `prepare(conf, context, out) {
  super.prepare(conf, context, out);
  throw new Error("drink " + conf.drink);
}`;

it("check passes --conf to a TypeScript topology, and accepts any option after --", async () => {
  await using folder = await createTemporaryDirectory();
  const file = await writeTopologyFile(folder, { bolt, conf: '{ drink: "water" }' });
  await using run = startStormLab(["check", file, "--conf", "drink=tea", "--", "--workers", "2"]);
  await run.exit(timeouts.command);
  assert.match(run.stderr, /drink tea/);
});

it("local's hints repeat the options once, and keep the program's own options after --", async () => {
  await using folder = await createTemporaryDirectory();
  const file = await writeTopologyFile(folder, {});
  await using run = startStormLab(["local", file, "--conf", "drink=tea", "--workers", "1", "--", "--output", "a.txt"]);
  await run.assertExit(0, timeouts.command);
  assert.match(run.stdout, /local --conf drink=tea \S+ --workers 2 -- --output a\.txt$/m);
  assert.match(run.stdout, /local --conf drink=tea \S+ --output json -- --output a\.txt$/m);
});

it("dev runs a TypeScript topology in as many workers as --workers specifies", async () => {
  await using folder = await createTemporaryDirectory();
  await using run = startStormLab(["dev", await writeTopologyFile(folder, {}), "--workers", "2"]);
  await run.waitForLine(textPattern(devTexts.ended), timeouts.command);
  run.signal("SIGINT");
  await run.exit(timeouts.command);
  assert.match(run.stdout + run.stderr, textPattern(commandTexts.runsInWorkers, { workers: 2 }));
});
