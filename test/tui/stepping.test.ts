/** Tests `storm-lab simulate --step` as a person at a terminal sees it. */
import assert from "node:assert/strict";
import { readFile } from "node:fs/promises";
import { describe, it } from "node:test";
import { createTemporaryDirectory, getStormLabCommand } from "../kit/index.ts";
import { TestTerminal, tuiSkipped } from "./terminal.ts";

const program = [...getStormLabCommand(), "simulate", "--step"];
const enter = "\r";

describe("storm-lab simulate --step on a terminal", { skip: tuiSkipped }, () => {
  it("steps through an election by key presses, undoes a step, and saves the steps to a file", async () => {
    await using directory = await createTemporaryDirectory();
    const file = directory.join("election.steps");
    await using terminal = new TestTerminal([...program, "election", "--seed", "3", "--steps", file], { LANG: "C" });
    await terminal.waitFor(/step 0[\s\S]*1 {2}zk\d → zk\d[\s\S]*Enter next · 1-6 deliver/);
    terminal.type("k");
    await terminal.waitFor(/kill: which one\? {2}1 zk1 {2}2 zk2 {2}3 zk3/);
    terminal.type("2");
    await terminal.waitFor(/step 1\n[\s\S]*zk2 +down[\s\S]*zk2 was killed[\s\S]*s start/);
    terminal.type("b");
    await terminal.waitFor(/step 0\n[\s\S]*zk2 +LOOKING/);
    for (let step = 1; !/zk2 +LEADING .* serving clients/.test(terminal.text); step++) {
      assert.ok(step < 40, terminal.text);
      terminal.type(enter);
      await terminal.waitFor(new RegExp(`step ${step}\\n[\\s\\S]*q quit`));
    }
    terminal.type("q");
    assert.equal(await terminal.exit(), 0);
    await terminal.waitFor(/Your steps are saved in .*election\.steps/);
    assert.match(await readFile(file, "utf8"), /^storm-lab simulate --step election --seed 3\ndeliver [\s\S]*wait\n$/);
  });

  it("fits a small screen, including the last key hint, in Chinese", async () => {
    await using terminal = new TestTerminal([...program, "ack", "--lang", "zh"], {});
    await terminal.waitFor(/第 0 步[\s\S]*传输中[\s\S]*q 退出/);
    for (let step = 1; step <= 8; step++) {
      terminal.type(enter);
      await terminal.waitFor(new RegExp(`第 ${step} 步\\n[\\s\\S]*q 退出`));
    }
    await terminal.waitFor(/spout 的 ack\(\) 被调用/);
    terminal.type("q");
    assert.equal(await terminal.exit(), 0);
  });
});
