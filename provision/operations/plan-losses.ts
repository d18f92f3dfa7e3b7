/**
 * Queries a cluster's states, and annotates a plan with the data it would lose. Queries time out after a few seconds.
 */

import { isStormLabError } from "../../src/platform/base/index.ts";
import { listAllSqliteFiles, markSqliteFileLost } from "../../src/storm/topology/states.ts";
import type { ClusterLayout } from "../cluster/layout.ts";
import { getTraits } from "../cluster/target-traits.ts";
import { listDestructiveSteps, listSteps, type Plan } from "../plan/actions.ts";
import { type Loss, needsConsent } from "../plan/loss.ts";
import { type ClusterChange, findLosses, type StateFacts, stopsWorker } from "../plan/losses.ts";
import {
  loadCluster,
  type ProvisionContext,
  readFormerSpecs,
  resolveClusterLayout,
} from "../site/provision-context.ts";
import { ignoreBrokenCluster, loadLayoutForRemoval } from "./create-site.ts";
import { findRemovedDatabases } from "./removed-databases.ts";
import { fetchServiceLosses } from "./service-facts.ts";
import { fetchStateFacts } from "./state-facts.ts";
import { queryClusterTransactional } from "./stored-state.ts";

/** Adds the losses to a plan that changes the cluster to `after`. A plan that only adds things needs no queries. */
export async function withUpLosses(context: ProvisionContext, plan: Plan, after: ClusterLayout): Promise<Plan> {
  const isLeaving = plan.actions.some(
    (each) => each.kind === "hosts" && each.operation === "down" && each.parts.length > 0,
  );
  if (listDestructiveSteps(plan).all.length === 0 && !isLeaving) return plan;
  const before = (await loadDeployedLayout(context, after.spec.name)) ?? after;
  const isCalled = !getTraits(after.spec).sharesMachine || hasStops(plan);
  const change = { plan, before, after };
  const facts = await fetchFacts(context, change, isCalled);
  const losses = await fetchLosses(context, change, facts);
  const restartedIds = facts.topologies.filter((each) => stopsWorker(each, change)).map(({ id }) => id);
  return losses === null && !isCalled ? plan : { ...plan, losses, restartedIds };
}

/** Adds the losses to a plan that stops or removes the cluster. A stopped cluster is not queried. */
export async function withDownLosses(
  context: ProvisionContext,
  name: string,
  plan: Plan,
  keepData: boolean,
): Promise<Plan> {
  if (keepData && !hasStops(plan)) return plan;
  const before = (await loadDeployedLayout(context, name)) ?? (await loadLayoutForRemoval(context, name));
  const change = { plan, before, after: keepData ? before : null };
  const losses = await fetchLosses(context, change, await fetchFacts(context, change, hasStops(plan)));
  return { ...plan, losses: keepData ? losses : (losses?.map((loss) => ({ ...loss, withCluster: true })) ?? null) };
}

/** Records deleted files in ZooKeeper, so that later commands report them as "lost" instead of "unreachable". */
export async function recordLostFiles(
  context: ProvisionContext,
  layout: ClusterLayout,
  { losses }: Plan,
): Promise<void> {
  const keys = (losses ?? []).flatMap((loss) => (loss.kind === "file" && loss.outcome === "deleted" ? [loss.key] : []));
  if (keys.length === 0) return;
  await queryClusterTransactional(context, layout, async (state) => {
    for (const file of await listAllSqliteFiles(state))
      if (keys.includes(file.key)) await markSqliteFileLost(state, file);
  });
}

async function fetchFacts(
  context: ProvisionContext,
  { plan, before }: ClusterChange,
  isCalled: boolean,
): Promise<StateFacts> {
  return isCalled ? fetchStateFacts(context, before, plan) : { topologies: [], files: null };
}

/** Returns what the change would lose, or null if ZooKeeper could not be queried and no loss was found otherwise. */
async function fetchLosses(
  context: ProvisionContext,
  change: ClusterChange,
  facts: StateFacts,
): Promise<Loss[] | null> {
  const { plan, before } = change;
  const found = findLosses(facts, change);
  const ofServices = await fetchServiceLosses(context, change, facts);
  if (facts.files !== null) return [...found, ...ofServices];
  const spared = getTraits(before.spec).createsMachines ? await listNodesWithoutVolume(context, before) : [];
  const paths = await findRemovedDatabases(context, plan);
  const losses = [
    ...found.filter(
      (loss) => !(loss.kind === "unknown" && loss.location === "container" && spared.includes(loss.name)),
    ),
    ...paths.map((name): Loss => ({ kind: "unknown", location: "path", name, topology: null })),
  ];
  return losses.some(needsConsent) || ofServices.length > 0 ? [...losses, ...ofServices] : null;
}

/**
 * Lists the nodes whose volume the plan cannot delete, because `up` never created it or the container engine is
 * unreachable.
 */
async function listNodesWithoutVolume({ hosts }: ProvisionContext, layout: ClusterLayout): Promise<string[]> {
  try {
    return (await hosts.findMissing(layout)).filter(({ isNew }) => isNew).map(({ node }) => node);
  } catch (error) {
    if (!isStormLabError(error)) throw error;
    return error.code === "SL-CONTAINER-ENGINE" ? layout.nodes.map(({ name }) => name) : [];
  }
}

function hasStops(plan: Plan): boolean {
  return listSteps(plan).some(({ action }) => action.kind === "stop");
}

/**
 * Loads the layout that was last deployed, since the cluster file may have been edited. Returns null if it is invalid.
 */
export function loadDeployedLayout(context: ProvisionContext, name: string): Promise<ClusterLayout | null> {
  const load = async () => {
    const last = (await readFormerSpecs(context, name)).at(-1);
    return last === undefined ? loadCluster(context, name) : resolveClusterLayout(context, last);
  };
  return load().catch(ignoreBrokenCluster);
}
