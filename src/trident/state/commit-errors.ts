/** The commit errors shared by the built-in states. */
import { defineError, exitCodes, getErrorMessage, isStormLabError, pluralize } from "../../platform/base/index.ts";
import { ReportedFailedException } from "../../storm/topology/index.ts";

/**
 * Converts a write error into a batch failure, which causes a replay. Errors that a replay cannot fix (a fenced task,
 * an unserializable value) terminate the worker instead.
 */
export function toWriteFailure(name: string, error: unknown): Error {
  if (isStormLabError(error, "SL-STATEFUL-FENCED") || isStormLabError(error, "SL-STATEFUL-VALUE")) return error;
  return new ReportedFailedException(`could not write state "${name}": ${getErrorMessage(error)}`);
}

/**
 * The state is ahead of this transaction. Either a replaced coordinator sent it, or ZooKeeper has lost the stream's
 * progress.
 */
export function stateAheadError(name: string, newest: number, txid: number): ReportedFailedException {
  return new ReportedFailedException(
    `state "${name}" is at transaction ${newest} and rejects the older transaction ${txid}. If the stream restarted ` +
      "from the beginning, use a new state with a different name",
  );
}

/** This error ends the run, because a replay cannot fix it. */
export const earlierRunError = defineError({
  code: "SL-TRIDENT-EARLIER-RUN",
  meaning: {
    en: "A state in a database contains batches from an earlier run, but a local run always starts from the first batch.",
    zh: "数据库中的状态包含之前运行留下的批次，而本地运行总是从第一个批次开始。",
  },
  hint: {
    en: "give the state a new name or an empty database; only a cluster resumes a stream where it stopped",
    zh: "请给状态换个名字，或使用空的数据库；只有集群才会从 stream 停下的位置继续",
  },
  exitCode: exitCodes.refused,
  describe: (name: string, newest: number) => ({
    what: {
      en: `state "${name}" contains ${pluralize(newest, "batch", "batches")} from an earlier run`,
      zh: `状态“${name}”中包含之前运行留下的 ${newest} 个批次`,
    },
    why: {
      en: "a local run always starts from the first batch, so these batches would be counted twice",
      zh: "本地运行总是从第一个批次开始，所以会把它们重复统计",
    },
  }),
});

export const missingBatchesError = defineError({
  code: "SL-TRIDENT-GAP",
  canHeal: false,
  meaning: {
    en: `A state in a database is missing earlier batches of its stream. The topology continues, but its results do not \
include those tuples.`,
    zh: "数据库中的状态缺少其 stream 之前的批次。topology 会继续运行，但结果中不含这些 tuple。",
  },
  hint: {
    en: "use the database that contains these transactions; to count from the beginning, give the stream and the state new names",
    zh: "请使用统计过这些事务的数据库；要从头统计，请给 stream 和状态都换个名字",
  },
  describe: (name: string, first: number, last: number) => ({
    what: {
      en: `state "${name}" is missing transactions ${first} to ${last} of its stream`,
      zh: `状态“${name}”缺少其 stream 的第 ${first} 到 ${last} 个事务`,
    },
    why: {
      en: "the stream resumes where it stopped, but this database is new or out of date",
      zh: "stream 从上次的位置继续，但这个数据库是新的，或是较早的版本",
    },
  }),
});
