/** What both spouts for Kafka are given. */

import type { OptionKeys } from "../../../platform/base/index.ts";
import type { IsolationLevel } from "../../../services/kafka/client/index.ts";
import { invalidOptionError } from "./errors.ts";
import type { FirstPollOffsetStrategy } from "./topic-consumer.ts";

/** Which records of Kafka a spout reads. */
export interface KafkaSourceConfig {
  /** One or more brokers, `host:port` separated by commas. They know the others. */
  readonly bootstrapServers: string;
  /** The names of the topics to read. The spout throws SL-KAFKA-TOPIC if none of them exists. */
  readonly topics: readonly string[];
  /** Where to begin when nothing was committed. Default `UNCOMMITTED_EARLIEST`. */
  readonly firstPollOffsetStrategy?: FirstPollOffsetStrategy;
  /**
   * `read_committed` skips aborted transactions, and waits for open ones.
   * Default `read_uncommitted`, as in Storm and Kafka.
   */
  readonly isolationLevel?: IsolationLevel;
}

export const sourceConfigKeys: OptionKeys<KafkaSourceConfig> = {
  bootstrapServers: true,
  topics: true,
  firstPollOffsetStrategy: true,
  isolationLevel: true,
};

/** JavaScript and YAML have no types that would catch a wrong value. Throws SL-KAFKA-CONFIG. */
export function checkSourceConfig({ isolationLevel, firstPollOffsetStrategy }: KafkaSourceConfig): void {
  checkOption("isolationLevel", isolationLevel, ["read_uncommitted", "read_committed"]);
  checkOption("firstPollOffsetStrategy", firstPollOffsetStrategy, ["UNCOMMITTED_EARLIEST", "UNCOMMITTED_LATEST"]);
}

function checkOption(name: string, value: string | undefined, allowed: readonly string[]): void {
  if (value !== undefined && !allowed.includes(value)) throw invalidOptionError(name, value, allowed);
}
