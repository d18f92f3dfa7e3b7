/** Lists the partitions of topics. It tolerates a restarted broker, which briefly reports every topic as unknown. */
import { pause, type Runtime, stretchTimeout } from "../../runtime/index.ts";
import type { KafkaReader, PartitionInfo } from "../../services/kafka/client/index.ts";
import { type ErrorContext, OngoingError } from "../ongoing-error.ts";
import { missingTopicsError } from "./errors.ts";

/**
 * A topic cannot be recreated and refilled in less time. After a longer pause between two requests, a reader checks the
 * topic's id again.
 */
export const recreationMsMin = 50;
/** A previously seen topic counts as deleted once Kafka has reported it as unknown for this long. */
const deletedMs = 30_000;
/** The number of attempts to find the topics at startup, because a new topic takes a moment to reach all brokers. */
const startAttemptsMax = 4;
const startRetryMs = 1000;

export class KnownPartitions {
  readonly #runtime: Runtime;
  readonly #topics: readonly string[];
  readonly #missing: OngoingError | null;
  #known: readonly PartitionInfo[] = [];
  #reported: readonly string[] = [];
  readonly #unknownSinceMs = new Map<string, number>();

  /** If `reports` is true (for one task only), SL-KAFKA-TOPIC is reported to `context` while a topic is missing. */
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
   * Returns the sorted partitions. If a topic has just become unknown, its partitions have no leader. Throws the
   * client's errors.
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
