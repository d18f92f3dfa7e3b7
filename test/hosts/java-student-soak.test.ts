/**
 * A student without root, who has only Node and JDK 8, follows README.zh.md up to a word count in Java. Each
 * command must appear in the README, or have been on the screen. The edits are those of the labs' solutions.
 */

import assert from "node:assert/strict";
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { after, before, describe, it } from "node:test";
import { must } from "../../src/platform/base/index.ts";
import { findLab } from "../../src/teaching/lab-engine/index.ts";
import { repositoryRoot, timeouts } from "../kit/index.ts";
import { builtInLabs } from "../kit/labs.ts";
import { saveSolution } from "../tui/student-edits.ts";
import type { TestTerminal } from "../tui/terminal.ts";
import { type BareLaptop, startBareLaptop } from "./bare-laptop.ts";
import { findSpout } from "./find-spout.ts";
import { hostsSkipped } from "./hosts-skipped.ts";
import { questionPattern, wizardQuestions } from "./wizard-questions.ts";

const enter = "\r";
const readme = readFileSync(join(repositoryRoot, "README.zh.md"), "utf8");
const upWithAll = "storm-lab up --with kafka,redis,mysql";

describe("a student with only Node and JDK 8", { skip: hostsSkipped }, () => {
  let laptop: BareLaptop;
  const terminals: TestTerminal[] = [];
  before(async () => {
    laptop = await startBareLaptop();
  });
  after(() => laptop?.[Symbol.asyncDispose]());

  function type(command: string, folder = "."): TestTerminal {
    const isPrinted = readme.includes(command) || terminals.some(({ text }) => text.includes(command));
    assert.ok(isPrinted, `${command} was not printed`);
    const terminal = laptop.open(`cd ${folder} && ${command}`);
    terminals.push(terminal);
    return terminal;
  }

  /** Runs the indented commands of a lab's text. */
  async function runCommands(text: string, folder: string): Promise<void> {
    for (const [, command = ""] of text.matchAll(/^ {4,}(storm-lab .*?) *$/gm)) await finish(type(command, folder));
  }

  /** Does the steps of a lab, and leaves it early after the step `lastId`. */
  async function doLab(labId: string, screen: TestTerminal, lastId?: string): Promise<void> {
    const lab = findLab(builtInLabs, labId);
    const { steps } = lab.java ?? lab;
    for (const [index, step] of steps.entries()) {
      const title = `第 ${index + 1} 步，共 ${steps.length} 步`;
      const waitFor = (pattern: string) =>
        screen.waitFor(new RegExp(`${title}[^\\0]*${pattern}`), timeouts.largeCluster);
      const readParts = () => screen.text.slice(screen.text.indexOf(title)).split("✓ 完成");
      await waitFor("q 退出");
      const folder = find(screen.text, /^ +cd (\S+)/m);
      await saveSolution(laptop.locate(folder), labId, step);
      // The check's result follows the keys, and its advice is not part of the task.
      await runCommands(readParts()[0]?.split("q 退出")[0] ?? "", folder);
      if (labId === "five-minutes" && step.kind === "exercise")
        await findSpout(laptop.locate(folder), (...args) => finish(type(`storm-lab ${args.join(" ")}`)));
      if (step.kind === "predict") screen.type("2");
      await waitFor(step.check === undefined ? "回车 下一步" : "✓ 完成[^\\0]*回车 下一步");
      await runCommands(readParts()[1] ?? "", folder);
      if (step.id === lastId) return screen.type("q");
      screen.type(enter);
    }
    assert.match(await finish(screen), new RegExp(`实验 ${lab.number} 已完成`));
  }

  it("starts a cluster with npm start", async () => {
    const probe =
      "id -un; javac -version; PATH=$PATH:/usr/sbin; ! command -v mvn redis-server redis-cli mariadbd mariadb";
    assert.match(await finish(laptop.open(probe)), /^nobody\njavac 1\.8\./);
    const terminal = type("npm start", "storm-lab");
    for (const question of wizardQuestions.local) await answer(terminal, questionPattern(question, "zh"));
    await answer(terminal, /加入 PATH？/);
    await finish(terminal);
  });

  it("gets a JDK, which the running cluster finds, and finishes lab 1", async () => {
    const screen = type("storm-lab lab start 1");
    await answer(screen, /用哪种语言？/);
    await answer(screen, /要把 JDK 17.*\[Y\/n\]/);
    await screen.waitFor(/█ (\d+)\/\1 MB\nJDK 17 已安装到 \S+\/\.jdks\/openjdk-17/);
    await doLab("five-minutes", screen);
    await finish(type("storm-lab kill word-count -w 0"));
  });

  it("counts words in lab 2, without being asked for the language again", async () => {
    const screen = type("storm-lab lab start 2");
    await doLab("word-count", screen, "count");
    await finish(screen);
    await finish(type("storm-lab kill wordcount2 -w 0"));
  });

  it("installs Kafka, Redis and MySQL without root, and they serve", async () => {
    const port = find(await finish(type(upWithAll)), /^ +MySQL +\S+:(\d+)/m);
    assert.match(await finish(laptop.open("storm-lab status")), /^✓ Kafka.*^✓ Redis/ms);
    const sql = "create database a; create table a.b (c text); insert into a.b values ('武汉'); select c from a.b;";
    writeFileSync(laptop.locate("/mnt/query.sql"), sql);
    const query = `storm-lab ssh node1 'mysql -h 127.0.0.1 -P ${port} </mnt/query.sql'`;
    assert.match(await finish(laptop.open(query)), /^武汉$/m);
  });
});

async function answer(terminal: TestTerminal, question: RegExp): Promise<void> {
  await terminal.waitFor(question, timeouts.job);
  terminal.type(enter);
}

/** Returns the screen at the end of the command. */
async function finish(terminal: TestTerminal): Promise<string> {
  assert.equal(await terminal.exit().catch(String), 0, terminal.text.trim());
  return terminal.text.trim();
}

function find(text: string, pattern: RegExp): string {
  return must(pattern.exec(text)?.[1], `${pattern} in\n${text.trim()}`).trim();
}
