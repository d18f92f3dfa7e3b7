/** Reads and changes who may connect to a cluster. It writes files, and starts or stops nothing. */
import { basename } from "../../src/platform/base/paths.ts";
import { type AllowEntry, getAllowListPath } from "../../src/runtime/index.ts";
import { isClosing, lacksAllowList } from "../access/closing.ts";
import { type AllowChange, changeAllowEntries, toAllowValue } from "../cluster/allow-list.ts";
import { editClusterFile } from "../cluster/edit-cluster-file.ts";
import { type ClusterFile, formatClusterFileCopy } from "../cluster/file-copy.ts";
import { getNodePartPath } from "../cluster/files.ts";
import { getFirewallScriptPath } from "../cluster/firewall-script.ts";
import type { ClusterLayout } from "../cluster/layout.ts";
import { parseClusterFile } from "../cluster/read-cluster-file.ts";
import { getTraits } from "../cluster/target-traits.ts";
import { readHostState } from "../hosts/read-host-state.ts";
import type { Action } from "../plan/actions.ts";
import { loadCluster, type ProvisionContext, requireCluster } from "../site/provision-context.ts";
import { readEditableFile, readRunningFile, withSource } from "./cluster-file.ts";
import { createSite } from "./create-site.ts";
import { withClusterLock } from "./lock.ts";
import { prepareUp } from "./up.ts";

export interface AllowResult {
  /** The spec of this layout has the new list. */
  readonly layout: ClusterLayout;
  /** The list before the change. */
  readonly before: readonly AllowEntry[];
  /** False: an older version has made the cluster, so it accepts everybody until it is upgraded. */
  readonly isEnforced: boolean;
}

/** Returns the list as the nodes have it. Rejects with SL-CLUSTER-NONE, and with the error of a first host that cannot be reached. */
export async function readAllowList(context: ProvisionContext, name: string): Promise<AllowResult> {
  const layout = await loadCluster(context, name);
  const allow = await readDeployedEntries(context, name, await readRunningFile(context, name));
  const isEnforced = !(await lacksAllowList(context, layout));
  return { layout: { ...layout, spec: { ...layout.spec, allow } }, before: allow, isEnforced };
}

/**
 * Writes the changed list into cluster.yaml and to each node. It counts for the next connection. Other edits in the person's file wait for
 * the next `up`. Rejects with SL-CLUSTER-NONE, and with the error of a host that cannot be reached; then nothing has changed.
 */
export async function changeAllowList(
  context: ProvisionContext,
  name: string,
  change: AllowChange,
  signal: AbortSignal,
): Promise<AllowResult> {
  await requireCluster(context, name);
  return withClusterLock(context, name, async () => {
    const running = await readRunningFile(context, name);
    const before = await readDeployedEntries(context, name, running);
    const text = withEntries(running, changeAllowEntries(before, change));
    const spec = { ...(await parseClusterFile(text, null)), name };
    const { layout, plan } = await prepareUp(context, spec, formatClusterFileCopy({ ...running, text }));
    const own = await readEditableFile(context, name);
    const ownText = withEntries(own, changeAllowEntries((await parseClusterFile(own.text, own.source)).allow, change));
    const writes = { ...plan, actions: selectWrites(plan.actions, layout) };
    const prepared = { layout, plan: await withSource(context, writes, { ...own, text: ownText, isEdited: true }) };
    await createSite(context, layout).applyUp(prepared, { onStep: () => {}, interrupted: signal, retain: false });
    return { layout, before, isEnforced: !isClosing(plan, layout) };
  });
}

/** Another machine may have changed the list of a cluster on hosts. That machine's changes must not be undone. */
async function readDeployedEntries(
  context: ProvisionContext,
  name: string,
  file: ClusterFile,
): Promise<readonly AllowEntry[]> {
  const spec = { ...(await parseClusterFile(file.text, null)), name };
  const state = getTraits(spec).isShared ? await readHostState(await context.hosts.getHost(spec, 1), spec) : null;
  return state === null ? spec.allow : (await parseClusterFile(state.clusterFile, null)).allow;
}

function withEntries({ text }: ClusterFile, entries: readonly AllowEntry[]): string {
  return editClusterFile(text, ["allow"], toAllowValue(entries));
}

/** Keeps the rewrites of files that hold the list. A missing allow list stays missing, so that `upgrade` still asks before it closes. */
function selectWrites(actions: readonly Action[], layout: ClusterLayout): Action[] {
  const paths = [getAllowListPath, getNodePartPath, getFirewallScriptPath].map((getPath) => getPath(layout.folder));
  return actions.flatMap((action): Action[] => {
    if (action.kind === "hosts" && action.do === "up")
      return [
        { ...action, parts: action.parts.map((part) => ({ ...part, actions: selectWrites(part.actions, layout) })) },
      ];
    const isRewrite = action.kind === "file" && action.before !== null;
    return isRewrite && (paths.includes(action.path) || basename(action.path) === "cluster.yaml") ? [action] : [];
  });
}
