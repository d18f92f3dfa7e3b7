/** Opens the state of a stateful bolt's task in the form that the conf asks for: a row for each key, or a changelog. */
import { defineError, exitCodes } from "../../platform/base/index.ts";
import { type Conf, type SystemContext, stateKeys } from "../topology/index.ts";
import { readHeads } from "./changelog/stored-log.ts";
import { ChangelogState } from "./changelog-state.ts";
import { fenceStore } from "./fenced-store.ts";
import type { CheckpointedState } from "./key-value-state.ts";
import type { TaskStore } from "./state-provider.ts";
import { StoredState } from "./stored-state.ts";

const changelogKey = stateKeys.changelog;
/** Keeps the index of the default store at a few kilobytes. */
const roundRecordsMax = 128;

/**
 * Makes this task the state's only writer.
 * Throws SL-STATEFUL-FORMAT, SL-STATEFUL-CHANGELOG and the errors of `fenceStore`.
 */
export async function openState(
  { kind, store: unfenced, name }: TaskStore,
  conf: Conf,
  context: SystemContext,
): Promise<CheckpointedState<unknown>> {
  const store = await fenceStore(unfenced, { name, epochKey: `${name}/epoch` });
  const prefix = `${name}/changelog`;
  const [head] = await readHeads(store, [prefix]);
  const { timers, random } = context.runtime;
  if (kind === "default") return ChangelogState.open({ store, prefix, timers, roundRecordsMax }, random.uint32());
  if (conf[changelogKey] !== true) {
    if (head != null && head.end > 0) throw otherFormatError(context, true);
    return new StoredState(store, name, random.uint32());
  }
  if ((head?.end ?? 0) === 0 && (await store.scan(`${name}/value/`)).size > 0) throw otherFormatError(context, false);
  return ChangelogState.open({ store, prefix, timers }, random.uint32());
}

/** `isChangelog` is true if the state was saved as a changelog. */
const otherFormatError = defineError({
  code: "SL-STATEFUL-FORMAT",
  meaning: {
    en: "A bolt's state was saved as rows but the configuration specifies a changelog, or vice versa.",
    zh: "bolt 的状态是按行保存的，而配置要求 changelog；或者正好相反。",
  },
  hint: {
    en: "Restore the previous value of storm-lab.state.changelog, or submit with --fresh to start from scratch.",
    zh: "把 storm-lab.state.changelog 改回原来的值。或者提交时加上 --fresh，从头开始。",
  },
  exitCode: exitCodes.usage,
  describe: ({ thisComponentId }: SystemContext, isChangelog: boolean) => {
    const saved = isChangelog ? { en: "a changelog", zh: "changelog" } : { en: "one row per key", zh: "每个 key 一行" };
    return {
      what: {
        en: `the state of "${thisComponentId}" was saved as ${saved.en}, but ${changelogKey} is ${!isChangelog}`,
        zh: `“${thisComponentId}”的状态是按 ${saved.zh} 保存的，但 ${changelogKey} 为 ${!isChangelog}`,
      },
      why: { en: "the bolt would start with an empty state", zh: "bolt 会从空状态开始" },
      hint: {
        en: `set ${changelogKey} to ${isChangelog} to keep the state, or submit with --fresh to start from scratch`,
        zh: `要继续使用这个状态，请把 ${changelogKey} 设为 ${isChangelog}；要从头开始，请在提交时加上 --fresh`,
      },
    };
  },
});
