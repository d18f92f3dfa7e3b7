/**
 * Tells how far a Kafka spout is behind its topics. Source of the keys and the form:
 * storm-kafka-monitor and TopologySpoutLag, 2.8.
 */
import { type Runtime, withTimeout } from "../../../runtime/index.ts";
import type { Conf } from "../../../storm/topology/index.ts";
import { missingTopicsError } from "./errors.ts";
import { findRootCause, formatPartition, type KafkaReaderOptions } from "./kafka-reader.ts";
import { loadKafkaReader } from "./source-config.ts";

interface PartitionLag {
  /** −1: the group has committed nothing yet. */
  readonly consumerCommittedOffset: number;
  readonly logHeadOffset: number;
  /** Without a commit, it counts from the first offset that Kafka still has. */
  readonly lag: number;
}

/** The lags by topic and partition, or why they are not known. */
export type KafkaLag =
  | { readonly spoutLagResult: Record<string, Record<number, PartitionLag>> }
  | { readonly errorInfo: string };

const keys = { topics: "config.topics", group: "config.groupid", servers: "config.bootstrap.servers" } as const;
/** Clients of the UI wait ten seconds for an answer. */
const timeoutMs = 5000;

/** Returns the component conf by which a UI, Storm's too, finds the topics and the group of a spout. */
export function createLagConf({
  topics,
  groupId,
  bootstrapServers,
}: Omit<KafkaReaderOptions, "clientId" | "isolationLevel">): Conf {
  return { [keys.topics]: topics.join(","), [keys.group]: groupId, [keys.servers]: bootstrapServers };
}

/** `conf` is the conf of a spout, in any language. Returns null if it is no Kafka spout. Never rejects. */
export async function fetchKafkaLag({ timers }: Pick<Runtime, "timers">, conf: Conf): Promise<KafkaLag | null> {
  const topics = conf[keys.topics];
  const groupId = conf[keys.group];
  const bootstrapServers = conf[keys.servers];
  if (typeof topics !== "string" || typeof groupId !== "string" || typeof bootstrapServers !== "string") return null;
  const toErrorInfo = (reason: string) => ({ errorInfo: `Unable to get offset lags for kafka. Reason: ${reason}` });
  if ((conf["config.security.protocol"] ?? "PLAINTEXT") !== "PLAINTEXT")
    return toErrorInfo("storm-lab speaks to Kafka only without encryption and login");
  // Like Kafka's own tool, the lag counts the records of open transactions, whatever the spout reads.
  const client = { clientId: "storm-lab-ui", isolationLevel: "read_uncommitted" } as const;
  const request = fetchLags({ bootstrapServers, topics: topics.split(","), groupId, ...client }).then(
    (spoutLagResult): KafkaLag => ({ spoutLagResult }),
    (error: unknown) => toErrorInfo(findRootCause(error)),
  );
  return withTimeout(timers, timeoutMs, request, () =>
    toErrorInfo(`${bootstrapServers} did not answer within ${timeoutMs} ms`),
  );
}

async function fetchLags(options: KafkaReaderOptions): Promise<Record<string, Record<number, PartitionLag>>> {
  const reader = await loadKafkaReader(options);
  try {
    const partitions = await reader.listPartitions();
    if (partitions.length === 0) throw missingTopicsError(options.topics);
    // The head is read last, so that no commit lies beyond it.
    const committed = await reader.fetchCommitted(partitions);
    const uncommitted = partitions.filter((partition) => !committed.has(formatPartition(partition)));
    const earliest = uncommitted.length === 0 ? null : await reader.listOffsets("earliest", uncommitted);
    const heads = await reader.listOffsets("latest", partitions);
    const computeLag = (name: string): PartitionLag => {
      const consumerCommittedOffset = committed.get(name) ?? -1;
      const logHeadOffset = heads.get(name) ?? 0;
      const start = committed.get(name) ?? earliest?.get(name) ?? 0;
      return { consumerCommittedOffset, logHeadOffset, lag: logHeadOffset - start };
    };
    return Object.fromEntries(
      [...Map.groupBy(partitions, ({ topic }) => topic)].map(([topic, all]) => [
        topic,
        Object.fromEntries(all.map((each) => [each.partition, computeLag(formatPartition(each))])),
      ]),
    );
  } finally {
    await reader.close();
  }
}
