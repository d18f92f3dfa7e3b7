/** Counts the tuples that a window in event time drops as late, and makes sure that the user hears of them. */
import { defineError } from "../../platform/base/index.ts";
import type { Text } from "../../platform/i18n/index.ts";
import type { Counter } from "./context.ts";
import { isLocalRun, type SystemContext } from "./system-context.ts";

/** The name of the counter among a component's metrics. A local run warns of it at its end. */
export const lateTuplesCounter = "late-tuples";

/** The least time between two reports of a task on a cluster. */
export const lateTuplesReportMs = 60_000;

export class LateTuples {
  readonly #context: SystemContext;
  #counter: Counter | null = null;
  #dropped = 0;
  #reported = 0;
  #reportedMs = Number.NEGATIVE_INFINITY;

  constructor(context: SystemContext) {
    this.#context = context;
  }

  add(count: number): void {
    this.#counter ??= this.#context.registerCounter(lateTuplesCounter);
    this.#counter.increment(count);
    this.#dropped += count;
  }

  /**
   * Call it whenever the watermark may move. A run on a cluster has no end, so the task reports SL-WINDOW-LATE
   * with its total so far.
   */
  report(): void {
    const context = this.#context;
    if (this.#dropped === this.#reported || isLocalRun(context)) return;
    const nowMs = context.runtime.clock.monotonicMs();
    if (nowMs - this.#reportedMs < lateTuplesReportMs) return;
    this.#reported = this.#dropped;
    this.#reportedMs = nowMs;
    context.reportError(lateTuplesError(context.thisComponentId, this.#dropped));
  }
}

/** Says that the results lack tuples. Null for `componentId` means that it is unknown. */
export function describeLateTuples(componentId: string | null, count: number): Text {
  const number = count.toLocaleString("en-US");
  const tuples = count === 1 ? "tuple" : "tuples";
  return {
    en: `${componentId === null ? "a window" : `"${componentId}"`} has dropped ${number} late ${tuples}, so its results are incomplete`,
    zh: `${componentId === null ? "有窗口" : `“${componentId}”`}丢弃了 ${number} 个迟到的 tuple，所以它的结果不完整`,
  };
}

export const lateTuplesError = defineError({
  code: "SL-WINDOW-LATE",
  meaning: {
    en:
      "A window in event time has dropped tuples, because they came after the watermark had passed their time. A windowed bolt keeps one " +
      "time for each input stream, as in Storm. So with several spout tasks, the faster task makes the tuples of the slower one late.",
    zh:
      "事件时间窗口丢弃了一些 tuple，因为它们到达时，水位线已经越过了它们的时间。" +
      "和 Storm 一样，窗口 bolt 为每个输入 stream 只记一个时间。所以 spout 有多个 task 时，快的 task 会让慢的 task 的 tuple 迟到。",
  },
  hint: {
    en:
      "Give the window a longer lag (in Trident: allowedLateness), or read the stream of late tuples. " +
      "Before a windowed bolt, one spout task also helps. " +
      "Filter out times that lie far in the future: one of them makes all later tuples late.",
    zh:
      "给窗口设置更长的 lag（Trident 里是 allowedLateness），或者读取迟到 tuple 的 stream。" +
      "对窗口 bolt 来说，只用一个 spout task 也有帮助。请过滤掉远在未来的时间：只要有一个，之后的 tuple 就全部迟到。",
  },
  describe: (componentId: string | null, count: number) => ({
    what: describeLateTuples(componentId, count),
    why: { en: "the watermark had passed their time when they came", zh: "它们到达时，水位线已经越过了它们的时间" },
  }),
});
