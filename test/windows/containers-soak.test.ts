/** Tests a Windows laptop that reaches containers only through the engine's API and ports published at 127.0.0.1. */

import assert from "node:assert/strict";
import { cpSync, existsSync, rmSync } from "node:fs";
import { join } from "node:path";
import { after, before, describe, it } from "node:test";
import { wizardTexts } from "../../src/tui/wizard/index.ts";
import { countUp, listProcessStates, readStatus, readSteps } from "../e2e/cluster-reports.ts";
import { startContainerEngine } from "../hosts/container-engine.ts";
import { questionPattern } from "../hosts/wizard-questions.ts";
import { provideMirror, shareDownloads } from "../kit/conda.ts";
import { eventually, type RunningProcess, repositoryRoot, startProcess, textPattern, timeouts } from "../kit/index.ts";
import { startWindows, type Windows, windowsNode, windowsSkipped } from "./windows.ts";

const enter = "\r";
const down = "\u001b[B";
const relay = join(import.meta.dirname, "desktop-relay.ts");
const numberPattern = (number: number) => textPattern(wizardTexts.progress, { number });
const env = { DOCKER_HOST: "tcp://127.0.0.1:2375" };

describe("containers from a laptop with Windows", { skip: windowsSkipped }, () => {
  const stack = new AsyncDisposableStack();
  let windows: Windows;
  let pipe: RunningProcess;
  const run = (...args: string[]) => windows.run(["D:\\storm-lab.exe", ...args], { env });

  before(async () => {
    const engine = stack.use(await startContainerEngine());
    windows = stack.use(await startWindows({ hasOwnNetwork: true }));
    const tunnel = join(windows.drive, "tunnel");
    const socket = engine.environment.DOCKER_HOST.replace("unix://", "");
    for (const [role, prefix] of Object.entries({ engine: engine.commandPrefix, laptop: windows.enterNetwork })) {
      const started = stack.use(startProcess("env", [...prefix, process.execPath, relay, role, tunnel, socket]));
      await started.waitForLine(/^ready$/, timeouts.command);
    }
    pipe = stack.use(windows.start([windowsNode, "D:\\storm-lab\\test\\windows\\desktop-relay.ts", "pipe", "D:\\run"]));
    await eventually(() => existsSync(join(windows.drive, "run")) || undefined, timeouts.command, "the named pipe");
    cpSync(join(repositoryRoot, "dist", "storm-lab.exe"), join(windows.drive, "storm-lab.exe"));
  });
  after(() => stack.disposeAsync());

  it("finds the engine at Docker's named pipe in the wizard", async () => {
    await using wizard = windows.openTerminal("init");
    await wizard.waitFor(questionPattern("targetAsk"));
    wizard.type(down + down + enter);
    // Wine's console overwrites the titles of some questions.
    const questions = (["nameAsk", "sizesAsk", "paceAsk"] as const).map((question) => questionPattern(question));
    for (const question of [
      ...questions,
      numberPattern(5),
      new RegExp(`${questionPattern("extrasAsk").source}|${numberPattern(6).source}`),
    ]) {
      await wizard.waitFor(question);
      wizard.type(enter);
    }
    await wizard.waitFor(new RegExp(`${questionPattern("endingAsk").source}|${numberPattern(7).source}`));
    wizard.type(down + enter);
    assert.equal(await wizard.exit(), 0);
  });

  it("shows the download of the image in the plan", async () => {
    assert.match(await readSteps(run, "up", "--dry-run"), /^download .*^node1 machine$/ms);
    assert.match(await run("up", "--dry-run"), /conda-forge.*\d+ MB/);
  });

  it("makes the image, and starts the cluster", async () => {
    await provideMirror(["image", "redis"]);
    shareDownloads(join(windows.home, ".storm-lab"));
    const output = await run("up", "--yes", "--file", "cluster.yaml", "-o", "json");
    assert.partialDeepStrictEqual(JSON.parse(output).steps, [{ node: "node1", kind: "machine" }]);
    assert.match(output, /127\.0\.0\.1:2183/);
    assert.equal(countUp(await readStatus(run, "--exit-code"), "supervisor"), "2/2");
  });

  it("runs a topology, and calls it at the published port", async () => {
    await run("submit", "D:\\storm-lab\\labs\\drpc\\solution\\exclamation.ts", "exclaim");
    assert.match(await run("drpc", "call", "exclamation", "你好"), /^你好!$/m);
    await run("kill", "exclaim", "-w", "0");
  });

  it("gives node1 a Redis, which the laptop lacks", async () => {
    assert.doesNotMatch(await readSteps(run, "up", "--yes", "--with", "redis"), /replace-machine/);
    assert.equal(await run("ssh", "node1", "redis-cli", "ping"), "PONG\n");
  });

  it("calls the nodes through the named pipe, too", async () => {
    assert.match(await listProcessStates(windows.stormLab), /^nimbus1 node1 running$/m);
  });

  it("removes the cluster, and leaves no process", async () => {
    await run("down", "--yes");
    // The relay must exit by itself: after taskkill, Wine's exit code is sometimes 0 and sometimes 1.
    rmSync(join(windows.drive, "run"));
    await pipe.assertExit(0, timeouts.command);
    assert.deepEqual(await windows.listLeftovers(), []);
  });
});
