/** Decides whether a local run has left tuples unexecuted, and names the call that holds them up. This code is pure. */
import type { StormLabError } from "../../../platform/base/index.ts";
import { adviseStall, describeStall, parseStall, stuckTuplesError } from "../../topology/index.ts";
import type { Ending } from "./end-detector.ts";
import type { RunStatus } from "./run-status.ts";

export interface StalledCall {
  readonly componentId: string;
  readonly isSpout: boolean;
  readonly isOverdue: boolean;
  readonly error: StormLabError;
}

/** Returns the calls that hold up tuples. Bolts come first, because a stuck bolt also fills the queues before it. */
export function listStalledCalls({ topologies }: Pick<RunStatus, "topologies">): StalledCall[] {
  return topologies
    .flatMap(({ executors }) => executors)
    .flatMap(({ componentId, stats, stall: text = "", isOverdue = false }) => {
      const stall = parseStall(text);
      if (stall === null) return [];
      const { en, zh } = describeStall(stall);
      const what = { en: `component "${componentId}": ${en}`, zh: `组件“${componentId}”：${zh}` };
      const error = stuckTuplesError({ what, ...adviseStall(stall) });
      return { componentId, isSpout: stats.specific.spout !== undefined, isOverdue, error };
    })
    .sort((a, b) => Number(a.isSpout) - Number(b.isSpout));
}

/**
 * Returns SL-TUPLES-STUCK for a run that has ended, or null. If the program itself has ended its topology, a bolt's
 * call that is not overdue may only have been slow.
 */
export function findStuckError(calls: readonly StalledCall[], endings: readonly Ending[]): StormLabError | null {
  const ending = endings.find(({ leavesTuples }) => leavesTuples);
  const call = calls.find(({ isSpout, isOverdue }) => isSpout || isOverdue || ending !== undefined);
  if (call !== undefined) return call.error;
  if (ending === undefined) return null;
  const what = { en: "the run has not processed all of its tuples", zh: "这次运行没有处理完所有的 tuple" };
  return stuckTuplesError({ what, why: ending.reason });
}
