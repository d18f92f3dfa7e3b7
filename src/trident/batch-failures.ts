/**
 * Reports why a batch fails and which input caused it: the Kafka record, or else the tuple and the batch's offsets.
 * This code runs only after an error.
 */
import { inspect } from "node:util";
import type { BatchRanges } from "../connectors/index.ts";
import { escapeControls, isStormLabError, markRetried, setFailedInput, truncateText } from "../platform/base/index.ts";
import type { Text } from "../platform/i18n/index.ts";
import { withTimeout } from "../runtime/index.ts";
import { isFailedException, isLocalRun, type SystemContext } from "../storm/topology/index.ts";
import { readBatchMetadata } from "./coordinator.ts";
import type { GroupPlan } from "./plan/segment-plan.ts";
import { KafkaTridentSpoutOpaque } from "./spout/kafka-trident-spout.ts";
import type { FailedTuple } from "./steps/step.ts";

/** A FailedException only requests a replay. It is reported once it fails the same batch this many times in a task. */
const failuresMin = 5;
/** The interval at which an error is repeated, because `status` shows an error that stops recurring as recovered. */
const reportMs = 5000;
/** The maximum number of batches whose failures are counted. */
const batchesMax = 1024;
/** The timeout for reading a batch's offsets for an error message. */
const readMsMax = 2000;
const textLengthMax = 240;

export class BatchFailures {
  readonly #context: SystemContext;
  readonly #plan: GroupPlan;
  readonly #failuresByTxid = new Map<number, number>();
  #reportDueMs = 0;

  constructor(context: SystemContext, plan: GroupPlan) {
    this.#context = context;
    this.#plan = plan;
  }

  /** Handles a batch's error. Anything but a FailedException is rethrown, which terminates the worker. */
  async handle(txid: number, thrown: Error, tuple: FailedTuple | null): Promise<void> {
    // DRPC calls are never replayed.
    const isReplayed = this.#plan.coordinator !== null;
    if (!isFailedException(thrown)) {
      if (!isReplayed || (tuple === null && isStormLabError(thrown))) throw thrown;
      throw setFailedInput(thrown, await this.#describe({ en: `batch ${txid}`, zh: `批次 ${txid}` }, txid, tuple));
    }
    const { runtime, reportError } = this.#context;
    const isReported = thrown.name === "ReportedFailedException";
    // Do not count a ReportedFailedException without a tuple: it means an outage, not a bad record.
    const failures = !isReplayed || (isReported && tuple === null) ? 0 : this.#count(txid);
    if (failures < failuresMin) {
      if (isReported) reportError(markRetried(thrown));
      else runtime.log.debug(`batch ${txid} failed: ${thrown.message}`);
      return;
    }
    const nowMs = runtime.clock.monotonicMs();
    if (isLocalRun(this.#context) ? failures > failuresMin : nowMs < this.#reportDueMs) return;
    this.#reportDueMs = nowMs + reportMs;
    const batch = { en: `batch ${txid} keeps failing`, zh: `批次 ${txid} 反复失败` };
    reportError(markRetried(setFailedInput(thrown, await this.#describe(batch, txid, tuple))));
  }

  #count(txid: number): number {
    const counts = this.#failuresByTxid;
    const failures = (counts.get(txid) ?? 0) + 1;
    counts.set(txid, failures);
    if (counts.size > batchesMax) counts.delete(counts.keys().next().value as number);
    return failures;
  }

  async #describe(batch: Text, txid: number, tuple: FailedTuple | null): Promise<Text> {
    const all = Object.fromEntries(tuple?.fields.map((field, index) => [field, tuple.values[index]]) ?? []);
    const { topic, partition, offset, ...others } = all;
    const isRecord = typeof topic === "string" && typeof partition === "number" && typeof offset === "number";
    const places = isRecord ? [describeOffsets(topic, partition, offset, offset)] : await this.#listOffsets(txid);
    const values = inspect(isRecord ? others : all, { breakLength: Number.POSITIVE_INFINITY, compact: true });
    const format = (language: keyof Text, separator: string) =>
      [batch[language], places.map((place) => place[language]).join(separator), tuple === null ? "" : `tuple ${values}`]
        .filter((part) => part !== "")
        .map((part) => escapeControls(truncateText(part, textLengthMax)))
        .join(separator);
    return { en: format("en", "; "), zh: format("zh", "；") };
  }

  async #listOffsets(txid: number): Promise<Text[]> {
    const { sources } = this.#plan;
    const ofKafka = sources.filter(({ spout }) => spout instanceof KafkaTridentSpoutOpaque);
    if (ofKafka.length === 0) return [];
    // Best effort: the user's error matters more than its offsets.
    const reading = readBatchMetadata(this.#context, sources, txid).catch(() => undefined);
    const metadata = await withTimeout(this.#context.runtime.timers, readMsMax, reading, () => undefined);
    return ofKafka
      .flatMap(({ streamId }) => (metadata?.[streamId] as BatchRanges | undefined) ?? [])
      .filter(({ from, to }) => from < to)
      .map(({ topic, partition, from, to }) => describeOffsets(topic, partition, from, to - 1));
  }
}

function describeOffsets(topic: string, partition: number, first: number, last: number): Text {
  return {
    en: `topic ${topic}, partition ${partition}, ${first === last ? `offset ${first}` : `offsets ${first} to ${last}`}`,
    zh: `topic ${topic}，分区 ${partition}，offset ${first === last ? first : `${first} 到 ${last}`}`,
  };
}
