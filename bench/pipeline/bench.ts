/** Processes one backlog from Kafka to Redis with the present build and with an earlier commit, in turns. */
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { parseArgs } from "node:util";
import { Admin } from "@platformatic/kafka";
import { loadKafkaWriter } from "../../src/services/kafka/client/index.ts";
import { KafkaBroker } from "../../test/interop/kafka/kafka-broker.ts";
import { checkout, describeMachine, median, print } from "../kit.ts";
import { PipelineRun } from "../peer/pipeline/pipeline-run.ts";
import { computeReference } from "../peer/pipeline/reference.ts";
import type { Topic } from "../peer/pipeline/topics.ts";
import { adFields, adRate, baseMs, createAdEvent } from "../peer/windows/events.ts";
import { buildCommit } from "../regression/baseline.ts";

const { values } = parseArgs({
  allowPositionals: true,
  options: {
    baseline: { type: "string", default: "eb3eacc05" },
    rounds: { type: "string", default: "5" },
    millions: { type: "string", default: "3" },
  },
});
const lengthMs = 1000;
const requestRecords = 2000;
const windows = Math.round((Number(values.millions) * 1e6) / adRate);
const records = windows * adRate;
/** The end of the last measured window. One more window of events follows, so that this window closes. */
const lastEndMs = baseMs + (windows - 1) * lengthMs;

print(describeMachine());
await using resources = new AsyncDisposableStack();
const work = resources.adopt(mkdtempSync(join(tmpdir(), "storm-lab-pipeline-")), (path) =>
  rmSync(path, { recursive: true }),
);
const earlier = fileURLToPath(buildCommit(values.baseline));
const kafka = resources.use(await KafkaBroker.start(join(work, "kafka"), ["-XX:TieredStopAtLevel=1"]));
const backlog = { broker: kafka.address, topic: "ads" };
await writeEvents(backlog);
const reference = computeReference(adRate, lengthMs, lastEndMs);

const rates = new Map<string, { readonly byClock: number; readonly byCpu: number }[]>([
  [checkout, []],
  [earlier, []],
]);
for (let round = 0; round < Number(values.rounds); round++)
  for (const root of round % 2 === 0 ? [checkout, earlier] : [earlier, checkout]) {
    await using run = await PipelineRun.start({ column: "storm-lab", resources, work }, backlog, lengthMs, root);
    await run.waitForWindow(lastEndMs);
    const { seconds, cpuSeconds } = await run.readUsage();
    await run.checkRows(reference, lastEndMs);
    rates.get(root)?.push({ byClock: records / seconds, byCpu: records / cpuSeconds });
  }

print(`\n| median, from the start of the process | now | ${values.baseline} | ratio |\n|---|---|---|---|`);
for (const [figure, unit] of [
  ["byClock", "records/s"],
  ["byCpu", "records/cpu s"],
] as const) {
  const [now = 0, before = 0] = [...rates.values()].map((all) => Math.round(median(all.map((each) => each[figure]))));
  print(`| ${unit} | ${now} | ${before} | ${(now / before).toFixed(2)} |`);
}

/** Writes the events to Kafka. The producer in bench/peer is faster, but it needs Flink's jars. */
async function writeEvents({ broker, topic }: Topic): Promise<void> {
  await using clients = new AsyncDisposableStack();
  const admin = clients.adopt(new Admin({ clientId: "bench", bootstrapBrokers: [broker] }), (each) => each.close());
  const configs = [{ name: "segment.bytes", value: String(2 ** 30) }];
  await admin.createTopics({ topics: [topic], partitions: 2, replicas: 1, configs });
  const writer = clients.adopt(await loadKafkaWriter(broker, "bench"), (each) => each.close());
  const toJson = (index: number) =>
    JSON.stringify(Object.fromEntries(createAdEvent(index).map((value, at) => [adFields[at], value])));
  for (let from = 0; from < records; from += requestRecords)
    await writer.send(
      Array.from({ length: requestRecords }, (_, at) => ({ topic, key: undefined, value: toJson(from + at) })),
    );
}
