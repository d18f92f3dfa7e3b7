/**
 * Asks a cluster what it keeps, and adds to a plan what the plan would lose.
 * A cluster that does not answer costs a few seconds.
 */

import { isStormLabError } from "../../src/platform/base/index.ts";
import { listAllSqliteFiles, markSqliteFileLost } from "../../src/storm/topology/states.ts";
import type { ClusterLayout } from "../cluster/layout.ts";
import { getTraits } from "../cluster/target-traits.ts";
import { readFormerSpecs } from "../hosts/cluster-parts.ts";
import { listDestructiveSteps, listSteps, type Plan } from "../plan/actions.ts";
import { type Loss, needsConsent } from "../plan/loss.ts";
import { type ClusterChange, findLosses } from "../plan/losses.ts";
import { loadCluster, type ProvisionContext, resolveClusterLayout } from "../site/provision-context.ts";
import { ignoreBrokenCluster, loadLayoutForRemoval } from "./create-site.ts";
import { findRemovedDatabases } from "./removed-databases.ts";
import { fetchServiceLosses } from "./service-facts.ts";
import { fetchStateFacts } from "./state-facts.ts";
import { queryClusterTransactional } from "./stored-state.ts";

/** For a plan that brings the cluster to `after`. It asks nothing if the plan only adds. */
export async function withUpLosses(context: ProvisionContext, plan: Plan, after: ClusterLayout): Promise<Plan> {
  const isLeaving = plan.actions.some((each) => each.kind === "hosts" && each.do === "down" && each.parts.length > 0);
  if (listDestructiveSteps(plan).all.length === 0 && !isLeaving) return plan;
  const before = (await loadDeployedLayout(context, after.spec.name)) ?? after;
  const isCalled = !getTraits(after.spec).sharesMachine || hasStops(plan);
  const losses = await fetchLosses(context, { plan, before, after }, isCalled);
  return losses === null && !isCalled ? plan : { ...plan, losses };
}

/** For a plan that stops or removes the cluster. It does not call a cluster of which nothing runs. */
export async function withDownLosses(
  context: ProvisionContext,
  name: string,
  plan: Plan,
  keepData: boolean,
): Promise<Plan> {
  if (keepData && !hasStops(plan)) return plan;
  const before = (await loadDeployedLayout(context, name)) ?? (await loadLayoutForRemoval(context, name));
  return {
    ...plan,
    losses: await fetchLosses(context, { plan, before, after: keepData ? before : null }, hasStops(plan)),
  };
}

/**
 * Tells ZooKeeper which files a plan has deleted, so that later commands say "lost".
 * Without the record they say "unreachable".
 */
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

/** Null means that ZooKeeper has told nothing, and no state or service is in danger. */
async function fetchLosses(
  context: ProvisionContext,
  change: ClusterChange,
  isCalled: boolean,
): Promise<Loss[] | null> {
  const { plan, before } = change;
  const facts = isCalled ? await fetchStateFacts(context, before, plan) : { topologies: [], files: null };
  const found = findLosses(facts, change);
  const ofServices = await fetchServiceLosses(context, change, facts);
  if (facts.files !== null) return [...found, ...ofServices];
  const spared = getTraits(before.spec).createsMachines ? await listNodesWithoutVolume(context, before) : [];
  const paths = await findRemovedDatabases(context, plan);
  const losses = [
    ...found.filter((loss) => !(loss.kind === "unknown" && loss.place === "container" && spared.includes(loss.name))),
    ...paths.map((name): Loss => ({ kind: "unknown", place: "path", name, topology: null })),
  ];
  return losses.some(needsConsent) || ofServices.length > 0 ? [...losses, ...ofServices] : null;
}

/** An `up` may have failed before it made the volumes. Without an engine, no volume can be removed either. */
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
 * The cluster's file may be edited already, but a cluster on hosts records what they got last.
 * Null means that the files are invalid.
 */
function loadDeployedLayout(context: ProvisionContext, name: string): Promise<ClusterLayout | null> {
  const load = async () => {
    const last = (await readFormerSpecs(context, name)).at(-1);
    return last === undefined ? loadCluster(context, name) : resolveClusterLayout(context, last);
  };
  return load().catch(ignoreBrokenCluster);
}
