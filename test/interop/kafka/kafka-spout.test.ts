import assert from "node:assert/strict";
import { writeFile } from "node:fs/promises";
import { describe, it } from "node:test";
import { Admin, Producer, stringSerializers } from "@platformatic/kafka";
import { KafkaSpout, type KafkaSpoutConfig, LocalCluster, TopologyBuilder } from "../../../src/index.ts";
import type { UiResponses } from "../../../src/storm/client/index.ts";
import { findSchemaError, lagShape, type ShapeType } from "../../../src/storm/client/ui-api/index.ts";
import { createClusterHome } from "../../e2e/cluster-processes.ts";
import { createTemporaryDirectory, eventually, timeouts, withDeadline } from "../../kit/index.ts";
import { bolt } from "../../kit/scripted-components.ts";
import { interopSkipped } from "../interop.ts";
import { KafkaBroker } from "./kafka-broker.ts";

const compressions = ["none", "gzip", "snappy", "lz4", "zstd"] as const;

class WordsTopic {
  readonly broker: KafkaBroker;
  readonly #client;

  constructor(broker: KafkaBroker) {
    this.broker = broker;
    this.#client = { clientId: "test", bootstrapBrokers: [broker.address], timeout: timeouts.largeCluster };
  }

  async create(topic: string, partitions: number): Promise<void> {
    const admin = new Admin(this.#client);
    await admin.createTopics({ topics: [topic], partitions, replicas: 1 });
    await admin.close();
  }

  /** Sends numbered values from `from` on, in each of Kafka's compression formats. */
  async send(topic: string, from: number, count: number): Promise<void> {
    // A new partition briefly refuses records. A non-idempotent producer would then resend accepted records too.
    const producer = new Producer({ ...this.#client, serializers: stringSerializers, idempotent: true });
    const values = Array.from({ length: count }, (_, index) => String(from + index));
    for (const [index, compression] of compressions.entries()) {
      const messages = values
        .filter((_, each) => each % compressions.length === index)
        .map((value) => ({ topic, key: `key ${Number(value) % 17}`, value }));
      await producer.send({ compression, messages });
    }
    await producer.close();
  }
}

/** Reads a topic on a LocalCluster until `isEnough` returns true, and returns the values. */
async function read(config: KafkaSpoutConfig, isEnough?: (values: readonly string[]) => boolean): Promise<string[]> {
  const values: string[] = [];
  const builder = new TopologyBuilder();
  builder.setSpout("words", new KafkaSpout({ offsetCommitPeriodMs: 200, ...config }), 2);
  let failures = 0;
  const note = bolt({
    execute: (tuple, out) => {
      if (++failures % 50 === 0) return out.fail(tuple);
      values.push(tuple.getStringByField("value"));
      assert.equal(tuple.getStringByField("key"), `key ${Number(tuple.getStringByField("value")) % 17}`);
      out.ack(tuple);
    },
  });
  builder.setBolt("note", note).shuffleGrouping("words");
  await using cluster = new LocalCluster();
  const running = await cluster.submitTopology("read", {}, builder.createTopology());
  if (isEnough === undefined)
    await withDeadline(running.waitForCompletion(), timeouts.largeCluster, "the end of the topic");
  else await eventually(async () => isEnough(values) || undefined, timeouts.largeCluster, "enough records");
  await running.kill();
  return values;
}

const range = (from: number, to: number): string[] =>
  Array.from({ length: to - from }, (_, index) => String(from + index));
const sortNumerically = (values: readonly string[]): string[] => values.toSorted((a, b) => Number(a) - Number(b));

/**
 * Asserts the lag that a cluster's UI reports. The topology's spouts never open, so they commit nothing, and the second
 * spout's broker does not exist.
 */
async function assertLag(config: KafkaSpoutConfig, behind: number): Promise<void> {
  await using lab = await createClusterHome();
  await lab.up("--zookeeper", "1", "--supervisors", "1");
  const file = lab.directory.join("topology.ts");
  await writeFile(file, buildLagTopology(config));
  await lab.run(["submit", "--no-wait", file]);
  const api = `${(await lab.run(["open", "--print"])).trim()}api/v1`;
  const { topologies } = (await (await fetch(`${api}/topology/summary`)).json()) as UiResponses["topology/summary"];
  const fetchLag = async () => {
    const response = (await (await fetch(`${api}/topology/${topologies[0]?.id}/lag`)).json()) as ShapeType<
      typeof lagShape
    >;
    // Retry after a timeout, because the broker can be slow on a busy machine.
    return / \d+ ms\b/.test(response.words?.errorInfo ?? "") ? undefined : response;
  };
  const answer = await eventually(fetchLag, timeouts.largeCluster, "the lag");
  assert.equal(findSchemaError(lagShape, answer, "lag"), null);
  assert.deepEqual(Object.keys(answer).sort(), ["away", "words"]);
  assert.match(answer.away?.errorInfo ?? "", /^Unable to get offset lags for kafka/);
  const partitions = Object.values(answer.words?.spoutLagResult?.words ?? assert.fail(answer.words?.errorInfo));
  const sum = (name: keyof (typeof partitions)[number]) => partitions.reduce((all, each) => all + each[name], 0);
  assert.deepEqual([partitions.length, sum("logHeadOffset"), sum("lag")], [5, 20_000 + behind, behind]);
}

function buildLagTopology(config: KafkaSpoutConfig): string {
  return `import { KafkaSpout, TopologyBuilder } from "storm-lab";
class Unopened extends KafkaSpout { async open() {} nextTuple() {} }
const builder = new TopologyBuilder();
builder.setSpout("words", new Unopened(${JSON.stringify(config)}));
builder.setSpout("away", new Unopened(${JSON.stringify({ ...config, bootstrapServers: "127.0.0.1:1", groupId: "away" })}));
export default () => ({ name: "lag", topology: builder.createTopology() });
`;
}

describe("KafkaSpout", { skip: interopSkipped }, () => {
  it("reads every record, resumes at its group's committed offsets, and survives a broker restart", async () => {
    await using folder = await createTemporaryDirectory();
    await using broker = await KafkaBroker.start(folder.path);
    const words = new WordsTopic(broker);
    await words.create("words", 5);
    await words.send("words", 0, 20_000);
    const config = { bootstrapServers: broker.address, topics: ["words"], groupId: "words" };
    assert.deepEqual(sortNumerically(await read(config)), range(0, 20_000));
    await words.send("words", 20_000, 1000);
    await assertLag(config, 1000);
    assert.deepEqual(sortNumerically(await read(config)), range(20_000, 21_000));

    const reading = read(config, (values) => new Set(values).size === 2000);
    await words.send("words", 21_000, 1000);
    await broker.kill();
    await broker.startAgain();
    await words.send("words", 22_000, 1000);
    assert.deepEqual(sortNumerically([...new Set(await reading)]), range(21_000, 23_000));
    assert.deepEqual(await read(config), []);

    const latest = { ...config, groupId: "others", firstPollOffsetStrategy: "UNCOMMITTED_LATEST" } as const;
    assert.deepEqual(await read(latest), []);
    await words.send("words", 23_000, 100);
    assert.deepEqual(sortNumerically(await read(latest)), range(23_000, 23_100));
  });
});
