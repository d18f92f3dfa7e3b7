/** Makes the conf from which `submit` and savepoints learn what Trident's components keep. */
import {
  type Conf,
  kafkaSourcesKey,
  savepointKeys,
  stateKeys,
  type TridentStateSpec,
} from "../../../storm/topology/index.ts";
import type { Sinks } from "../coordinator.ts";
import { ChangelogMapStateFactory } from "../state/changelog-map-state.ts";
import { DatabaseMapStateFactory } from "../state/database-map-state.ts";
import { MemoryMapStateFactory } from "../state/memory-map-state.ts";
import type { Node } from "./node.ts";
import type { Segment } from "./segments.ts";

/** A state of the user's own may lie anywhere, so it counts as a database. */
export function writesDatabase({ isPersisting, state }: Node): boolean {
  return isPersisting === true && !(state?.factory instanceof MemoryMapStateFactory);
}

/**
 * An ordinary spout, such as a `FileSpout`, keeps its position by itself.
 * Savepoints and `submit` must know that of its component.
 */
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

/**
 * Describes the state of each node that writes one of storm-lab's own classes.
 * `getGroup` returns a node's group of batches.
 */
export function describeStates(nodes: readonly Node[], getGroup: (node: Node) => string): Map<Node, TridentStateSpec> {
  const states = new Map<Node, TridentStateSpec>();
  for (const node of nodes) {
    const state = node.isPersisting === true ? describeFactory(node.state?.factory) : null;
    if (state === null) continue;
    const group = nodes.filter((each) => getGroup(each) === getGroup(node));
    const stream = group.flatMap(({ source }) => source?.streamId ?? []).join("+");
    const index = [...states.values()].filter((each) => each.stream === stream && each.name === state.name).length;
    const isInternal = node.state?.use === "window" || node.state?.use === "journal";
    states.set(node, { ...state, stream, index, ...(isInternal && { isInternal }) });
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
 * Our states undo a whole attempt. One of the user's may have a transaction id for each key, as in Storm. It would
 * count a key twice that a smaller replay lacks, which only the guarantee `none` allows.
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
