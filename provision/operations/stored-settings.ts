/**
 * Brings the topologies on Apache Storm up to date after storm.yaml has changed. Apache's nimbus copies its whole
 * configuration into each topology, where it overrides the nodes' files, so restarting a worker is not enough. A
 * rebalance can replace the stored values, and the supervisors then restart the workers.
 */
import { isDeepStrictEqual } from "node:util";
import { defineError, exitCodes, suggest, writeJson } from "../../src/platform/base/index.ts";
import { waitFor } from "../../src/runtime/index.ts";
import { listDrpcFunctions, type NimbusCalls } from "../../src/storm/client/index.ts";
import { listOutdatedKeys, recordWorkerSettings, StormConf } from "../../src/storm/conf/index.ts";
import type { ClusterLayout } from "../cluster/layout.ts";
import { type Action, describeAction, listSteps, type Plan } from "../plan/actions.ts";
import { parseStormValues } from "../plan/outdated-workers.ts";
import { callAnyNimbus } from "../processes/call-nimbus.ts";
import type { ProvisionContext } from "../site/provision-context.ts";
import type { ApplyUpOptions, ProcessRow } from "../site/site.ts";
import { createSite } from "./create-site.ts";
import { loadDeployedLayout } from "./plan-losses.ts";

type Conf = StormConf["values"];

/** The values of nimbus's storm.yaml before and after a plan. */
interface ConfChange {
  readonly before: Conf;
  readonly after: Conf;
}

interface TopologyUpdate {
  readonly id: string;
  readonly name: string;
  readonly overrides: Conf;
}

/** Apache's supervisor looks for a changed conf every 30 seconds, and Java workers are slow to start. */
const restartTimeoutMs = 180_000;
const pollMs = 1000;

/** Adds a rebalance to the plan if topologies have stored a value that it changes. */
export async function withStoredSettings(context: ProvisionContext, plan: Plan, layout: ClusterLayout): Promise<Plan> {
  const change = layout.spec.engine === "apache-storm" ? findConfChange(plan) : null;
  const changedKeys = change === null ? [] : listChangedKeys(change, true);
  if (change === null || changedKeys.length === 0) return plan;
  const deployed = (await loadDeployedLayout(context, layout.spec.name)) ?? layout;
  const updates = await callAnyNimbus(context.runtime, deployed, (calls) => fetchUpdates(calls, change));
  if (updates?.length === 0) return plan;
  const keys = changedKeys.filter((key) => updates?.some(({ overrides }) => key in overrides) ?? true);
  const rebalance: Action = { kind: "rebalance", keys, topologies: updates?.map(({ name }) => name) ?? null };
  return { ...plan, actions: [...plan.actions, rebalance] };
}

/** Carries out the plan's rebalance, if it has one, and waits for the new workers. Rejects with SL-UP-REBALANCE. */
export async function updateStoredSettings(
  context: ProvisionContext,
  plan: Plan,
  layout: ClusterLayout,
  { onStep, interrupted }: Omit<ApplyUpOptions, "retain">,
): Promise<void> {
  const action = plan.actions.find((each) => each.kind === "rebalance");
  const change = action === undefined ? null : findConfChange(plan);
  if (action === undefined || change === null) return;
  const total = listSteps(plan).length;
  const step = { step: total, total, text: describeAction(action), files: false };
  onStep({ ...step, state: "begin" });
  const { runtime } = context;
  const site = createSite(context, layout);
  const oldRows = await site.list();
  const isOld = (row: ProcessRow) => oldRows.some(({ id, pid }) => id === row.id && pid === row.pid);
  const rebalanced = new Set<string>();
  let pending = action.topologies ?? [];
  const rebalanceAll = async (calls: NimbusCalls) => {
    const updates = await fetchUpdates(calls, change);
    for (const { id, name, overrides } of updates.filter(({ id }) => !rebalanced.has(id))) {
      await calls.rebalance({ name, options: { wait_secs: 0, topology_conf_overrides: writeJson(overrides) } });
      rebalanced.add(id);
    }
    const waiting = new Set(updates.map(({ name }) => name));
    const rows = await site.list();
    for (const { id, name, status, num_workers } of (await calls.getClusterInfo()).topologies) {
      if (!rebalanced.has(id) || status === "KILLED") continue;
      const workers = rows.filter(({ topology }) => topology === id);
      if (status === "REBALANCING" || workers.some(isOld) || workers.length < num_workers) waiting.add(name);
    }
    pending = [...waiting];
    return pending.length === 0;
  };
  const wait = { what: "the rebalance", intervalMs: pollMs, timeoutMs: restartTimeoutMs, signal: interrupted };
  const isDone = await waitFor(
    runtime,
    wait,
    async () => (await callAnyNimbus(runtime, layout, rebalanceAll)) === true,
  );
  if (isDone === undefined) throw notUpdatedError(pending, action.keys);
  onStep({ ...step, state: "done" });
}

function findConfChange(plan: Plan): ConfChange | null {
  for (const { action } of listSteps(plan)) {
    if (action.kind !== "file" || !action.path.endsWith("/node1/conf/storm.yaml")) continue;
    const [before, after] = [action.before, action.text].map(parseStormValues);
    if (before && after) return { before: new StormConf(before).values, after: new StormConf(after).values };
  }
  return null;
}

function listChangedKeys({ before, after }: ConfChange, servesDrpc: boolean): string[] {
  return listOutdatedKeys(recordWorkerSettings(before, { isJava: true, servesDrpc, overridden: [] }), after);
}

/** A stored value that differs from the old storm.yaml is the topology's own, and is kept. */
async function fetchUpdates(calls: NimbusCalls, change: ConfChange): Promise<TopologyUpdate[]> {
  const updates: TopologyUpdate[] = [];
  for (const { id, name, status } of (await calls.getClusterInfo()).topologies) {
    if (status === "KILLED") continue;
    const stored = JSON.parse(await calls.getTopologyConf({ id })) as Conf;
    const servesDrpc = listDrpcFunctions(await calls.getUserTopology({ id })).length > 0;
    const keys = listChangedKeys(change, servesDrpc).filter((key) =>
      isDeepStrictEqual(stored[key] ?? null, change.before[key] ?? null),
    );
    const overrides = Object.fromEntries(keys.map((key) => [key, change.after[key] ?? null]));
    if (keys.length > 0) updates.push({ id, name, overrides });
  }
  return updates;
}

const notUpdatedError = defineError({
  code: "SL-UP-REBALANCE",
  meaning: {
    en: "The daemons have the new settings, but a topology on Apache Storm may still have the old ones.",
    zh: "守护进程已经使用新的配置，但 Apache Storm 上的某个 topology 可能还在用旧的。",
  },
  hint: suggest(
    {
      en: "run `{0}` to check whether it is running, and resubmit it to update its settings",
      zh: "运行 `{0}` 查看该 topology 是否在运行；重新提交即可更新配置",
    },
    "storm-lab status",
  ),
  exitCode: exitCodes.partlyDone,
  describe: (topologies: readonly string[], keys: readonly string[]) => ({
    what: {
      en: `the cluster was changed, but these topologies may not have the new ${keys.join(", ")}: ${topologies.join(", ") || "all"}`,
      zh: `集群已修改，但以下 topology 可能尚未应用新的 ${keys.join("、")}：${topologies.join("、") || "全部"}`,
    },
    why: {
      en: "their workers had not restarted when the wait timed out or was interrupted",
      zh: "等待超时或被中断时，它们的 worker 还没有重启",
    },
  }),
});
