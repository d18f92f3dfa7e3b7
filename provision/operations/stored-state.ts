/** Opens what a cluster stores in ZooKeeper, as a client on this machine. */

import type { Text } from "../../src/platform/i18n/index.ts";
import { type Runtime, stretchTimeout, withTimeout } from "../../src/runtime/index.ts";
import type { ClusterState } from "../../src/storm/cluster-state/index.ts";
import {
  getTransactionalSettings,
  getZooKeeperSettings,
  readStormConf,
  type StormConf,
} from "../../src/storm/conf/index.ts";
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

/** Runs `work` and closes the connection. `timeoutMs`: how long to wait for a ZooKeeper that does not answer. */
export async function withClusterState(
  { runtime }: ProvisionContext,
  conf: StormConf,
  timeoutMs: number,
  work: (state: ClusterState) => Promise<unknown>,
): Promise<void> {
  // Few commands need this code.
  const { openClusterState } = await import("../../src/storm/cluster-state/index.ts");
  const state = openClusterState(runtime, { ...getZooKeeperSettings(conf), connectionTimeoutMs: timeoutMs });
  await work(state).finally(() => state.close());
}

const queryTimeoutMs = 3000;

/**
 * Runs `query` on what the topologies keep in ZooKeeper. Null means that it has failed, or has not ended within 3 s.
 */
export async function queryTransactional<T>(
  runtime: Runtime,
  conf: StormConf,
  query: (state: TransactionalState) => Promise<T>,
): Promise<T | null> {
  const { TransactionalZnodes } = await import("../../src/storm/cluster-state/index.ts");
  const state = new TransactionalZnodes(runtime, {
    ...getTransactionalSettings(conf),
    connectionTimeoutMs: stretchTimeout(runtime.timers, queryTimeoutMs),
    skipsSlowServers: true,
  });
  const answer = await withTimeout<T | null>(
    runtime.timers,
    stretchTimeout(runtime.timers, queryTimeoutMs),
    query(state),
    () => null,
  ).catch(() => null);
  await state.close();
  return answer;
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
