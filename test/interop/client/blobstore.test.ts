/**
 * Runs Storm's own `storm blobstore` and ours against our nimbus. `apache-nimbus.test.ts` does the same with Apache's.
 */
import { test } from "node:test";
import { prepareApacheStorm } from "../../../scripts/interop/apache-storm.ts";
import { NimbusProcess } from "../../e2e/nimbus-process.ts";
import { ZooKeeperProcess } from "../../e2e/zookeeper-process.ts";
import { createTemporaryDirectory } from "../../kit/index.ts";
import { interopSkipped } from "../interop.ts";
import { checkBlobstoreCommand } from "./blobstore-case.ts";

test("both blobstore commands share the blobs of our nimbus", { skip: interopSkipped }, async () => {
  await using folder = await createTemporaryDirectory();
  const zookeeper = await ZooKeeperProcess.prepare(folder, ["clientPortAddress=127.0.0.1", "admin.enableServer=false"]);
  await using _zk = await zookeeper.waitUntilServing();
  const nimbus = await NimbusProcess.prepare(folder, zookeeper.clientPort);
  await using _nimbus = await nimbus.waitUntilLeader();
  const { blobstore } = await prepareApacheStorm({
    folder: folder.join("stock"),
    zooKeeperHosts: ["127.0.0.1"],
    zooKeeperPort: zookeeper.clientPort,
    sessionTimeoutMs: 4000,
    hostName: "127.0.0.1",
    thriftPort: nimbus.port,
  });
  await checkBlobstoreCommand(folder, ["--config", nimbus.config], await blobstore());
});
