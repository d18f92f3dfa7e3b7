/** Tests a student's first day with TypeScript on a Windows laptop. */

import assert from "node:assert/strict";
import { existsSync } from "node:fs";
import { readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { after, before, describe, it } from "node:test";
import { unzipSync } from "fflate";
import { eventually, timeouts, withDeadline } from "../kit/index.ts";
import { startWindows, stormLabCommand, type Windows, windowsSkipped } from "./windows.ts";

describe("storm-lab on Windows", { skip: windowsSkipped }, () => {
  let windows: Windows;
  before(async () => {
    windows = await startWindows();
  });
  after(() => windows?.[Symbol.asyncDispose]());
  const readState = async (id: string) =>
    (JSON.parse(await windows.stormLab("ps", "-o", "json")) as { id: string; state: string }[]).find(
      (row) => row.id === id,
    )?.state;

  it("uses the system's language", async () => {
    const argv = ["cmd", "/c", "set LANG=& set STORM_LAB_LANG=&", ...stormLabCommand, "clusters"];
    assert.match(await windows.run(argv), /没有集群/);
  });

  it("puts a command on the PATH that cmd finds, and removes it", async () => {
    assert.match(await windows.stormLab("path", "add"), /Roaming\/npm\/storm-lab\.cmd/);
    assert.match(await windows.run(["cmd", "/c", "storm-lab", "version"]), /win32 x64/);
    assert.match(await windows.stormLab("path", "remove"), /^✓ removed/);
  });

  it("looks for the named pipe of a container engine, and names Docker Desktop", async () => {
    await writeFile(join(windows.drive, "containers.yaml"), "target: containers\n");
    await using up = windows.start([...stormLabCommand, "up", "--file", "D:\\containers.yaml"]);
    await up.assertExit(3, timeouts.command);
    assert.match(up.stdout, /^✗ SL-CONTAINER-ENGINE .+pipe\/docker_engine.+\n.+\n.+start Docker Desktop/);
  });

  it("reports that everything works here, without the user's name", async () => {
    await windows.stormLab("doctor", "--report", "report.zip");
    const text = String(
      Buffer.from(unzipSync(await readFile(join(windows.home, "report.zip")))["findings.json"] ?? []),
    );
    const { "find Java": java, ...others } = JSON.parse(text).trials as Record<string, string>;
    assert.deepEqual([java, ...Object.values(others)], ["none was found", ...Array(6).fill("works")]);
    assert.doesNotMatch(text, /李 雷/);
  });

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
