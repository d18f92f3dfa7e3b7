/** The errors that prevent a migration. */
import { exitCodes, quoteTypedArg, StormLabError } from "../../src/platform/base/index.ts";
import type { Text } from "../../src/platform/i18n/index.ts";

/** `reasons` holds a reason for each topology. */
export function cannotRunError(title: string, names: readonly string[], reasons: Text): StormLabError {
  return new StormLabError({
    code: "SL-MIGRATE-LACKS",
    what: {
      en: `${title} cannot run ${names.join(", ")}; nothing was changed`,
      zh: `${title} 无法运行 ${names.join(", ")}；没有做任何改动`,
    },
    why: reasons,
    hint: {
      en: `change them and submit them again, or kill them: storm-lab kill ${names.map(quoteTypedArg).join(" ")}`,
      zh: `修改后重新提交，或终止它们：storm-lab kill ${names.map(quoteTypedArg).join(" ")}`,
    },
    exitCode: exitCodes.unsupported,
  });
}

/** `things` are topology ids and blob keys. */
export function leftoversError(things: readonly string[]): StormLabError {
  return new StormLabError({
    code: "SL-MIGRATE-LEFT",
    what: {
      en: `the cluster still has ${things.join(", ")}, which the migration has not saved`,
      zh: `集群里还有 ${things.join(", ")}，它们没有被保存`,
    },
    why: {
      en: "nimbus does not run, or somebody has submitted something at this moment",
      zh: "nimbus 没有在运行，或刚刚有人提交了新的内容",
    },
    hint: { en: "storm-lab start   then the same command again", zh: "storm-lab start   然后再运行同一条命令" },
    exitCode: exitCodes.conflict,
  });
}

export function topologyUnreadableError(id: string): StormLabError {
  return new StormLabError({
    code: "SL-MIGRATE-LEFT",
    what: {
      en: `the topology ${id} cannot be read from ZooKeeper; nothing was changed`,
      zh: `无法从 ZooKeeper 读取 topology ${id}；没有做任何改动`,
    },
    why: {
      en: "somebody wrote its znode by hand, or a newer Storm did",
      zh: "它的 znode 是手工写的，或是更新的 Storm 写的",
    },
    hint: "storm-lab doctor",
    exitCode: exitCodes.conflict,
  });
}

export function stillRunningError(ids: readonly string[]): StormLabError {
  return new StormLabError({
    code: "SL-MIGRATE-LATE",
    what: { en: `${ids.join(", ")} did not end in time`, zh: `${ids.join(", ")} 没有按时结束` },
    why: {
      en: "nimbus should remove a killed topology after its wait time; it hangs, or no longer leads",
      zh: "nimbus 应在等待时间后移除 topology；它没有这样做，或已不是 leader",
    },
    hint: {
      en: "storm-lab logs nimbus   then the same command again",
      zh: "storm-lab logs nimbus   然后再运行同一条命令",
    },
    exitCode: exitCodes.deadline,
  });
}

export function migrationInterruptedError(): StormLabError {
  return new StormLabError({
    code: "SL-MIGRATE-INTERRUPTED",
    what: { en: "the migration was interrupted", zh: "迁移被中断" },
    why: { en: "somebody pressed Ctrl-C, or sent SIGTERM", zh: "有人按了 Ctrl-C，或发送了 SIGTERM" },
    hint: { en: "run the same command again", zh: "再运行同一条命令" },
    exitCode: exitCodes.interrupted,
  });
}
