/** The errors of a commit that all of storm-lab's own states share. */
import { getErrorMessage, isStormLabError, StormLabError } from "../../../platform/base/index.ts";
import { ReportedFailedException } from "../../../storm/topology/index.ts";

/** A write that failed fails its batch, whose replay replaces it. A fenced task can never write again, so its worker must end. */
export function toWriteFailure(name: string, error: unknown): Error {
  if (isStormLabError(error, "SL-STATEFUL-FENCED")) return error;
  return new ReportedFailedException(`the state "${name}" was not written: ${getErrorMessage(error)}`);
}

/** The state is ahead of this transaction. Either a replaced coordinator sent it, or ZooKeeper has forgotten how far the stream was. */
export function stateAheadError(name: string, newest: number, txid: number): ReportedFailedException {
  return new ReportedFailedException(
    `the state "${name}" has transaction ${newest}, and refuses the older transaction ${txid}. If the stream started from the beginning, ` +
      "use a new state with another name",
  );
}

export function missingBatchesError(name: string, first: number, last: number): StormLabError {
  return new StormLabError({
    code: "SL-TRIDENT-GAP",
    what: {
      en: `the state "${name}" lacks the transactions ${first} to ${last} of its stream`,
      zh: `状态 "${name}" 缺少它的 stream 的第 ${first} 到 ${last} 个事务`,
    },
    why: {
      en: "the stream goes on where it was, but this database is new or an older one",
      zh: "stream 从上次的位置继续，但这个数据库是新的，或是较早的版本",
    },
    hint: {
      en: "use the database that has counted them; to count from the beginning, give the stream and the state new names",
      zh: "请使用统计过这些事务的数据库；要从头统计，请给 stream 和状态都换个名字",
    },
  });
}
