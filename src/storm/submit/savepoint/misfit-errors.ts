/** The errors of a `submit --from` that is refused before it changes anything. */
import { exitCodes, incompatibleStateError, pluralize, type StormLabError } from "../../../platform/base/index.ts";
import type { Text } from "../../../platform/i18n/index.ts";
import { type Section, savepointRestoreError } from "../../savepoint/index.ts";

/** An error shows this many characters of a key. */
const keyLengthMax = 80;

export function missingComponentError(id: string): StormLabError {
  return misfitError(
    {
      en: `it contains data of "${id}", but the topology has no component with that id and the same kind of state`,
      zh: `它保存着 "${id}" 的内容，但这个 topology 没有这样一个保存同类内容的组件`,
    },
    {
      en: "submit the topology that the savepoint was taken of, with the same ids",
      zh: "请提交做 savepoint 时的那个 topology，并保持 id 不变",
    },
  );
}

export function missingNameError(kind: "state" | "stream", name: string): StormLabError {
  return misfitError(
    {
      en: `it holds the Trident ${kind} "${name}", but the topology has no ${kind} of that name`,
      zh: `它保存着 Trident 的 ${kind} "${name}"，但这个 topology 没有同名的 ${kind}`,
    },
    { en: `give the ${kind} its earlier name`, zh: `请恢复这个 ${kind} 原来的名字` },
  );
}

export function resizedBoltError({ component: id, tasks }: Section, now: number): StormLabError {
  return misfitError(
    {
      en: `"${id}" had ${pluralize(tasks, "task")} and has ${now} now, and no fields grouping says where its keys belong`,
      zh: `"${id}" 原来有 ${tasks} 个 task，现在有 ${now} 个，而且没有 fields grouping 能说明它的 key 属于哪个 task`,
    },
    { en: `give "${id}" ${pluralize(tasks, "task")}`, zh: `请给 "${id}" ${tasks} 个 task` },
  );
}

/** `key` is the key in its saved form. */
export function ungroupedKeyError({ component: id, tasks }: Section, key: string): StormLabError {
  const shown = key.slice(0, keyLengthMax);
  return misfitError(
    {
      en: `"${id}" has another number of tasks, but its key ${shown} is not the value of its grouping's fields`,
      zh: `"${id}" 的 task 数变了，但它的 key ${shown} 不是 grouping 字段的值`,
    },
    { en: `give "${id}" ${pluralize(tasks, "task")}`, zh: `请给 "${id}" ${tasks} 个 task` },
  );
}

export function sharedStreamError(stream: string, other: string): StormLabError {
  return incompatibleStateError({
    what: {
      en: `nothing was changed, because the topology ${other} runs with a stream "${stream}", too`,
      zh: `没有做任何改动，因为正在运行的 topology ${other} 也有名为 "${stream}" 的 stream`,
    },
    why: {
      en: "Trident keeps one position per stream name, so the two topologies would overwrite each other's",
      zh: "Trident 为每个 stream 名字只保存一个位置，所以两个 topology 会互相覆盖",
    },
    hint: {
      en: `kill ${other} first, or give the stream and its states other names`,
      zh: `请先终止 ${other}，或者给 stream 和它的状态换个名字`,
    },
    exitCode: exitCodes.refused,
  });
}

function misfitError(why: Text, hint: Text): StormLabError {
  return savepointRestoreError({
    what: {
      en: "the savepoint does not fit this topology, so nothing was submitted",
      zh: "savepoint 与这个 topology 不匹配，所以没有提交",
    },
    why,
    hint,
  });
}
