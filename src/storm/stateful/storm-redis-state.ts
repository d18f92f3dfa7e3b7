/**
 * Detects a state that Apache Storm's storm-redis has written. Source of the keys: RedisKeyValueState of storm-redis
 * 2.8.3.
 */
import { defineError, isStormLabError, type ReportableError } from "../../platform/base/index.ts";
import type { Database } from "../../runtime/index.ts";
import { type Conf, replacesState } from "../topology/index.ts";
import type { StateStore } from "./state-store.ts";

/**
 * Storm names a state after its task id, which depends on the number of ackers, so all ids up to this one are tried.
 */
const taskIdMax = 2000;

/**
 * Returns an error to report if the store is a Redis in which storm-redis has a state for a bolt of this name.
 * Throws SL-DATABASE-UNREACHABLE.
 */
export async function checkStormRedisState(
  conf: Conf,
  store: StateStore & Partial<Pick<Database, "run">>,
  componentId: string,
): Promise<ReportableError | null> {
  if (replacesState(conf) || !/redis/i.test(String(conf["topology.state.provider"]))) return null;
  const keys = Array.from({ length: taskIdMax }, (_, index) => `${componentId}-${index + 1}$txid`);
  const replies = await store.run?.([["EXISTS", ...keys]]).catch((error: unknown) => {
    // The Redis user may not have permission to read these keys.
    if (isStormLabError(error, "SL-DATABASE-REFUSED")) return undefined;
    throw error;
  });
  return Number(replies?.[0] ?? 0) > 0 ? createError(componentId) : null;
}

const createError = defineError({
  code: "SL-STATEFUL-FOREIGN",
  canHeal: false,
  meaning: {
    en: "A bolt starts with an empty state, although Apache Storm's storm-redis has saved one for a bolt of that name.",
    zh: "bolt 从空状态开始，但 Apache Storm 的 storm-redis 为同名的 bolt 保存过状态。",
  },
  hint: {
    en: "To resume from that state, submit the Java topology that wrote it. If you want an empty state, ignore this message.",
    zh: "要接着使用那个状态，请提交写入它的 Java topology。如果你本来就想从空状态开始，可以忽略这条消息。",
  },
  describe: (componentId: string) => ({
    what: {
      en:
        `Bolt "${componentId}" is starting with an empty state, although Redis contains storm-redis state under the keys ` +
        `${componentId}-*.`,
      zh: `bolt ${componentId} 从空状态开始，但 Redis 的 ${componentId}-* 这些 key 里有 storm-redis 写入的状态。`,
    },
    why: {
      en: "storm-redis serializes Java objects with Kryo. storm-lab cannot read them and leaves them unchanged.",
      zh: "storm-redis 用 Kryo 保存 Java 对象。storm-lab 无法读取它们，也不会改动它们。",
    },
  }),
});
