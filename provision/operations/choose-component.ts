/** Resolves a component name to the workers that run the component. */

import { escapeControls } from "../../src/platform/base/index.ts";
import type { Runtime } from "../../src/runtime/index.ts";
import { isSystemId } from "../../src/storm/topology/topology-id.ts";
import type { ClusterLayout } from "../cluster/layout.ts";
import { toNodeName } from "../cluster/node-part.ts";
import { callAnyNimbus, fetchClusterSummary, fetchTopologyInfo } from "../processes/call-nimbus.ts";
import type { ProcessRow } from "../site/site.ts";
import { chooseProcesses, matchProcesses, unknownNameError } from "./choose.ts";
import { findSlotWorker, listInnerHosts } from "./slot-workers.ts";

interface PlacedComponent {
  readonly name: string;
  /** The component's name and id, each with and without the topology prefix. */
  readonly selectors: readonly string[];
  /** The name with the topology prefix, such as `word-count/split`. */
  readonly fullName: string;
  readonly workers: readonly ProcessRow[];
}

/**
 * Like `chooseProcesses`, but `selector` may also be a component's name or id, optionally prefixed with `TOPOLOGY/`.
 * This selects all workers that run the component. Throws SL-CLUSTER-TARGET.
 */
export async function chooseProcessesOrComponent(
  runtime: Runtime,
  layout: ClusterLayout,
  rows: readonly ProcessRow[],
  selector: string,
): Promise<readonly ProcessRow[]> {
  const processes = matchProcesses(rows, toNodeName(layout.spec, selector));
  if (processes.length > 0) return processes;
  const components = await fetchComponents(runtime, layout, rows);
  const [first, ...others] = components.filter(({ selectors }) => selectors.includes(selector));
  const ownNames = components.map(({ name }) => escapeControls(name)).filter((name) => !isSystemId(name));
  if (first === undefined) return chooseProcesses(rows, selector, ownNames);
  if (others.length === 0) return first.workers;
  const names = escapeControls(
    [first, ...others]
      .map(({ fullName }) => fullName)
      .sort()
      .join(", "),
  );
  throw unknownNameError(
    { en: `several topologies have a component named "${selector}"`, zh: `多个 topology 都有名为“${selector}”的组件` },
    { en: `the matches are: ${names}`, zh: `匹配项：${names}` },
    { en: "use one of these names", zh: "请使用其中一个名字" },
  );
}

async function fetchComponents(
  runtime: Runtime,
  layout: ClusterLayout,
  rows: readonly ProcessRow[],
): Promise<PlacedComponent[]> {
  // Most commands that load this module never need the client.
  const { fetchComponentNames } = await import("../../src/storm/client/index.ts");
  const hosts = listInnerHosts(layout);
  const topologies = (await fetchClusterSummary(runtime, layout))?.topologies ?? [];
  const placed = topologies.map(async ({ id: topologyId, name: topology }) => {
    const info = await fetchTopologyInfo(runtime, layout, topologyId);
    const names = await callAnyNimbus(runtime, layout, (calls) => fetchComponentNames(calls, topologyId));
    return [...Map.groupBy(info?.executors ?? [], ({ component_id }) => component_id)].map(([id, executors]) => {
      const workers = new Set(executors.map((executor) => findSlotWorker(hosts, rows, topologyId, executor)));
      const name = names?.getName(id) ?? id;
      const selectors = [name, id].flatMap((each) => [each, `${topology}/${each}`]);
      return { name, selectors, fullName: `${topology}/${name}`, workers: rows.filter((row) => workers.has(row)) };
    });
  });
  return (await Promise.all(placed)).flat();
}
