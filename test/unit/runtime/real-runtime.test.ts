import assert from "node:assert/strict";
import { describe, it } from "node:test";
import { createRealRuntime, type LogLine } from "../../../src/runtime/index.ts";

describe("real runtime", () => {
  const lines: LogLine[] = [];
  const runtime = createRealRuntime({
    name: "worker-6700",
    self: { command: [] },
    sink: (line) => lines.push(line),
    level: "warn",
  });

  it("throws SL-LINKS-ABSENT when it was created without links", async () => {
    await assert.rejects(
      runtime.links.pull("ipc://tasks.ipc", () => {}),
      { code: "SL-LINKS-ABSENT" },
    );
    assert.throws(() => runtime.links.push("tcp://127.0.0.1:1"), { code: "SL-LINKS-ABSENT" });
  });

  it("rejects spawning storm-lab when it has no command for itself", async () => {
    await assert.rejects(runtime.processes.spawn({ program: "storm-lab", args: [] }), { code: "SL-PROCESS-SPAWN" });
  });

  it("rejects a spawn whose output file cannot be opened", async () => {
    const output = { stdout: "/no/such/folder/out", stderr: "/no/such/folder/err" };
    const spawned = runtime.processes.spawn({ program: process.execPath, args: ["--version"], output });
    await assert.rejects(spawned, { code: "SL-PROCESS-SPAWN", message: /ENOENT/ });
  });

  it("rejects a spawn that the system refuses at once", async () => {
    const spawned = runtime.processes.spawn({ program: `${process.execPath}/below-a-file`, args: [] });
    await assert.rejects(spawned, { code: "SL-PROCESS-SPAWN" });
  });

  it("logs under its name, at its level and above", () => {
    runtime.log.info("not heard");
    runtime.log.warn("heard", { port: 1 });
    assert.deepEqual(
      lines.map(({ name, level, message, fields }) => ({ name, level, message, fields })),
      [{ name: "worker-6700", level: "warn", message: "heard", fields: { port: 1 } }],
    );
  });

  it("reports whether a process is alive", () => {
    assert.equal(runtime.processes.isAlive(process.pid), true);
    assert.equal(runtime.processes.isAlive(2 ** 22 + 1), false);
  });

  it("leaves the channel to the parent to the first runtime of its process", () => {
    assert.equal(createRealRuntime({ name: "second", self: { command: [] } }).processes.parentChannel(), null);
  });
});
