/** Tests `storm-lab simulate --step` without a terminal. Steps come from standard input and are saved in a file. */

import assert from "node:assert/strict";
import { readFile, writeFile } from "node:fs/promises";
import { describe, it } from "node:test";
import { steppingMessages } from "../../src/teaching/simulation/index.ts";
import { createTemporaryDirectory, inOrder, startStormLab, textPattern, timeouts } from "../kit/index.ts";
import { assertThreeLines } from "./local-runs.ts";

async function runStepping(args: readonly string[], input: string, cwd: string): Promise<string> {
  await using child = startStormLab(["simulate", "--step", ...args], { input, cwd });
  await child.assertExit(0, timeouts.command);
  assert.equal(child.stderr, "");
  return child.stdout;
}

describe("storm-lab simulate --step", () => {
  it("prints the result of each step, saves the steps, and replays them", async () => {
    await using directory = await createTemporaryDirectory();
    const args = ["election", "--seed", "3", "--steps", "mine.steps"];
    const first = await runStepping(args, "next\n# a remark\nkill zk2\n", directory.path);
    assert.match(first, new RegExp(`^${textPattern(steppingMessages.election).source} ?· \\D+3 · \\D+0\\D*$`, "m"));
    assert.match(first, /^ +zk3 +LOOKING +zk3 +1 +0x100000002 +1$/m);
    assert.match(
      first,
      new RegExp(`^\\S+ zk2\n {2}${textPattern(steppingMessages.ended, { server: "zk2" }).source}`, "m"),
    );
    const file = await readFile(directory.join("mine.steps"), "utf8");
    assert.match(file, /^storm-lab simulate --step election --seed 3\ndeliver zk\d zk\d\nkill zk2\n$/);
    const rest = "next\n".repeat(16);
    const second = await runStepping(args, rest, directory.path);
    assert.match(
      second,
      inOrder(/zk1 \D*LEADING\W/, new RegExp(`zk1 +LEADING +zk1 .*${textPattern(steppingMessages.serving).source}`)),
    );
    assert.equal(await runStepping(args, "", directory.path), second);
  });

  it("prints in Chinese with --lang zh, and one JSON line per step with -o ndjson", async () => {
    await using directory = await createTemporaryDirectory();
    const chinese = await runStepping(["ack", "--lang", "zh"], "next\nnext\n", directory.path);
    assert.match(chinese, /split \p{Script=Han}+ “hello storm”\D+2 /u);
    assert.match(chinese, /acker \p{Script=Han}+ +[0-9a-f]{16} +=/u);
    const lines = (await runStepping(["ack", "-o", "ndjson"], "next\nnext\n", directory.path)).trimEnd().split("\n");
    const steps = lines.map((line) => JSON.parse(line) as { readonly choice: string; readonly tree: unknown[] });
    assert.deepEqual(
      steps.map(({ choice, tree }) => [choice, tree.length]),
      [
        ["deliver spout acker", 1],
        ["deliver spout split", 3],
      ],
    );
  });

  it("prints only ASCII with --ascii, and one JSON object with -o json", async () => {
    await using directory = await createTemporaryDirectory();
    const plain = await runStepping(["ack", "--ascii", "--lang", "en"], "next\nnext\n", directory.path);
    assert.match(plain, /split > count +hello/);
    // biome-ignore lint/suspicious/noControlCharactersInRegex: these are the characters of ASCII
    assert.doesNotMatch(plain, /[^\x00-\x7f]/);
    const { scene, seed, steps } = JSON.parse(await runStepping(["ack", "-o", "json"], "next\n", directory.path)) as {
      readonly scene: string;
      readonly seed: number;
      readonly steps: readonly { readonly choice: string }[];
    };
    assert.deepEqual([scene, seed, steps.map(({ choice }) => choice)], ["ack", 1, ["deliver spout acker"]]);
  });

  it("rejects an impossible step or a wrong steps file, and keeps the steps saved so far", async () => {
    await using directory = await createTemporaryDirectory();
    await writeFile(directory.join("notes.txt"), "buy milk\n");
    for (const [args, input, code, expected] of [
      [["ack", "--steps", "a.steps"], "next\nkill acker\n", "SL-STEP-CHOICE", "kill acker"],
      [["ack", "--steps", "notes.txt"], "", "SL-STEP-RECORD", "buy milk"],
      [["election", "--steps", "a.steps"], "", "SL-STEP-RECORD", "ack"],
    ] as const) {
      await using child = startStormLab(["simulate", "--step", ...args], { input, cwd: directory.path });
      await child.assertExit(2, timeouts.command);
      assertThreeLines(child.stderr, code);
      assert.ok(child.stderr.includes(expected), child.stderr);
    }
    assert.match(await readFile(directory.join("a.steps"), "utf8"), /^.*\ndeliver spout acker\n$/);
    assert.equal(await readFile(directory.join("notes.txt"), "utf8"), "buy milk\n");
  });
});
