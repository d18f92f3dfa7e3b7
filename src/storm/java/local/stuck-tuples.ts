/** Decides whether a local run has left tuples unexecuted, and names the call that holds them up. This code is pure. */
import { pluralize, type StormLabError } from "../../../platform/base/index.ts";
import {
  adviseStall,
  describeStall,
  describeStallPlace,
  parseStall,
  type Stall,
  stuckTuplesError,
} from "../../topology/index.ts";
import { countActivity } from "./activity.ts";
import type { Ending } from "./end-detector.ts";
import type { RunStatus } from "./run-status.ts";

export interface StalledCall {
  readonly componentId: string;
  readonly isSpout: boolean;
  readonly isOverdue: boolean;
  /** True if a spout's call holds up no tuples, but keeps Storm from calling `ack` and `fail`. */
  readonly holdsOnlyAcks: boolean;
  readonly error: StormLabError;
}

/**
 * Returns the calls that hold up tuples or acks. Bolts come first, because a stuck bolt fills the queues before it.
 * An overdue call comes before one that may only be slow.
 */
export function listStalledCalls({ topologies }: Pick<RunStatus, "topologies">): StalledCall[] {
  return topologies
    .flatMap(({ executors }) => executors)
    .flatMap((executor) => {
      const { componentId, stats, stall: text = "", isOverdue = false } = executor;
      const stall = parseStall(text);
      if (stall === null) return [];
      const holdsOnlyAcks = stall.tuples === 0;
      const { pending } = countActivity({ executors: [executor], startingTasks: 0 });
      if (holdsOnlyAcks && pending === 0) return [];
      const { what, ...advice } = holdsOnlyAcks
        ? explainHeldAcks(stall, pending)
        : { what: describeStall(stall), ...adviseStall(stall) };
      const named = { en: `component "${componentId}": ${what.en}`, zh: `组件“${componentId}”：${what.zh}` };
      const error = stuckTuplesError({ what: named, ...advice });
      return { componentId, isSpout: stats.specific.spout !== undefined, isOverdue, holdsOnlyAcks, error };
    })
    .sort((a, b) => Number(a.isSpout) - Number(b.isSpout) || Number(b.isOverdue) - Number(a.isOverdue));
}

/**
 * Returns SL-TUPLES-STUCK for a run that has ended, or null. If the program itself has ended its topology, a call
 * that holds up only acks, or a bolt's call that is not overdue, may only have been slow.
 */
export function findStuckError(calls: readonly StalledCall[], endings: readonly Ending[]): StormLabError | null {
  const ending = endings.find(({ leavesTuples }) => leavesTuples);
  const call = calls.find(({ isSpout, isOverdue, holdsOnlyAcks }) =>
    holdsOnlyAcks
      ? ending === undefined && endings.some(({ isTimeLimit }) => isTimeLimit)
      : isSpout || isOverdue || ending !== undefined,
  );
  if (call !== undefined) return call.error;
  if (ending === undefined) return null;
  const what = { en: "some tuples were not processed during the run", zh: "本次运行有 tuple 未处理完" };
  return stuckTuplesError({ what, why: ending.reason });
}

function explainHeldAcks(stall: Stall, pending: number) {
  const { method, seconds } = stall;
  const place = describeStallPlace(stall);
  return {
    what: {
      en: `${method} has not returned for ${seconds} s, so Storm cannot call ack or fail for ${pluralize(pending, "tuple")}${place.en}`,
      zh: `${method} 已有 ${seconds} 秒没有返回，所以 Storm 无法为 ${pending} 个 tuple 调用 ack 或 fail${place.zh}`,
    },
    why: {
      en: "Storm calls nextTuple, ack and fail on the same thread, one after another",
      zh: "Storm 在同一个线程里依次调用 nextTuple、ack 和 fail",
    },
    hint: {
      en: `remove the loop or the long wait from ${method}. Storm calls nextTuple repeatedly, so return if there is nothing to emit`,
      zh: `去掉 ${method} 里的循环或长时间等待。Storm 会反复调用 nextTuple，没有数据可发时直接返回即可`,
    },
  };
}
