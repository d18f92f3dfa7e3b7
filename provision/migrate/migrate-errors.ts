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
import type { RunningTopology } from "./running.ts";

export const migrateLacksError = defineError({
  code: "SL-MIGRATE-LACKS",
  meaning: {
    en: "The new engine cannot run one of the cluster's topologies. Nothing was changed.",
    zh: "目标引擎无法运行集群里的某个 topology。没有做任何改动。",
  },
  hint: {
    en: "Change the topology, or kill it first; `storm-lab docs engines` lists what works where.",
    zh: "修改这个 topology，或先终止它；各引擎支持的功能见 storm-lab docs engines。",
  },
  exitCode: exitCodes.unsupported,
});

export function cannotRunError(title: string, names: readonly string[], reasons: Text): StormLabError {
  return migrateLacksError({
    what: {
      en: `${title} cannot run ${names.join(", ")}; nothing was changed`,
      zh: `${title} 无法运行 ${names.join(", ")}；没有做任何改动`,
    },
    why: reasons,
    hint: suggest(
      { en: "change them and submit them again, or kill them: {0}", zh: "修改后重新提交，或终止它们：{0}" },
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
  hint: { en: "Start the cluster, and run the same command again.", zh: "启动集群，再运行同一条命令。" },
  exitCode: exitCodes.conflict,
});

/** `things` are topology ids and blob keys. */
export function leftoversError(things: readonly string[]): StormLabError {
  return migrateLeftError({
    what: {
      en: `the cluster still has ${things.join(", ")}, which the migration has not saved`,
      zh: `集群里还有 ${things.join(", ")}，它们没有被保存`,
    },
    why: {
      en: "nimbus is not running, or something was submitted just now",
      zh: "nimbus 没有在运行，或刚刚有人提交了新的内容",
    },
    hint: suggest({ en: "{0}   then run the same command again", zh: "{0}   然后再运行同一条命令" }, "storm-lab start"),
  });
}

export function topologyUnreadableError(id: string): StormLabError {
  return migrateLeftError({
    what: {
      en: `the topology ${id} cannot be read from ZooKeeper; nothing was changed`,
      zh: `无法从 ZooKeeper 读取 topology ${id}；没有做任何改动`,
    },
    why: {
      en: "somebody wrote its znode by hand, or a newer Storm did",
      zh: "它的 znode 是手工写的，或是更新的 Storm 写的",
    },
    hint: suggestCommand("storm-lab doctor"),
  });
}

export const missingBlobError = defineError({
  code: "SL-MIGRATE-BLOB",
  meaning: {
    en: "Nimbus has lost a blob that a topology needs, so the topology could not start on the new engine. Nothing was changed.",
    zh: "nimbus 丢了某个 topology 需要的 blob，这个 topology 将无法在新引擎上启动。没有做任何改动。",
  },
  hint: suggest({ en: "{0}   then migrate again", zh: "{0}   然后再迁移一次" }, "storm-lab doctor --fix"),
  exitCode: exitCodes.refused,
  describe: (cluster: string, topology: string, key: string) => ({
    what: {
      en: `nimbus is missing the blob ${key}, which topology "${topology}" needs; nothing was changed`,
      zh: `nimbus 上缺少 topology "${topology}" 需要的 blob ${key}；没有做任何改动`,
    },
    why: {
      en: "without it, the topology could not start on the new engine",
      zh: "没有它，topology 无法在新引擎上启动",
    },
    hint: suggest(
      { en: "{0}   then migrate again", zh: "{0}   然后再迁移一次" },
      `storm-lab doctor --fix --cluster ${cluster}`,
    ),
  }),
});

export const stillRunningError = defineError({
  code: "SL-MIGRATE-LATE",
  meaning: {
    en: "A topology that was stopped for a migration did not end in time.",
    zh: "为迁移而停止的 topology 没有按时结束。",
  },
  hint: suggest(
    { en: "{0}   then run the same command again", zh: "{0}   然后再运行同一条命令" },
    "storm-lab logs nimbus",
  ),
  exitCode: exitCodes.deadline,
  describe: (ids: readonly string[]) => ({
    what: { en: `${ids.join(", ")} did not end in time`, zh: `${ids.join(", ")} 没有按时结束` },
    why: {
      en: "nimbus should remove a killed topology after its wait time; it hangs, or is no longer the leader",
      zh: "nimbus 应在等待时间后移除 topology；它没有这样做，或已不是 leader",
    },
  }),
});

export const migrationInterruptedError = defineError({
  code: "SL-MIGRATE-INTERRUPTED",
  meaning: {
    en: "storm-lab migrate was interrupted. What it has saved so far stays in the cluster's folder.",
    zh: "storm-lab migrate 被中断。已经保存的内容还在集群的文件夹里。",
  },
  hint: {
    en: "Run the same command again to continue, or name the old engine to go back.",
    zh: "再运行同一条命令可以继续；改用原来引擎的名字则会迁回。",
  },
  exitCode: exitCodes.interrupted,
  describe: () => ({
    what: { en: "the migration was interrupted", zh: "迁移被中断" },
    why: { en: "somebody pressed Ctrl-C, or sent SIGTERM", zh: "有人按了 Ctrl-C，或发送了 SIGTERM" },
    hint: { en: "run the same command again", zh: "再运行同一条命令" },
  }),
});

const migrateStateError = defineError({
  code: "SL-MIGRATE-STATE",
  meaning: {
    en: "A topology has a state in SQLite that the migration would leave behind, or cannot move. Nothing was changed.",
    zh: "某个 topology 有保存在 SQLite 里的状态，迁移会把它落下，或者无法移动它。没有做任何改动。",
  },
  hint: {
    en: "On several hosts, name a Redis with --state. The topology must be active, and its states need names of their own.",
    zh: "在多台主机上，请用 --state 指定一个 Redis。topology 必须是活动的，而且它的状态要有各自的名字。",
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
      en: `${names} must move from SQLite to a Redis; nothing was changed`,
      zh: `${names} 必须从 SQLite 移到 Redis；没有做任何改动`,
    },
    why: {
      en: `a task may start on any host, but its state is stored on only one (${files})`,
      zh: `task 可能在任何主机上启动，而它的状态只在一台上（${files}）`,
    },
    hint: suggest({ en: "name a Redis that all hosts reach: {0}", zh: "请指定所有主机都能访问的 Redis：{0}" }, command),
  });
}

export function needsSavepointError(names: readonly string[]): StormLabError {
  return migrateStateError({
    what: {
      en: `the state of ${names.join(", ")} cannot move; nothing was changed`,
      zh: `${names.join(", ")} 的状态无法移动；没有做任何改动`,
    },
    why: {
      en: "a state moves with a savepoint, which only an active topology gets",
      zh: "状态靠 savepoint 移动，而只有活动的 topology 才会做 savepoint",
    },
    hint: { en: "activate it or kill it, and leave out --no-savepoints", zh: "请激活或终止它，并去掉 --no-savepoints" },
  });
}

/** `owners` are the topologies that have a state with this name. */
export function sameStateNameError(state: string, owners: readonly string[]): StormLabError {
  return migrateStateError({
    what: {
      en: `several Trident states are named "${state}" (${owners.join(", ")}); nothing was changed`,
      zh: `有几个 Trident 状态都叫 "${state}"（${owners.join(", ")}）；没有做任何改动`,
    },
    why: { en: "in a shared Redis, they would overwrite each other", zh: "在同一个 Redis 里，它们会互相覆盖" },
    hint: {
      en: "move one of them first: take its savepoint, and submit it with --from and another database",
      zh: "请先移走其中一个：给它做 savepoint，再用 --from 和另一个数据库提交",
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
      en: "to leave its states where they are, add --no-savepoints to the same command",
      zh: "要让它的状态留在原处，请在同一条命令后面加上 --no-savepoints",
    },
    exitCode: error.exitCode,
  });
}
