/** A laptop with Windows, whose only way to the containers is the engine's API and the ports published at 127.0.0.1. */
import assert from "node:assert/strict";
import { cpSync, existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { after, before, describe, it } from "node:test";
import { startContainerEngine } from "../hosts/container-engine.ts";
import { provideMirror, shareDownloads } from "../kit/conda.ts";
import { eventually, repositoryRoot, startProcess, timeouts } from "../kit/index.ts";
import { startWindows, stormLabCommand, type Windows, windowsNode, windowsSkipped } from "./windows.ts";

const relay = join(import.meta.dirname, "desktop-relay.ts");
const env = { DOCKER_HOST: "tcp://127.0.0.1:2375", STORM_LAB_EXECUTABLE: "D:\\for-linux" };

describe("containers from a laptop with Windows", { skip: windowsSkipped }, () => {
  const stack = new AsyncDisposableStack();
  let windows: Windows;
  const run = (...args: string[]) => windows.run([...stormLabCommand, ...args], { env });

  before(async () => {
    const engine = stack.use(await startContainerEngine());
    windows = stack.use(await startWindows({ hasOwnNetwork: true }));
    const tunnel = join(windows.drive, "tunnel");
    const socket = engine.environment.DOCKER_HOST.replace("unix://", "");
    for (const [role, enter] of Object.entries({ engine: engine.commandPrefix, laptop: windows.enterNetwork })) {
      const started = stack.use(startProcess("env", [...enter, process.execPath, relay, role, tunnel, socket]));
      await started.waitForLine(/^ready$/, timeouts.command);
    }
    // hosts.test.ts builds this file under Wine.
    cpSync(join(repositoryRoot, "dist", "storm-lab"), join(windows.drive, "for-linux"));
  });
  after(() => stack.disposeAsync());

  it("shows the download of the image in the plan", async () => {
    await run("init", "--yes", "--target", "containers");
    assert.match(await run("up", "--dry-run"), /download .*\d+ MB.*make its container/s);
  });

  it("makes the image, and starts the cluster", async () => {
    await provideMirror(["image"]);
    shareDownloads(join(windows.home, ".storm-lab"));
    assert.match(await run("up", "--yes"), /127\.0\.0\.1:2183/);
    assert.match(await run("status", "--exit-code"), /supervisors: 2 of 2/);
  });

  for (const lab of ["1", "6"])
    it(`proves lab ${lab}`, async () => {
      await run("lab", "verify", lab, "--cluster", "classroom");
    });

  it("finds Docker's named pipe, and calls the nodes through it", async () => {
    await using pipe = windows.start([
      windowsNode,
      "D:\\storm-lab\\test\\windows\\desktop-relay.ts",
      "pipe",
      "D:\\ready",
    ]);
    await eventually(() => existsSync(join(windows.drive, "ready")) || undefined, timeouts.command, "the named pipe");
    assert.match(
      await windows.run([...stormLabCommand, "ps"], { env: { DOCKER_HOST: undefined } }),
      /nimbus1 +node1 +running/,
    );
    await windows.run(["taskkill", "/f", "/pid", readFileSync(join(windows.drive, "ready"), "utf8")]);
    await pipe.assertExit(1, timeouts.command);
  });

  it("removes the cluster, and leaves no process", async () => {
    await run("down", "--yes", "--accept-state-loss");
    assert.deepEqual(await windows.listLeftovers(), []);
  });
});
