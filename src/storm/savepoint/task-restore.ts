/** Gives a task its sections of the savepoint that its topology was submitted with. */
import { findMax, type StormLabError } from "../../platform/base/index.ts";
import { type RestoredContent, type SavedEntries, type SystemContext, savepointKeys } from "../topology/index.ts";
import { savepointRestoreError } from "./errors.ts";
import {
  chooseTaskOfKey,
  getPendingPath,
  getRestorePath,
  getUnfinishedPath,
  parseEntries,
  type RestorePlan,
  type StoredSection,
} from "./protocol.ts";

/** The minimum interval between a task's progress reports. */
const progressMs = 500;

export class TaskRestore {
  readonly #context: SystemContext;
  readonly #id: string;
  readonly #plan: RestorePlan;
  /** The component's sections that the task has not asked for yet. */
  readonly #unclaimed: Set<StoredSection>;
  #entries = 0;
  #reportedAtMs = 0;

  /** Returns null if the task has nothing to restore. Throws SL-SAVEPOINT-RESTORE and SL-ZK-… errors. */
  static async open(context: SystemContext): Promise<TaskRestore | null> {
    const { conf, transactional, thisComponentId, thisTaskIndex } = context;
    const id = conf[savepointKeys.restoreId];
    if (typeof id !== "string") return null;
    const text = await transactional.get(getRestorePath(id));
    if (!text) return null;
    const plan = JSON.parse(text) as RestorePlan;
    if (!plan.isReady) throw unfinishedRestoreError();
    const isPending = (await transactional.get(getPendingPath(id, thisComponentId, thisTaskIndex))) !== null;
    return isPending ? new TaskRestore(context, id, plan) : null;
  }

  private constructor(context: SystemContext, id: string, plan: RestorePlan) {
    this.#context = context;
    this.#id = id;
    this.#plan = plan;
    this.#unclaimed = new Set(plan.sections.filter(({ component }) => component === context.thisComponentId));
  }

  listUnclaimed(kind: StoredSection["kind"], name: string | undefined): StoredSection[] {
    return [...this.#unclaimed].filter((section) => section.kind === kind && section.name === name);
  }

  find(kind: StoredSection["kind"], name: string | undefined): RestoredContent | null {
    const { thisComponentId, thisTaskIndex } = this.#context;
    const all = this.listUnclaimed(kind, name);
    if (all.length === 0) return null;
    for (const section of all) this.#unclaimed.delete(section);
    const tasks = this.#context.getComponentTasks(thisComponentId).length;
    const isState = kind === "bolt" || kind === "trident";
    const isOwn = isState && all.length === tasks && all.every((section) => section.tasks === tasks);
    const sections = isOwn ? all.filter(({ taskIndex }) => taskIndex === thisTaskIndex) : all;
    const txid = findMax(
      all.map((section) => section.txid ?? 0),
      0,
    );
    return { txid, isOwn, entries: this.#read(sections, tasks) };
  }

  /**
   * Marks this task as restored. Call it once the task is open. The last task removes the plan and its blobs. Throws
   * SL-SAVEPOINT-RESTORE and SL-ZK-… errors.
   */
  async finish(): Promise<void> {
    const { transactional, thisComponentId, thisTaskIndex } = this.#context;
    const [unclaimed] = this.#unclaimed;
    if (unclaimed !== undefined) throw unclaimedStateError(unclaimed);
    await transactional.remove(getPendingPath(this.#id, thisComponentId, thisTaskIndex));
    if ((await transactional.list(getRestorePath(this.#id))).length > 0) return;
    const unfinished = getUnfinishedPath(this.#context.topologyName);
    if ((await transactional.get(unfinished)) === this.#id) await transactional.remove(unfinished);
    const keys = this.#plan.sections.map(({ blobKey }) => blobKey);
    await (await import("./blobs.ts")).deleteSections(this.#context, keys);
    await transactional.remove(getRestorePath(this.#id));
  }

  async *#read(sections: readonly StoredSection[], tasks: number): SavedEntries {
    const { runtime, transactional, thisComponentId, thisTaskIndex } = this.#context;
    const { downloadSection } = await import("./blobs.ts");
    for (const { blobKey, groupingFields } of sections) {
      for await (const entries of parseEntries(downloadSection(this.#context, blobKey))) {
        if (groupingFields === undefined) yield entries;
        else yield entries.filter(([key]) => chooseTaskOfKey(key, groupingFields, tasks) === thisTaskIndex);
        this.#entries += entries.length;
        if (runtime.clock.monotonicMs() - this.#reportedAtMs < progressMs) continue;
        this.#reportedAtMs = runtime.clock.monotonicMs();
        await transactional.set(getPendingPath(this.#id, thisComponentId, thisTaskIndex), String(this.#entries));
      }
    }
  }
}

const submitAgain = {
  en: "submit the topology again with --replace and --from",
  zh: "请用 --replace 和 --from 重新提交 topology",
};

function unfinishedRestoreError(): StormLabError {
  return savepointRestoreError({
    what: { en: "the savepoint for this topology has not been restored", zh: "该 topology 的 savepoint 尚未恢复" },
    why: {
      en: "the submit command exited before writing the source positions",
      zh: "submit 命令在写入数据源位置之前已退出",
    },
    hint: submitAgain,
  });
}

function unclaimedStateError({ component, name }: StoredSection): StormLabError {
  const state = name === undefined ? "" : ` "${name}"`;
  return savepointRestoreError({
    what: {
      en: `the savepoint has a state${state} for "${component}", but this component has no such state`,
      zh: `savepoint 中包含“${component}”的状态${state}，但该组件没有此状态`,
    },
    why: { en: "the state would be lost", zh: "该状态将会丢失" },
    hint: {
      en: `restore the state's original name and kind, then ${submitAgain.en}`,
      zh: `状态的名称和类型须与原来一致；改回后，${submitAgain.zh}`,
    },
  });
}
