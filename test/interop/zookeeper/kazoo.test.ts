/** Checks that kazoo's operations and recipes give the same results on storm-lab's server as on Apache's. */
import assert from "node:assert/strict";
import { join } from "node:path";
import { test } from "node:test";
import { startApacheZooKeeper } from "../../../scripts/interop/apache-zookeeper.ts";
import { olderApacheZooKeeperVersion } from "../../../scripts/interop/apache-zookeeper-jars.ts";
import { installKazoo } from "../../../scripts/interop/kazoo.ts";
import { tickTimeMs } from "../../contract/zookeeper/contract.ts";
import { startOurs } from "../../contract/zookeeper/our-servers.ts";
import { repositoryRoot, startProcess, timeouts } from "../../kit/index.ts";
import { interopSkipped } from "../interop.ts";

async function runKazoo(python: string, servers: string): Promise<string> {
  const script = join(repositoryRoot, "test", "interop", "zookeeper", "kazoo-work.py");
  await using child = startProcess(python, [script, servers]);
  await child.assertExit(0, timeouts.cluster);
  return child.stdout;
}

test("kazoo works on one of our servers as on Apache's", { skip: interopSkipped }, async () => {
  const python = await installKazoo();
  const apache = await startApacheZooKeeper({ tickTimeMs, version: olderApacheZooKeeperVersion });
  const ours = await startOurs(1);
  try {
    const theirs = await runKazoo(python, apache.connectString);
    assert.ok(theirs.endsWith("deleted None\n"), theirs);
    assert.equal(await runKazoo(python, ours.connectString), theirs);
  } finally {
    await Promise.all([apache.stop(), ours.stop()]);
  }
});

test("kazoo works on three of our servers", { skip: interopSkipped }, async () => {
  const python = await installKazoo();
  const ours = await startOurs(3);
  try {
    assert.ok((await runKazoo(python, ours.connectString)).endsWith("deleted None\n"));
  } finally {
    await ours.stop();
  }
});
