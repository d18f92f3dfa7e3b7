/** Resolves the process and node names that a user types. */

import { clusterTargetError, type StormLabError, suggest } from "../../src/platform/base/index.ts";
import type { Text } from "../../src/platform/i18n/index.ts";
import type { ClusterLayout, Node } from "../cluster/layout.ts";
import { toNodeName } from "../cluster/node-part.ts";
import type { ProcessRow } from "../site/site.ts";

/** Returns the processes that match a node (`node2`), a slot (`node2:6710`), a role (`worker`) or a process id. */
export function matchProcesses(rows: readonly ProcessRow[], selector: string): ProcessRow[] {
  return rows.filter(
    ({ id, node, role }) => [id, node, role, `${role}s`].includes(selector) || id === `worker ${selector}`,
  );
}

/**
 * Like `matchProcesses`, but returns all rows without a `selector`. Throws SL-CLUSTER-TARGET, which also lists
 * `otherNames`.
 */
export function chooseProcesses(
  rows: readonly ProcessRow[],
  selector: string | undefined,
  otherNames: readonly string[] = [],
): ProcessRow[] {
  if (selector === undefined) return [...rows];
  const chosen = matchProcesses(rows, selector);
  if (chosen.length > 0) return chosen;
  const names = [...new Set([...rows.flatMap(({ id, node, role }) => [node, role, id]), ...otherNames])];
  throw unknownNameError(
    { en: `the cluster has no process, node or role ${selector}`, zh: `集群里没有叫 ${selector} 的进程、节点或角色` },
    { en: `it has: ${names.join(", ")}`, zh: `它有：${names.join(", ")}` },
    suggest({ en: "{0}   shows the names of all processes", zh: "{0}   列出所有进程的名字" }, "storm-lab ps"),
  );
}

/** Throws SL-CLUSTER-TARGET. */
export function requireNode({ nodes, spec }: Pick<ClusterLayout, "nodes" | "spec">, name: string): Node {
  const node = nodes.find((one) => one.name === toNodeName(spec, name));
  if (node !== undefined) return node;
  const names = nodes.map((one) => one.name).join(", ");
  throw unknownNameError(
    { en: `the cluster has no node ${name}`, zh: `集群没有节点 ${name}` },
    { en: `its nodes are ${names}`, zh: `它的节点是 ${names}` },
    suggest(
      { en: "{0}   shows which daemon is on which node", zh: "{0}   显示哪个守护进程在哪个节点上" },
      "storm-lab ps",
    ),
  );
}

export function unknownNameError(what: Text, why: Text, hint: Text): StormLabError {
  return clusterTargetError({ what, why, hint });
}
