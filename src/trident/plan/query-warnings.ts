/** Warns about state queries that may be routed to a task that does not own the key. This code is pure. */
import type { Text } from "../../platform/i18n/index.ts";
import { ChangelogMapStateFactory } from "../state/changelog-map-state.ts";
import { DatabaseMapStateFactory } from "../state/database-map-state.ts";
import { MemoryMapStateFactory } from "../state/memory-map-state.ts";
import type { Node, Repartition } from "./node.ts";

/** The states in which a task can reliably read only its own keys. A custom state may be shared by all tasks. */
const partitionedFactories = [MemoryMapStateFactory, ChangelogMapStateFactory, DatabaseMapStateFactory];

export function listQueryWarnings(nodes: readonly Node[], parallelismByNode: ReadonlyMap<Node, number>): Text[] {
  return nodes.flatMap((writer) => {
    const { state, isPersisting } = writer;
    const factory = state?.factory;
    const tasks = parallelismByNode.get(writer) ?? 1;
    if (isPersisting !== true || tasks === 1 || !isPartitioned(factory)) return [];
    if (!listLastRepartitions(writer).every(isByKey)) return [];
    const queries = nodes.filter((node) => node.state === state && node !== writer);
    if (queries.flatMap(listLastRepartitions).every(mayReachKey)) return [];
    return {
      en: `state "${factory.name}" has ${tasks} tasks, so a stateQuery may reach the wrong one; call groupBy on the key before the query`,
      zh: `状态“${factory.name}”有 ${tasks} 个 task，stateQuery 可能查询到错误的 task；请在查询前按 key 调用 groupBy`,
    };
  });
}

function isPartitioned(factory: unknown): factory is { readonly name: string } {
  return partitionedFactories.some((each) => factory instanceof each);
}

/** Returns the last repartitioning on each path to the node, or null for a path without one. */
function listLastRepartitions({ inputs }: Node): (Repartition | null)[] {
  return inputs.length === 0
    ? [null]
    : inputs.flatMap(({ from, repartition }) => repartition ?? listLastRepartitions(from));
}

function isByKey(repartition: Repartition | null): boolean {
  return repartition?.type === "fields" && repartition.fields.length > 0;
}

function mayReachKey(repartition: Repartition | null): boolean {
  return isByKey(repartition) || repartition?.type === "all" || repartition?.type === "custom";
}
