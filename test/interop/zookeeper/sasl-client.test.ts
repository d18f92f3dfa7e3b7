/** Connects Apache ZooKeeper's own shell with a JAAS section `Client` to a server without SASL: Apache's, and ours. */
import assert from "node:assert/strict";
import { writeFile } from "node:fs/promises";
import { test } from "node:test";
import { startApacheZooKeeper } from "../../../scripts/interop/apache-zookeeper.ts";
import { runZooKeeperMain } from "../../../scripts/interop/zoo-keeper-main.ts";
import { tickTimeMs } from "../../contract/zookeeper/contract.ts";
import { startOurs } from "../../contract/zookeeper/ours.ts";
import { temporaryDirectory } from "../../kit/index.ts";
import { interopSkipped } from "../interop.ts";

const jaas = 'Client { org.apache.zookeeper.server.auth.DigestLoginModule required username="student" password="x"; };';

test("a client that asks for SASL gets the same events as from Apache ZooKeeper", {
  skip: interopSkipped,
}, async () => {
  await using directory = await temporaryDirectory();
  await writeFile(directory.join("jaas.conf"), jaas);
  const ensembles = await Promise.all([startApacheZooKeeper({ tickTimeMs }), startOurs(1)]);
  process.env.JAVA_TOOL_OPTIONS += ` -Djava.security.auth.login.config=${directory.join("jaas.conf")}`;
  try {
    for (const { servers } of ensembles) {
      const { stdout, stderr } = await runZooKeeperMain(`127.0.0.1:${servers[0]?.clientPort}`, ["ls /"]);
      // The shell of ZooKeeper 3.10.0 prints the state AuthFailed as null.
      assert.match(stdout + stderr, /AuthFailed|state:null|Not connected/);
      assert.doesNotMatch(stdout, /state:Disconnected|\[zookeeper\]/);
    }
  } finally {
    await Promise.all(ensembles.map((ensemble) => ensemble.stop()));
  }
});
