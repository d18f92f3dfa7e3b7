/**
 * Annotates an error with the Trident batch input that caused it. The error is not wrapped, because its name, message
 * and stack determine how it is handled.
 */
import type { Text } from "../i18n/index.ts";

/** A global symbol, because a topology may load a second copy of this module. */
const inputKey = Symbol.for("storm-lab.failedInput");

const badRecord = {
  en: "Trident replays a batch until it succeeds, even after a FailedException. To skip a bad record, catch the error and emit nothing",
  zh: "Trident 会一直重发这个批次，直到它成功，抛出 FailedException 也一样。要跳过有问题的记录，请捕获错误，并且不发出任何 tuple",
} as const;

/** The hint appended to an annotated error in the worker's log and in ZooKeeper. */
export const failedInputHint = {
  en:
    `${badRecord.en}. If the batch is too large for a database, write it in parts. For Kafka, you can also set ` +
    "topology.spout.max.batch.size below this batch's size and submit with --replace, but records that were already " +
    "written may be counted twice",
  zh: `${badRecord.zh}。如果是批次对数据库来说太大，请分几次写入。数据源是 Kafka 时，也可以把 topology.spout.max.batch.size 设得比这个批次小，再用 --replace 提交，但已经写入的记录可能会算两次`,
} as const satisfies Text;

export function setFailedInput(error: Error, input: Text | undefined): Error {
  if (input !== undefined) Reflect.defineProperty(error, inputKey, { value: input, configurable: true });
  return error;
}

export function getFailedInput(thrown: unknown): Text | undefined {
  return thrown instanceof Error ? (Reflect.get(thrown, inputKey) as Text | undefined) : undefined;
}
