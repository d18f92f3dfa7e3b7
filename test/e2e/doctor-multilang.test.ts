/** Runs the doctor on multilang components with typical mistakes. */

import assert from "node:assert/strict";
import { writeFile } from "node:fs/promises";
import { after, before, describe, it } from "node:test";
import { doctorMessages } from "../../src/cli/index.ts";
import { problemTexts } from "../../src/storm/health/index.ts";
import {
  createTemporaryDirectory,
  inOrder,
  startStormLab,
  type TemporaryDirectory,
  textPattern,
  timeouts,
} from "../kit/index.ts";
import { errorLabels, problemPattern } from "./output-patterns.ts";

/** Builds a bolt script with a minimal multilang adapter. `execute` is the bolt's own code. */
const buildBoltScript = (execute: string) => `#!${process.execPath}
const fs = require("node:fs");
const say = (message) => process.stdout.write(JSON.stringify(message) + "\\nend\\n");
let rest = "";
process.stdin.on("data", (bytes) => {
  const messages = (rest + bytes).split("\\nend\\n");
  rest = messages.pop();
  for (const message of messages.map((text) => JSON.parse(text))) {
    if (message.pidDir) {
      fs.writeFileSync(message.pidDir + "/" + process.pid, "");
      say({ pid: process.pid });
    } else if (message.stream === "__heartbeat") say({ command: "sync" });
    else if (!Array.isArray(message)) execute(message);
  }
});
function execute({ id, tuple }) {
  ${execute}
}
`;

const emitted = (tuple: string) =>
  textPattern(doctorMessages.talked, { role: "bolt", count: 1, tuples: new RegExp(`\\W+\\[${tuple}\\]`) });

describe("storm-lab doctor multilang", () => {
  let folder: TemporaryDirectory;
  before(async () => {
    folder = await createTemporaryDirectory();
    const good = 'say({ command: "emit", tuple: [tuple[0].length], anchors: [id] }); say({ command: "ack", id });';
    await writeFile(folder.join("good"), buildBoltScript(good));
    await writeFile(folder.join("prints"), buildBoltScript(`console.log("got it"); ${good}`));
    await writeFile(folder.join("forgets"), buildBoltScript('say({ command: "emit", tuple: [1], anchors: [id] });'));
    await writeFile(folder.join("throws"), buildBoltScript("tuple.missing();"));
    await writeFile(folder.join("nothing.txt"), "hello");
  });
  after(() => folder[Symbol.asyncDispose]());

  for (const [args, exitCode, expected] of [
    [["good"], 0, inOrder(emitted("28"), "✓", textPattern(doctorMessages.well))],
    [["good", "--tuple", '["ab"]', "--", process.execPath], 0, emitted("2")],
    [
      ["prints"],
      3,
      inOrder(
        "✗ SL-DOCTOR-SHELL-NOISE",
        problemPattern("SL-DOCTOR-SHELL-NOISE", { command: /\S+ prints/, text: "got it" }),
        errorLabels.why,
      ),
    ],
    [["prints", "--lang", "zh"], 3, textPattern(problemTexts["SL-DOCTOR-SHELL-NOISE"].what, { text: "got it" }, "zh")],
    [["forgets", "--timeout-secs", "1"], 0, inOrder("⚠ SL-DOCTOR-SHELL-ACK", problemPattern("SL-DOCTOR-SHELL-ACK"))],
    [
      ["throws"],
      3,
      /SL-DOCTOR-SHELL-ENDED[\s\S]*\n {2}\S+ {2}TypeError: tuple\.missing is not a function \(.*throws:17/,
    ],
    [["good", "--", "no-such-program"], 3, problemPattern("SL-DOCTOR-SHELL-PROGRAM", { program: "no-such-program" })],
    [["nothing.txt"], 2, /SL-DOCTOR-NO-PROGRAM/],
    [["none.py"], 2, /SL-FILE-MISSING/],
    [["good", "--tuple", "[abc, 1]", "--", process.execPath], 0, emitted("3")],
    [["good", "--tuple", "a"], 2, /SL-COMMAND-VALUE (?=.*--tuple).*["“]a["”]/],
  ] as const) {
    it(`exits with ${exitCode} for ${args.map((word) => word.split("/").at(-1)).join(" ")}`, async () => {
      const env = { NO_COLOR: "1", LANG: "C" };
      await using run = startStormLab(["doctor", "multilang", ...args], { cwd: folder.path, env });
      await run.assertExit(exitCode, timeouts.command);
      assert.match(run.stdout + run.stderr, expected);
    });
  }

  it("prints its findings as JSON with --output json", async () => {
    await using run = startStormLab(["doctor", "multilang", "good", "--output", "json"], { cwd: folder.path });
    await run.assertExit(0, timeouts.command);
    assert.deepEqual(JSON.parse(run.stdout), { role: "bolt", emitted: [[28]], findings: [] });
  });
});
