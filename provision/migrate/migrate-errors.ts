/** The errors that prevent a migration. */
import {
  defineError,
  exitCodes,
  isStormLabError,
  quoteTypedArg,
  StormLabError,
  suggest,
  suggestCommand,
} from "../../src/platform/base/index.ts";
import type { Text } from "../../src/platform/i18n/index.ts";
import type { RunningTopology } from "./running-topology.ts";

export const migrateLacksError = defineError({
  code: "SL-MIGRATE-LACKS",
  meaning: {
    en: "The new engine cannot run one of the cluster's topologies. Nothing was changed.",
    zh: "目标引擎无法运行集群里的某个 topology。未做任何更改。",
  },
  hint: {
    en: "Change the topology or kill it first. Run `storm-lab docs engines` to see what each engine supports.",
    zh: "请修改或先终止该 topology；各引擎支持的功能见 `storm-lab docs engines`。",
  },
  exitCode: exitCodes.unsupported,
});

export function cannotRunError(title: string, names: readonly string[], reasons: Text): StormLabError {
  return migrateLacksError({
    what: {
      en: `${title} cannot run ${names.join(", ")}; nothing was changed`,
      zh: `${title} 无法运行 ${names.join(", ")}；未做任何更改`,
    },
    why: reasons,
    hint: suggest(
      { en: "change and resubmit them, or kill them with `{0}`", zh: "请修改后重新提交，或用 `{0}` 将其终止" },
      `storm-lab kill ${names.map(quoteTypedArg).join(" ")}`,
    ),
  });
}

const migrateLeftError = defineError({
  code: "SL-MIGRATE-LEFT",
  meaning: {
    en: "The cluster still has topologies or blobs that the migration has not saved.",
    zh: "集群里还有迁移时未保存的 topology 或 blob。",
  },
  hint: { en: "Start the cluster and run the command again.", zh: "请启动集群，然后重新运行此命令。" },
  exitCode: exitCodes.conflict,
});

/** `things` are topology ids and blob keys. */
export function leftoversError(things: readonly string[]): StormLabError {
  return migrateLeftError({
    what: {
      en: `the cluster still has ${things.join(", ")}, which the migration has not saved`,
      zh: `集群中仍有迁移时未保存的 ${things.join(", ")}`,
    },
    why: {
      en: "nimbus is not running, or something was just submitted",
      zh: "nimbus 没有在运行，或刚刚有人提交了新的内容",
    },
    hint: suggest({ en: "run `{0}`, then try again", zh: "请运行 `{0}`，然后重试" }, "storm-lab start"),
  });
}

export function topologyUnreadableError(id: string): StormLabError {
  return migrateLeftError({
    what: {
      en: `cannot read topology "${id}" from ZooKeeper; nothing was changed`,
      zh: `无法从 ZooKeeper 读取 topology“${id}”；未做任何更改`,
    },
    why: {
      en: "its znode was written manually or by a newer version of Storm",
      zh: "其 znode 是手动写入的，或由更新版本的 Storm 写入",
    },
    hint: suggestCommand("storm-lab doctor"),
  });
}

export const missingBlobError = defineError({
  code: "SL-MIGRATE-BLOB",
  meaning: {
    en: "Nimbus has lost a blob that a topology needs, so the topology could not start on the new engine. Nothing was changed.",
    zh: "nimbus 丢失了某个 topology 所需的 blob，该 topology 将无法在新引擎上启动。未做任何更改。",
  },
  hint: suggest({ en: "run `{0}`, then migrate again", zh: "请运行 `{0}`，然后重新迁移" }, "storm-lab doctor --fix"),
  exitCode: exitCodes.refused,
  describe: (cluster: string, topology: string, key: string) => ({
    what: {
      en: `nimbus is missing the blob ${key}, which topology "${topology}" needs; nothing was changed`,
      zh: `nimbus 上缺少 topology "${topology}" 需要的 blob ${key}；未做任何更改`,
    },
    why: {
      en: "without it, the topology could not start on the new engine",
      zh: "缺少该 blob，topology 无法在新引擎上启动",
    },
    hint: suggest(
      { en: "run `{0}`, then migrate again", zh: "请运行 `{0}`，然后重新迁移" },
      `storm-lab doctor --fix --cluster ${cluster}`,
    ),
  }),
});

export const stillRunningError = defineError({
  code: "SL-MIGRATE-LATE",
  meaning: {
    en: "A topology that was killed for a migration did not stop in time.",
    zh: "为迁移而终止的 topology 未能按时停止。",
  },
  hint: suggest({ en: "run `{0}`, then try again", zh: "请运行 `{0}`，然后重试" }, "storm-lab logs nimbus"),
  exitCode: exitCodes.deadline,
  describe: (ids: readonly string[]) => ({
    what: { en: `${ids.join(", ")} did not stop in time`, zh: `${ids.join(", ")} 未能按时停止` },
    why: {
      en: "nimbus should remove a killed topology after its wait time, but it is unresponsive or no longer the leader",
      zh: "nimbus 应在等待时间结束后移除已终止的 topology，但它已无响应或不再是 leader",
    },
  }),
});

