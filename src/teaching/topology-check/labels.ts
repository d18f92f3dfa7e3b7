/** Replaces the component ids that Trident and the DRPC builder generate with the user's own names. */

import { ComponentNames } from "../../storm/topology/index.ts";
import { isInternalId } from "./graph.ts";
import { nameState, type Runner, type RunRecord, type Scenario } from "./runner.ts";

/** Returns a runner whose components have their labels as ids.  */
export function applyLabels(runner: Runner): Runner {
  const { engine, topology } = runner;
  const labels = new Map<string, string>();
  // Keep the ids of Storm's internal components, because the analysis relies on them.
  const names = new ComponentNames(topology.components.filter(({ id }) => !isInternalId(id)));
  for (const { id } of topology.components)
    labels.set(id, names.getName(id)).set(nameState(id), nameState(names.getName(id)));
  const ids = new Map([...labels].map(([id, label]) => [label, id]));
  const toLabel = (id: string) => labels.get(id) ?? id;
  const toId = (label: string) => ids.get(label) ?? label;
  const components = topology.components.map((node) => ({
    ...node,
    id: toLabel(node.id),
    inputs: node.inputs.map((input) => ({ ...input, componentId: toLabel(input.componentId) })),
  }));
  return {
    engine,
    topology: { ...topology, components },
    run: async (scenario, signal) => renameRecord(await runner.run(renameScenario(scenario, toId), signal), toLabel),
    [Symbol.asyncDispose]: () => runner[Symbol.asyncDispose](),
  };
}

type Rename = (name: string) => string;

function renameScenario(scenario: Scenario, rename: Rename): Scenario {
  return {
    ...scenario,
    placement: renameKeys(scenario.placement, rename),
    recordedInput: renameKeys(scenario.recordedInput, rename),
    faults: renameComponents(scenario.faults, rename),
    replays: renameComponents(scenario.replays, rename),
    omissions: renameComponents(scenario.omissions, rename),
  };
}

function renameRecord(record: RunRecord, rename: Rename): RunRecord {
  return {
    ...record,
    tasks: renameComponents(record.tasks, rename),
    events: record.events.map((event) =>
      event.kind === "write" && event.isFile !== true ? { ...event, text: rename(event.text) } : event,
    ),
    limitedSpouts: record.limitedSpouts.map(rename),
    stored: renameKeys(record.stored, rename),
  };
}

function renameKeys<T>(values: Readonly<Record<string, T>>, rename: Rename): Record<string, T> {
  return Object.fromEntries(Object.entries(values).map(([key, value]) => [rename(key), value]));
}

function renameComponents<T extends { readonly component: string }>(items: readonly T[], rename: Rename): T[] {
  return items.map((item) => ({ ...item, component: rename(item.component) }));
}
