/** A fake Kafka for one run of a TypeScript topology. It runs outside the workers, so it survives their kills. */
import type { ProducerRecord } from "../../../connectors/index.ts";
import { formatPayload } from "../../../platform/base/index.ts";
import type { ResultObject, ResultValue } from "../../../storm/results/values.ts";
import type { RecordedPartition, TopicRecorder, TopicSource } from "./topic-recorder.ts";

/** The requests that workers can send. */
export interface KafkaCalls {
  readPartitions(source: TopicSource): Promise<readonly RecordedPartition[]>;
  fetchCommitted(groupId: string): Promise<ReadonlyMap<string, number>>;
  commit(groupId: string, offsets: ReadonlyMap<string, number>): Promise<void>;
  isFirstLook(groupId: string, partition: string): Promise<boolean>;
  send(records: readonly ProducerRecord[]): Promise<void>;
}

/** The name of a topic in `RunRecord.stored` and in `write` events. */
export function nameTopic(topic: string): string {
  return `topic ${topic}`;
}

export class RunKafka implements KafkaCalls {
  /** True means that a spout of this run reads a topic. */
  isRead = false;
  readonly #read: TopicRecorder["read"];
  readonly #committed = new Map<string, ReadonlyMap<string, number>>();
  readonly #looks = new Set<string>();
  readonly #sent = new Map<string, ResultValue[]>();

  constructor(read: TopicRecorder["read"]) {
    this.#read = read;
  }

  /** The key and the value of each record that bolts have written, by `nameTopic`. */
  get stored(): ResultObject {
    return Object.fromEntries(this.#sent);
  }

  readPartitions(source: TopicSource): Promise<readonly RecordedPartition[]> {
    this.isRead = true;
    return this.#read(source);
  }

  async fetchCommitted(groupId: string): Promise<ReadonlyMap<string, number>> {
    return this.#committed.get(groupId) ?? new Map();
  }

  async commit(groupId: string, offsets: ReadonlyMap<string, number>): Promise<void> {
    this.#committed.set(groupId, new Map([...(this.#committed.get(groupId) ?? []), ...offsets]));
  }

  async isFirstLook(groupId: string, partition: string): Promise<boolean> {
    const { size } = this.#looks;
    return this.#looks.add(`${groupId} ${partition}`).size > size;
  }

  async send(records: readonly ProducerRecord[]): Promise<void> {
    for (const { topic, key = null, value = null } of records) {
      const sent = this.#sent.get(nameTopic(topic)) ?? [];
      this.#sent.set(nameTopic(topic), sent);
      sent.push([formatPayload(key), formatPayload(value)]);
    }
  }
}
