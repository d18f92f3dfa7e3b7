/** The errors of a `submit --from` that is refused before it changes anything. */
import { exitCodes, incompatibleStateError, pluralize, type StormLabError } from "../../../platform/base/index.ts";
import type { Text } from "../../../platform/i18n/index.ts";
import { type Section, savepointRestoreError } from "../../savepoint/index.ts";

/** An error shows this many characters of a key. */
const keyLengthMax = 80;

export function missingComponentError(id: string): StormLabError {
  return misfitError(
    {
      en: `the savepoint contains data for "${id}", but the topology has no component with that id and the same kind of state`,
      zh: `savepoint 中包含“${id}”的数据，但 topology 中没有 id 相同且状态类型一致的组件`,
    },
    {
      en: "submit the topology that the savepoint was taken from, with the same component ids",
      zh: "请提交创建 savepoint 时的 topology，并保持组件 id 不变",
    },
  );
}

export function changedInputError(id: string): StormLabError {
  return misfitError(
    {
      en: `the savepoint contains open windows of "${id}", whose input streams or their fields have changed`,
      zh: `savepoint 中包含“${id}”未关闭的窗口，但该 bolt 的输入 stream 或其字段已改变`,
    },
    { en: `restore the original input of "${id}"`, zh: `请恢复“${id}”原来的输入` },
  );
}

export function changedSourceError(name: string): StormLabError {
  return misfitError(
    {
      en: `the savepoint contains file positions of "${name}", which doesn't read files in this topology`,
      zh: `savepoint 中包含“${name}”的文件读取位置，但在这个 topology 中它不读取文件`,
    },
    {
      en: `restore the file spout of "${name}", or start from scratch with --fresh instead of --from`,
      zh: `请恢复“${name}”原来的文件 spout，或者用 --fresh 代替 --from，从头开始`,
    },
  );
}

export function missingNameError(kind: "state" | "stream", name: string): StormLabError {
  return misfitError(
    {
      en: `the savepoint contains Trident ${kind} "${name}", but the topology has no ${kind} with that name`,
      zh: `savepoint 中包含 Trident ${kind}“${name}”，但 topology 中没有同名的 ${kind}`,
    },
    { en: `restore the original name of the ${kind}`, zh: `请恢复这个 ${kind} 原来的名字` },
  );
}

export function resizedBoltError({ component: id, tasks }: Section, now: number): StormLabError {
  return misfitError(
    {
      en:
        `"${id}" had ${pluralize(tasks, "task")} and now has ${now}, and there is no fields grouping to determine where ` +
        "its keys belong",
      zh: `“${id}”原有 ${tasks} 个 task，现为 ${now} 个，且没有 fields grouping 可用于确定各 key 所属的 task`,
    },
    { en: `run "${id}" with ${pluralize(tasks, "task")}`, zh: `请将“${id}”的 task 数设为 ${tasks}` },
  );
}

export function regroupedBoltError({ component: id, groupings = [] }: Section): StormLabError {
  return misfitError(
    {
      en: `the grouping of "${id}" has changed, so its tuples would reach tasks that don't have their keys`,
      zh: `“${id}”的 grouping 已改变，tuple 会被发到没有对应 key 的 task`,
    },
    {
      en: `restore the grouping ${groupings.join(", ")}, or start from scratch with --fresh instead of --from`,
      zh: `请恢复原来的 grouping ${groupings.join("、")}，或者用 --fresh 代替 --from，从头开始`,
    },
  );
}

/** `key` is the key in its saved form. */
export function ungroupedKeyError({ component: id, tasks }: Section, key: string): StormLabError {
  const shown = key.slice(0, keyLengthMax);
  return misfitError(
    {
      en: `"${id}" has a different number of tasks, but its key ${shown} is not the value of its grouping fields`,
      zh: `“${id}”的 task 数已改变，但其 key ${shown} 不是 grouping 字段的值`,
    },
    { en: `run "${id}" with ${pluralize(tasks, "task")}`, zh: `请将“${id}”的 task 数设为 ${tasks}` },
  );
}

export function sharedStreamError(stream: string, other: string): StormLabError {
  return incompatibleStateError({
    what: {
      en: `nothing was changed because running topology "${other}" also has a stream named "${stream}"`,
      zh: `未做任何更改，因为运行中的 topology“${other}”也有名为“${stream}”的 stream`,
    },
    why: {
      en: "Trident keeps one position per stream name, so the two topologies would overwrite each other's position",
      zh: "Trident 为每个 stream 名字只保存一个位置，所以两个 topology 会互相覆盖",
    },
    hint: {
      en: `kill topology "${other}" first, or rename the stream and its states`,
      zh: `请先终止 topology“${other}”，或重命名该 stream 及其状态`,
    },
    exitCode: exitCodes.refused,
  });
}

function misfitError(why: Text, hint: Text): StormLabError {
  return savepointRestoreError({
    what: {
      en: "the savepoint does not match this topology, so nothing was submitted",
      zh: "savepoint 与这个 topology 不匹配，所以没有提交",
    },
    why,
    hint,
  });
}
