/** Checks that `results` finds the only topology, and `fault kill` finds the workers of a component. */
import assert from "node:assert/strict";
import { it } from "node:test";
import { timeouts } from "../kit/index.ts";
import { createClusterHome } from "./cluster-processes.ts";
import { shortInput, solution } from "./local-runs.ts";

it("a command without a target finds the only topology, and the workers of its components", {
  timeout: timeouts.job,
}, async () => {
  await using lab = await createClusterHome();
  await lab.up("--zookeeper", "1", "--supervisors", "1");
  assert.match(await lab.run(["results"], 2), /SL-TOPOLOGY-WHICH \D+\n/);
  await lab.run(["submit", "--name", "first", "-c", "topology.workers=2", solution, ...shortInput]);
  await lab.runUntilMatch(["results", "-o", "json"], /"name":"first"/);
  await lab.runUntilMatch(["ps", "-o", "json"], /("role":"worker"[^}]*"state":"running".*){2}/);

  assert.match(await lab.run(["fault", "kill", "cuont"], 2), /SL-CLUSTER-TARGET.*\n.*\bcount\b/);
  assert.match(await lab.run(["fault", "kill", "first/count"]), /worker node2:\d+/);

  await lab.run(["submit", "--name", "second", "-c", "topology.workers=1", solution, ...shortInput]);
  assert.match(await lab.run(["results"], 2), /SL-TOPOLOGY-WHICH \D*2 .*first\W+second/);
  assert.match(await lab.run(["fault", "kill", "count"], 2), /first\/count\W+second\/count/);
});
