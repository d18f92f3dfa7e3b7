/**
 * The collector that enforces anchoring in a topology with checkpoints. Source: AnchoringOutputCollector of Storm 2.8.
 */
import { defineError, exitCodes } from "../../platform/base/index.ts";
import type { OutputCollector, Tuple } from "../topology/index.ts";

/** Any signature of `emit` and `emitDirect`. */
export type Emit = (first: unknown, second?: unknown, third?: unknown) => readonly number[];
export type EmitDirect = (taskId: number, first: unknown, second?: unknown, third?: unknown) => void;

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
    en: "A bolt emitted a tuple without an anchor, in a topology with stateful bolts: if it is lost, it is not replayed.",
    zh: "topology 里有带状态的 bolt，而某个 bolt 发出了没有锚定的 tuple：这样的 tuple 丢失后不会重发。",
  },
  hint: {
    en: "anchor it to its input tuple: collector.emit(tuple, [word])",
    zh: "把它锚定到输入的 tuple：collector.emit(tuple, [word])",
  },
  exitCode: exitCodes.refused,
  describe: () => ({
    what: {
      en: "a bolt emitted a tuple without an anchor, in a topology with stateful bolts",
      zh: "topology 里有带状态的 bolt，而某个 bolt 发出了没有锚定的 tuple",
    },
    why: {
      en: "if such a tuple is lost, it is not replayed, and the state never counts it",
      zh: "这样的 tuple 丢失后没有人会重发，状态里就永远缺少它",
    },
  }),
});
