/** Stops a local cluster that has passed its idle limit, and explains the stop to commands that find it gone. */
import { hasService } from "../../src/services/index.ts";
import type { ServiceClient } from "../../src/services/servers.ts";
import { getIdlePaths, isPastIdleLimit, readIdleStop, recordIdleStop, recordUse } from "../idle/idle-files.ts";
import { hasOpenClient } from "../idle/open-clients.ts";
import { getClusterFolder, listClusterNames, loadCluster, type ProvisionContext } from "../site/provision-context.ts";
import { refuseIdleCluster } from "./status.ts";

/**
 * Calls `stop` if the cluster is idle, and records the reason unless it is a `dryRun`. Returns whether it was idle.
 * `context` must not count this command as use.
 * Rejects with SL-CLUSTER-NONE, and with the errors of `stop`.
 */
export async function stopIfIdle(
  context: ProvisionContext,
  name: string,
  stop: () => Promise<void>,
  dryRun: boolean,
): Promise<boolean> {
  const { runtime } = context;
  const layout = await loadCluster(context, name);
  const folder = getClusterFolder(context, name);
  const { claim, stopped } = getIdlePaths(folder);
  if ((await isPastIdleLimit(runtime, folder)) && (await hasOpenClient(runtime, layout)))
    await recordUse(runtime, folder);
  const isIdle = await isPastIdleLimit(runtime, folder);
  if (isIdle) {
    if (!dryRun) await recordIdleStop(runtime, folder);
    await stop().catch(async (error: unknown) => {
      await runtime.fs.remove(stopped);
      throw error;
    });
  }
  // After a failure the claim stays, which delays the next attempt.
  await runtime.fs.remove(claim);
  return isIdle;
}

/**
 * Counts a `kafka` command as use of the `named` cluster, or else of all clusters. Rejects with SL-DOCTOR-CLUSTER-IDLE
 * if `client` gets no response because a cluster with Kafka was stopped for being idle.
 */
export async function checkIdleKafka(
  context: ProvisionContext,
  named: string | null,
  client: ServiceClient,
): Promise<void> {
  for (const name of named === null ? await listClusterNames(context) : [named]) {
    const folder = getClusterFolder(context, name);
    await context.onUse?.(folder);
    if ((await readIdleStop(context.runtime, folder)) === null) continue;
    const layout = await loadCluster(context, name);
    if (hasService(layout.spec.services, "kafka") && (await client.findSilent(["kafka"])).length > 0)
      await refuseIdleCluster(context, layout);
  }
}
