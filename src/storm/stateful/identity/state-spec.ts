/** Lists the states of a topology, and the sources whose positions belong to each. This code is pure. */
import {
  type ComponentSpec,
  drpcFunctionKey,
  formatGroupings,
  getFileOffsetsPath,
  getGroupPositionsPath,
  getStateIdentitiesPath,
  isInMemory,
  kafkaGroupKey,
  listStreamPositionPaths,
  listTridentStates,
  listUpstreamIds,
  resolveStatePath,
  type StateForm,
  savepointKeys,
  stateKeys,
  type TransactionalState,
  type TridentStateSpec,
} from "../../topology/index.ts";
import { getStateAddress, homeVariable, replaceSqliteAddress } from "./state-address.ts";

/** `conf` is the topology's conf, overridden by the component's. */
type Component = Pick<ComponentSpec, "id" | "conf" | "inputs">;

/** A spout or Trident stream that resumes from a stored position. */
export interface Source {
  readonly name: string;
  readonly component: Component;
  /** The znode that stores the position, as an argument for `resolveStatePath`. Null if Kafka stores the position. */
  readonly path: string | null;
  /** The consumer group, if Kafka stores the position. */
  readonly group?: string;
}

export interface StateSpec extends Pick<TridentStateSpec, "isPerTask" | "shape"> {
  readonly kind: "bolt" | "trident";
  /** The id of a stateful bolt, or the name of a Trident state. */
  readonly name: string;
  readonly component: Component;
  /** The configured database address, which may contain a password or `homeVariable`. Null if there is none. */
  readonly address: string | null;
  /**
   * The database that is actually used. It differs from `address` if `storm-lab.state.database` replaces a SQLite file.
   */
  readonly database: string | null;
  /** False if a state without a database is in the default store. */
  readonly isInMemory: boolean;
  readonly form: StateForm;
  readonly sources: readonly Source[];
  /** See `StateIdentity`. Empty for Trident, which redistributes its keys. */
  readonly groupings: readonly string[];
  /** The identity's znode, as an argument for `resolveStatePath`, so that it has the same lifetime as the positions. */
  readonly identityPath: string;
  /** The key of the state's identity in the database. */
  readonly identityKey: string;
}

/** Omits Trident states that are implemented by user classes. Throws SL-STATEFUL-PROVIDER. */
export function listStates(topologyName: string, components: readonly Component[]): StateSpec[] {
  const all = listSources(topologyName, components);
  return components.flatMap((component) => {
    const upstream = listUpstreamIds(component, components);
    const sources = all.filter((source) => upstream.has(source.component.id));
    if (component.conf[stateKeys.kind] === "keyed") return [describeBoltState(topologyName, component, sources)];
    return listTridentStates(component.conf).map((state) => describeTridentState(state, component, sources));
  });
}

/** Merged Trident streams count as one source, with their names joined by `+`. */
export function listSources(topologyName: string, components: readonly Component[]): Source[] {
  return components.flatMap((component): Source[] => {
    const { id, conf } = component;
    const stream = getStreamName(component);
    if (stream !== undefined) return [{ name: stream, component, path: listStreamPositionPaths([stream])[0] }];
    const kind = conf[stateKeys.kind];
    if (kind === undefined || kind === "keyed") return [];
    if (kind === "kafka") return [{ name: id, component, path: null, group: conf[kafkaGroupKey] as string }];
    return [{ name: id, component, path: `${getFileOffsetsPath(topologyName)}/${id}` }];
  });
}

/**
 * Returns the parent znodes of the identities of all states that these sources may have fed, now or in earlier runs.
 */
export function listIdentityFolders(topologyName: string, sources: readonly Source[]) {
  return sources.map((source) => {
    const stream = getStreamName(source.component);
    return { source, path: stream === undefined ? getStateIdentitiesPath(topologyName) : toStreamFolder(stream) };
  });
}

/** Returns true if the source has run under this topology name, in the generation of its conf. */
export async function hasStoredPosition(
  state: TransactionalState,
  topologyName: string,
  { path, group = "", component: { conf } }: Source,
): Promise<boolean> {
  const node = resolveStatePath({ conf, topologyName }, path ?? getGroupPositionsPath(topologyName, group));
  return path === null ? (await state.list(node)).length > 0 : (await state.get(node)) !== null;
}

/** Returns the key prefix for the identities of a topology's stateful bolts. */
export function getIdentityPrefix(topologyName: string): string {
  return `${topologyName}/__identity/`;
}

/** Returns the ids of the spouts that feed these states, and whose position is unknown. DRPC calls have none. */
export function listSpoutsWithoutPosition(
  states: readonly StateSpec[],
  components: readonly ComponentSpec[],
): string[] {
  const upstream = new Set(states.flatMap(({ component }) => [...listUpstreamIds(component, components)]));
  return components
    .filter(
      ({ id, kind, conf }) => kind === "spout" && upstream.has(id) && !id.startsWith("$") && !(stateKeys.kind in conf),
    )
    .filter(({ conf }) => !(drpcFunctionKey in conf))
    .map(({ id }) => id);
}

function describeBoltState(topologyName: string, component: Component, sources: readonly Source[]): StateSpec {
  const { id, conf } = component;
  const address = getStateAddress(conf, homeVariable, topologyName);
  return {
    kind: "bolt",
    name: id,
    component,
    address,
    database: address === null ? null : replaceSqliteAddress(address, conf),
    isInMemory: isInMemory(conf),
    form: conf[stateKeys.changelog] === true ? "changelog" : "rows",
    sources,
    groupings: formatGroupings(component),
    identityPath: `${getStateIdentitiesPath(topologyName)}/${encodeURIComponent(id)}`,
    identityKey: getIdentityPrefix(topologyName) + id,
  };
}

function describeTridentState(state: TridentStateSpec, component: Component, upstream: readonly Source[]): StateSpec {
  const { name, stream, index, address, form, isShared, isPerTask, shape } = state;
  return {
    kind: "trident",
    name,
    component,
    address,
    database: address === null ? null : replaceSqliteAddress(address, component.conf),
    isInMemory: address === null,
    form,
    // Keep only the stream that writes the state. Any other upstream Trident stream just queries it.
    sources: upstream.filter((source) => (getStreamName(source.component) ?? stream) === stream),
    groupings: [],
    isPerTask,
    shape,
    identityPath: `${toStreamFolder(stream)}/${encodeURIComponent(name)}#${index}`,
    identityKey: isShared ? `${name}/identity/${stream}` : `${name}/identity`,
  };
}

function toStreamFolder(stream: string): string {
  return `${stream}/states`;
}

/** Returns undefined if the component is not a Trident coordinator. */
export function getStreamName({ conf }: Component): string | undefined {
  return (conf[savepointKeys.streams] as string[] | undefined)?.join("+");
}
