/** Tells a missing topic from a broker that has just started, which calls every topic unknown for a moment. */
import { pause, type Runtime, stretchTimeout } from "../../../runtime/index.ts";
import type { KafkaReader, PartitionInfo } from "../../../services/kafka/client/index.ts";
import { type ErrorContext, OngoingError } from "../ongoing-error.ts";
import { missingTopicsError } from "./errors.ts";

/** A topic that was there counts as deleted when Kafka has called it unknown for this long. */
const deletedMs = 30_000;
/** At the start, Kafka is asked this often for the topics. A broker learns of a new topic a moment late. */
const startAttemptsMax = 4;
const startRetryMs = 1000;

export class KnownPartitions {
  readonly #runtime: Runtime;
  readonly #topics: readonly string[];
  readonly #missing: OngoingError | null;
  #known: readonly PartitionInfo[] = [];
  #reported: readonly string[] = [];
  readonly #unknownSinceMs = new Map<string, number>();

  /** `context` gets SL-KAFKA-TOPIC while a topic is missing. Of several tasks, only one `reports` it. */
  constructor(context: ErrorContext, topics: readonly string[], reports = true) {
    this.#runtime = context.runtime;
    this.#topics = [...new Set(topics)].sort();
    this.#missing = reports ? new OngoingError(context) : null;
  }

  /** Like `fetch`, with several attempts. Throws SL-KAFKA-TOPIC if no topic exists. */
  async fetchFirst(reader: KafkaReader, signal?: AbortSignal): Promise<readonly PartitionInfo[]> {
    for (let attempt = 1; ; attempt++) {
      try {
        const listed = await reader.listPartitions();
        if (listed.length === 0) throw missingTopicsError(this.#topics);
        return this.#update(listed);
      } catch (error) {
        if (attempt === startAttemptsMax || signal?.aborted === true) throw error;
      }
      await pause(this.#runtime.timers, startRetryMs, signal);
    }
  }

  /**
   * Returns the partitions in order. Those of a topic that has just become unknown have no leader.
   * Throws the client's errors.
   */
  async fetch(reader: KafkaReader): Promise<readonly PartitionInfo[]> {
    return this.#update(await reader.listPartitions());
  }

  #update(listed: readonly PartitionInfo[]): readonly PartitionInfo[] {
    const { clock, timers } = this.#runtime;
    for (const { topic } of listed) this.#unknownSinceMs.delete(topic);
    this.#known = this.#topics.flatMap((name) => {
      const own = listed.filter(({ topic }) => topic === name);
      if (own.length > 0) return own;
      const sinceMs = this.#unknownSinceMs.get(name) ?? clock.monotonicMs();
      this.#unknownSinceMs.set(name, sinceMs);
      if (clock.monotonicMs() - sinceMs >= stretchTimeout(timers, deletedMs)) return [];
      return this.#known.filter(({ topic }) => topic === name).map((each) => ({ ...each, leader: null }));
    });
    const missing = this.#topics.filter((name) => !this.#known.some(({ topic }) => topic === name));
    if (missing.some((name) => !this.#reported.includes(name))) this.#missing?.reset();
    if (missing.length > 0) this.#missing?.report(missingTopicsError(missing));
    this.#reported = missing;
    return this.#known;
  }
}
