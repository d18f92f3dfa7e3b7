/** Checks what keeps a local cluster with an idle limit running, and what is left when it has stopped. */

import assert from "node:assert/strict";
import { existsSync } from "node:fs";
import { appendFile } from "node:fs/promises";
import { it } from "node:test";
import { commandTexts } from "../../src/cli/index.ts";
import { connectThrift } from "../../src/network/rpc/index.ts";
import { Nimbus } from "../../src/platform/wire/thrift/index.ts";
import { createRealRuntime } from "../../src/runtime/index.ts";
import {
  createTemporaryDirectory,
  eventually,
  inOrder,
  linuxOnly,
  readTextOrEmpty,
  repositoryRoot,
  runJson,
  textPattern,
  timeouts,
} from "../kit/index.ts";
import { ClusterHome } from "./cluster-processes.ts";
import { problemPattern } from "./output-patterns.ts";

const limitSecs = 4;

class ClassHome extends ClusterHome {
  protected override get env() {
    return { ...super.env, STORM_LAB_IDLE_STOP: `${limitSecs}s` };
  }
}

it("a cluster stops when only its topology is running, and up brings the topology back", {
  timeout: timeouts.job,
  skip: linuxOnly("the idle limit of a shared server"),
}, async () => {
  await using lab = new ClassHome(await createTemporaryDirectory());
  const folder = lab.getFolder();
  const runtime = createRealRuntime({ name: "test", self: { command: [] } });
  await lab.up("--zookeeper", "1", "--supervisors", "1");
  await using follower = lab.start(["logs", "--follow"]);
  await lab.run(["submit", `${repositoryRoot}/test/kit/shout-topology.ts`, "--name", "shout"]);
  assert.match(await lab.run(["up"]), /\b4s\b.*STORM_LAB_IDLE_STOP/);
  const rows = await lab.listProcesses();
  const getPorts = (role: string) => rows.find((row) => row.role === role)?.ports ?? [];
  const ui = `http://127.0.0.1:${getPorts("ui")[0]}`;

  /** Repeats `use` until a use has been recorded well after the time at which an idle cluster would have stopped. */
  const assertKeepsRunning = async (what: string, use: () => Promise<unknown> = async () => {}) => {
    const endMs = runtime.clock.nowMs() + 2 * limitSecs * 1000;
    const check = async () => {
      assert.ok(!existsSync(`${folder}/run/idle-stopped`), `the cluster stopped despite ${what}`);
      await use();
      return Number(readTextOrEmpty(`${folder}/run/last-use`)) > endMs || undefined;
    };
    await eventually(check, timeouts.cluster, `${what} to be recorded`);
  };
  const request = async (url: string) => (await fetch(url, { headers: { connection: "close" } })).text();
  await assertKeepsRunning("a running command");
  await follower[Symbol.asyncDispose]();
  await assertKeepsRunning("DRPC calls", () => request(`http://127.0.0.1:${getPorts("drpc")[2]}/drpc/shout/a`));
  await assertKeepsRunning("requests to the UI", () => request(`${ui}/api/v1/openapi.json`));
  const seed = { runtime, host: "127.0.0.1", port: getPorts("nimbus")[0] ?? 0, service: Nimbus };
  await assertKeepsRunning("storm list", async () => {
    await using nimbus = await connectThrift(seed);
    await nimbus.calls.getTopologySummaries();
  });
  const page = await fetch(`${ui}/api/v1/events`);
  await assertKeepsRunning("an open connection");
  await page.body?.cancel();

  const isStopped = async () =>
    textPattern(commandTexts.isStopped).test(await lab.log("node1/logs/idle-stop.log").catch(() => ""));
  await eventually(async () => (await isStopped()) || undefined, timeouts.cluster, "the idle stop");
  assert.deepEqual(
    (await lab.listProcesses()).filter(({ pid }) => pid !== null),
    [],
  );
  const reason = inOrder(problemPattern("SL-DOCTOR-CLUSTER-IDLE", { time: /\d{4}-.*?/, limit: "4s" }), "storm-lab up");
  assert.match(await lab.run(["status"]), reason);
  assert.match(await lab.run(["list"], 4), reason);

  await appendFile(`${folder}/cluster.yaml`, "idleStop: off\n");
  assert.doesNotMatch(await lab.run(["up"]), /STORM_LAB_IDLE_STOP|idleStop/);
  assert.equal(await lab.run(["drpc", "call", "shout", "a"]), "A!\n");
  assert.partialDeepStrictEqual(await runJson(lab, ["down", "--if-idle"]), { type: "not-idle" });
  await lab.run(["stop"]);
  assert.match(await lab.run(["status"]), problemPattern("SL-DOCTOR-CLUSTER-STOPPED"));
});
