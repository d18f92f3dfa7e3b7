/** Connects Apache ZooKeeper's own shell with a JAAS section `Client` to a server without SASL: Apache's, and ours. */
import assert from "node:assert/strict";
import { writeFile } from "node:fs/promises";
import { test } from "node:test";
import { startApacheZooKeeper } from "../../../scripts/interop/apache-zookeeper.ts";
import { runZooKeeperMain } from "../../../scripts/interop/zoo-keeper-main.ts";
import { tickTimeMs } from "../../contract/zookeeper/contract.ts";
import { startOurs } from "../../contract/zookeeper/our-servers.ts";
import { createTemporaryDirectory } from "../../kit/index.ts";
import { interopSkipped } from "../interop.ts";

const jaas = 'Client { org.apache.zookeeper.server.auth.DigestLoginModule required username="student" password="x"; };';

test("a client that asks for SASL gets the same events as from Apache ZooKeeper", {
  skip: interopSkipped,
}, async () => {
  await using directory = await createTemporaryDirectory();
  await writeFile(directory.join("jaas.conf"), jaas);
  const ensembles = await Promise.all([startApacheZooKeeper({ tickTimeMs }), startOurs(1)]);
  // In its FIPS mode, the client would give up before it asks the server.
  process.env.JAVA_TOOL_OPTIONS += ` -Dzookeeper.fips-mode=false -Djava.security.auth.login.config=${directory.join("jaas.conf")}`;
  try {
    for (const { servers } of ensembles) {
      const { stdout } = await runZooKeeperMain(`127.0.0.1:${servers[0]?.clientPort}`, ["ls /"]);
      assert.match(stdout, /state:AuthFailed/);
      assert.doesNotMatch(stdout, /state:Disconnected|\[zookeeper\]/);
    }
  } finally {
    await Promise.all(ensembles.map((ensemble) => ensemble.stop()));
  }
});
