/** The stored watermark of a windowed task, which says how far its windows are finished. */
import { findMax, findMin } from "../../../platform/base/index.ts";
import { getWindowsPath, resolveStatePath, type SystemContext } from "../../topology/index.ts";

/** Each time is null if there is none yet. */
export interface WindowProgress {
  readonly markMs: number | null;
  /** The end of the last window whose results have been processed. */
  readonly endMs: number | null;
  /** The timestamp of the newest tuple that no unfinished window needs. */
  readonly releasedMs: number | null;
  /** The oldest timestamp of all, and the topology that stored this. They show that a spout starts over. */
  readonly firstMs?: number | null;
  readonly topologyId?: string;
  /** By partition: the position up to which every tuple had arrived. */
  readonly positions?: readonly (readonly [partition: string, position: number])[];
}

export interface TaskProgressEntry {
  readonly taskIndex: number;
  readonly tasks: number;
  readonly progress: WindowProgress;
}

type TaskPlace = Pick<TaskProgressEntry, "taskIndex" | "tasks">;

/** Returns the progress that a task continues from. If the number of tasks has changed, that is the slowest one's. */
export function chooseProgress(entries: readonly TaskProgressEntry[], own: TaskPlace): WindowProgress | null {
  const getEndMs = ({ progress }: TaskProgressEntry) => progress.endMs ?? Number.NEGATIVE_INFINITY;
  const latestMs = findMax(entries.map(getEndMs));
  const latest = entries.filter((entry) => getEndMs(entry) === latestMs);
  const tasks = latest.some((entry) => entry.tasks === own.tasks) ? own.tasks : latest[0]?.tasks;
  const last = entries.filter((entry) => entry.tasks === tasks);
  if (tasks === own.tasks) return last.find(({ taskIndex }) => taskIndex === own.taskIndex)?.progress ?? null;
  if (last.length !== tasks) return null;
  const findEarliest = (key: "markMs" | "endMs" | "releasedMs") =>
    last.some(({ progress }) => progress[key] === null)
      ? null
      : findMin(last.map(({ progress }) => progress[key] ?? 0));
  const positions = last.flatMap(({ progress }) => progress.positions ?? []).sort((a, b) => a[1] - b[1]);
  return {
    markMs: findEarliest("markMs"),
    endMs: findEarliest("endMs"),
    releasedMs: findEarliest("releasedMs"),
    positions,
  };
}

/** Each method throws ZooKeeper's errors. */
export class ProgressStore {
  readonly place: TaskPlace;
  readonly #context: SystemContext;
  readonly #path: string;

  constructor(context: SystemContext) {
    const { topologyName, thisComponentId, thisTaskIndex } = context;
    this.place = { taskIndex: thisTaskIndex, tasks: context.getComponentTasks(thisComponentId).length };
    this.#context = context;
    this.#path = resolveStatePath(context, `${getWindowsPath(topologyName)}/${encodeURIComponent(thisComponentId)}`);
  }

  async load(lengthMs: number): Promise<WindowProgress | null> {
    const { transactional } = this.#context;
    const entries: TaskProgressEntry[] = [];
    for (const name of await transactional.list(this.#path)) {
      const [, taskIndex, tasks] = /^(\d+)-of-(\d+)$/.exec(name) ?? [];
      const text = tasks === undefined ? null : await transactional.get(`${this.#path}/${name}`);
      if (text) entries.push({ taskIndex: Number(taskIndex), tasks: Number(tasks), progress: parse(text, lengthMs) });
    }
    return chooseProgress(entries, this.place);
  }

  async store(progress: WindowProgress): Promise<void> {
    const { taskIndex, tasks } = this.place;
    await this.#context.transactional.set(`${this.#path}/${taskIndex}-of-${tasks}`, JSON.stringify(progress));
  }
}

/** The earlier format is the timestamp of a sliding window's newest expired tuple. */
function parse(text: string, lengthMs: number): WindowProgress {
  if (text.startsWith("{")) return JSON.parse(text) as WindowProgress;
  return { markMs: null, endMs: Number(text) + lengthMs - 1, releasedMs: Number(text) };
}
