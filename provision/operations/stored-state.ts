/** Connects from this machine to a cluster's state in ZooKeeper. */

import type { Text } from "../../src/platform/i18n/index.ts";
import type { ClusterState } from "../../src/storm/cluster-state/index.ts";
import { getZooKeeperSettings, readStormConf, type StormConf } from "../../src/storm/conf/index.ts";
import { queryTransactional } from "../../src/storm/health/index.ts";
import type { TransactionalState } from "../../src/storm/topology/states.ts";
import type { ClusterLayout } from "../cluster/layout.ts";
import type { ProvisionContext } from "../site/provision-context.ts";

/** Reads the storm.yaml of the cluster's clients, and logs in to the jump host if the cluster is behind one. */
export async function prepareClient(
  context: ProvisionContext,
  { spec, clientYaml }: ClusterLayout,
  onWarning: (warning: Text) => void,
): Promise<StormConf> {
  const { conf, warnings } = await readStormConf(context.runtime, { file: clientYaml, candidates: [], overrides: [] });
  for (const warning of warnings) onWarning(warning);
  await context.hosts.enter(spec);
  return conf;
}

/** Connects to ZooKeeper within `timeoutMs`, runs `work`, and closes the connection. */
export async function withClusterState(
  { runtime }: ProvisionContext,
  conf: StormConf,
  timeoutMs: number,
  work: (state: ClusterState) => Promise<unknown>,
): Promise<void> {
  // Imported lazily, because few commands need it.
  const { openClusterState } = await import("../../src/storm/cluster-state/index.ts");
  const settings = { ...getZooKeeperSettings(conf), connectionTimeoutMs: timeoutMs, skipsSlowServers: true };
  const state = openClusterState(runtime, settings);
  await work(state).finally(() => state.close());
}

/**
 * Works like `queryTransactional`, with the storm.yaml of the cluster's clients.
 * The caller has logged in to a jump host.
 */
export async function queryClusterTransactional<T>(
  { runtime }: ProvisionContext,
  { clientYaml }: ClusterLayout,
  query: (state: TransactionalState) => Promise<T>,
): Promise<T | null> {
  const read = await readStormConf(runtime, { file: clientYaml, candidates: [], overrides: [] }).catch(() => null);
  return read === null ? null : queryTransactional(runtime, read.conf, query);
}
