/** Checks that a run of the tests leaves nothing behind, however it ends. */
import assert from "node:assert/strict";
import { existsSync } from "node:fs";
import { it } from "node:test";
import { eventually, linuxOnly, readTextOrEmpty, startProcess, timeouts } from "../kit/index.ts";

const runner = `
  import { spawn } from "node:child_process";
  import { startReaper } from "${import.meta.resolve("../../scripts/test/reaper.ts")}";
  import { createTemporaryDirectory } from "${import.meta.resolve("../kit/temporary.ts")}";
  startReaper();
  const daemon = spawn("sleep", ["600"], { detached: true, stdio: "ignore" });
  console.log(daemon.pid + " " + (await createTemporaryDirectory()).path);
`;

it("the reaper stops the daemons of a killed run, removes its folders, and spares other runs", {
  skip: linuxOnly("/proc"),
}, async () => {
  await using other = startProcess("sleep", ["600"]);
  await using run = startProcess(process.execPath, ["--input-type=module", "--eval", runner], {
    env: { STORM_LAB_TEST_RUN: undefined },
  });
  const [, daemon = "", folder = ""] = await run.waitForLine(/^(\d+) (.+)$/, timeouts.process);
  const isRunning = (pid: string | number) => readTextOrEmpty(`/proc/${pid}/cmdline`) !== "";
  assert.deepEqual([isRunning(daemon), existsSync(folder)], [true, true]);
  run.signal("SIGKILL");
  await eventually(async () => (existsSync(folder) ? undefined : true), timeouts.process, "the folder to be removed");
  assert.deepEqual([isRunning(daemon), isRunning(other.pid)], [false, true]);
});
