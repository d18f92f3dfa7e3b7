/** Checks a worker's V8 flags in a process of its own, since flags belong to the whole process. */
import assert from "node:assert/strict";
import { join } from "node:path";
import { it } from "node:test";
import { startProcess, timeouts, waitForOutput } from "../../kit/index.ts";

const megabyte = 1024 * 1024;
/**
 * V8 pretenures only in optimized code. Concurrent compilation is off, because it could finish too late on a busy
 * machine.
 */
const flags = ["--expose-gc", "--max-semi-space-size=8", "--no-concurrent-recompilation"];
const args = [...flags, join(import.meta.dirname, "pretenuring-program.ts")];
const measureGrowth = async (mode: string) =>
  Number(await waitForOutput(startProcess(process.execPath, [...args, mode]), timeouts.command));

it("a worker keeps short-lived objects in the young generation, even after earlier ones have lived long", async () => {
  assert.ok((await measureGrowth("default")) > 4 * megabyte, "V8 no longer pretenures here: is the flag still needed?");
  assert.ok((await measureGrowth("tuned")) < megabyte);
});
