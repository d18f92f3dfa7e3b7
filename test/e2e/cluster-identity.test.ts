/**
 * Checks that commands never reach another user's cluster, nor a cluster that another computer runs from the same
 * folder.
 */

import assert from "node:assert/strict";
import { readFile, writeFile } from "node:fs/promises";
import { it } from "node:test";
import { findErrorJson } from "../../src/platform/base/index.ts";
import { timeouts } from "../kit/index.ts";
import { createClusterHome } from "./cluster-processes.ts";
import { readStatus } from "./cluster-reports.ts";
import { solution } from "./local-runs.ts";
import { problemPattern } from "./output-patterns.ts";

const small = ["--zookeeper", "1", "--supervisors", "1"];

it("a command refuses a cluster that has taken over the ports of a stopped cluster", {
  timeout: timeouts.job,
}, async () => {
  await using ann = await createClusterHome();
  await using bob = await createClusterHome();
  await bob.up(...small);
  const [{ ports }] = JSON.parse(await bob.run(["clusters", "-o", "json"])) as [{ ports: number }];
  await bob.run(["stop"]);
  await ann.run(["up", "--ports", String(ports), ...small]);
  await ann.run(["submit", solution, "--name", "homework"]);

  const refused = [
    ["submit", solution, "--name", "homework", "--replace"],
    ["kill", "homework"],
    ["kill", "homework", "-c", "drpc.port=1"],
    ["zk", "ls", "/"],
    ["open", "--print"],
  ];
  for (const args of refused) {
    const error = findErrorJson((await bob.run([...args, "-o", "json"], 4)).split("\n"));
    assert.equal(error?.code, "SL-CLUSTER-OTHER", args.join(" "));
    assert.deepEqual(error.hints[0]?.commands, ["storm-lab up --cluster classroom --ports free"]);
  }
  assert.doesNotMatch(await bob.run(["down", "--dry-run"]), /homework/);
  const status = await bob.run(["status"]);
  assert.match(status, problemPattern("SL-DOCTOR-OTHER-CLUSTER"));
  assert.doesNotMatch(status, /homework|^✓|leader/m);

  await bob.runCommandsIn(status);
  assert.doesNotMatch(await bob.run(["list"]), /homework/);
  assert.match(await ann.run(["list"]), /^homework +ACTIVE/m);
});

it("a command reports which computer started a cluster, and changes nothing", { timeout: timeouts.job }, async () => {
  await using lab = await createClusterHome();
  await lab.up(...small);
  const file = `${lab.getFolder()}/run/computer`;
  const own = await readFile(file, "utf8");
  await writeFile(file, "pc2\n");
  // The processes are still running, so this counts as the same computer under a new name.
  assert.ok((await readStatus(lab.command)).isHealthy);

  // Imitate a cluster that runs on another computer: its pid files name processes that do not exist here.
  await lab.killAll();
  for (const args of [["up"], ["start"], ["stop"], ["status"], ["down", "--yes"]])
    assert.match(await lab.run(args, 5), /SL-CLUSTER-ELSEWHERE .* pc2\b/);
  assert.match(await lab.run(["clusters"]), /^classroom +\D*pc2 /m);

  await writeFile(file, own);
  await lab.run(["stop"]);
  await assert.rejects(readFile(file), { code: "ENOENT" });
});
