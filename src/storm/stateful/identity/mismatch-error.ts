/** Defines the errors for a state that is inconsistent with the positions of its sources. */
import { exitCodes, incompatibleStateError, type StormLabError } from "../../../platform/base/index.ts";
import type { Text } from "../../../platform/i18n/index.ts";
import { hidePassword } from "../../topology/index.ts";
import type { StateMismatch } from "./compare.ts";
import { formatDatabase } from "./state-address.ts";
import type { StateSpec } from "./state-spec.ts";

const forms = { rows: { en: "rows", zh: "每个 key 一行" }, changelog: { en: "a changelog", zh: "changelog" } } as const;

/** `tasks` is the component's current number of tasks. */
export function stateMismatchError(
  topologyName: string,
  state: StateSpec,
  tasks: number,
  mismatch: StateMismatch,
): StormLabError {
  const { name, kind } = state;
  // Other programs may read a Trident state, so emptying one also requires `--accept-state-loss`.
  const fresh = kind === "trident" && mismatch.reason !== "missing" ? "--fresh --accept-state-loss" : "--fresh";
  const why = explainMismatch(state, tasks, mismatch);
  return incompatibleStateError({
    // Include the reason here, because `status` shows only the first line of a task's error.
    what: {
      en: `topology "${topologyName}" cannot resume from state "${name}": ${why.en}`,
      zh: `topology“${topologyName}”无法继续使用状态“${name}”：${why.zh}`,
    },
    why: {
      en: "a state must match the position of its sources; otherwise tuples are lost or counted twice",
      zh: "状态和数据源的位置必须对应；否则 tuple 会丢失，或被重复统计",
    },
    hint: {
      en: `to start over, submit with --replace ${fresh}; to restore a savepoint, submit with --replace --from FILE`,
      zh: `如需从头开始，请在提交时加上 --replace ${fresh}；如需恢复 savepoint，请加上 --replace --from FILE`,
    },
    exitCode: exitCodes.refused,
  });
}

export function explainMismatch(state: StateSpec, tasks: number, { reason, identity }: StateMismatch): Text {
  const now = formatDatabase(state.database);
  const before = formatDatabase(identity.database);
  const isSamePlace = hidePassword(state.database) === identity.database;
  const elsewhere = {
    en: `the previous run stored it in ${before.en}, but the topology now specifies ${now.en}`,
    zh: `上次运行时保存在 ${before.zh}，而现在指定的是 ${now.zh}`,
  };
  switch (reason) {
    case "missing":
      if (state.isInMemory) return { en: "it is now kept in memory", zh: "它现在改为保存在内存中" };
      return isSamePlace ? { en: `it no longer exists in ${now.en}`, zh: `${now.zh} 中已不存在该状态` } : elsewhere;
    case "other":
      if (!isSamePlace) return elsewhere;
      return {
        en: `${now.en} is an older copy, or another topology has since written to it`,
        zh: `${now.zh} 是较早的副本，或此后被其他 topology 写入过`,
      };
    case "no-position": {
      const run = identity.isLocal
        ? { en: "a local run", zh: "一次本地运行" }
        : { en: "an earlier run", zh: "以前的一次运行" };
      return {
        en: `${now.en} contains the state of ${run.en}, but this cluster has no record of how far that run had read`,
        zh: `${now.zh} 中有${run.zh}留下的状态，但本集群没有该次运行的读取位置`,
      };
    }
    case "form":
      return {
        en: `it was saved as ${forms[identity.form].en}, but the topology now requires ${forms[state.form].en}`,
        zh: `原保存形式为“${forms[identity.form].zh}”，而现在要求“${forms[state.form].zh}”`,
      };
    case "tasks":
      return {
        en: `the number of tasks changed from ${identity.tasks} to ${tasks}, so keys would be routed to different tasks`,
        zh: `task 数已从 ${identity.tasks} 变为 ${tasks}，key 会被分配到不同的 task`,
      };
    case "groupings":
      return {
        en: `its grouping changed from ${identity.groupings?.join(", ")}, so keys would be routed to different tasks`,
        zh: `它的 grouping 已不再是 ${identity.groupings?.join("、")}，key 会被分配到不同的 task`,
      };
    case "shape":
      return {
        en: `the options of its windows or join changed from ${identity.shape} to ${state.shape}`,
        zh: `其窗口或 join 的选项已从 ${identity.shape} 改为 ${state.shape}`,
      };
    case "groups":
      return {
        en: `it belongs to the offsets of consumer group ${identity.groups?.join(", ")}, but the groupId has changed`,
        zh: `它对应消费者组 ${identity.groups?.join("、")} 的 offset，而 groupId 已更改`,
      };
    case "sources":
      return {
        en: "one of its sources has a new id and would be read from the beginning",
        zh: "某个数据源的 id 已更改，将会从头读取",
      };
  }
}

export function clusterStateError({ name, database }: Pick<StateSpec, "name" | "database">): StormLabError {
  const place = formatDatabase(database);
  return incompatibleStateError({
    what: {
      en: `state "${name}" in ${place.en} belongs to a topology on a cluster`,
      zh: `${place.zh} 中的状态“${name}”属于集群上的 topology`,
    },
    why: {
      en: "a local run would clear that state or count the same tuples again",
      zh: "本地运行会清空那个状态，或者把同样的 tuple 再统计一次",
    },
    hint: { en: "use a different database for the local run", zh: "请为本地运行改用其他数据库" },
    exitCode: exitCodes.refused,
  });
}
