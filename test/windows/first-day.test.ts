/** Tests a student's first day on a Windows laptop that has only storm-lab.exe. */

import assert from "node:assert/strict";
import { copyFileSync, existsSync } from "node:fs";
import { join } from "node:path";
import { after, before, describe, it } from "node:test";
import { waitForCounts } from "../e2e/cluster-reports.ts";
import { eventually, repositoryRoot, timeouts, withDeadline } from "../kit/index.ts";
import { startWindows, type Windows, windowsSkipped } from "./windows.ts";

describe("storm-lab on Windows", { skip: windowsSkipped }, () => {
  let windows: Windows;
  before(async () => {
    // The path has no Chinese letters, because Wine's cmd does not read a .cmd file as UTF-8, even after `chcp 65001`.
    windows = await startWindows({ executable: "D:\\storm-lab.exe" });
    copyFileSync(join(repositoryRoot, "dist", "storm-lab.exe"), join(windows.drive, "storm-lab.exe"));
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
    await waitForCounts(windows.stormLab, "words");
  });

  it("pauses and resumes a daemon", async () => {
    await windows.stormLab("fault", "pause", "drpc1");
    assert.equal(await readState("drpc1"), "paused");
    await windows.stormLab("resume", "drpc1");
    assert.equal(await readState("drpc1"), "running");
  });

  it("stops and starts the cluster with its .cmd files, and its daemons shut down gracefully", async () => {
    const cwd = join(windows.home, ".storm-lab/clusters/classroom");
    await windows.run(["cmd", "/c", "stop-all.cmd"], { cwd });
    assert.deepEqual(await windows.listLeftovers(), []);
    assert.match(await windows.stormLab("logs", "nimbus"), /Shut down master/);
    await using server = windows.start(["cmd", "/c", "zk-cluster\\8001\\bin\\zkServer.cmd"], { cwd });
    await eventually(
      async () => (await readState("zookeeper1")) === "running" || undefined,
      timeouts.command,
      "the server",
    );
    await windows.stormLab("stop", "zookeeper1");
    await withDeadline(server.ended, timeouts.reaction, "the end of zkServer.cmd");
    await windows.run(["cmd", "/c", "start-all.cmd"], { cwd });
    assert.match(await windows.stormLab("list"), /words +ACTIVE/);
  });

  it("leaves no process and no file after down", async () => {
    await windows.stormLab("down", "--yes");
    assert.deepEqual(await windows.listLeftovers(), []);
    assert.equal(existsSync(join(windows.home, ".storm-lab/clusters/classroom")), false);
  });
});
