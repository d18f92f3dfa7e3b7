/** Finds out what a plan opens to other machines. This code is pure. */
import { readJson } from "../../src/platform/base/index.ts";
import type { Text } from "../../src/platform/i18n/index.ts";
import { getAllowListPath, parseAllowList } from "../../src/runtime/index.ts";
import { formatAllowEntry, subtractAllowEntries } from "../cluster/allow-list.ts";
import { getNodePartPath } from "../cluster/files.ts";
import type { ClusterLayout } from "../cluster/layout.ts";
import { listSteps, type Plan } from "../plan/actions.ts";

/**
 * Returns what the person must agree to, such as `let in 192.168.1.50`. The file may be older than the cluster's list,
 * and name somebody who was removed since. Null means that the plan lets nobody in whom the cluster refuses now.
 */
export function describeOpening(plan: Plan, { folder }: ClusterLayout): Text | null {
  const added = listWrites(plan, getAllowListPath(folder)).flatMap(({ before, text }) => {
    const old = parseAllowList(before ?? "");
    return old === null ? [] : subtractAllowEntries(parseAllowList(text)?.allow ?? [], old.allow);
  });
  const entries = [...new Set(added.map(formatAllowEntry))];
  if (entries.length === 0) return null;
  return { en: `let in ${entries.join(", ")}`, zh: `允许 ${entries.join("、")} 连接` };
}

/**
 * True means that the plan gives a host its first daemons, or further ports.
 * Only then somebody may have to open a firewall.
 */
export function opensPorts(plan: Plan, { folder }: ClusterLayout): boolean {
  return listWrites(plan, getNodePartPath(folder)).some(({ before, text }) => {
    const old = listPorts(before ?? "");
    return listPorts(text).some((port) => !old.includes(port));
  });
}

function listWrites(plan: Plan, path: string): { readonly before: string | null; readonly text: string }[] {
  return listSteps(plan).flatMap(({ action }) => (action.kind === "file" && action.path === path ? [action] : []));
}

/** `text`: that of a node.json. A damaged one has no ports. */
function listPorts(text: string): number[] {
  try {
    return (readJson(text) as ClusterLayout).daemons.flatMap(({ ports }) => ports.map(({ port }) => port));
  } catch {
    return [];
  }
}
