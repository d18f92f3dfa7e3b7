/**
 * Reports that a Kafka consumer in a Java worker has reset its offset. The clients only log a line for that, which
 * Log4j copies into a file of its own. The file is among the worker's logs, so it outlives the worker.
 */
import { defineError, splitLines } from "../../platform/base/index.ts";
import { type FileSystem, readTextIfExists, replaceFile } from "../../runtime/index.ts";
import { offsetResetsLog } from "../../software/apache/log-files.ts";
import { keepServiceError, type TransactionalState } from "../topology/states.ts";

const offsetResetError = defineError({
  code: "SL-KAFKA-RESET",
  canHeal: false,
  meaning: {
    en:
      "The offset that a Java consumer requested no longer exists in Kafka, so the consumer reset its offset. Either " +
      "records expired before they were read, or Kafka lost data.",
    zh: "Kafka 里已经没有 Java 消费者要读取的 offset，所以消费者改从别的位置读取。原因是记录还没被读取就过期了，或者 Kafka 丢失了数据。",
  },
  hint: {
    en: "See the worker log for the original client message. If records expired, increase the topic's retention.ms and retention.bytes.",
    zh: "worker 的日志里有客户端的原始信息。如果是记录过期了，请调大 topic 的 retention.ms 和 retention.bytes。",
  },
  describe: (partition: string | undefined) => ({
    what: {
      en: `a consumer reset its offset in ${partition ?? "a partition"}, so some Kafka records were skipped or repeated`,
      zh: `有消费者重置了${partition === undefined ? "某个分区" : ` ${partition} `}的 offset，所以跳过或重复读取了 Kafka 的记录`,
    },
    why: { en: "the requested offset no longer exists in Kafka", zh: "请求的 offset 在 Kafka 中已不存在" },
  }),
});

/**
 * Stores the newest reset in a worker's log `folder` as a lasting error. Each is stored only once, so that it stays
 * acknowledged. Rejects with the errors of ZooKeeper and of the disk.
 */
export async function storeOffsetReset(
  fs: FileSystem,
  state: TransactionalState,
  topologyId: string,
  folder: string,
): Promise<void> {
  const log = (await readTextIfExists(fs, `${folder}/${offsetResetsLog}`)) ?? "";
  const line = splitLines(log.slice(0, log.lastIndexOf("\n") + 1)).findLast((each) => each !== "");
  const storedFile = `${folder}/offset-reset.stored`;
  if (line === undefined || line === (await readTextIfExists(fs, storedFile))) return;
  await keepServiceError(state, topologyId, "kafka", offsetResetError(/partition ([\w.-]+-\d+)/.exec(line)?.[1]));
  await replaceFile(fs, storedFile, Buffer.from(line));
}
