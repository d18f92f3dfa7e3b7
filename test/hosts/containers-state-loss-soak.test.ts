/**
 * Checks that no plan deletes a volume with a state without consent, whichever part of the cluster is stopped.
 * `test:all` has test/e2e/state-loss.test.ts instead.
 */
import assert from "node:assert/strict";
import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { it } from "node:test";
import { assertFails, eventually, repositoryRoot, timeouts, waitForOutput } from "../kit/index.ts";
import { startContainerLab } from "./container-lab.ts";
import { hostsSkipped } from "./hosts-skipped.ts";

const topology = join(repositoryRoot, "test/kit/saved-counts/topology.ts");
const home = "/export/server/storm-lab";
const small = "name: three\ntarget: containers\nzookeeper: { servers: 1 }\ndrpc: { count: 0 }\nui: { count: 0 }\n";

it("keeps the volumes when nimbus, ZooKeeper or the containers are unavailable", { skip: hostsSkipped }, async () => {
  await using lab = await startContainerLab();
  const run = (...args: string[]) => waitForOutput(lab.stormLab(...args), timeouts.largeCluster);
  const countVolumes = async () => (await lab.docker("volume", "ls", "--quiet")).length;
  await writeFile(lab.folder.join("cluster.yaml"), small);
  await run("up", "--yes");
  await run("ssh", "node3", `echo a b >${home}/text`);
  const conf = ["-c", "storm-lab.topology.host=node3", "-c", "topology.workers=1"];
  await run("submit", ...conf, topology, `${home}/text`, "bolt", `sqlite:${home}/clusters/three/a.db`, "1");
  const isOpen = async () => (await run("down", "--dry-run")).includes("a.db") || undefined;
  await eventually(isOpen, timeouts.cluster, "the state's file");

  await run("stop", "nimbus");
  const refuse = async (losses: string, ...args: string[]) =>
    (await assertFails({ start: (all) => lab.stormLab(...all) }, [...args, "--yes"], "SL-STATE-LOSS", { losses }))
      .message;
  const known = await refuse("file", "scale", "supervisor=1");
  for (const value of ["saved-counts", "a.db", "node3"]) assert.ok(known.includes(value), known);
  await run("stop", "zookeeper");
  assert.match(await refuse("unknown", "scale", "supervisor=1"), /node3 .*node3:\S+a\.db/);
  await run("down", "--keep-data");
  assert.equal(await countVolumes(), 3);
  await run("down", "--yes");
  assert.equal(await countVolumes(), 0);
});
