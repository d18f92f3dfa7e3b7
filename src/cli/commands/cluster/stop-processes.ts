/** Stops chosen processes of a cluster, after their topologies have been drained. */
import {
  chooseProcesses,
  createSite,
  loadCluster,
  type ProcessRow,
  type ProvisionContext,
  type Site,
  type StoppedTopologies,
  toNodeName,
} from "../../../../provision/index.ts";
import type { CommandContext } from "../../command.ts";
import { waitForReassignment, withDrainedWorkers } from "./drain-workers.ts";

/** The processes that the user has chosen. */
export interface Selection extends StoppedTopologies {
  readonly context: CommandContext;
  readonly rows: readonly ProcessRow[];
  readonly site: Site;
  /** A node, a role or a process. Undefined means the whole cluster. */
  readonly selector: string | undefined;
}

/** `what` is what the user has typed for `selector`. */
export async function selectProcesses(
  context: CommandContext,
  provisionContext: ProvisionContext,
  name: string,
  { what, consent }: Pick<Selection, "consent"> & { readonly what?: string | undefined },
): Promise<Selection> {
  const layout = await loadCluster(provisionContext, name);
  const site = createSite(provisionContext, layout);
  const selector = what === undefined ? undefined : toNodeName(layout.spec, what);
  const rows = chooseProcesses(await site.list(), selector);
  const topologyIds = rows.flatMap(({ topology, state }) => (state === "running" ? (topology ?? []) : []));
  return { context, runtime: provisionContext.runtime, layout, site, selector, rows, topologyIds, consent };
}

export async function drainAndStop(selection: Selection): Promise<string[]> {
  const stopped = await stopDrainedWorkers(selection);
  if (stopped === null) return stopProcesses(selection);
  return [...stopped, ...(await selection.site.stop(selection.rows.filter((row) => !runsTopologies(row))))];
}

/**
 * The workers of a drained topology stop first, because nimbus must activate it again for the next `start`. Stops
 * nothing and returns null if no topology needs draining.
 */
export async function stopDrainedWorkers(selection: Selection): Promise<string[] | null> {
  const { context, site, topologyIds } = selection;
  return withDrainedWorkers(context, selection, async (isDrained) => {
    if (!isDrained) return null;
    const ids = await stopProcesses({ ...selection, rows: selection.rows.filter(runsTopologies) });
    // The remaining workers would send tuples to the stopped ones, and then replay them.
    const remains = ({ topology, state }: ProcessRow) => state === "running" && topologyIds.includes(topology ?? "");
    if (selection.selector !== undefined && (await site.list()).some(remains))
      await waitForReassignment(context, selection);
    return ids;
  });
}

function runsTopologies({ role }: ProcessRow): boolean {
  return role === "worker" || role === "supervisor";
}

async function stopProcesses({ site, rows, selector }: Selection): Promise<string[]> {
  const ids = await site.stop(rows);
  if (!rows.some(({ role }) => role === "supervisor")) return ids;
  // A supervisor may have launched a worker just before it stopped.
  const late = (await site.list()).filter(
    ({ role, node }) => role === "worker" && (selector === undefined || node === selector),
  );
  return [...ids, ...(await site.stop(late))];
}
