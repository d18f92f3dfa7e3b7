/** Finds the Trident state that the option `result` selects. This code is pure. */
import { isObject, type ResultValue } from "../../../storm/results/values.ts";
import { listUpstream } from "../graph.ts";
import { nameState } from "../runner.ts";
import { flatten } from "./entries.ts";
import type { RunSummary } from "./run-summary.ts";
import { listStores } from "./stored-views.ts";
import type { View } from "./view.ts";

export interface StateView extends View {
  /** Returns the state's values by key. */
  readValue(run: RunSummary): ResultValue;
}

/** Matches a row of a `DatabaseMapStateFactory`, such as `counts:["storm"]`. */
const rowKey = /^([^[]+):(\[.*\])$/s;

/**
 * Returns the state, table or map with this name, or the state of the component with this name. Storm's own map states
 * have no names, so the topology's last state answers to any name that nothing else has. Returns null if there is none.
 */
export function findStateView(reference: RunSummary, name: string): StateView | null {
  const { nodes, record } = reference;
  const isPublished = nodes.some(({ id }) => Object.hasOwn(reference.get(id).snapshots.at(-1)?.published ?? {}, name));
  if (isPublished || Object.hasOwn(record.stored, name) || Object.hasOwn(record.files ?? {}, name)) return null;
  const stores = nodes.flatMap(({ id }) => listStores(reference, id).map((store) => ({ id, store })));
  const named = stores.findLast(({ store }) => findNamedPart(record.stored[store], name) !== undefined);
  if (named !== undefined) return createView(named.id, named.store, name, (value) => findNamedPart(value, name) ?? {});
  const stateful = stores.filter(({ id, store }) => store === nameState(id)).map(({ id }) => id);
  const isLast = (id: string) => stateful.every((other) => listUpstream(nodes, id).includes(other));
  const id = stateful.find(nodes.some((node) => node.id === name) ? (each) => each === name : isLast);
  if (id === undefined) return null;
  return createView(id, nameState(id), name, (value) => {
    const [only, ...others] = groupRows(value).values();
    return only !== undefined && others.length === 0 ? only : value;
  });
}

/** Returns the map or list with this name, at any depth of a store. */
export function findNamedPart(value: ResultValue | undefined, name: string): ResultValue | undefined {
  if (value === undefined || !isObject(value)) return undefined;
  if (Object.hasOwn(value, name) && typeof value[name] === "object") return value[name];
  const nested = Object.values(value).map((part) => findNamedPart(part, name));
  return groupRows(value).get(name) ?? nested.find((part) => part !== undefined);
}

/** Returns the rows of each database state by its name. A key of one plain text loses its brackets. */
function groupRows(store: ResultValue): Map<string, ResultValue> {
  const rows = Object.entries(isObject(store) ? store : {}).flatMap(([row, value]) => {
    const [, state, key = ""] = rowKey.exec(row) ?? [];
    return state === undefined ? [] : [{ state, entry: [key.replace(/^\["([^"\\]*)"\]$/, "$1"), value] as const }];
  });
  const groups = [...Map.groupBy(rows, ({ state }) => state)];
  return new Map(groups.map(([state, own]) => [state, Object.fromEntries(own.map(({ entry }) => entry))]));
}

function createView(
  component: string,
  store: string,
  name: string,
  select: (value: ResultValue) => ResultValue,
): StateView {
  const readValue = (run: RunSummary) => select(run.record.stored[store] ?? {});
  const read = (run: RunSummary) => flatten(readValue(run), [name]);
  return { component, kind: "stored", name: store, trend: 0, readValue, read };
}
