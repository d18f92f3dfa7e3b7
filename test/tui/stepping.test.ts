/** Tests `storm-lab simulate --step` as a person at a terminal sees it. */

import assert from "node:assert/strict";
import { readFile } from "node:fs/promises";
import { describe, it } from "node:test";
import { steppingMessages as texts } from "../../src/teaching/simulation/index.ts";
import {
  createTemporaryDirectory,
  getStormLabCommand,
  inOrder,
  pattern,
  testLanguage,
  textPattern,
} from "../kit/index.ts";
import { TestTerminal, tuiSkipped } from "./terminal.ts";

const program = [...getStormLabCommand(), "simulate", "--step"];
const enter = "\r";
const atStep = (step: number, language = testLanguage) => textPattern(texts.place, { step }, language);

describe("storm-lab simulate --step on a terminal", { skip: tuiSkipped }, () => {
  it("steps through an election by key presses, undoes a step, and saves the steps to a file", async () => {
    await using directory = await createTemporaryDirectory();
    const file = directory.join("election.steps");
    await using terminal = new TestTerminal([...program, "election", "--seed", "3", "--steps", file], { LANG: "C" });
    await terminal.waitFor(
      inOrder(
        atStep(0),
        /1 {2}zk\d → zk\d/,
        pattern`${texts.keyNext} · ${textPattern(texts.keyDeliver, { count: 6 })}`,
      ),
    );
    terminal.type("k");
    await terminal.waitFor(textPattern(texts.which, { choices: "1 zk1 2 zk2 3 zk3" }));
    terminal.type("2");
    await terminal.waitFor(
      pattern`${atStep(1)}[^]*zk2 +${texts.down}[^]*${textPattern(texts.ended, { server: "zk2" })}[^]*${texts.keyStart}`,
    );
    terminal.type("b");
    await terminal.waitFor(inOrder(atStep(0), /zk2 +LOOKING/));
    for (let step = 1; !pattern`zk2 +LEADING .* ${texts.serving}`.test(terminal.text); step++) {
      assert.ok(step < 40, terminal.text);
      terminal.type(enter);
      await terminal.waitFor(pattern`${atStep(step)}[^]*${texts.keyQuit}`);
    }
    terminal.type("q");
    assert.equal(await terminal.exit(), 0);
    await terminal.waitFor(textPattern(texts.stepsAreIn, { file }));
    assert.match(await readFile(file, "utf8"), /^storm-lab simulate --step election --seed 3\ndeliver [\s\S]*wait\n$/);
  });

  it("fits a small screen, including the last key hint, in Chinese", async () => {
    await using terminal = new TestTerminal([...program, "ack", "--lang", "zh"], {});
    await terminal.waitFor(inOrder(atStep(0, "zh"), texts.onTheWay.zh, texts.keyQuit.zh));
    for (let step = 1; step <= 8; step++) {
      terminal.type(enter);
      await terminal.waitFor(inOrder(atStep(step, "zh"), texts.keyQuit.zh));
    }
    await terminal.waitFor(/spout.* ack\(\)/);
    terminal.type("q");
    assert.equal(await terminal.exit(), 0);
  });
});
