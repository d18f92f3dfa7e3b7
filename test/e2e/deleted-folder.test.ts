/** Deletes the folder of a running cluster, and checks that commands still know its processes, and only those. */

import assert from "node:assert/strict";
import { mkdir, rename, rm } from "node:fs/promises";
import { describe, it } from "node:test";
import { commandTexts } from "../../src/cli/index.ts";
import { posixOnly, startProcess, textPattern, timeouts } from "../kit/index.ts";
import { createClusterHome } from "./cluster-processes.ts";
import { readSteps } from "./cluster-reports.ts";
import { solution } from "./local-runs.ts";
import { CountedText, savedCounts } from "./savepoints.ts";

const small = ["--zookeeper", "1", "--supervisors", "1"];

describe("a cluster whose files were deleted", { skip: posixOnly("the environment of processes") }, () => {
  it("is ended by down, which spares every other process", { timeout: timeouts.job }, async () => {
    await using lab = await createClusterHome();
    await using other = await createClusterHome();
    await Promise.all([lab.up(...small), other.up(...small)]);
    await lab.run(["submit", solution, "-c", "topology.workers=1"]);
    await lab.runUntilMatch(["ps", "-o", "json"], /"role":"worker"[^}]*"state":"running"/);
    // A paused worker cannot notice that its files are gone, and exit.
    await lab.run(["fault", "pause", "node2"]);
    await lab.listProcesses();
    const pidFile = `${lab.getFolder()}/run/nimbus1.pid`;
    const idle = ["-c", "echo ready; read -r _", "--pid-file", pidFile, `STORM_LAB_PID_FILE=${pidFile}`];
    await using bystander = startProcess("sh", idle, { cwd: lab.getFolder(), isInteractive: true });
    await bystander.waitForLine(/ready/, timeouts.command);
    await rename(lab.getFolder(), lab.directory.join("trash"));

    assert.match(await lab.run(["status"], 4), /SL-CLUSTER-DELETED .*nimbus1.*storm-lab up`/s);
    assert.match(await readSteps(lab.command, "down", "--yes"), /^stop worker node2:\d+ deleted$/m);
    await lab.assertNoneLeft();
    assert.match(await lab.run(["status"], 4), /SL-CLUSTER-NONE/);
    assert.ok(process.kill(bystander.pid, 0));
    await other.run(["status", "--exit-code"]);
  });

  it("keeps a state in memory when up restarts its worker", {
    timeout: timeouts.job,
  }, async () => {
    await using lab = await createClusterHome();
    await lab.up(...small);
    const text = new CountedText(lab, "text.txt", 10);
    await text.addRound();
    await lab.run(["submit", "-c", "topology.workers=1", savedCounts, text.path, "memory"]);
    await text.assertCounted();
    await rm(`${lab.getFolder()}/run`, { recursive: true });
    assert.match(await readSteps(lab.command, "up"), /^stop worker \S+ deleted$/m);
    await text.addRound();
    await text.assertCounted();
  });

  it("is not assumed while the pid files remain, so upgrade restarts every daemon", {
    timeout: timeouts.job,
  }, async () => {
    await using lab = await createClusterHome();
    await lab.up(...small);
    const before = await lab.listProcesses();
    await rm(`${lab.getFolder()}/run/nimbus1.pid.launched`);
    await lab.run(["upgrade", "--yes"]);
    const after = await lab.listProcesses();
    assert.deepEqual(
      after.map(({ id, state, pid }) => [id, state, before.some((row) => row.pid === pid)]),
      before.map(({ id }) => [id, "running", false]),
    );
  });

  it("is reported as one problem, and repaired by up", { timeout: timeouts.job }, async () => {
    await using lab = await createClusterHome();
    await lab.up(...small);
    const before = await lab.listProcesses();
    await rm(`${lab.getFolder()}/run`, { recursive: true });
    await mkdir(`${lab.getFolder()}/run`);

    assert.match(
      await lab.run(["ps"]),
      new RegExp(`^nimbus1 +node1 +${textPattern(commandTexts.isOrphan).source}`, "m"),
    );
    assert.match(await lab.run(["restart", "nimbus"], 4), /SL-CLUSTER-DELETED/);
    const status = await lab.run(["status"]);
    assert.equal(status.match(/storm-lab /g)?.length, 1, status);
    await lab.runCommandsIn(status);
    await lab.run(["status", "--exit-code"]);
    const kept = (await lab.listProcesses()).filter(({ pid }) => before.some((row) => row.pid === pid));
    assert.deepEqual(
      kept.map(({ id }) => id),
      ["zookeeper1"],
    );
  });
});
