/** Counts records from Kafka into Redis with Trident, while workers, the broker and Redis get `kill -9`. */
import assert from "node:assert/strict";
import { writeFile } from "node:fs/promises";
import { it } from "node:test";
import { SeededRandom } from "../../../src/runtime/index.ts";
import { createClusterHome } from "../../e2e/cluster-processes.ts";
import { chooseVictims, killProcesses } from "../../e2e/process-faults.ts";
import { fetchCounts, sumCounts } from "../../e2e/trident-kills.ts";
import { eventually, findFreePort, timeouts } from "../../kit/index.ts";
import { RedisServer } from "../databases/redis-server.ts";
import { interopSkipped } from "../interop.ts";
import { KafkaBroker } from "./kafka-broker.ts";
import { toMessages, withAdmin, withProducer } from "./kafka-clients.ts";

const rounds = Number(process.env.STORM_LAB_PIPELINE_ROUNDS ?? 1);
const partitions = 3;
/** The records per partition in a burst. That makes twenty batches, so that a kill lands mid-burst. */
const burst = 1000;

const topology = `import { Count, DatabaseMapStateFactory, KafkaTridentSpoutOpaque, TridentTopology } from "storm-lab/trident";
export default ([bootstrapServers, database, tasks]) => {
  const topology = new TridentTopology();
  topology
    .newStream("words", new KafkaTridentSpoutOpaque({ bootstrapServers, topics: ["words"], maxPollRecords: 50 }))
    .parallelismHint(Number(tasks))
    .groupBy(["value"])
    .persistentAggregate(new DatabaseMapStateFactory(database, "counts"), ["value"], new Count(), ["count"])
    .parallelismHint(2);
  const conf = {
    "topology.workers": 2,
    "topology.max.spout.pending": 3,
    "topology.message.timeout.secs": 5,
    "topology.trident.batch.emit.interval.millis": 100,
  };
  return { name: "pipeline", conf, topology: topology.build() };
};
`;

it("Trident counts each record of Kafka once into Redis, through kills and an update", {
  skip: interopSkipped,
}, async (context) => {
  await using lab = await createClusterHome();
  await using broker = await KafkaBroker.start(lab.directory.join("kafka"));
  await using redis = new RedisServer(lab.directory.path, await findFreePort());
  await redis.start();
  const database = `redis://127.0.0.1:${redis.port}/0`;
  await withAdmin(broker.address, (admin) => admin.createTopics({ topics: ["words"], partitions, replicas: 1 }));
  await lab.up("--zookeeper", "1", "--supervisors", "1");
  await writeFile(lab.directory.join("pipeline.mjs"), topology);
  const submit = (tasks: number) =>
    lab.run(["submit", "--replace", "pipeline.mjs", broker.address, database, `${tasks}`]);
  const random = new SeededRandom(1);
  const expected = new Map<string, number>();

  async function send(word: string, times: number): Promise<void> {
    await withProducer(broker.address, async (producer) => {
      for (let partition = 0; partition < partitions; partition++)
        await producer.send(toMessages("words", partition, Array(times).fill(word)));
    });
    expected.set(word, (expected.get(word) ?? 0) + partitions * times);
  }

  function waitForCount(word: string, count: number): Promise<unknown> {
    const isReached = async () => ((await fetchCounts(database, "counts")).get(word) ?? 0) >= count || undefined;
    return eventually(isReached, timeouts.cluster, `${count} times ${word}`);
  }

  async function countThrough(word: string, fault: () => Promise<unknown>): Promise<void> {
    await send(word, burst);
    await waitForCount(word, 1 + random.below(burst));
    await fault();
    await waitForCount(word, partitions * burst);
    // Batches commit in order, so any duplicate is visible by the time this word is counted.
    await send("end", 1);
    await waitForCount("end", expected.get("end") ?? 0);
    assert.deepEqual(await fetchCounts(database, "counts"), expected);
  }

  await submit(2);
  for (let round = 1; round <= rounds; round++) {
    await countThrough(`worker ${round}`, async () => killProcesses(await chooseVictims(lab, "worker", random)));
    await countThrough(`broker ${round}`, () => broker.kill().then(() => broker.startAgain()));
    await countThrough(`redis ${round}`, () => redis.kill().then(() => redis.start()));
  }
  assert.doesNotMatch(await lab.run(["logs", "pipeline", "--grep", "topic not found"]), /Kafka topic not found/);
  await countThrough("update", () => submit(3));
  context.diagnostic(`${sumCounts(expected)} records are exact through ${3 * rounds} kills`);
});
