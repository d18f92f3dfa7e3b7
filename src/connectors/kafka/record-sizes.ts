/** Estimates the size of an offset range from a sample of its topic, because Kafka's metadata has no byte counts. */
import type { Clock } from "../../runtime/index.ts";
import { formatPartition, type KafkaReader, type PartitionInfo } from "../../services/kafka/client/index.ts";
import type { OffsetRange } from "./offset-range.ts";

const sampleRecords = 200;
/** How long a sample is reused. */
const sampleMs = 5000;

export class RecordSizes {
  readonly #reader: KafkaReader;
  readonly #clock: Clock;
  readonly #byTopic = new Map<string, { readonly bytes: number; readonly atMs: number }>();

  constructor(reader: KafkaReader, clock: Clock) {
    this.#reader = reader;
    this.#clock = clock;
  }

  /** Estimates the uncompressed size of the keys and values in these ranges. Throws the client's errors. */
  async estimateBytes(ranges: readonly OffsetRange[], partitions: readonly PartitionInfo[]): Promise<number> {
    let bytes = 0;
    for (const range of ranges.filter(({ from, to }) => from < to)) {
      const sampledMs = this.#byTopic.get(range.topic)?.atMs ?? Number.NEGATIVE_INFINITY;
      if (this.#clock.monotonicMs() - sampledMs >= sampleMs) await this.#sample(range, partitions);
      bytes += (range.to - range.from) * (this.#byTopic.get(range.topic)?.bytes ?? 0);
    }
    return bytes;
  }

  async #sample(range: OffsetRange, partitions: readonly PartitionInfo[]): Promise<void> {
    const { topic, partition, from } = range;
    const leader = partitions.find((each) => formatPartition(each) === formatPartition(range))?.leader ?? null;
    const [fetched] = leader === null ? [] : await this.#reader.fetch(leader, [{ topic, partition, offset: from }]);
    let records = 0;
    let bytes = 0;
    for (const { key, value } of fetched?.kind === "records" ? fetched.records : []) {
      bytes += Buffer.byteLength(key ?? "") + Buffer.byteLength(value ?? "");
      if (++records === sampleRecords) break;
    }
    if (records > 0) this.#byTopic.set(topic, { bytes: bytes / records, atMs: this.#clock.monotonicMs() });
  }
}
