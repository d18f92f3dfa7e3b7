/**
 * Builds the conf that describes the states and source positions of Trident's components to `submit` and savepoints.
 */
import {
  type Conf,
  kafkaSourcesKey,
  savepointKeys,
  stateKeys,
  type TridentStateSpec,
} from "../../storm/topology/index.ts";
import type { Sinks } from "../coordinator.ts";
import { ChangelogMapStateFactory } from "../state/changelog-map-state.ts";
import { DatabaseMapStateFactory } from "../state/database-map-state.ts";
import { MemoryMapStateFactory } from "../state/memory-map-state.ts";
import type { Node } from "./node.ts";
import type { Segment } from "./segments.ts";

/** A custom state may be stored anywhere, so it is assumed to write to a database. */
export function writesDatabase({ isPersisting, state }: Node): boolean {
  return isPersisting === true && !(state?.factory instanceof MemoryMapStateFactory);
}

export function readsFiles(spout: { getComponentConfiguration?(): Conf | null }): boolean {
  return stateKeys.files in (spout.getComponentConfiguration?.() ?? {});
}

/** Returns the conf that tells savepoints and `submit` that a wrapped ordinary spout stores its own position. */
export function createSourceConf({ nodes }: Segment, hasDatabase: boolean): Conf {
  const confs = nodes.map(({ source }) => source?.spout.getComponentConfiguration?.() ?? {});
  const [kind] = confs.flatMap((conf) => conf[stateKeys.kind] ?? []);
  const files = confs.flatMap((conf) => conf[stateKeys.files] ?? []);
  const sources = confs.flatMap((conf) => conf[kafkaSourcesKey] ?? []);
  return {
    ...(sources.length > 0 && { [kafkaSourcesKey]: sources }),
    ...(kind !== undefined && { [stateKeys.kind]: kind === "position" && hasDatabase ? "database" : kind }),
    ...(files.length > 0 && { [stateKeys.files]: files }),
  };
}

/** Returns the conf that tells savepoints which states these nodes write. */
export function createStatesConf(written: readonly Node[], states: ReadonlyMap<Node, TridentStateSpec>): Conf {
  const own = written.flatMap((node) => states.get(node) ?? []);
  return {
    [stateKeys.tridentStates]: own,
    [savepointKeys.states]: own.filter(({ address }) => address !== null).map(({ name }) => name),
    ...(own.length === written.length && { [savepointKeys.stateNames]: own.map(({ name }) => name) }),
  };
}

/** Describes the built-in state that each node writes. `getGroup` returns a node's batch group. */
export function describeStates(nodes: readonly Node[], getGroup: (node: Node) => string): Map<Node, TridentStateSpec> {
  const states = new Map<Node, TridentStateSpec>();
  for (const node of nodes) {
    const state = node.isPersisting === true ? describeFactory(node.state?.factory) : null;
    if (state === null) continue;
    const group = nodes.filter((each) => getGroup(each) === getGroup(node));
    const stream = group.flatMap(({ source }) => source?.streamId ?? []).join("+");
    const index = [...states.values()].filter((each) => each.stream === stream && each.name === state.name).length;
    const shape = node.state?.shape;
    states.set(node, {
      ...state,
      stream,
      index,
      ...(node.state?.use === "window" && { isInternal: true, isPerTask: true }),
      ...(shape !== undefined && { isInternal: true, shape }),
    });
  }
  return states;
}

function describeFactory(factory: unknown): Omit<TridentStateSpec, "stream" | "index"> | null {
  if (factory instanceof MemoryMapStateFactory)
    return { name: factory.name, address: null, form: "rows", isShared: false };
  if (factory instanceof ChangelogMapStateFactory)
    return { name: factory.name, address: factory.database, form: "changelog", isShared: false };
  if (factory instanceof DatabaseMapStateFactory)
    return { name: factory.name, address: factory.database, form: "rows", isShared: factory.guarantee === "none" };
  return null;
}

/**
 * Describes whether the states tolerate a smaller replay. Built-in states do, because they undo a whole attempt. A
 * custom state may store a transaction id per key, as in Storm, and would then count a key twice if the replay omits
 * it. That is acceptable only with the guarantee `none`.
 */
export function describeSinks(nodes: readonly Node[]): Sinks {
  const ours = [MemoryMapStateFactory, DatabaseMapStateFactory, ChangelogMapStateFactory];
  const ofUser = nodes.filter(
    ({ isPersisting, state }) => isPersisting === true && !ours.some((type) => state?.factory instanceof type),
  );
  return {
    hasUserState: ofUser.length > 0,
    takeSmallerReplay: ofUser.every(({ state }) => state?.factory.guarantee === "none"),
  };
}
