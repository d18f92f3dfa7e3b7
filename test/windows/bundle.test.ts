/** Checks that a teacher's bundle for Windows runs there without Node. */
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { join } from "node:path";
import { describe, it } from "node:test";
import { startStormLab, timeouts, waitForOutput } from "../kit/index.ts";
import { startWindows, windowsSkipped } from "./windows.ts";

describe("a bundle for Windows", { skip: windowsSkipped }, () => {
  it("is a zip that runs a cluster from a folder with a Chinese name, can be imported, and put on the PATH", async () => {
    await using windows = await startWindows();
    const exporting = startStormLab(["bundle", "export", "lab.zip", "--for", "win32-x64"], { cwd: windows.home });
    await waitForOutput(exporting, timeouts.job);
    execFileSync("python3", ["-m", "zipfile", "-e", "lab.zip", "lab"], { cwd: windows.home });
    const run = (folder: string, ...args: string[]) =>
      windows.run(["cmd", "/c", `${folder}\\storm-lab`, ...args], { env: { WINEPATH: undefined } });
    assert.match(await run("lab", "quickstart", "--yes"), /counts: 1,131,840 in all, 57,406 different/);
    await run("lab", "bundle", "import", "lab.zip", "--dir", "again");
    await windows.run(["cmd", "/c", "again\\storm-lab", "path", "add"]);
    assert.match(await windows.run(["cmd", "/c", "storm-lab", "version"]), /win32 x64/);
    assert.deepEqual(await windows.listLeftovers(), []);
    execFileSync("sha256sum", ["--quiet", "-c", "SHA256SUMS"], { cwd: join(windows.home, "again") });
  });
});
