/** Tests a student's first day on a Windows laptop that has only storm-lab.exe. */

import assert from "node:assert/strict";
import { existsSync } from "node:fs";
import { join } from "node:path";
import { after, before, describe, it } from "node:test";
import { eventually, timeouts } from "../kit/index.ts";
import { startWindowsWithExecutable, type Windows, windowsSkipped } from "./windows.ts";

describe("storm-lab on Windows", { skip: windowsSkipped }, () => {
  let windows: Windows;
  before(async () => {
    windows = await startWindowsWithExecutable();
  });
  after(() => windows?.[Symbol.asyncDispose]());
  const readState = async (id: string) =>
    (JSON.parse(await windows.stormLab("ps", "-o", "json")) as { id: string; state: string }[]).find(
      (row) => row.id === id,
    )?.state;

  it("runs a new project on a cluster, and shows its results", async () => {
    await windows.stormLab("up", "--yes", "--ports", "free");
    await windows.stormLab("new", "typescript", "words");
    await windows.stormLab("submit", ".\\words\\topology.ts");
    const hasResults = async () => /^counts: \d+ in all/m.test(await windows.stormLab("results", "words")) || undefined;
    await eventually(hasResults, timeouts.cluster, "the counts");
  });

  it("pauses and resumes a daemon", async () => {
    await windows.stormLab("fault", "pause", "drpc1");
    assert.equal(await readState("drpc1"), "paused");
    await windows.stormLab("resume", "drpc1");
    assert.equal(await readState("drpc1"), "running");
  });

  it("stops and starts the cluster with its .cmd files, and its daemons shut down gracefully", async () => {
    const cwd = join(windows.home, ".storm-lab/clusters/classroom");
    // The program's path has Chinese letters, so these files need a console, whose code page they switch.
    await using stopAll = windows.openBatchFile("stop-all.cmd", cwd);
    assert.equal(await stopAll.exit(), 0, stopAll.text);
    assert.deepEqual(await windows.listLeftovers(), []);
    assert.match(await windows.stormLab("logs", "nimbus"), /Shut down master/);
    await using server = windows.openBatchFile("zk-cluster\\8001\\bin\\zkServer.cmd", cwd);
    await eventually(
      async () => (await readState("zookeeper1")) === "running" || undefined,
      timeouts.command,
      "the server",
    );
    await windows.stormLab("stop", "zookeeper1");
    await server.exit();
    await using startAll = windows.openBatchFile("start-all.cmd", cwd);
    assert.equal(await startAll.exit(), 0, startAll.text);
    assert.match(await windows.stormLab("list"), /words +ACTIVE/);
  });

  it("leaves no process and no file after down", async () => {
    await windows.stormLab("down", "--yes");
    assert.deepEqual(await windows.listLeftovers(), []);
    assert.equal(existsSync(join(windows.home, ".storm-lab/clusters/classroom")), false);
  });
});
