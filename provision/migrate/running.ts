/** Reads the topologies of a cluster before its migration, from ZooKeeper and nimbus of either engine. */

import { buffer } from "node:stream/consumers";
import { gunzipSync } from "node:zlib";
import { readJson } from "../../src/platform/base/index.ts";
import { gzipThrift, listDependencyKeys, type StormBase, StormTopology } from "../../src/platform/wire/thrift/index.ts";
import { downloadBlob, listBlobKeys, listMissingBlobs, type NimbusClient } from "../../src/storm/client/index.ts";
import { listMappedBlobs } from "../../src/storm/conf/index.ts";
import { isSavepointBlob } from "../../src/storm/savepoint/index.ts";
import { isProgramKey } from "../../src/storm/submit/apache.ts";
import { type Conf, listSqliteFiles } from "../../src/storm/topology/index.ts";
import { confFromJson } from "../../src/storm/user-code/index.ts";
import { applyCurrentParallelism, restoreSubmittedConf } from "./as-submitted.ts";
import { missingBlobError, topologyUnreadableError } from "./migrate-errors.ts";
import type { ClusterConnection, Migration } from "./migration.ts";
import type { MigrationStore } from "./migration-store.ts";
import type { RunningTopology } from "./running-topology.ts";

/** The maximum size of an unpacked conf. */
const confBytesMax = 16 * 1024 * 1024;

/** Topologies that are being killed are left out. */
export async function fetchRunningTopologies({
  state,
  client,
  transactional,
}: ClusterConnection): Promise<RunningTopology[]> {
  const cluster = readJson(await client.calls.getNimbusConf()) as Conf;
  const found: RunningTopology[] = [];
  for (const id of await state.listTopologyIds()) {
    const base = await state.getStormBase(id);
    if (base === null && (await state.listTopologyIds()).includes(id)) throw topologyUnreadableError(id);
    if (base === null || base.status === "KILLED") continue;
    // Reads the blob that the workers read, since nimbus' responses leave out the secrets.
    const topology = gzipThrift(StormTopology).decode(await readBlobContent(client, `${id}-stormcode.ser`));
    const kept = gunzipSync(await readBlobContent(client, `${id}-stormconf.ser`), { maxOutputLength: confBytesMax });
    const conf = restoreSubmittedConf(
      confFromJson(kept.toString("utf8"), { en: `the configuration of ${id}`, zh: `${id} 的配置` }),
      cluster,
      base,
    );
    const credentials = Object.fromEntries((await state.getCredentials(id))?.creds ?? []);
    const sqliteFiles = await listSqliteFiles(transactional, id);
    found.push({ id, base, topology: applyCurrentParallelism(topology, base), conf, credentials, sqliteFiles });
  }
  return found;
}

/** Throws SL-MIGRATE-BLOB if nimbus lacks a library jar or a mapped blob of one of the topologies. */
export async function requireBlobs(
  { name }: Migration,
  { calls }: NimbusClient,
  running: readonly RunningTopology[],
): Promise<void> {
  for (const { base, topology, conf } of running) {
    const keys = [...listDependencyKeys(topology), ...listMappedBlobs(conf).map(({ key }) => key)];
    const [missing] = await listMissingBlobs(calls, keys.filter(isUserBlob));
    if (missing !== undefined) throw missingBlobError(name, base.name, missing);
  }
}

export async function keepTopology(
  { kept, to, stateDatabase }: Migration,
  client: NimbusClient,
  { id, base, topology, conf, credentials, sqliteFiles }: RunningTopology,
): Promise<void> {
  const archive = await readBlobContent(client, `${id}-stormjar.jar`);
  const saved = { name: base.name, status: getSubmitStatus(base), conf, credentials, topology, archive };
  if (stateDatabase === undefined || sqliteFiles.length === 0) return kept.keepTopology(saved);
  await kept.keepTopology({ ...saved, stateMove: { engine: to, database: stateDatabase } });
}

/** Returns the status to resubmit with. A rebalancing topology gets its previous status. */
export function getSubmitStatus(base: StormBase): "ACTIVE" | "INACTIVE" {
  return (base.status === "REBALANCING" ? base.prev_status : base.status) === "INACTIVE" ? "INACTIVE" : "ACTIVE";
}

/** Saves the blobs that users uploaded. Returns the keys that ZooKeeper still lists, but whose data nimbus has lost. */
export async function keepBlobs(kept: MigrationStore, { client, state }: ClusterConnection): Promise<string[]> {
  const registered = (await state.listBlobKeys()).filter(isUserBlob);
  const lost = await listMissingBlobs(client.calls, registered);
  for (const key of await listBlobKeys(client))
    if (isUserBlob(key) && !lost.includes(key)) await kept.keepBlob(key, await readBlobContent(client, key));
  return lost;
}

/** Returns true for a user's blob: one that is not part of a topology, a savepoint or an uploaded storm-lab program. */
export function isUserBlob(key: string): boolean {
  return !topologyBlob.test(key) && !isProgramKey(key) && !isSavepointBlob(key);
}

/** The keys of the blobs that nimbus stores for a topology. */
const topologyBlob = /-\d+-\d+-storm(?:jar\.jar|code\.ser|conf\.ser)$/;

export async function readBlobContent(client: NimbusClient, key: string): Promise<Uint8Array<ArrayBuffer>> {
  return new Uint8Array(await buffer((await downloadBlob(client, key)).chunks));
}
