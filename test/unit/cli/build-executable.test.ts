/** Checks when `up` builds the executable of a clone. test/binary runs the real build. */
import assert from "node:assert/strict";
import { describe, it } from "node:test";
import type { CommandContext } from "../../../src/cli/command.ts";
import { buildExecutable } from "../../../src/cli/commands/cluster/build-executable.ts";
import type { Runtime } from "../../../src/runtime/index.ts";
import { createRecordedTerminal } from "./recorded-terminal.ts";

const sourcesMs = 2000;

/** Returns the number of builds. `builtMs` is the executable's modification time, or null if it does not exist. */
async function countBuilds(builtMs: number | null, exitCode = 0): Promise<number> {
  let builds = 0;
  const stat = async (path: string) => {
    const modifiedMs = path.endsWith(".inputs") ? sourcesMs : builtMs;
    return modifiedMs === null ? null : { modifiedMs };
  };
  const open = async () => ({ read: async () => 0, close: async () => {} });
  const spawn = async () => {
    builds++;
    const onOutput = (onLine: (stream: string, line: string) => void) => onLine("stderr", "ENOSPC: no space left");
    return { onOutput, exited: Promise.resolve({ code: exitCode }) };
  };
  const context = { globals: { language: "en" }, stderr: createRecordedTerminal() };
  await buildExecutable(
    context as unknown as CommandContext,
    { fs: { stat, open }, processes: { spawn } } as unknown as Runtime,
    "linux-x64",
  );
  return builds;
}

describe("the executable of a clone", () => {
  it("is built only if it is missing, or older than the sources", async () => {
    assert.equal(await countBuilds(null), 1);
    assert.equal(await countBuilds(sourcesMs - 1), 1);
    assert.equal(await countBuilds(sourcesMs), 0);
  });

  it("fails with the build's last output lines", async () => {
    await assert.rejects(countBuilds(null, 1), { code: "SL-HOST-EXECUTABLE", message: /ENOSPC: no space left$/ });
  });
});
