/**
 * Tests the tutorial's own layout: a laptop with Windows that has only storm-lab.exe and a bundle, and three machines
 * like CentOS 7. The lab runs without the dashboard, which Wine's console garbles.
 */

import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { cpSync, mkdirSync, readdirSync } from "node:fs";
import { join } from "node:path";
import { after, before, describe, it } from "node:test";
import { commandTexts } from "../../src/cli/index.ts";
import { exitCodes, must } from "../../src/platform/base/index.ts";
import { wizardTexts } from "../../src/tui/wizard/index.ts";
import { startKnownHosts } from "../hosts/control-machine.ts";
import { exportAsTeacher } from "../hosts/course-commands.ts";
import { readLab } from "../hosts/dashboard-student.ts";
import { hostUser, type SshHosts } from "../hosts/ssh-hosts.ts";
import { getQuestionStart, wizardQuestions } from "../hosts/wizard-questions.ts";
import { eventually, inOrder, isSoak, repositoryRoot, textPattern, timeouts } from "../kit/index.ts";
import { saveSolution } from "../tui/student-edits.ts";
import { startWindows, type Windows, waitForPrintedText, windowsSkipped } from "./windows.ts";

const enter = "\r";
const down = "\u001b[B";
const folderName = "大数据 课程";
const program = `D:\\${folderName}\\storm-lab.exe`;

let windows: Windows;

describe("a laptop with Windows, and three old hosts", { skip: windowsSkipped }, () => {
  let machines: SshHosts;
  before(async () => {
    machines = await startKnownHosts({ system: "centos7" });
    windows = await startWindows({ executable: program });
    cpSync(join(machines.localHome, ".ssh"), join(windows.home, ".ssh"), { recursive: true });
  });
  after(async () => {
    await windows?.[Symbol.asyncDispose]();
    await machines?.[Symbol.asyncDispose]();
  });

  it("imports the teacher's bundle as the handout says", async () => {
    const cwd = join(windows.drive, folderName);
    mkdirSync(cwd);
    const { file, commands } = await exportAsTeacher("Windows", cwd);
    const extract = "import sys, zipfile; zipfile.ZipFile(sys.argv[1]).extract('storm-lab.exe')";
    execFileSync("python3", ["-c", extract, file], { cwd });
    let output = "";
    for (const command of commands) output += await windows.run(["cmd", "/c", ...command.split(" ")], { cwd });
    assert.match(
      output,
      inOrder(/\d+\D{1,4}\d+ MB/, /JDK\W/, /课程.storm-lab\.exe" init/, /PATH.*storm-lab path remove/),
    );
  });

  it("installs the hosts with the wizard", async () => {
    await using wizard = windows.openTerminal("init");
    await waitForPrintedText(wizard, getQuestionStart("targetAsk"));
    wizard.type(down + enter);
    const hosts = machines.hosts.map(({ address }) => `${hostUser.name}@${address}`).join();
    for (const question of wizardQuestions.ssh) {
      await waitForPrintedText(wizard, getQuestionStart(question));
      wizard.type((question === "hostsAsk" ? hosts : "") + enter);
    }
    await wizard.waitFor(
      inOrder(textPattern(commandTexts.isUp, { name: "classroom" }), textPattern(wizardTexts.offerLabs)),
      timeouts.job,
    );
    wizard.type(`n${enter}`);
    assert.equal(await wizard.exit(), 0);
  });

  // workers.test.ts submits Java from Windows, and test/hosts does the labs on hosts.
  if (isSoak) it("does lab 6 in Java, until the cluster answers a call", () => doLab("drpc", "answer"));
  else
    it("submits a topology, and calls it through SSH", async () => {
      cpSync(join(repositoryRoot, "labs/drpc/solution"), windows.home, { recursive: true });
      await windows.stormLab("submit", "exclamation.ts", "exclamation-drpc", "1");
      assert.match(await windows.stormLab("drpc", "call", "exclamation", "你好"), /^你好!$/m);
    });

  it("leaves nothing on the hosts or running on the laptop after down", async () => {
    assert.match(await windows.stormLab("logs", "nimbus", "--grep", "Activating"), /Activating exclamation-drpc/);
    await windows.stormLab("down", "--yes");
    for (const { disk } of machines.hosts) {
      const paths = readdirSync(join(disk, "home", hostUser.name), { recursive: true, encoding: "utf8" });
      assert.deepEqual(
        paths.filter((path) => !/^\.ssh(\/|$)/.test(path)),
        [],
      );
    }
    assert.deepEqual(await windows.listLeftovers(), []);
  });
});

/** Makes the edits of each step up to `lastId`, and types the commands of its text. */
async function doLab(id: string, lastId: string): Promise<void> {
  const { lab, texts, folder } = readLab(id, "java", "ssh");
  const cwd = join(windows.home, folder);
  await using lasting = new AsyncDisposableStack();
  const type = async (text: string) => {
    for (const [, line = ""] of text.matchAll(/^ {4}storm-lab (.*)$/gm)) {
      const args = line.match(/"[^"]*"|\S+/g)?.map((word) => word.replaceAll('"', "")) ?? [];
      if (line.startsWith("drpc call exclamation")) lasting.use(windows.openTerminal(...args));
      else await windows.run([program, ...args], { cwd });
    }
  };
  await windows.stormLab("lab", "start", id, "--in", "java", "--fetch-jdk");
  let output = "";
  const advance = async () => {
    await using next = windows.start([program, "lab", "next"], { cwd });
    const { code } = await next.exit(timeouts.job);
    output = next.stdout;
    assert.ok(code === exitCodes.done || code === exitCodes.labNotMet, output);
    return code === exitCodes.done || undefined;
  };
  for (const step of lab.steps) {
    const { body, why } = must(texts.get(step.id), step.id);
    await saveSolution(cwd, id, step);
    await type(body);
    if (step.kind === "predict") await windows.stormLab("lab", "predict", "2");
    await eventually(advance, timeouts.largeCluster, step.id).catch((cause: unknown) => {
      throw new Error(`the step "${step.id}" is not done: ${output}`, { cause });
    });
    await type(why);
    if (step.id === lastId) return;
  }
  assert.fail(`lab ${id} has no step "${lastId}"`);
}
