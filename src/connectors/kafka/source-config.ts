/** The options shared by the plain Kafka spout and the Trident Kafka spout. */

import type { OptionKeys } from "../../platform/base/index.ts";
import type { IsolationLevel } from "../../services/kafka/client/index.ts";
import { createDecoder } from "../encoding.ts";
import { invalidOptionError } from "./errors.ts";
import type { FirstPollOffsetStrategy } from "./topic-consumer.ts";

/** Which records of Kafka a spout reads. */
export interface KafkaSourceConfig {
  /** One or more brokers, `host:port` separated by commas. The other brokers are discovered from them. */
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
  /**
   * The encoding of the values, such as `gbk`. With `bytes`, each is a `Uint8Array`. The spout stops with
   * SL-KAFKA-ENCODING at a record that is not valid in it. Default `utf-8`.
   */
  readonly encoding?: string;
  /** The encoding of the keys. Default: `encoding`. */
  readonly keyEncoding?: string;
}

export const sourceConfigKeys: OptionKeys<KafkaSourceConfig> = {
  bootstrapServers: true,
  topics: true,
  firstPollOffsetStrategy: true,
  isolationLevel: true,
  encoding: true,
  keyEncoding: true,
};

/**
 * Validates the options, which may come from untyped JavaScript or YAML. Throws SL-KAFKA-CONFIG and SL-ENCODING-NAME.
 */
export function checkSourceConfig({
  isolationLevel,
  firstPollOffsetStrategy,
  encoding,
  keyEncoding,
}: KafkaSourceConfig): void {
  for (const name of [encoding, keyEncoding]) if (name !== undefined) createDecoder(name);
  checkOption("isolationLevel", isolationLevel, ["read_uncommitted", "read_committed"]);
  checkOption("firstPollOffsetStrategy", firstPollOffsetStrategy, ["UNCOMMITTED_EARLIEST", "UNCOMMITTED_LATEST"]);
}

function checkOption(name: string, value: string | undefined, allowed: readonly string[]): void {
  if (value !== undefined && !allowed.includes(value)) throw invalidOptionError(name, value, allowed);
}
