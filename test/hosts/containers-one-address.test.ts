/** Tests containers as on macOS, where all ports are published at 127.0.0.1. */
import assert from "node:assert/strict";
import { appendFile } from "node:fs/promises";
import { describe, it } from "node:test";
import { eventually, timeouts, waitForOutput } from "../kit/index.ts";
import { startContainerLab } from "./container-lab.ts";
import { program } from "./control-machine.ts";
import { hostsSkipped } from "./hosts-skipped.ts";

describe("containers without 127.0.0.2", { skip: hostsSkipped }, () => {
  it("are published on loopback only, and clients reach either nimbus", async () => {
    await using lab = await startContainerLab();
    const counts = "nimbus: { count: 2 }\ndrpc: { count: 2 }\nsupervisors: { count: 1 }\nzookeeper: { servers: 1 }\n";
    await appendFile(lab.folder.join("cluster.yaml"), counts);
    const run = (...args: string[]) =>
      waitForOutput(lab.start(["STORM_LAB_PLATFORM=darwin", program, ...args]), timeouts.job);
    assert.match(await run("up", "--yes"), /127\.0\.0\.1:6627 +127\.0\.0\.1:6710/);
    const published = (await lab.docker("ps", "--format", "{{.Ports}}")).flatMap((line) => line.split(", "));
    assert.deepEqual(new Set(published.map((port) => port.split(":")[0])), new Set(["127.0.0.1"]));
    await run("status", "--exit-code");
    await run("stop", "nimbus1");
    await eventually(() => run("list").catch(() => undefined), timeouts.largeCluster, "the second nimbus to lead");
    // nimbus1 now refers clients to the leader, nimbus2, which is published on a different port.
    await run("start", "nimbus1");
    await run("list");
  });
});
