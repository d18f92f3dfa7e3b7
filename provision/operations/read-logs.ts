/**
 * Reads the logs of a cluster, merged by time.
 * Where the nodes have machines of their own, each host reads its own logs.
 */

import { isStormLabError } from "../../src/platform/base/index.ts";
import { waitFor } from "../../src/runtime/index.ts";
import { getNodePartPath } from "../cluster/files.ts";
import type { ClusterLayout } from "../cluster/layout.ts";
import { type LogsResult, readHostLogs } from "../hosts/host-logs.ts";
import { fetchClusterSummary } from "../processes/call-nimbus.ts";
import { type LogQuery, type OnLogEntry, readLocalLogs } from "../processes/read-local-logs.ts";
import type { ProvisionContext } from "../site/provision-context.ts";
import { createSite } from "./create-site.ts";

const pollMs = 200;
/** `logs` waits for a topology's first log if the topology was submitted less than this long ago. */
const firstLogSecs = 30;

/**
 * Calls `onEntry` for each entry, oldest first. For a topology that was just submitted, it waits for the first log.
 * Rejects with SL-CLUSTER-TARGET, and with a host's error if that host may have the logs.
 */
export async function readLogs(
  context: ProvisionContext,
  layout: ClusterLayout,
  query: LogQuery,
  onEntry: OnLogEntry,
): Promise<LogsResult> {
  let notFound: unknown;
  const wait = { what: "the topology's first log", intervalMs: pollMs, timeoutMs: firstLogSecs * 1000 };
  const found = await waitFor(context.runtime, { ...wait, signal: query.signal }, async () => {
    try {
      if (createSite(context, layout).localLayout === null) {
        const source = await resolveTopologyName(context, layout, query);
        return await readHostLogs(context, layout, { ...query, source }, onEntry);
      }
      await readLocalLogs(context, layout, query, onEntry);
      return { lostHosts: [], failures: [] };
    } catch (error) {
      if (!isStormLabError(error, "SL-CLUSTER-TARGET") || !(await wasJustSubmitted(context, layout, query)))
        throw error;
      notFound = error;
      return null;
    }
  });
  if (found === undefined) throw notFound;
  return found;
}

/**
 * Replaces a running topology's name with its id, so that hosts do not return the logs of an earlier topology with that
 * name. Follow mode keeps the name, in order to include later submissions.
 */
async function resolveTopologyName(
  { runtime }: ProvisionContext,
  layout: ClusterLayout,
  { source, isTopologyId = false, follow }: LogQuery,
): Promise<string | undefined> {
  if (source === undefined || isTopologyId || follow) return source;
  const topologies = (await fetchClusterSummary(runtime, layout))?.topologies ?? [];
  return topologies.find(({ name }) => name === source)?.id ?? source;
}

/**
 * Returns true if the queried topology was just submitted. Always false when this runs on one of the cluster's hosts,
 * because that host may never get a worker.
 */
async function wasJustSubmitted(
  { runtime }: ProvisionContext,
  layout: ClusterLayout,
  { source, isTopologyId = false, signal }: LogQuery,
): Promise<boolean> {
  if (isTopologyId || signal.aborted || (await runtime.fs.stat(getNodePartPath(layout.folder))) !== null) return false;
  const topologies = (await fetchClusterSummary(runtime, layout))?.topologies ?? [];
  return topologies.some(
    ({ name, id, uptime_secs }) => [name, id].includes(source ?? "") && uptime_secs < firstLogSecs,
  );
}
