/** Describes a bolt whose missing acks keep a spout waiting, in any language. This code is pure. */
import { defineError, exitCodes, pluralize, prefixLocation } from "../../platform/base/index.ts";
import type { Text } from "../../platform/i18n/index.ts";
import type { TaskEvidence } from "./task-evidence.ts";

export interface MissingAcks {
  readonly componentId: string;
  /** The bolt's class, without its package. Default: unknown. */
  readonly className?: string | undefined;
  /** Where its `execute` begins, as `File.java:line`. Default: unknown. */
  readonly site?: string | undefined;
  readonly executed: number;
  /** The tuples that it has acked or failed. */
  readonly settled: number;
  /** True if `site` is instead where `execute` returns without an ack. */
  readonly isAtGap?: boolean;
}

/** How long a spout must wait for idle bolts before a local run reports it. Acks normally take milliseconds. */
export const ackWaitMs = 1500;

/** Adds the line at which the bolt skips its ack, if the evidence of its tasks has one. */
export function locateMissingAcks<T extends MissingAcks>(missing: T, evidence: readonly TaskEvidence[] = []): T {
  const task = evidence.find(({ componentId }) => componentId === missing.componentId);
  const { acks, acksLater, ackGap } = task?.code?.marks ?? {};
  return acks !== undefined && acksLater === undefined && ackGap != null
    ? { ...missing, site: ackGap, isAtGap: true }
    : { ...missing, site: missing.site ?? task?.site ?? undefined };
}

/** States the counts, as in `SplitBolt ("split") executed 7 tuples and acked none`. */
function describeMissingAcks({ componentId, className, site, executed, settled, isAtGap }: MissingAcks): Text {
  const kind = className ?? "bolt";
  const id = className === undefined ? `"${componentId}"` : `("${componentId}")`;
  const acks =
    settled === 0
      ? { en: "acked none", zh: "但均未 ack" }
      : { en: `acked or failed only ${settled}`, zh: `只对其中 ${settled} 个调用了 ack 或 fail` };
  const gap = isAtGap
    ? { en: ", because execute can return from here without an ack", zh: "，因为 execute 可以不 ack 就从这里返回" }
    : { en: "", zh: "" };
  return prefixLocation(site, {
    en: `${kind} ${id} executed ${pluralize(executed, "tuple")} and ${acks.en}${gap.en}`,
    zh: `${kind}“${componentId}”处理了 ${executed} 个 tuple，${acks.zh}${gap.zh}`,
  });
}

/** Returns the warning for a run that continues, because the bolt may still ack or the tuples may time out. */
export function formatAckWarning(missing: MissingAcks): Text {
  const { en, zh } = describeMissingAcks(missing);
  const fix = missing.isAtGap
    ? { en: ". Ack the tuples that you skip, too", zh: "。跳过的 tuple 也要 ack" }
    : { en: "", zh: "" };
  return { en: `${en}; the spout is waiting for acks${fix.en}`, zh: `${zh}；spout 正在等待 ack${fix.zh}` };
}

export const missingAcksError = defineError({
  code: "SL-TUPLES-UNACKED",
  meaning: {
    en: "A local run finished, but a bolt did not ack tuples that a spout was tracking.",
    zh: "本地运行已结束，但某个 bolt 没有 ack 被 spout 跟踪的 tuple。",
  },
  hint: {
    en: "call collector.ack(tuple) on every path through execute, or extend BaseBasicBolt, which acks for you",
    zh: "在 execute 的每条路径上都调用 collector.ack(tuple)，或者改为继承 BaseBasicBolt，它会自动 ack",
  },
  exitCode: exitCodes.refused,
  describe: (missing: MissingAcks) => ({
    what: describeMissingAcks(missing),
    why: {
      en: "a tuple with a message id times out and fails unless every bolt acks it",
      zh: "带消息 id 的 tuple 要得到每个 bolt 的 ack，否则会超时失败",
    },
  }),
});
