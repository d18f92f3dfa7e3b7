/** Reads ZooKeeper's records of the states and sources of a topology that is about to be submitted. */
import { getUnfinishedPath } from "../../savepoint/index.ts";
import {
  findResizedWindows,
  findUnfitRecords,
  findWindowsWithNewSpout,
  hasMarks,
  hasStoredPosition,
  listIdentityFolders,
  listSources,
  listStates,
  parseIdentity,
  ranInMemory,
  type StateIdentity,
  wasLost,
} from "../../stateful/identity/index.ts";
import {
  type Conf,
  forgetfulMark,
  type Generation,
  getComponentsPath,
  getGenerationsPath,
  getWindowsPath,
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
  /** True if it was in the memory of a worker that ended without a drain. */
  readonly isLost: boolean;
}

export interface StateRecords extends Generation {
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
  /** The ids of the windowed bolts that have run, except event-time bolts with a new spout. */
  readonly windowedBolts: ReadonlySet<string>;
  /** The ids of the components whose progress was lost with their workers. */
  readonly forgetful: ReadonlySet<string>;
}

export interface StoredProgress {
  readonly current: StateRecords;
  /** The generation that the topology left when it last started over, or null. */
  readonly previous: StateRecords | null;
}

export async function readStoredProgress(
  state: TransactionalState,
  topology: RestoredTopology,
): Promise<StoredProgress> {
  const record = parseGenerationRecord(await state.get(getGenerationsPath(topology.name)));
  const current = await readGeneration(state, topology, record ?? { generation: 0, components: [] });
  const hasUnfinishedRestore = (await state.get(getUnfinishedPath(topology.name))) !== null;
  const previous = record?.previous === undefined ? null : await readGeneration(state, topology, record.previous);
  return { current: { ...current, hasUnfinishedRestore }, previous };
}

async function readGeneration(
  state: TransactionalState,
  { name, description, conf }: RestoredTopology,
  { generation, components: earlier }: Generation,
): Promise<StateRecords> {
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
    if (identity === null) continue;
    const isUnsaved = ranInMemory(identity) && (await hasMarks(state, node));
    states.set(path, { node, identity, isLost: isUnsaved || (await wasLost(state, node)) });
  }
  const started = new Set<string>();
  for (const source of sources) if (await hasStoredPosition(state, name, source)) started.add(source.name);
  const topology = { conf: { [stateKeys.generation]: generation }, topologyName: name };
  const unfitWindows = await findUnfitRecords(state, topology, components);
  const resizedWindows = (await findResizedWindows(state, topology, components)).filter((id) => !unfitWindows.has(id));
  const marksPath = resolve(topology.conf, getComponentsPath(name));
  const marked = await state.list(marksPath);
  const marks = await Promise.all(marked.map((child) => state.get(`${marksPath}/${child}`)));
  const forgetful = marked.filter((_, index) => marks[index] === forgetfulMark);
  const windowed = marked.filter((_, index) => marks[index] !== forgetfulMark);
  const widened = new Set(await findWindowsWithNewSpout(state, topology, components));
  const withRecords = await state.list(resolve(topology.conf, getWindowsPath(name)));
  return {
    ...{ generation, components: earlier, states, started, unfitWindows, resizedWindows, hasUnfinishedRestore: false },
    windowedBolts: new Set([...windowed, ...withRecords].map(decodeURIComponent)).difference(widened),
    forgetful: new Set(forgetful.map(decodeURIComponent)),
    files: await listAllSqliteFiles(state),
  };
}
