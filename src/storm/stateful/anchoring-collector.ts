/**
 * The collector that enforces anchoring in a topology with checkpoints. Source: AnchoringOutputCollector of Storm 2.8.
 */
import { defineError, exitCodes } from "../../platform/base/index.ts";
import type { OutputCollector, Tuple } from "../topology/index.ts";

/** Any signature of `emit` and `emitDirect`. */
export type Emit = (first: unknown, second?: unknown, third?: unknown) => readonly number[];
type EmitDirect = (taskId: number, first: unknown, second?: unknown, third?: unknown) => void;

/** Emits without an anchor throw SL-STATEFUL-ANCHOR. `ack` replaces the collector's `ack` method. */
export function createAnchoringCollector(collector: OutputCollector, ack: (tuple: Tuple) => void): OutputCollector {
  const emit = collector.emit.bind(collector) as Emit;
  const emitDirect = collector.emitDirect.bind(collector) as EmitDirect;
  return {
    emit: (first: unknown, second?: unknown, third?: unknown) => {
      if ((typeof first === "string" ? third : second) === undefined) throw unanchoredEmitError();
      return emit(first, second, third);
    },
    emitDirect: (taskId: number, first: unknown, second?: unknown, third?: unknown) => {
      if ((typeof first === "string" ? third : second) === undefined) throw unanchoredEmitError();
      emitDirect(taskId, first, second, third);
    },
    ack,
    fail: (tuple) => collector.fail(tuple),
    resetTimeout: (tuple) => collector.resetTimeout(tuple),
    reportError: (error) => collector.reportError(error),
  };
}

const unanchoredEmitError = defineError({
  code: "SL-STATEFUL-ANCHOR",
  meaning: {
    en: "A bolt emitted an unanchored tuple in a topology with stateful bolts. If the tuple is lost, it will not be replayed.",
    zh: "在含有状态 bolt 的 topology 中，某个 bolt 发出了未锚定的 tuple。此类 tuple 丢失后不会重发。",
  },
  hint: {
    en: "anchor it to its input tuple: collector.emit(tuple, [word])",
    zh: "请将其锚定到输入 tuple：collector.emit(tuple, [word])",
  },
  exitCode: exitCodes.refused,
  describe: () => ({
    what: {
      en: "a bolt emitted an unanchored tuple in a topology with stateful bolts",
      zh: "在含有状态 bolt 的 topology 中，某个 bolt 发出了未锚定的 tuple",
    },
    why: {
      en: "an unanchored tuple is not replayed if it is lost, so it would never reach the state",
      zh: "未锚定的 tuple 丢失后不会重发，也就不会计入状态",
    },
  }),
});
