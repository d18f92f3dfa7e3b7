/** Asks a cluster what it keeps, and adds to a plan what the plan would lose. A cluster that does not answer costs a few seconds. */

import type { Calls } from "../../src/network/rpc/index.ts";
import type { Nimbus, TopologySummary } from "../../src/platform/wire/thrift/index.ts";
import { withTimeout } from "../../src/runtime/index.ts";
import { type Conf, listAllSqliteFiles, markSqliteFileLost } from "../../src/storm/topology/states.ts";
import type { ClusterLayout } from "../cluster/layout.ts";
import { getTraits } from "../cluster/target-traits.ts";
import { readFormerSpecs } from "../hosts/cluster-parts.ts";
import { listDestructiveSteps, listSteps, type Plan } from "../plan/actions.ts";
import { findLosses, listKeptComponents, type StateFacts, type TopologyStates } from "../plan/losses.ts";
import { callAnyNimbus } from "../processes/call-nimbus.ts";
import { loadCluster, type ProvisionContext, resolveClusterLayout } from "../site/provision-context.ts";
import { findOtherNimbus } from "./other-cluster.ts";
import { queryClusterTransactional } from "./stored-state.ts";

type NimbusCalls = Calls<typeof Nimbus.methods>;

/** The limit for all calls to nimbus together. */
const nimbusTimeoutMs = 3000;

/** For a plan that brings the cluster to `after`. It asks nothing if the plan only adds. */
export async function withUpLosses(context: ProvisionContext, plan: Plan, after: ClusterLayout): Promise<Plan> {
  const isLeaving = plan.actions.some((each) => each.kind === "hosts" && each.do === "down" && each.parts.length > 0);
  if (listDestructiveSteps(plan).all.length === 0 && !isLeaving) return plan;
  // On one machine, nothing is lost unless a process stops.
  if (getTraits(after.spec).sharesMachine && !hasStops(plan)) return plan;
  const before = await loadDeployedLayout(context, after.spec.name);
  const facts = before === null ? null : await fetchStateFacts(context, before);
  return { ...plan, losses: before === null || facts === null ? null : findLosses(facts, { plan, before, after }) };
}

/** For a plan that stops or removes the cluster. It does not call a cluster of which nothing runs. */
export async function withDownLosses(
  context: ProvisionContext,
  name: string,
  plan: Plan,
  keepData: boolean,
): Promise<Plan> {
  if (!hasStops(plan)) return keepData ? plan : { ...plan, losses: null };
  const before = await loadDeployedLayout(context, name);
  const facts = before === null ? null : await fetchStateFacts(context, before);
  if (before === null || facts === null) return { ...plan, losses: null };
  return { ...plan, losses: findLosses(facts, { plan, before, after: keepData ? before : null }) };
}

/** Tells ZooKeeper which files a plan has deleted, so that later commands say "lost". Without the record they say "unreachable". */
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

function hasStops(plan: Plan): boolean {
  return listSteps(plan).some(({ action }) => action.kind === "stop");
}

/** The cluster's file may be edited already, but a cluster on hosts records what they got last. Null: nothing can be read. */
function loadDeployedLayout(context: ProvisionContext, name: string): Promise<ClusterLayout | null> {
  const load = async () => {
    const last = (await readFormerSpecs(context, name)).at(-1);
    return last === undefined ? loadCluster(context, name) : resolveClusterLayout(context, last);
  };
  return load().catch(() => null);
}

/** Null: nimbus does not answer in time, or ZooKeeper does not. */
async function fetchStateFacts(context: ProvisionContext, layout: ClusterLayout): Promise<StateFacts | null> {
  const { runtime, hosts } = context;
  // Making the plan has logged in to every host that answers, so no password is asked here.
  const entered = hosts.enter(layout.spec).catch(() => false);
  const asked = entered.then(async () => {
    const [otherNimbus, topologies] = await Promise.all([
      findOtherNimbus(runtime, layout),
      callAnyNimbus(runtime, layout, fetchTopologies),
    ]);
    return otherNimbus === null ? topologies : null;
  });
  const topologies = await withTimeout(runtime.timers, nimbusTimeoutMs, asked, () => null);
  if (topologies === null) return null;
  const files = await queryClusterTransactional(context, layout, listAllSqliteFiles);
  return files === null ? null : { topologies, files };
}

async function fetchTopologies(calls: NimbusCalls): Promise<TopologyStates[]> {
  const running = (await calls.getClusterInfo()).topologies.filter(({ status }) => status !== "KILLED");
  return Promise.all(running.map((summary) => fetchTopology(calls, summary)));
}

async function fetchTopology(calls: NimbusCalls, { id, name }: TopologySummary): Promise<TopologyStates> {
  const [topology, conf, { executors }] = await Promise.all([
    calls.getUserTopology({ id }),
    calls.getTopologyConf({ id }),
    calls.getTopologyInfoWithOpts({ id, options: { num_err_choice: "NONE" } }),
  ]);
  const slots = executors.map(({ host, port }) => ({ host, port }));
  return { id, name, slots, ...listKeptComponents(topology, JSON.parse(conf) as Conf) };
}
