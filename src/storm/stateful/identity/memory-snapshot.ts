/**
 * Carries a state in memory over a planned restart (docs/design/state.md). A drain stores a snapshot of it below its
 * identity's znode, and the next tasks load that. Before a task changes the state, it writes a mark that says that its
 * part of the snapshot is out of date. So a mark without a worker means that the state is lost.
 */
import { defineError, findMax } from "../../../platform/base/index.ts";
import type { Runtime } from "../../../runtime/index.ts";
import {
  type RestoredContent,
  retryDuringOutage,
  type SavedEntries,
  type SavedEntry,
  type SystemContext,
  type TransactionalState,
  ZnodeStore,
} from "../../topology/index.ts";
import type { StateSpec } from "./state-spec.ts";

/** What one task has contributed to a snapshot. */
export interface SnapshotPart {
  readonly taskIndex: number;
  /** Only for Trident: the last transaction that the entries include. */
  readonly txid?: number;
  readonly entries: SavedEntries;
}

/** A part with the keys of its chunks in the store. */
type StoredPart = Omit<SnapshotPart, "entries"> & { readonly keys: readonly string[] };

const partsKey = "parts";
const markPrefix = "task-";
/** The mark of a task that has moved its part into the default store, so that nothing is lost with its worker. */
const movedMark = "moved";
/** The znode that records a loss. It outlasts later snapshots, which only have the input since. */
const lossName = "lost";

export class MemorySnapshot {
  readonly #store: ZnodeStore;

  /** `path` is the znode of the state's identity. */
  constructor(runtime: Runtime, state: TransactionalState, path: string) {
    this.#store = new ZnodeStore(runtime, state, `${path}/snapshot`);
  }

  /** Replaces the snapshot. Call `clearMarks` once it is certain that no task has changed since. */
  async write(parts: readonly SnapshotPart[]): Promise<void> {
    const changes = new Map<string, string | undefined>();
    for (const { keys } of await this.#readParts()) for (const key of keys) changes.set(key, undefined);
    const stored: StoredPart[] = [];
    for (const { entries, ...part } of parts) {
      const keys: string[] = [];
      for await (const chunk of entries) {
        const key = `${part.taskIndex}/${keys.length}`;
        keys.push(key);
        changes.set(key, JSON.stringify(chunk));
      }
      stored.push({ ...part, keys });
    }
    await this.#store.write(changes.set(partsKey, JSON.stringify(stored)));
  }

  /** Returns null if there is no snapshot. */
  async read(taskIndex: number, tasks: number): Promise<RestoredContent | null> {
    const all = await this.#readParts();
    if (all.length === 0) return null;
    const isOwn = all.length === tasks;
    const txid = findMax(
      all.map((part) => part.txid ?? 0),
      0,
    );
    return { txid, isOwn, entries: this.#readEntries(all.filter((part) => !isOwn || part.taskIndex === taskIndex)) };
  }

  async #readParts(): Promise<StoredPart[]> {
    return JSON.parse((await this.#store.get([partsKey]))[0] ?? "[]") as StoredPart[];
  }

  async *#readEntries(parts: readonly StoredPart[]): SavedEntries {
    for (const key of parts.flatMap(({ keys }) => keys))
      yield JSON.parse((await this.#store.get([key]))[0] as string) as SavedEntry[];
  }
}

/** Returns true if a task has changed the state since its last snapshot. `path` is the znode of its identity. */
export async function hasMarks(state: TransactionalState, path: string): Promise<boolean> {
  return (await listMarks(state, path)).length > 0;
}

export async function clearMarks(state: TransactionalState, path: string): Promise<void> {
  for (const name of await listMarks(state, path)) await state.remove(`${path}/${name}`);
}

/** Returns true if a task has found its part of the state lost. `path` is the znode of the state's identity. */
export async function wasLost(state: TransactionalState, path: string): Promise<boolean> {
  return (await state.get(`${path}/${lossName}`)) !== null;
}

/** Call it once the user has agreed to continue with what is left of the state. */
export async function forgetLoss(state: TransactionalState, path: string): Promise<void> {
  await clearMarks(state, path);
  await state.remove(`${path}/${lossName}`);
}

async function listMarks(state: TransactionalState, path: string): Promise<string[]> {
  return (await state.list(path)).filter((name) => name.startsWith(markPrefix));
}

/** A task's view of the snapshot. */
export interface OpenedState {
  /** What the task must load in place of the state's contents, or null if there is nothing. */
  readonly initial: RestoredContent | null;
  /** Await it before a change becomes final. After loading `initial` into a store that lasts, call it at once. */
  beforeChange(): Promise<void> | undefined;
  /** Call it when the task has handed its entries to a drain or a savepoint. */
  noteSaved(): void;
}

/** A state that has no snapshot, and never gets one. */
export const withoutSnapshot: OpenedState = { initial: null, beforeChange: () => undefined, noteSaved: () => {} };

/** `path` is the znode of the state's identity. Reports SL-STATEFUL-EMPTIED if an earlier worker has lost the state. */
export async function openSnapshot(
  context: SystemContext,
  state: StateSpec,
  path: string,
  isRestoring: boolean,
): Promise<OpenedState> {
  const { runtime, transactional, topologyId, thisTaskIndex } = context;
  const markPath = `${path}/${markPrefix}${thisTaskIndex}`;
  const mark = await transactional.get(markPath);
  const tasks = context.getComponentTasks(context.thisComponentId).length;
  const isCurrent = mark === null && !isRestoring;
  const initial = isCurrent ? await new MemorySnapshot(runtime, transactional, path).read(thisTaskIndex, tasks) : null;
  const isLost = mark !== null && mark !== movedMark && !isRestoring;
  if (isRestoring) await transactional.remove(`${path}/${lossName}`);
  if (isLost && state.sources.length > 0) {
    await transactional.set(`${path}/${lossName}`, topologyId);
    context.reportError(emptiedStateError(state.name));
  }
  if (!state.isInMemory && initial === null && !isLost) return withoutSnapshot;
  let isMarked = false;
  const opened: OpenedState = {
    initial,
    beforeChange: () => (isMarked ? undefined : writeMark()),
    noteSaved: () => {
      isMarked = false;
    },
  };
  const writeMark = async (): Promise<void> => {
    await retryDuringOutage(runtime, () => transactional.set(markPath, state.isInMemory ? topologyId : movedMark));
    isMarked = true;
  };
  if (isRestoring || isLost) await writeMark();
  return opened;
}

const emptiedStateError = defineError({
  code: "SL-STATEFUL-EMPTIED",
  canHeal: false,
  meaning: {
    en: "A worker crashed or was killed, so its state in memory is empty, but the sources did not go back to their start.",
    zh: "worker 崩溃或被杀掉了，内存中的状态已被清空，但数据源并没有回到起点。",
  },
  hint: {
    en: "To count everything again, submit with --replace. To survive a crash, use a state that is not in memory.",
    zh: "如需全部重新统计，请用 --replace 提交。要让状态在崩溃后保留，请改用不在内存中的状态。",
  },
  describe: (name: string) => ({
    what: {
      en: `state "${name}" was in memory and restarted empty, so it lacks the tuples from before the restart`,
      zh: `状态“${name}”存放在内存中，重启后已被清空，因此缺少重启之前的 tuple`,
    },
    why: { en: "its sources resume where they stopped", zh: "它的数据源会从上次停止的位置继续" },
  }),
});
