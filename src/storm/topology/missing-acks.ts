/** Describes a bolt whose missing acks keep a spout waiting, in any language. This code is pure. */
import { defineError, exitCodes, pluralize, prefixLocation } from "../../platform/base/index.ts";
import type { Text } from "../../platform/i18n/index.ts";

export interface MissingAcks {
  readonly componentId: string;
  /** The bolt's class, without its package. Default: unknown. */
  readonly className?: string | undefined;
  /** Where its `execute` begins, as `File.java:line`. Default: unknown. */
  readonly site?: string | undefined;
  readonly executed: number;
  /** The tuples that it has acked or failed. */
  readonly settled: number;
}

/** How long a spout must wait for idle bolts before a local run reports it. Acks normally take milliseconds. */
export const ackWaitMs = 1500;

/** States the counts, as in `SplitBolt ("split") executed 7 tuples and acked none`. */
function describeMissingAcks({ componentId, className, site, executed, settled }: MissingAcks): Text {
  const kind = className ?? "bolt";
  const id = className === undefined ? `"${componentId}"` : `("${componentId}")`;
  const acks =
    settled === 0
      ? { en: "acked none", zh: "但均未 ack" }
      : { en: `acked or failed only ${settled}`, zh: `只对其中 ${settled} 个调用了 ack 或 fail` };
  return prefixLocation(site, {
    en: `${kind} ${id} executed ${pluralize(executed, "tuple")} and ${acks.en}`,
    zh: `${kind}“${componentId}”处理了 ${executed} 个 tuple，${acks.zh}`,
  });
}

/** Returns the warning for a run that continues, because the bolt may still ack or the tuples may time out. */
export function formatAckWarning(missing: MissingAcks): Text {
  const { en, zh } = describeMissingAcks(missing);
  return { en: `${en}; the spout is waiting for acks`, zh: `${zh}；spout 正在等待 ack` };
}

export const missingAcksError = defineError({
  code: "SL-TUPLES-UNACKED",
  meaning: {
    en: "A local run finished, but a bolt did not ack any of the tuples that a spout was tracking.",
    zh: "本地运行已结束，但某个 bolt 未 ack 任何被 spout 跟踪的 tuple。",
  },
  hint: {
    en: "call collector.ack(tuple) at the end of execute, or extend BaseBasicBolt, which acks for you",
    zh: "在 execute 的最后调用 collector.ack(tuple)，或者改为继承 BaseBasicBolt，它会自动 ack",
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
