/** Starts this checkout's ZooKeeper and nimbus on a release's cluster folder, in the simulation. */
import type { Runtime } from "../../../src/runtime/index.ts";
import { NimbusClient } from "../../../src/storm/client/index.ts";
import { readStormConf } from "../../../src/storm/conf/index.ts";
import { startNimbus } from "../../../src/storm/nimbus/index.ts";
import { loadZooKeeperServer } from "../../../src/zookeeper/index.ts";
import { storedRoot } from "./contents.ts";
import { createStoredMachine, type StoredData } from "./unpack.ts";

const folder = `${storedRoot}/cluster/clusters/classroom`;
const { readZooConfig, startServer } = await loadZooKeeperServer();

/** `node` is a subfolder with its slash, or empty for the clients' file. */
export const readStoredConf = async (runtime: Runtime, node: string) =>
  (await readStormConf(runtime, { file: `${folder}/${node}conf/storm.yaml`, candidates: [], overrides: [] })).conf;

/** Starts ZooKeeper and nimbus with their own files. */
export async function startMasters(stored: StoredData) {
  const machine = await createStoredMachine(stored);
  const { world, host, runtime, finish } = machine;
  const zooKeeper = world.start({ host }).runtime;
  await finish(
    startServer(zooKeeper, await finish(readZooConfig(zooKeeper, `${folder}/zk-cluster/8001/conf/zoo.cfg`))),
  );
  const nimbusConf = await finish(readStoredConf(runtime, "node1/"));
  const nimbus = await finish(
    startNimbus({ runtime: world.start({ host }).runtime, conf: nimbusConf, hostName: host, user: "root" }),
  );
  await world.until(() => nimbus.leads, { what: "nimbus leads" });
  const conf = await finish(readStoredConf(runtime, ""));
  return { ...machine, conf, client: new NimbusClient({ runtime, conf }) };
}
