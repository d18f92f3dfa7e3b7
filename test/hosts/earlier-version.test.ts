/** Upgrades a cluster that an earlier commit has installed, whose executable did not unpack itself yet. */
import assert from "node:assert/strict";
import { globSync, readFileSync, statSync } from "node:fs";
import { join } from "node:path";
import { it } from "node:test";
import { buildExecutable, exportCommit } from "../../bench/regression/baseline.ts";
import { eventually, timeouts, waitForOutput } from "../kit/index.ts";
import { hostsHome, program, startNamedHosts } from "./control-machine.ts";
import { startAtHome } from "./home-override.ts";
import { hostsSkipped } from "./hosts-skipped.ts";
import { CountedFile, statefulTopology } from "./second-day/counted-file.ts";

it("an older version's cluster upgrades with its topology, state and znodes", { skip: hostsSkipped }, async () => {
  const earlier = buildExecutable(exportCommit("eb3eacc05"));
  await using lab = await startNamedHosts({}, "pace: classroom\n");
  const run = (...argv: string[]) => waitForOutput(startAtHome(lab.localHome, argv), timeouts.job);
  const paths = [join(lab.shared, "words.txt"), join(lab.shared, "totals")] as const;
  const file = new CountedFile(...paths);
  const waitForTotals = async () => {
    await eventually(() => file.compare().missing === 0 || undefined, timeouts.largeCluster, "the totals");
    assert.equal(file.compare().surplus, 0);
  };
  await run(earlier, "up", "--yes");
  await run(earlier, "zk", "create", "/mine", "kept");
  file.append(50);
  const conf = ["-c", "storm-lab.topology.host=node3", "-c", "topology.workers=1"];
  await run(earlier, "submit", "--name", "words", ...conf, statefulTopology, ...paths);
  await waitForTotals();
  // Compare the state files too: a topology that started over would reach the same totals, but in new files.
  const listStates = () =>
    lab.hosts
      .flatMap(({ disk }) => globSync(join(disk, hostsHome, "**/*.{db,sqlite}")))
      .sort()
      .map((path) => [path, statSync(path).birthtimeMs]);
  const states = listStates();
  assert.notDeepEqual(states, []);

  assert.match(await run(program, "up", "--yes"), /^upgrade the cluster three, node by node\n/);
  for (const { name, disk } of lab.hosts) {
    assert.ok(readFileSync(join(disk, hostsHome, "bin", "storm-lab")).equals(readFileSync(program)), name);
    const running = await run(program, "ssh", name, "readlink /proc/[0-9]*/exe || :");
    assert.match(running, /storm-lab\.d/);
    assert.doesNotMatch(running, /deleted/);
  }
  assert.match(await run(program, "zk", "get", "/mine"), /^kept$/m);
  file.forgetTotals();
  file.append(50);
  await waitForTotals();
  assert.deepEqual(listStates(), states);
  await run(program, "down", "--yes");
});
