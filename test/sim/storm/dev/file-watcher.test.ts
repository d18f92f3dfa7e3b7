/** Tests which file changes make `dev` start a new run, in virtual time. */
import assert from "node:assert/strict";
import { describe, it } from "node:test";
import { pause } from "../../../../src/runtime/index.ts";
import { SimulatedWorld } from "../../../../src/runtime/simulated/index.ts";
import { FileWatcher } from "../../../../src/storm/dev/file-watcher.ts";

async function setUp(listed = ["/a.ts"]) {
  const world = new SimulatedWorld({ seed: 1 });
  const { runtime } = world.start({ host: "laptop" });
  const { fs, timers } = runtime;
  const write = (path: string, text = "new") => fs.writeFile(path, Buffer.from(text));
  for (const path of ["/a.ts", "/b.ts"]) await world.finish(write(path, "old"), { what: path });
  await world.finish(pause(timers, 1000), { what: "the start of dev" });
  const watcher = new FileWatcher(runtime, async () => listed);
  /** Takes each step after its delay, and returns what has changed within 5 s. */
  const watch = (...steps: (readonly [delayMs: number, step: () => unknown])[]) => {
    const over = new AbortController();
    for (const [delayMs, step] of [...steps, [5000, () => over.abort()] as const])
      timers.after(delayMs, () => void step());
    return world.finish(watcher.waitForChange(over.signal), { what: "a change" });
  };
  return { fs, write, watcher, watch };
}

describe("FileWatcher", () => {
  it("reports a saved file once, and no file that it does not watch", async () => {
    const { write, watch } = await setUp();
    assert.deepEqual(await watch([100, () => write("/b.ts")], [1000, () => write("/a.ts")]), ["/a.ts"]);
    assert.deepEqual(await watch(), []);
  });

  it("reports a file that is replaced, removed, or written for the first time", async () => {
    const { fs, write, watcher, watch } = await setUp();
    watcher.add("/missing.ts");
    assert.deepEqual(await watch([100, () => fs.rename("/b.ts", "/a.ts")]), ["/a.ts"]);
    assert.deepEqual(await watch([100, () => fs.remove("/a.ts")]), ["/a.ts"]);
    assert.deepEqual(await watch([100, () => write("/missing.ts")]), ["/missing.ts"]);
  });

  it("reports a save that came after the run began, but before the run registered the file", async () => {
    const { write, watcher, watch } = await setUp();
    assert.deepEqual(await watch([100, () => write("/b.ts")], [500, () => watcher.add("/b.ts")]), ["/b.ts"]);
  });

  it("does not report an unchanged file that a run registers", async () => {
    const { watcher, watch } = await setUp();
    assert.deepEqual(await watch([500, () => watcher.add("/b.ts")]), []);
  });

  it("reports a file that is added to the watched list", async () => {
    const listed = ["/a.ts"];
    const { write, watch } = await setUp(listed);
    assert.deepEqual(await watch([100, () => write("/c.ts").then(() => listed.push("/c.ts"))]), ["/c.ts"]);
  });
});
