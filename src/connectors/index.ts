/** These spouts and bolts connect a topology to files, databases and Kafka. */

export {
  findRootCause,
  formatPartition,
  type IsolationLevel,
  type KafkaReader,
  type KafkaReaderOptions,
  type KafkaRecord,
  loadKafkaReader,
  oldFormatError,
  type Partition,
  type ProducerRecord,
} from "../services/kafka/client/index.ts";
export { MysqlConnection, type MysqlOptions } from "../services/mysql/query.ts";
export type { MysqlValue } from "../services/mysql/session.ts";
export type { BatchDescription, BatchLimit, SourcePartition } from "./batch-description.ts";
export { FileSpout } from "./file-spout.ts";
export { FileOffsets, type Offset } from "./files/file-offsets.ts";
export { checkFileOptions, type FileSpoutOptions } from "./files/file-options.ts";
export { FileTracker } from "./files/file-tracker.ts";
export { requireFilesHost } from "./files/files-host.ts";
export { compareAge, type FoundFile, findFiles, openFound, quietMs } from "./files/find-files.ts";
export { countLines, decodeBlock } from "./files/lines.ts";
export { followRules } from "./files/match-files.ts";
export { MissingFiles } from "./files/missing-files.ts";
export { pickReadPart, type ReadPart } from "./files/read-part.ts";
export { reopenFile } from "./files/reopen-file.ts";
export { restoreFiles, saveFiles } from "./files/saved-files.ts";
export type { TrackedFile } from "./files/tracked-file.ts";
export { pacedByCallerKey } from "./in-flight-limit.ts";
export { getKafkaClients, type KafkaClients, replaceKafkaClients } from "./kafka/clients.ts";
export { DeletedRecords } from "./kafka/deleted-records.ts";
export { invalidOptionError } from "./kafka/errors.ts";
export { fetchKafkaLag, type KafkaLag, type LagSource, type OffsetReader, readLagConf } from "./kafka/offset-lag.ts";
export type { BatchRanges } from "./kafka/offset-range.ts";
export { RangePlanner } from "./kafka/range-planner.ts";
export { RangeReader } from "./kafka/range-reader.ts";
export { RecordDecoder } from "./kafka/record-decoder.ts";
export { checkSourceConfig, type KafkaSourceConfig, sourceConfigKeys } from "./kafka/source-config.ts";
export type { FirstPollOffsetStrategy } from "./kafka/topic-consumer.ts";
export { KafkaBolt, type KafkaBoltConfig } from "./kafka-bolt.ts";
export { KafkaProducer, type KafkaProducerOptions } from "./kafka-producer.ts";
export { KafkaSpout, type KafkaSpoutConfig } from "./kafka-spout.ts";
export { computeFirstSize, fitSize, halveSize } from "./pace.ts";
export {
  type RedisDataType,
  RedisDataTypeDescription,
  RedisStoreBolt,
  type RedisStoreMapper,
} from "./redis-store-bolt.ts";
export { SqliteInsertBolt } from "./sqlite-insert-bolt.ts";
