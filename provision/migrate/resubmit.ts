/** Restores the topologies and blobs of a migrated cluster, in the form that its new engine needs. */

import { installStorm, resolveStorm } from "../../src/java/toolchain.ts";
import { isJavaTopology } from "../../src/platform/wire/thrift/index.ts";
import { keepBlob, type NimbusClient, uploadFile } from "../../src/storm/client/index.ts";
import { openSavepointFile } from "../../src/storm/savepoint/index.ts";
import { createZooKeeperAuth, prepareForApacheStorm } from "../../src/storm/submit/apache.ts";
import {
  abandonRestore,
  createFreshConf,
  Restore,
  requireFreeName,
  waitForAssignment,
  waitForTuples,
} from "../../src/storm/submit/index.ts";
import { confToJson, readArchive, topologyFromThrift, topologyToThrift } from "../../src/storm/user-code/index.ts";
import { getWorkerStormVersion, uploadWorkerStorm } from "../index.ts";
import type { ClusterConnection, Migration } from "./migration.ts";
import type { SavedTopology } from "./migration-store.ts";
import { getMigratedConf, toSavepointContext } from "./states.ts";

/** Restores the blobs. This runs before topologies are submitted, because they may refer to blobs. */
export async function storeAgain({ kept }: Migration, client: NimbusClient): Promise<void> {
  for (const key of await kept.listBlobs()) {
    await keepBlob(client, key, () => kept.readBlob(key));
    await kept.dropBlob(key);
  }
}

/**
 * Resubmits a saved topology, and resolves when it has its slots and has loaded its savepoint. The topology may already
 * be running, because an earlier attempt either resubmitted it or failed before killing it.
 */
export async function submitAgain(migration: Migration, cluster: ClusterConnection, name: string): Promise<void> {
  const { progress, context, kept, to } = migration;
  const { runtime } = context;
  const { client } = cluster;
  const waiting = { runtime, client, signal: progress.up.signal, onEvent: progress.onSubmitEvent };
  const savepoints = toSavepointContext(migration, cluster);
  const hasSavepoint = await kept.hasSavepoint(name);
  const taken = (await client.calls.getTopologySummaries()).find((each) => each.name === name);
  if (taken !== undefined) {
    const isAbandoned = hasSavepoint && (await abandonRestore(savepoints, name));
    if (!isAbandoned && taken.status !== "KILLED") return kept.dropTopology(name);
    await requireFreeName(waiting, name);
  }
  const saved = await kept.readTopology(name);
  const topology = { ...saved, conf: getMigratedConf(migration, saved) };
  if (!hasSavepoint) await submitKept(migration, client, topology);
  else {
    await using file = await openSavepointFile(runtime.fs, kept.getSavepointPath(name));
    const restore = await Restore.prepare(savepoints, file, {
      name,
      description: topologyFromThrift(topology.topology),
      conf: topology.conf,
    });
    const conf = { ...topology.conf, ...createFreshConf(waiting, to === "apache-storm"), ...restore.conf };
    await restore.run(() => submitKept(migration, client, { ...topology, conf, status: "INACTIVE" }));
  }
  await kept.dropTopology(name);
  await waitForAssignment(waiting, name);
}

async function submitKept(migration: Migration, client: NimbusClient, topology: SavedTopology): Promise<void> {
  const sent = await prepareForTargetEngine(migration, client, topology);
  const uploadedJarLocation = await uploadFile(client, topology.archive);
  const creds = new Map(Object.entries(topology.credentials ?? {}));
  const options = { initial_status: topology.status, ...(creds.size === 0 ? {} : { creds: { creds } }) };
  await client.calls.submitTopologyWithOpts({ name: topology.name, uploadedJarLocation, ...sent, options });
}

/**
 * Waits until tuples flow in each active topology on Apache Storm, and reports each topology's result. Topologies
 * submitted by an earlier attempt are included. Throws SL-TOPOLOGY-START.
 */
export async function checkTupleFlow({ progress, context }: Migration, client: NimbusClient): Promise<void> {
  for (const name of (await client.calls.getTopologySummaries()).map((each) => each.name).sort()) {
    const { status, executors } = await client.calls.getTopologyInfoByName({ name });
    if (status !== "ACTIVE") continue;
    const waiting = { runtime: context.runtime, client, signal: progress.up.signal };
    const flow = executors.length === 0 ? "unknown" : await waitForTuples(waiting, name);
    progress.onSubmitEvent({ type: "tupleFlow", name, flow });
  }
}

async function prepareForTargetEngine(
  { progress, context, to, desiredLayout }: Migration,
  client: NimbusClient,
  kept: SavedTopology,
) {
  const { archive, conf, topology } = kept;
  const { runtime } = context;
  if (isJavaTopology(topology)) {
    if (to === "storm-lab") {
      // The worker's Storm version may differ from that of Apache's daemons, and nodes have no Maven to download it.
      const version = getWorkerStormVersion(desiredLayout.spec);
      const java = { runtime, labHome: context.home, onEvent: progress.onJavaEvent };
      await installStorm(java, resolveStorm(context.home, version));
      await uploadWorkerStorm(context, desiredLayout, client, progress.onJavaEvent);
    }
    // Storm 3 rejects a topology marked as Storm 2. Without a version, each nimbus assumes its own.
    const { storm_version: _, ...anyVersion } = topology;
    // Include ZooKeeper credentials for both engines, as Storm's own client does.
    return {
      topology: anyVersion,
      jsonConf: confToJson(
        { ...createZooKeeperAuth({ runtime, client }), ...conf },
        { en: "the topology configuration", zh: "topology 的配置" },
      ),
    };
  }
  const description = topologyFromThrift(topology);
  const packed = await readArchive(archive);
  if (to === "storm-lab")
    return {
      topology: topologyToThrift(description, packed.entry),
      jsonConf: confToJson(conf, { en: "the topology configuration", zh: "topology 的配置" }),
    };
  const onEvent = progress.onSubmitEvent;
  return prepareForApacheStorm(
    { runtime, client, onEvent },
    { description, packed, conf, executable: context.executable },
  );
}
