/** Checks that a user's call that never returns is reported, in a local run and on a cluster. */

import assert from "node:assert/strict";
import { describe, it } from "node:test";
import { createTemporaryDirectory, eventually, timeouts } from "../kit/index.ts";
import { createClusterHome } from "./cluster-processes.ts";
import { assertThreeLines, startLocal, writeTopologyFile } from "./local-runs.ts";
import { scopePattern } from "./output-patterns.ts";

const bolt = "execute() { while (true) {} }";
const named = scopePattern("b", "\\d", "execute \\D*\\d+ ");
const line = /at Bolt\.execute \(.*topology\.mjs:18:/;

describe("an infinite loop in a bolt", () => {
  it("is reported with its line by a local run, and Ctrl-C ends the run", async () => {
    await using directory = await createTemporaryDirectory();
    await using run = startLocal([await writeTopologyFile(directory, { bolt })]);
    await run.waitForLine(line, timeouts.command);
    assert.match(run.stderr, named);
    run.signal("SIGINT");
    assert.equal((await run.exit(timeouts.command)).signal, "SIGINT");
  });

  for (const threads of [1, 3]) {
    it(`fails a local run with ${threads} thread(s) after the hang timeout`, async () => {
      await using directory = await createTemporaryDirectory();
      const conf = `{ "storm-lab.worker.threads": ${threads}, "storm-lab.executor.hang.secs": 1 }`;
      await using run = startLocal([await writeTopologyFile(directory, { bolt, conf })]);
      await run.assertExit(11, timeouts.command);
      assertThreeLines(run.stderr, "SL-EXECUTOR-HANGS");
      assert.match(run.stderr, named);
      assert.match(run.stderr, line);
      assert.doesNotMatch(run.stderr, /debugger/);
    });
  }

  it("is reported as its component's error on a cluster, and restarts its worker after the hang timeout", async () => {
    await using lab = await createClusterHome();
    await lab.up("--zookeeper", "1", "--supervisors", "1");
    // This loop uses no processor time, so only the watchdog shows the supervisor that the worker is alive.
    const waiting = "execute() { while (true) Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 1000); }";
    await lab.run(["submit", await writeTopologyFile(lab.directory, { bolt: waiting })]);
    await using log = lab.start(["logs", "-f", "-n", "1000"]);
    await log.waitForLine(named, timeouts.cluster);
    const fetchBoltError = async (): Promise<string | undefined> =>
      JSON.parse(await lab.run(["get-errors", "test", "-o", "json"]))["Comp-Errors"].b;
    assert.match(await eventually(fetchBoltError, timeouts.command, "the bolt's error"), line);
    assert.match(await lab.run(["status"]), named);
    await lab.run(["kill", "test", "-w", "0"]);
    const limited = '{ "storm-lab.executor.hang.secs": 2 }';
    await lab.run(["submit", await writeTopologyFile(lab.directory, { bolt, conf: limited }), "--name", "limited"]);
    const checkRestarted = async () =>
      /Worker died: component "b".*Launching worker/s.test(await lab.run(["logs", "limited", "-n", "1000"]));
    await log.waitForLine(/Halting process: Worker died: component "b"/, timeouts.command);
    await eventually(async () => (await checkRestarted()) || undefined, timeouts.command, "the worker's next start");
    assert.match(JSON.parse(await lab.run(["get-errors", "limited", "-o", "json"]))["Comp-Errors"].b, line);
    assert.match(
      await lab.onTerminal(["get-errors", "limited", "--no-color"], ""),
      /^b {2}\d+ \D+ worker \S+\n {2}\S/m,
    );
  });
});
