/** Reads the records between two offsets. */
import { ReportedFailedException } from "../../../storm/topology/index.ts";
import { offsetOutOfRangeError } from "./errors.ts";
import { findRootCause, formatPartition, type KafkaReader, type KafkaRecord } from "./kafka-reader.ts";
import type { OffsetRange } from "./range-planner.ts";

export class RangeReader {
  readonly #reader: KafkaReader;
  readonly #onError: (error: Error) => void;
  #leaders = new Map<string, number | null>();

  /** `onError` gets SL-KAFKA-OFFSET for records that Kafka no longer has. They are left out. */
  constructor(reader: KafkaReader, onError: (error: Error) => void) {
    this.#reader = reader;
    this.#onError = onError;
  }

  /** Yields the records of one fetch at a time. Throws ReportedFailedException if Kafka does not give them now. */
  async *read(range: OffsetRange): AsyncGenerator<readonly KafkaRecord[]> {
    for (let from = range.from; from < range.to; ) {
      const { records, next } = await this.#fetch({ ...range, from }).catch((error: unknown) => {
        this.#leaders.clear();
        throw new ReportedFailedException(
          `the Kafka partition ${formatPartition(range)} was not read: ${findRootCause(error)}`,
        );
      });
      yield records.filter(({ offset }) => offset < range.to);
      from = next;
    }
  }

  async #fetch(range: OffsetRange): Promise<{ readonly records: readonly KafkaRecord[]; readonly next: number }> {
    const { topic, partition, from, to } = range;
    const name = formatPartition(range);
    const [fetched] = await this.#reader.fetch(await this.#findLeader(name), [{ topic, partition, offset: from }]);
    if (fetched?.kind === "records" && fetched.next > from) return fetched;
    if (fetched?.kind === "refused") throw new Error(`Kafka answers with the error code ${fetched.errorCode}`);
    if (fetched?.kind !== "out of range") throw new Error("Kafka has sent no records");
    const start = (await this.#reader.listOffsets("earliest", [range])).get(name) ?? from;
    this.#onError(offsetOutOfRangeError(name, from, start));
    return { records: [], next: start > from ? start : to };
  }

  async #findLeader(name: string): Promise<number> {
    if (!this.#leaders.has(name))
      this.#leaders = new Map(
        (await this.#reader.listPartitions()).map((each) => [formatPartition(each), each.leader]),
      );
    const leader = this.#leaders.get(name) ?? null;
    if (leader === null) throw new Error("no broker leads it");
    return leader;
  }
}