export const migrationInterruptedError = defineError({
  code: "SL-MIGRATE-INTERRUPTED",
  meaning: {
    en: "`storm-lab migrate` was interrupted. Everything saved so far remains in the cluster folder.",
    zh: "`storm-lab migrate` 被中断。已保存的内容仍在集群文件夹中。",
  },
  hint: {
    en: "Run the command again to continue, or specify the old engine to revert.",
    zh: "重新运行此命令可继续迁移；指定原来的引擎则可回退。",
  },
  exitCode: exitCodes.interrupted,
  describe: () => ({
    what: { en: "the migration was interrupted", zh: "迁移被中断" },
    why: { en: "the command received Ctrl-C or SIGTERM", zh: "收到了 Ctrl-C 或 SIGTERM" },
    hint: { en: "run the command again", zh: "请重新运行此命令" },
  }),
});

const migrateStateError = defineError({
  code: "SL-MIGRATE-STATE",
  meaning: {
    en: "A topology has state in SQLite that the migration cannot move or would leave behind. Nothing was changed.",
    zh: "某个 topology 的状态保存在 SQLite 中，迁移时会被遗漏或无法移动。未做任何更改。",
  },
  hint: {
    en: "With multiple hosts, specify a Redis server with --state. The topology must be active, and its states must have unique names.",
    zh: "使用多台主机时，请用 --state 指定 Redis 服务器。topology 必须处于活动状态，且各状态的名称不能重复。",
  },
  exitCode: exitCodes.refused,
});

/** `engine` is the migration's target engine. */
export function needsRedisError(engine: string, topologies: readonly RunningTopology[]): StormLabError {
  const names = topologies.map(({ base }) => base.name).join(", ");
  const files = topologies
    .flatMap(({ sqliteFiles }) => sqliteFiles.map(({ key, host }) => `${host}:${key}`))
    .join(", ");
  const command = `storm-lab migrate ${engine} --state redis://HOST:6379/0`;
  return migrateStateError({
    what: {
      en: `${names} must be moved from SQLite to Redis; nothing was changed`,
      zh: `${names} 必须从 SQLite 移到 Redis；未做任何更改`,
    },
    why: {
      en: `a task may start on any host, but its state is stored on only one (${files})`,
      zh: `task 可能在任意主机上启动，而其状态只保存在一台主机上（${files}）`,
    },
    hint: suggest(
      { en: "specify a Redis server that all hosts can reach: {0}", zh: "请指定所有主机都能访问的 Redis：{0}" },
      command,
    ),
  });
}

export function needsSavepointError(names: readonly string[]): StormLabError {
  return migrateStateError({
    what: {
      en: `cannot move the state of ${names.join(", ")}; nothing was changed`,
      zh: `无法移动 ${names.join(", ")} 的状态；未做任何更改`,
    },
    why: {
      en: "state is moved with a savepoint, which can only be taken of an active topology",
      zh: "状态需通过 savepoint 迁移，而只有活动的 topology 才能创建 savepoint",
    },
    hint: {
      en: "activate or kill the topology, and omit --no-savepoints",
      zh: "请激活或终止该 topology，并去掉 --no-savepoints",
    },
  });
}

/** `owners` are the topologies that have a state with this name. */
export function sameStateNameError(state: string, owners: readonly string[]): StormLabError {
  return migrateStateError({
    what: {
      en: `several Trident states are named "${state}" (${owners.join(", ")}); nothing was changed`,
      zh: `多个 Trident 状态均名为“${state}”（${owners.join(", ")}）；未做任何更改`,
    },
    why: { en: "they would overwrite each other in a shared Redis server", zh: "在同一个 Redis 里，它们会互相覆盖" },
    hint: {
      en: "move one of them first: take a savepoint, then submit it with --from and a different database",
      zh: "请先迁移其中一个：创建 savepoint，再用 --from 和另一个数据库提交",
    },
  });
}

/** Rethrows a savepoint error. If the topology did not become idle, suggests migrating without savepoints. */
export function explainNoRest(error: unknown): never {
  if (!isStormLabError(error, "SL-SAVEPOINT-NO-REST")) throw error;
  throw new StormLabError({
    code: error.code,
    what: error.messages.what,
    why: error.messages.why,
    hint: {
      en: "to leave its state where it is, run the command again with --no-savepoints",
      zh: "如需将状态留在原处，请加上 --no-savepoints 重新运行此命令",
    },
    exitCode: error.exitCode,
  });
}
