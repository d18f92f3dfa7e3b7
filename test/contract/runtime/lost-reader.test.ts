/** Tests a process whose output pipe is closed by the reader. This cannot happen to a simulated process. */
import assert from "node:assert/strict";
import { spawn } from "node:child_process";
import { once } from "node:events";
import { it } from "node:test";
import { join } from "../../../src/platform/base/paths.ts";
import { repositoryRoot, timeouts, withDeadline } from "../../kit/index.ts";

it("a process keeps running when the reader of its stderr closes the pipe", async () => {
  const child = join(repositoryRoot, "test", "contract", "runtime", "child.ts");
  const chatter = spawn(process.execPath, ["--conditions=storm-lab-source", child, "chatter"], {
    stdio: ["ignore", "ignore", "pipe"],
  });
  try {
    await withDeadline(once(chatter.stderr, "data"), timeouts.response, "the first word");
    chatter.stderr.destroy();
    assert.deepEqual(await withDeadline(once(chatter, "exit"), timeouts.response, "the end of the chatter"), [0, null]);
  } finally {
    chatter.kill("SIGKILL");
  }
});
