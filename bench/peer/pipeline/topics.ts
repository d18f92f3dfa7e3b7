/** Writes the events to topics of a real broker, with Kafka's own producer, which comes with Flink's connector. */
import { randomUUID } from "node:crypto";
import { join } from "node:path";
import { KafkaBroker } from "../../../test/interop/kafka/kafka-broker.ts";
import { type RunningProcess, startProcess } from "../../../test/kit/index.ts";
import { timeoutMs } from "../compared-cluster.ts";
import { flinkQueryConf } from "../flink.ts";
import { type Arena, plainWords } from "../measure.ts";
import { adRate } from "../windows/events.ts";

export interface Topic {
  readonly broker: string;
  readonly topic: string;
}

export interface LiveTopic extends Topic {
  /** The wall-clock time at which the first event was due. */
  readonly startMs: number;
  readonly producer: RunningProcess;
}

/** Disables the optimizing compiler, so that a helper JVM takes little CPU from the measured side. */
const lightJvmOptions = ["-XX:TieredStopAtLevel=1"];
/** A live topic ends after this time, which is far more than a case takes. */
const liveSecondsMax = 600;

/** All cases and rounds share one broker. */
let sharedBroker: KafkaBroker | undefined;

/** Fills a new topic with events, and flushes them to disk. */
export async function fillTopic(arena: Arena, events: number): Promise<Topic> {
  const { producer, ...topic } = await startProducer(arena, { events, rate: adRate, isPaced: false });
  await producer.assertExit(0, timeoutMs);
  // Otherwise Redis's disk writes would queue behind gigabytes of topic data.
  await using sync = startProcess("sync", ["--file-system", arena.work]);
  await sync.assertExit(0, timeoutMs);
  return topic;
}

/** Writes `rate` events a second to a new topic, until the producer is killed. */
export async function startLiveTopic(arena: Arena, rate: number): Promise<LiveTopic> {
  const topic = await startProducer(arena, { events: rate * liveSecondsMax, rate, isPaced: true });
  const [, startMs] = await topic.producer.waitForLine(/^started at (\d+)$/, timeoutMs);
  return { ...topic, startMs: Number(startMs) };
}

/** Returns the command for ../flink/pipeline-job.java, or for ../flink/pipeline-producer.java. */
export function getJavaCommand(
  { peer }: Arena,
  role: "pipeline" | "producer",
  folder: string,
  options: object,
): readonly string[] {
  const conf = {
    ...Object.fromEntries(Object.entries(options).map(([key, value]) => [`peer.${key}`, value])),
    "peer.role": role,
    ...flinkQueryConf,
  };
  return peer.getLocalCommand({ ...plainWords, name: role, folder, conf });
}

async function startProducer(
  arena: Arena,
  load: { readonly events: number; readonly rate: number; readonly isPaced: boolean },
): Promise<Omit<LiveTopic, "startMs">> {
  sharedBroker ??= arena.resources.use(await KafkaBroker.start(join(arena.work, "kafka"), lightJvmOptions));
  const topic = { broker: sharedBroker.address, topic: `ads-${randomUUID()}` };
  const [java = "", ...args] = getJavaCommand(arena, "producer", arena.work, { ...topic, ...load });
  const producer = arena.resources.use(startProcess(java, [...(load.isPaced ? lightJvmOptions : []), ...args]));
  return { ...topic, producer };
}
