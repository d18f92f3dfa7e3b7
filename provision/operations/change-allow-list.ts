/** Reads and changes who may connect to a cluster. It writes files, and starts or stops nothing. */

import { isStormLabError, type StormLabError } from "../../src/platform/base/index.ts";
import { basename } from "../../src/platform/base/paths.ts";
import { type AllowEntry, getAllowListPath } from "../../src/runtime/index.ts";
import {
  type AllowChange,
  changeAllowEntries,
  formatAllowEntry,
  intersectAllowEntries,
  subtractAllowEntries,
  toAllowValue,
} from "../cluster/allow-list.ts";
import type { ClusterSpec } from "../cluster/cluster-spec.ts";
import { editClusterFile } from "../cluster/edit-cluster-file.ts";
import { type ClusterFile, formatClusterFileCopy } from "../cluster/file-copy.ts";
import { getNodePartPath } from "../cluster/files.ts";
import { getFirewallScriptPath } from "../cluster/firewall-script.ts";
import { type ClusterLayout, countNodes } from "../cluster/layout.ts";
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
  /** The entries that any node had before the change. */
  readonly before: readonly AllowEntry[];
  /** The hosts that could not be reached. They keep the list that they have. */
  readonly lostHosts: readonly string[];
  readonly laxHosts: readonly LaxHost[];
}

/** A host that has missed a removal. */
export interface LaxHost {
  readonly host: string;
  /** Whom only this host accepts, as a text. */
  readonly sources: string;
  /** Gives it the list of the others. */
  readonly command: string;
}

interface DeployedLists {
  /**
   * What every host that answers permits. A host that was off can have missed only a removal,
   * since an addition needs all hosts.
   */
  readonly entries: readonly AllowEntry[];
  readonly hosts: readonly { readonly host: string; readonly entries: readonly AllowEntry[] }[];
  readonly lost: readonly { readonly node: string; readonly host: string; readonly error: StormLabError }[];
}

/**
 * Returns the list as the nodes have it. Rejects with SL-CLUSTER-NONE, and with a host's error if none can be reached.
 */
export async function readAllowList(context: ProvisionContext, name: string): Promise<AllowResult> {
  const layout = await loadCluster(context, name);
  const deployed = await readDeployedLists(context, layout.spec);
  requireHosts(deployed, false);
  return {
    layout: { ...layout, spec: { ...layout.spec, allow: deployed.entries } },
    before: deployed.entries,
    lostHosts: deployed.lost.map(({ host }) => host),
    laxHosts: findLaxHosts(name, deployed),
  };
}

/** Returns the hosts that accept somebody whom another host refuses. Hosts that cannot be reached do not count. */
export async function listLaxHosts(context: ProvisionContext, spec: ClusterSpec): Promise<LaxHost[]> {
  return findLaxHosts(spec.name, await readDeployedLists(context, spec));
}

/**
 * Writes the changed list into cluster.yaml and to each node. It counts for the next connection.
 * Other edits in the person's file wait for the next `up`. A removal closes every host that answers. An addition
 * rejects with the error of a host that cannot be reached, and then nothing has changed. Rejects with SL-CLUSTER-NONE.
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
    const deployed = await readDeployedLists(context, { ...(await parseClusterFile(running.text, null)), name });
    requireHosts(deployed, !change.isRemoval);
    const text = withEntries(running, changeAllowEntries(deployed.entries, change));
    const spec = { ...(await parseClusterFile(text, null)), name };
    const lostNodes = deployed.lost.map(({ node }) => node);
    const { layout, plan } = await prepareUp(context, spec, formatClusterFileCopy({ ...running, text }), { lostNodes });
    const own = await readEditableFile(context, name);
    const ownText = withEntries(own, changeAllowEntries((await parseClusterFile(own.text, own.source)).allow, change));
    const writes = { ...plan, actions: selectWrites(plan.actions, layout) };
    const prepared = { layout, plan: await withSource(context, writes, { ...own, text: ownText, isEdited: true }) };
    await createSite(context, layout).applyUp(prepared, { onStep: () => {}, interrupted: signal, retain: false });
    return {
      layout,
      before: [deployed, ...deployed.hosts].flatMap(({ entries }) => entries),
      lostHosts: deployed.lost.map(({ host }) => host),
      laxHosts: [],
    };
  });
}

/** Another machine may have changed the list of a cluster on hosts. That machine's changes must not be undone. */
async function readDeployedLists(context: ProvisionContext, spec: ClusterSpec): Promise<DeployedLists> {
  const used = getTraits(spec).isShared ? spec.hosts.slice(0, countNodes(spec)) : [];
  const answers = await Promise.all(
    used.map(async ({ host }, index) => {
      try {
        const state = await readHostState(await context.hosts.getHost(spec, index + 1), spec);
        return state === null ? [] : [{ host, entries: (await parseClusterFile(state.clusterFile, null)).allow }];
      } catch (error) {
        if (!isStormLabError(error) || error.code === "SL-HOST-INTERRUPTED") throw error;
        return [{ node: `node${index + 1}`, host, error }];
      }
    }),
  ).then((all) => all.flat());
  const hosts = answers.filter((answer) => "entries" in answer);
  const [first = spec.allow, ...others] = hosts.map(({ entries }) => entries);
  return {
    entries: others.reduce(intersectAllowEntries, first),
    hosts,
    lost: answers.filter((answer) => "error" in answer),
  };
}

/** Throws the error of the first lost host, if all hosts are needed, or if none has answered. */
function requireHosts({ hosts, lost: [first] }: DeployedLists, needsAll: boolean): void {
  if (first !== undefined && (needsAll || hosts.length === 0)) throw first.error;
}

function findLaxHosts(cluster: string, deployed: DeployedLists): LaxHost[] {
  return deployed.hosts.flatMap(({ host, entries }) => {
    const more = subtractAllowEntries(entries, deployed.entries);
    const [first] = more;
    if (first === undefined) return [];
    // Any change gives all hosts the list that they have in common, so the command must only take
    // nothing from that list.
    const kept = deployed.entries.find(({ from }) => from === first.from)?.services ?? [];
    const change = kept.length === 0 ? "--remove" : kept.map((service) => `--service ${service}`).join(" ");
    const command = `storm-lab allow ${first.from} ${change} --cluster ${cluster}`;
    return [{ host, sources: more.map(formatAllowEntry).join(", "), command }];
  });
}

function withEntries({ text }: ClusterFile, entries: readonly AllowEntry[]): string {
  return editClusterFile(text, ["allow"], toAllowValue(entries));
}

/** Keeps the rewrites of files that hold the list. */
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
