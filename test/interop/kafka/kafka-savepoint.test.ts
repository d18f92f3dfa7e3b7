/** Checks that a savepoint contains KafkaSpout offsets that are consistent with its state. */
import assert from "node:assert/strict";
import { writeFile } from "node:fs/promises";
import { it } from "node:test";
import { createClusterHome } from "../../e2e/cluster-processes.ts";
import { assertEvery, eventually, runJson, timeouts } from "../../kit/index.ts";
import { interopSkipped } from "../interop.ts";
import { KafkaBroker } from "./kafka-broker.ts";
import { toMessages, withAdmin, withProducer } from "./kafka-clients.ts";

const partitions = 3;

const topology = `import { BaseStatefulBolt, KafkaSpout, TopologyBuilder } from "storm-lab";
class Count extends BaseStatefulBolt {
  prepare(conf, context, collector) {
    this.context = context;
    this.collector = collector;
  }
  initState(counts) {
    this.counts = counts;
    this.context.publish("counts", counts);
  }
  execute(tuple) {
    const value = tuple.getStringByField("value");
    if (value === "bad") return this.collector.fail(tuple);
    this.counts.put(value, this.counts.get(value, 0) + 1);
    this.collector.ack(tuple);
  }
}
export default ([bootstrapServers, groupId, tasks]) => {
  const builder = new TopologyBuilder();
  const spout = new KafkaSpout({ bootstrapServers, topics: ["words"], groupId, offsetCommitPeriodMs: 200 });
  builder.setSpout("records", spout, Number(tasks));
  builder.setBolt("count", () => new Count()).globalGrouping("records");
  return { name: "records", conf: { "topology.state.checkpoint.interval.ms": 200 }, topology: builder.createTopology() };
};
`;

it("a restored KafkaSpout resumes at the savepoint's offsets, whatever its group has committed", {
  skip: interopSkipped,
}, async () => {
  await using lab = await createClusterHome();
  await using broker = await KafkaBroker.start(lab.directory.join("kafka"));
  await withAdmin(broker.address, (admin) => admin.createTopics({ topics: ["words"], partitions, replicas: 1 }));
  await lab.up("--zookeeper", "1", "--supervisors", "1");
  await writeFile(lab.directory.join("records.mjs"), topology);
  const submit = (groupId: string, tasks: number, ...options: string[]) =>
    lab.run(["submit", "--replace", ...options, "records.mjs", broker.address, groupId, String(tasks)]);

  const expected: Record<string, number> = {};
  /** Appends the word to every partition, so that once it is counted, all earlier records have been counted too. */
  async function sendAndCheck(word: string): Promise<void> {
    await withProducer(broker.address, async (producer) => {
      for (let partition = 0; partition < partitions; partition++)
        await producer.send(toMessages("words", partition, Array(partition + 1).fill(word)));
    });
    expected[word] = 1 + 2 + 3;
    const readCounts = async () => {
      const counts = JSON.parse(await lab.run(["results", "records", "-o", "json"])).values?.counts;
      return counts?.[word] >= (expected[word] ?? 0) ? counts : undefined;
    };
    assert.deepEqual(await eventually(readCounts, timeouts.cluster, `the count of ${word}`), expected);
  }

  // This record is always pending a replay, so the group's offset never passes it.
  await withProducer(broker.address, (producer) => producer.send(toMessages("words", 0, ["bad"])));
  await submit("first", 2);
  await sendAndCheck("before");
  const { sections } = await runJson<{ sections: { component: string; kind: string }[] }>(lab, [
    "savepoint",
    "records",
  ]);
  assertEvery(
    sections.filter(({ component }) => component === "records"),
    ({ kind }) => !["bolt", "trident", "window"].includes(kind),
  );
  await sendAndCheck("after");
  // The group is ahead of the savepoint, and the partitions go to other tasks.
  await submit("first", 3, "--from", "records.savepoint");
  await sendAndCheck("again");
  // This group has committed nothing.
  await submit("second", 1, "--from", "records.savepoint");
  await sendAndCheck("elsewhere");
  await submit("second", 1, "--fresh");
  await sendAndCheck("fresh");
});
