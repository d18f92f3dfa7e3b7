/**
 * Keeps ZooKeeper's data when its ensemble grows. New servers have no data. If they were a majority,
 * they could elect one of themselves, and the old servers would take its empty tree. This code is pure.
 */
import type { ClusterLayout, Daemon } from "../cluster/layout.ts";
import { type Action, listSteps, type Plan } from "./actions.ts";
import { verifyText } from "./make-plan.ts";

/** Starts only as many new servers as the old ones need for a majority. The others start when that majority serves. */
export function deferNewServers(plan: Plan, layout: ClusterLayout): Plan {
  const servers = layout.daemons.filter(({ role }) => role === "zookeeper");
  const formerCount = countFormerServers(plan);
  if (formerCount === null) return plan;
  const deferred = servers.slice(Math.max(formerCount, Math.floor(servers.length / 2) + 1)).map(({ id }) => id);
  const later = selectStarts(plan.actions, ({ id }) => deferred.includes(id), false);
  if (later.length === 0) return plan;
  const first = selectStarts(plan.actions, ({ id }) => !deferred.includes(id), true);
  return { ...plan, actions: [...first, ...later, { kind: "verify", what: verifyText(layout) }] };
}

/** Returns the ensemble's size before the plan, or null if the plan changes no zoo.cfg. */
function countFormerServers(plan: Plan): number | null {
  for (const { action } of listSteps(plan)) {
    if (action.kind === "file" && action.path.endsWith("/zoo.cfg") && action.before !== null)
      return action.before.match(/^server\.\d+=/gm)?.length ?? 1;
  }
  return null;
}

/** Filters the daemons that the actions start. If `keepsOthers` is true, all other actions are kept. */
function selectStarts(
  actions: readonly Action[],
  isWanted: (daemon: Daemon) => boolean,
  keepsOthers: boolean,
): Action[] {
  return actions.flatMap((action): Action[] => {
    if (action.kind === "start") {
      const daemons = action.daemons.filter(isWanted);
      return daemons.length === 0 ? [] : [{ ...action, daemons }];
    }
    if (action.kind !== "hosts") return keepsOthers ? [action] : [];
    const parts = action.parts
      .map((part) => ({ ...part, actions: selectStarts(part.actions, isWanted, keepsOthers) }))
      .filter((part) => keepsOthers || part.actions.length > 0);
    return keepsOthers || parts.length > 0 ? [{ ...action, parts }] : [];
  });
}
