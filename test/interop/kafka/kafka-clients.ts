/** Kafka test helpers that create topics, send records, and collect a spout's tuples and errors. */
import { Admin, Producer, stringSerializers } from "@platformatic/kafka";
import { KafkaBolt, KafkaSpout, type KafkaSpoutConfig, LocalCluster, TopologyBuilder } from "../../../src/index.ts";
import { isStormLabError } from "../../../src/platform/base/index.ts";
import {
  type KafkaTridentSpoutConfig,
  KafkaTridentSpoutOpaque,
  MemoryMapStateFactory,
  TridentTopology,
} from "../../../src/trident/index.ts";
import type { Event, Query } from "../../kit/event-time/model.ts";
import { isKept } from "../../kit/event-time/ordered-input.ts";
import { addQuery, eventFields, toRowStream } from "../../kit/event-time/queries.ts";
import { eventually, timeouts, withDeadline } from "../../kit/index.ts";
import { ListRecord, listSpout } from "../../kit/list-spout.ts";
import { basicBolt } from "../../kit/scripted-components.ts";

export function createClientOptions(bootstrapServers: string) {
  return {
    clientId: "test",
    bootstrapBrokers: bootstrapServers.split(","),
    timeout: timeouts.largeCluster,
    retries: timeouts.command / 1000,
  };
}

export async function withAdmin<T>(bootstrapServers: string, body: (admin: Admin) => Promise<T>): Promise<T> {
  const admin = new Admin(createClientOptions(bootstrapServers));
  try {
    return await body(admin);
  } finally {
    await admin.close();
  }
}

export async function withProducer(
  bootstrapServers: string,
  body: (producer: Producer) => Promise<unknown>,
): Promise<void> {
  const producer = new Producer({
    ...createClientOptions(bootstrapServers),
    serializers: stringSerializers,
    idempotent: true,
  });
  try {
    await body(producer);
  } finally {
    await producer.close();
  }
}

export function toMessages(topic: string, partition: number, values: readonly string[]) {
  return { messages: values.map((value) => ({ topic, partition, key: "", value })) };
}

function formatError(error: Error): string {
  return isStormLabError(error) ? `${error.code} ${error.message}` : error.message;
}

/** Runs a KafkaSpout on a LocalCluster. `waitForEnd` rejects if the spout does not open. */
export async function startSpout(config: KafkaSpoutConfig) {
  const values: string[] = [];
  const errors: string[] = [];
  const builder = new TopologyBuilder();
  builder.setSpout("records", new KafkaSpout({ offsetCommitPeriodMs: 200, ...config }));
  const collect = basicBolt({ execute: (tuple) => void values.push(tuple.getStringByField("value")) });
  builder.setBolt("collect", collect).shuffleGrouping("records");
  const cluster = new LocalCluster({ onError: (error) => errors.push(formatError(error)) });
  const running = await cluster.submitTopology("read", {}, builder.createTopology());
  return {
    values,
    errors,
    waitForEnd: () => withDeadline(running.waitForCompletion(), timeouts.cluster, "the end of the topics"),
    waitForValue: (value: string) =>
      eventually(() => values.includes(value) || undefined, timeouts.cluster, value).catch((cause: unknown) => {
        throw new Error(`${value} did not come; the spout reported: ${errors.join("; ")}`, { cause });
      }),
    [Symbol.asyncDispose]: () => cluster[Symbol.asyncDispose](),
  };
}

/** Reads the topics to their end, and commits. */
export async function readToEnd(config: KafkaSpoutConfig): Promise<{ values: string[]; errors: string[] }> {
  await using spout = await startSpout(config);
  await spout.waitForEnd();
  return { values: spout.values.toSorted(), errors: spout.errors };
}

/** Creates a Trident spout from a shared config, dropping the group id that it does not support. */
function createTridentSpout({ groupId: _, ...config }: KafkaTridentSpoutConfig & { readonly groupId?: string }) {
  return new KafkaTridentSpoutOpaque(config);
}

/** Returns the partition, key and value of each record. */
export async function readWithTrident(config: KafkaTridentSpoutConfig): Promise<unknown[][]> {
  const records: unknown[][] = [];
  const topology = new TridentTopology();
  topology
    .newStream("records", createTridentSpout(config))
    .peek((tuple) => void records.push(["partition", "key", "value"].map((field) => tuple.getValueByField(field))));
  await using cluster = new LocalCluster();
  await (await cluster.submitTopology("read", {}, topology.build())).waitForCompletion(timeouts.cluster);
  return records;
}

/** Returns the sorted rows and late tuples of a query. The values of the records are the model's events. */
export async function runQuery(config: KafkaTridentSpoutConfig, query: Query, tasks: number): Promise<string[]> {
  const rows: string[] = [];
  const topology = new TridentTopology();
  const events = topology
    .newStream("events", createTridentSpout(config))
    .map((tuple) => JSON.parse(tuple.getStringByField("value")) as Event, eventFields)
    .filter(({ values }) => isKept(values))
    .parallelismHint(tasks);
  const results = addQuery(topology, events, query, new MemoryMapStateFactory("open")).parallelismHint(tasks);
  toRowStream(topology, results, query).peek((tuple) => void rows.push(tuple.getString(0)));
  await using cluster = new LocalCluster();
  await (await cluster.submitTopology("query", {}, topology.build())).waitForCompletion(timeouts.cluster);
  return rows.sort();
}

/** Sends tuples of a key and a message to a KafkaBolt. Returns the indexes of those that have failed. */
export async function writeWithBolt(bootstrapServers: string, topic: string, tuples: readonly unknown[][]) {
  const errors: string[] = [];
  const record = new ListRecord();
  const builder = new TopologyBuilder();
  builder.setSpout("tuples", listSpout(tuples, record, { fields: ["key", "message"], replay: false }));
  builder.setBolt("write", new KafkaBolt({ bootstrapServers, topic })).shuffleGrouping("tuples");
  await using cluster = new LocalCluster({ onError: (error) => errors.push(formatError(error)) });
  await (await cluster.submitTopology("write", {}, builder.createTopology())).waitForCompletion(timeouts.cluster);
  return { failed: record.fails, errors };
}
