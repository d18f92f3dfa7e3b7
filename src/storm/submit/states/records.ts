/** Reads ZooKeeper's records of the states and sources of a topology that is about to be submitted. */
import { getUnfinishedPath } from "../../savepoint/index.ts";
import {
  findResizedWindows,
  findUnfitRecords,
  hasStoredPosition,
  listIdentityFolders,
  listSources,
  listStates,
  parseIdentity,
  type StateIdentity,
} from "../../stateful/identity/index.ts";
import {
  type Conf,
  getGenerationsPath,
  parseGenerationRecord,
  resolveStatePath,
  stateKeys,
  type TransactionalState,
} from "../../topology/index.ts";
import { listAllSqliteFiles, type SqliteFileRecord } from "../../topology/states.ts";
import type { RestoredTopology } from "../savepoint/fit.ts";
import { resolveComponents } from "./components.ts";

export interface RecordedState {
  /** The record's path in the `TransactionalState`. */
  readonly node: string;
  readonly identity: StateIdentity;
}

export interface StateRecords {
  readonly generation: number;
  /** The topology's states, and the others that its sources have fed, by their `identityPath`. */
  readonly states: ReadonlyMap<string, RecordedState>;
  /** The names of the sources that have a stored position to resume from. */
  readonly started: ReadonlySet<string>;
  /** True if a restore has begun, and may have written only some states and positions. */
  readonly hasUnfinishedRestore: boolean;
  readonly files: readonly SqliteFileRecord[];
  /** The znodes of the saved windows that the topology cannot continue, by bolt id. */
  readonly unfitWindows: ReadonlyMap<string, string>;
  /** The ids of the other bolts with saved windows whose first windows would be incomplete. */
  readonly resizedWindows: readonly string[];
}

export async function readStateRecords(
  state: TransactionalState,
  { name, description, conf }: RestoredTopology,
): Promise<StateRecords> {
  const generation = parseGenerationRecord(await state.get(getGenerationsPath(name)))?.generation ?? 0;
  const components = resolveComponents(description, { ...conf, [stateKeys.generation]: generation });
  const sources = listSources(name, components);
  const resolve = (own: Conf, path: string) => resolveStatePath({ conf: own, topologyName: name }, path);
  const nodes = new Map(
    listStates(name, components).map(({ identityPath: path, component }) => [path, resolve(component.conf, path)]),
  );
  for (const { source, path } of listIdentityFolders(name, sources)) {
    const folder = resolve(source.component.conf, path);
    for (const child of await state.list(folder)) nodes.set(`${path}/${child}`, `${folder}/${child}`);
  }
  const states = new Map<string, RecordedState>();
  for (const [path, node] of nodes) {
    const identity = parseIdentity(await state.get(node));
    if (identity !== null) states.set(path, { node, identity });
  }
  const started = new Set<string>();
  for (const source of sources) if (await hasStoredPosition(state, name, source)) started.add(source.name);
  const hasUnfinishedRestore = (await state.get(getUnfinishedPath(name))) !== null;
  const topology = { conf: { [stateKeys.generation]: generation }, topologyName: name };
  const unfitWindows = await findUnfitRecords(state, topology, components);
  const resizedWindows = (await findResizedWindows(state, topology, components)).filter((id) => !unfitWindows.has(id));
  const files = await listAllSqliteFiles(state);
  return { generation, states, started, hasUnfinishedRestore, unfitWindows, resizedWindows, files };
}
