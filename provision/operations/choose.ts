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
    {
      en: `no process, node or role named "${selector}" in the cluster`,
      zh: `集群中没有名为“${selector}”的进程、节点或角色`,
    },
    { en: `valid names are: ${names.join(", ")}`, zh: `可用的名称：${names.join(", ")}` },
    suggest({ en: "run `{0}` to list all processes", zh: "运行 `{0}` 查看所有进程" }, "storm-lab ps"),
  );
}

/** Throws SL-CLUSTER-TARGET. */
export function requireNode({ nodes, spec }: Pick<ClusterLayout, "nodes" | "spec">, name: string): Node {
  const node = nodes.find((one) => one.name === toNodeName(spec, name));
  if (node !== undefined) return node;
  const names = nodes.map((one) => one.name).join(", ");
  throw unknownNameError(
    { en: `node "${name}" not found in the cluster`, zh: `集群中不存在节点“${name}”` },
    { en: `the cluster's nodes are ${names}`, zh: `现有的节点：${names}` },
    suggest(
      { en: "run `{0}` to see which daemons run on each node", zh: "运行 `{0}` 查看各节点上的守护进程" },
      "storm-lab ps",
    ),
  );
}

export function unknownNameError(what: Text, why: Text, hint: Text): StormLabError {
  return clusterTargetError({ what, why, hint });
}
