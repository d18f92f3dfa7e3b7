/**
 * A resubmitted topology continues with the state stored under its name. `submit --fresh` begins a new generation of
 * that state, under different keys, so that an old worker that is still shutting down cannot write into it
 * (docs/design/state.md).
 */
import type { Conf } from "./config.ts";
import type { TopologyContext } from "./context.ts";
import { savepointKeys } from "./savepoint-parts.ts";

export const stateKeys = {
  /** In a component's conf: a `StateKind`. */
  kind: "storm-lab.state.kind",
  /** In a component's conf: true if it writes a Trident state in memory. */
  inMemory: "storm-lab.state.in.memory",
  /** In a submitted conf: true asks nimbus for a new generation. Nimbus does not store it. */
  fresh: "storm-lab.state.fresh",
  /**
   * In a submitted conf: `keep` asks nimbus to keep the generation that `fresh` ends, and `resume` to go back to that
   * one. Nimbus does not store it.
   */
  previous: "storm-lab.state.previous",
  /** The time of the last fresh submit, in milliseconds since 1970. Absent or 0: there was none. */
  generation: "storm-lab.state.generation",
  /** In a topology's conf: the address of a database that takes the place of each SQLite file of its states. */
  database: "storm-lab.state.database",
  /** In a topology's conf: true if its stateful bolts write changelogs. */
  changelog: "storm-lab.state.changelog",
  /** In a component's conf: its `TridentStateSpec`s. */
  tridentStates: "storm-lab.state.trident",
  /** In a component's conf: the patterns of the files that it reads. */
  files: "storm-lab.state.files",
  /** True if the topology starts over, which also resets Kafka offsets. A restore keeps the Kafka consumer group. */
  resetsOffsets: "storm-lab.state.resets.offsets",
  /** Set by nimbus: the ids of the components that have run in this generation before. */
  earlierComponents: "storm-lab.state.earlier.components",
} as const;

/** The conf key for the address that a bolt writes to. Plans use it to list the topologies that depend on a service. */
export const sinkAddressKey = "storm-lab.sink.address";

/**
 * The kinds of state that outlive a topology:
 * - `position`: a spout's read position, in ZooKeeper.
 * - `keyed`: a `KeyValueState` for each task.
 * - `kafka`: the offsets of a consumer group.
 * - `database`: a Trident stream's position, which must stay consistent with a state in the user's database.
 */
type StateKind = "position" | "keyed" | "kafka" | "database";

/** `conf` is the component's conf. Returns null if the component keeps nothing. */
export function getStateKind(conf: Conf): StateKind | null {
  return (conf[stateKeys.kind] ?? null) as StateKind | null;
}

/** Returns true if the component has a state that a crash would lose. `conf` is the component's effective conf. */
export function isInMemory(conf: Conf): boolean {
  const isMemoryBolt = getStateKind(conf) === "keyed" && conf["topology.state.provider"] === "memory";
  return isMemoryBolt || conf[stateKeys.inMemory] === true;
}

/** Returns true if the submission reset the state or restored a savepoint, so that earlier data is not needed. */
export function replacesState(conf: Conf): boolean {
  return conf[stateKeys.resetsOffsets] === true || conf[savepointKeys.restoreId] !== undefined;
}

/** Returns 0 for a topology that was never submitted fresh. */
export function getStateGeneration(conf: Conf): number {
  const generation = conf[stateKeys.generation];
  return Number.isSafeInteger(generation) ? (generation as number) : 0;
}

/** Returns the `TransactionalState` znode whose children are the state generations of a topology name. */
export function getGenerationsPath(topologyName: string): string {
  return `__topologies/${topologyName}`;
}

/** The JSON content of the znode at `getGenerationsPath`. */
export interface GenerationRecord extends Generation {
  /** The generation that was left when a changed program started over. Default: none. */
  readonly previous?: Generation | undefined;
}

export interface Generation {
  readonly generation: number;
  /** The ids of the components that have stored state in this generation. */
  readonly components: readonly string[];
}

/** Returns null for a node that is missing or empty. */
export function parseGenerationRecord(text: string | null): GenerationRecord | null {
  return text ? (JSON.parse(text) as GenerationRecord) : null;
}

/** Returns the node below which the file spouts of a topology keep their offsets. */
export function getFileOffsetsPath(topologyName: string): string {
  return `files/${topologyName}`;
}

/** Returns the znode under which a topology's Kafka spouts store the data that their consumer groups cannot hold. */
export function getKafkaPositionsPath(topologyName: string): string {
  return `__kafka/${topologyName}`;
}

/** Returns the znode that has a child for each partition that a topology has read with this consumer group. */
export function getGroupPositionsPath(topologyName: string, groupId: string): string {
  return `${getKafkaPositionsPath(topologyName)}/group-${encodeURIComponent(groupId)}`;
}

/** Returns the znode under which a topology's windows store their open tuples, and how far tuples have expired. */
export function getWindowsPath(topologyName: string): string {
  return `__windows/${topologyName}`;
}

/** With a Java topology's name appended, the node of its saved windows. Its workers may create only top-level nodes. */
export const javaWindowsPrefix = "__java-windows-";

/** Returns the node whose children are the identities of the states of a topology's bolts. */
export function getStateIdentitiesPath(topologyName: string): string {
  return `__states/${topologyName}`;
}

/**
 * Returns the znode whose children are named after components: the windowed bolts that have run, and, with the content
 * `forgetfulMark`, those whose progress is lost with their worker.
 */
export function getComponentsPath(topologyName: string): string {
  return `__components/${topologyName}`;
}

export const forgetfulMark = "forgetful";

/** Resolves `path` to its location in the `TransactionalState` for the task's generation. */
export function resolveStatePath(
  { conf, topologyName }: Pick<TopologyContext, "conf" | "topologyName">,
  path: string,
): string {
  const generation = getStateGeneration(conf);
  return generation === 0 ? path : `${getGenerationsPath(topologyName)}/${generation}/${path}`;
}

/** Returns true if a component has a state or a stored position. */
export function storesProgress(components: readonly { readonly conf: Conf }[]): boolean {
  return components.some(({ conf }) => stateKeys.kind in conf);
}
