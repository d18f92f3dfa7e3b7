/** Tests what only storm-lab.exe does: it unpacks itself, and stands in for Node. */
import assert from "node:assert/strict";
import { copyFileSync, globSync, rmSync, statSync, truncateSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { after, before, describe, it } from "node:test";
import { repositoryRoot, timeouts } from "../kit/index.ts";
import { startWindows, type Windows, windowsSkipped } from "./windows.ts";

const built = join(repositoryRoot, "dist", "storm-lab.exe");

describe("storm-lab.exe", { skip: windowsSkipped }, () => {
  let windows: Windows;
  before(async () => {
    windows = await startWindows({ executable: "./storm-lab.exe" });
    copyFileSync(built, join(windows.home, "storm-lab.exe"));
  });
  after(() => windows?.[Symbol.asyncDispose]());
  const run = (...args: string[]) => windows.stormLab(...args);

  it("says that an incomplete copy is damaged", async () => {
    copyFileSync(built, join(windows.home, "cut.exe"));
    truncateSync(join(windows.home, "cut.exe"), statSync(built).size - 1000);
    await using cut = windows.start(["./cut.exe", "version"]);
    await cut.assertExit(3, timeouts.command);
    assert.match(cut.stdout, /^✗ SL-EXECUTABLE-DAMAGED /);
  });

  it("works with two first starts at once, and after a cleaner", async () => {
    for (const output of await Promise.all([run("version"), run("version")])) assert.match(output, /win32 x64/);
    const chunks = globSync(`${windows.home}/AppData/Local/storm-lab/program/*/dist/chunk-[A-M]*`);
    assert.notEqual(chunks.length, 0);
    for (const chunk of chunks) rmSync(chunk);
    assert.match(await run("lab", "list"), /DRPC/);
  });

  it("runs a topology in two workers, and a program that forks", async () => {
    await run("new", "typescript", "words");
    assert.match(await run("local", "words\\topology.ts", "--workers", "2", "--output", "json"), /"acked":[1-9]/);
    writeFileSync(join(windows.home, "parent.ts"), 'import { fork } from "node:child_process"; fork("child.ts");');
    writeFileSync(join(windows.home, "child.ts"), 'import { Push } from "storm-lab/zeromq"; console.log(Push.name);');
    assert.equal(await run("run", "parent.ts"), "Push\n");
  });
});
