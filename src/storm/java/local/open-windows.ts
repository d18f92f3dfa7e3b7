/** Keeps a local Java run from ending unnoticed while a window holds unprocessed tuples. This code is pure. */
import type { Text } from "../../../platform/i18n/index.ts";
import { getComponentConf, type StormTopology } from "../../../platform/wire/thrift/index.ts";
import type { ComponentCounts } from "./activity.ts";

/** How often a windowed bolt is called. Exactly one of the two is above 0. */
export interface Slide {
  readonly id: string;
  readonly ms: number;
  readonly count: number;
}

/** A run does not wait for a longer window. */
const waitMsMax = 120_000;
/** The time for a window's timer to fire, and for its results to show in the counts. */
const marginMs = 2000;

/** Source of the keys and the default: WindowedBoltExecutor of Storm 2.8. */
export function listSlides({ bolts }: StormTopology): Slide[] {
  return [...bolts].flatMap(([id, bolt]) => {
    const read = (key: string) => Number(getComponentConf(bolt)[`topology.bolts.window.${key}`] ?? 0);
    const slide = { id, ms: read("sliding.interval.duration.ms"), count: read("sliding.interval.count") };
    return slide.ms + slide.count > 0 ? slide : [];
  });
}

export class OpenWindows {
  readonly #slides: readonly Slide[];
  /** By bolt: how many tuples it has received, and when the last one was seen. */
  readonly #inputs = new Map<string, { readonly executed: number; readonly atMs: number }>();

  constructor(slides: readonly Slide[]) {
    this.#slides = slides;
  }

  /**
   * Returns `due` while the clock is about to close a window with new tuples, a description of a window that the run
   * would leave open, or null. The report has its own line for the windows of `inEventTime`.
   */
  observe(counts: ComponentCounts, inEventTime: readonly string[], nowMs: number): "due" | Text | null {
    let open: "due" | Text | null = null;
    for (const { id, ms, count } of this.#slides) {
      const executed = counts[id]?.executed ?? 0;
      if (executed === 0 || inEventTime.includes(id)) continue;
      const before = this.#inputs.get(id);
      const atMs = before?.executed === executed ? before.atMs : nowMs;
      this.#inputs.set(id, { executed, atMs });
      const isOpen = count > 0 ? executed % count !== 0 : nowMs - atMs < ms + marginMs;
      if (isOpen && count === 0 && ms <= waitMsMax) open = "due";
      else if (isOpen) open ??= describeOpenWindow(id);
    }
    return open;
  }
}

function describeOpenWindow(id: string): Text {
  return {
    en: `ending the run, although the last window of "${id}" is still open, so its tuples are missing from the results`,
    zh: `运行结束，但是“${id}”的最后一个窗口还没有关闭，其中的 tuple 没有计入结果`,
  };
}
