/** Stops a cluster, or removes it with everything that belongs to it. */
import { getErrorMessage, isStormLabError } from "../../src/platform/base/index.ts";
import type { Text } from "../../src/platform/i18n/index.ts";
import type { Consent } from "../../src/storm/topology/states.ts";
import { getZooKeeperRoot } from "../cluster/storm-yaml.ts";
import { listStoppedTopologies, type Plan, type PlanStep } from "../plan/actions.ts";
import { confirmLosses } from "../plan/loss.ts";
import { loadCluster, type ProvisionContext, requireCluster } from "../site/provision-context.ts";
import { adoptBeforeDown } from "./adopt-from-file.ts";
import { ignoreBrokenCluster, loadSiteForRemoval } from "./create-site.ts";
import { stopForwarder } from "./forwarder.ts";
import { withClusterLock } from "./lock.ts";
import { withDownLosses } from "./plan-losses.ts";
import { endPreparations } from "./preparing-processes.ts";
import { prepareClient, withClusterState } from "./stored-state.ts";

export interface DownOptions {
  /** Whether to only stop the processes, so that `up` can start them again. Default: false. */
  readonly keepData?: boolean;
  /** Whether to ignore unreachable hosts and leave their files in place. Default: false. */
  readonly forget?: boolean;
  /** True means that only the plan is returned, and nothing is changed. Default: false. */
  readonly dryRun?: boolean;
  /** True means that `confirmRemoval` is not called. Default: false. */
  readonly yes?: boolean;
  /** With `keepData`, decides whether a running topology may lose its state. Default: it may not. */
  readonly consent?: Consent;
}

export interface DownCallbacks {
  /** Asks for confirmation before data is deleted. Rejecting cancels the plan. */
  confirmRemoval(plan: Plan): Promise<void>;
  /**
   * Opens connections that outlive those to the cluster's hosts. Called only for a cluster with an external ZooKeeper.
   */
  openClientContext(): ProvisionContext;
  /** With `keepData`, drains the topologies and stops their workers. Default: the plan stops them at once. */
  stopDrained?(): Promise<void>;
  /** Called before the first step, unless `confirmRemoval` was already given the plan. */
  onPlan(plan: Plan): void;
  onStep(step: PlanStep): void;
  /** Called after the last step, also when one has failed. */
  onStepsEnd(): void;
  onWarning(warning: Text): void;
}

const zooKeeperTimeoutMs = 10_000;

/**
 * Takes the cluster's lock, and returns the plan that was carried out.
 * Rejects with SL-CLUSTER-NONE, SL-CLUSTER-BUSY, SL-STATE-LOSS and SL-HOST-LEFT.
 */
export async function down(
  context: ProvisionContext,
  name: string,
  options: DownOptions,
  callbacks: DownCallbacks,
): Promise<Plan> {
  const { keepData = false, forget = false, dryRun = false, yes = false, consent = { isGiven: false } } = options;
  await requireCluster(context, name).catch((error: unknown) => {
    if (!isStormLabError(error, "SL-CLUSTER-DELETED")) throw error;
  });
  return withClusterLock(context, name, async () => {
    await adoptBeforeDown(context, name);
    const site = await loadSiteForRemoval(context, name);
    const plan = await withDownLosses(context, name, await site.planDown(keepData), keepData);
    if (dryRun) return plan;
    await confirmLosses(name, plan.losses ?? [], consent);
    if (keepData && listStoppedTopologies(plan).length > 0) await callbacks.stopDrained?.();
    if (keepData || yes) callbacks.onPlan(plan);
    else await callbacks.confirmRemoval(plan);
    // This comes first, because a preparation uses nimbus and the hosts while it cleans up.
    await endPreparations(context, name);
    await stopForwarder(context, name);
    const removeRoot = keepData ? null : await prepareRootRemoval(context, name, callbacks);
    await site.applyDown(plan, { onStep: callbacks.onStep, forget }).finally(callbacks.onStepsEnd);
    await removeRoot?.();
    return plan;
  });
}

/**
 * Returns a function that deletes the cluster's data from an external ZooKeeper and warns on failure, or null if there
 * is nothing to delete. The address is read now, while the cluster's files still exist.
 */
async function prepareRootRemoval(
  context: ProvisionContext,
  name: string,
  { openClientContext, onWarning }: DownCallbacks,
): Promise<(() => Promise<void>) | null> {
  const layout = await loadCluster(context, name).catch(ignoreBrokenCluster);
  if (layout === null || layout.spec.zookeeper.existing.length === 0) return null;
  const client = openClientContext();
  const conf = await prepareClient(client, await loadCluster(client, name), onWarning);
  const root = conf.getString("storm.zookeeper.root");
  // A root that the user configured may be shared with other clusters.
  if (root !== getZooKeeperRoot(name)) return null;
  const warn = (error: unknown) =>
    onWarning({
      en: `could not remove Storm's data under ${root} in ZooKeeper: ${getErrorMessage(error)}`,
      zh: `未能删除 ZooKeeper 中 ${root} 下的 Storm 数据：${getErrorMessage(error)}`,
    });
  return () => withClusterState(client, conf, zooKeeperTimeoutMs, (state) => state.forgetRoot().catch(warn));
}
