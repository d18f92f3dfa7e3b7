/**
 * `npm run bench -- watching [--rounds N]` measures the overhead of monitoring on an acked word count: metrics, charts,
 * and tracing one tuple in a thousand.
 *
 * The overhead is smaller than the fluctuation of a machine's speed, so all cases run at the same time and are compared
 * in sentences per CPU second. Each round starts new workers, because JIT output varies between processes. Each case
 * has one worker, because varying frame sizes between workers would hide the overhead.
 */
import { once } from "node:events";
import { writeFile } from "node:fs/promises";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { fileURLToPath } from "node:url";
import { parseArgs } from "node:util";
import { BenchCluster, measureIdleCost, type Row, sumCpuSeconds } from "../cluster/lab.ts";
import { describeMachine, median, print } from "../kit.ts";
import { countSentences } from "../word-count/cases.ts";

const { values } = parseArgs({ allowPositionals: true, options: { rounds: { type: "string", default: "8" } } });
const wordCount = fileURLToPath(new URL("../word-count/topology.ts", import.meta.url));
/** Warm-up is counted in work, not time. It is long because only one sentence in a thousand runs tracing code. */
const warmUpSentences = 4_000_000;
/** The measurement period, which includes one Prometheus scrape. */
const measureMs = 10_000;
const lookMs = 10;
const warmUpLookMs = 500;
const looksMax = 200;
const offset = 5;

let spanBytes = 0;
const collector = createServer((request, response) => {
  request.on("data", ({ length }: Buffer) => (spanBytes += length)).on("end", () => response.end());
});
await once(collector.listen(0, "127.0.0.1"), "listening");
const environment = {
  OTEL_EXPORTER_OTLP_ENDPOINT: `http://127.0.0.1:${(collector.address() as AddressInfo).port}`,
  OTEL_TRACES_SAMPLER: "traceidratio",
  OTEL_TRACES_SAMPLER_ARG: "0.001",
};
const reporter = { class: "org.apache.storm.metrics.prometheus.PrometheusStormReporter", "port.offset": offset };
const cases: Readonly<Record<string, readonly string[]>> = {
  unwatched: [],
  metrics: [`topology.metrics.reporters=${JSON.stringify([reporter])}`],
  traces: [
    "topology.tracing.tracer=org.apache.storm.opentelemetry.OpenTelemetryTupleTracer",
    `topology.environment=${JSON.stringify(environment)}`,
  ],
};

interface Running {
  readonly name: string;
  readonly id: string;
  readonly workers: readonly Row[];
}

print(describeMachine());
await using lab = await BenchCluster.make();
const file = join(lab.home, "plan.yaml");
await writeFile(file, "zookeeper: { servers: 1 }\nstorm:\n  storm-lab.worker.metrics.port.offset: -1\n");
await lab.run("up", "--file", file, "--ports", "free");
const ui = (await lab.processes()).filter(({ role }) => role === "ui");
const rounds: Awaited<ReturnType<typeof measure>>[][] = [];
let uiShare = 0;
for (let round = 0; round < Number(values.rounds); round++) {
  const running = await submitAll(round);
  await Promise.all(running.map(warmUp));
  const [{ cpu }, ...figures] = await Promise.all([measureIdleCost(ui, measureMs), ...running.map(measure)]);
  rounds.push(figures);
  uiShare += cpu / Number(values.rounds);
  await lab.run("kill", ...running.map(({ name }) => name), "-w", "0");
  await waitForWorkers(0);
}
collector.close();
for (const [index, name] of Object.keys(cases).entries()) {
  const shares = rounds.map((all) => (all[index]?.rate ?? 0) / (all[0]?.rate ?? 0));
  const mean = shares.reduce((sum, share) => sum + share) / shares.length;
  const error = Math.hypot(...shares.map((share) => share - mean)) / Math.sqrt(shares.length * (shares.length - 1));
  const [rate, mb] = (["rate", "mb"] as const).map((figure) => median(rounds.map((all) => all[index]?.[figure] ?? 0)));
  const each = index === 0 ? "" : `  rounds: ${shares.map((share) => share.toFixed(2)).join(" ")}`;
  const figures = `${rate?.toFixed(0)} sentences a processor second  ${mb?.toFixed(1)} MB a worker`;
  print(`${name.padEnd(10)} ${mean.toFixed(3)} ± ${error.toFixed(3)}  ${figures}${each}`);
}
print(
  `± is the standard error. The ui daemon took ${(uiShare * 100).toFixed(1)} % of a core, with the curves of all cases.`,
);
print(`The collector got ${(spanBytes / 1e6).toFixed(1)} MB of spans.`);

async function submitAll(round: number): Promise<Running[]> {
  const submitted = await Promise.all(
    Object.entries(cases).map(async ([caseName, conf]) => {
      const name = `${caseName}${round}`;
      const options = ["--name", name, ...conf.flatMap((one) => ["--conf", one])];
      const text = await lab.run("submit", wordCount, "--workers", "1", "--acked", ...options);
      return { name, id: new RegExp(`as (${name}-\\S+)`).exec(text)?.[1] ?? "" };
    }),
  );
  const rows = await waitForWorkers(submitted.length);
  return submitted.map((one) => ({ ...one, workers: rows.filter(({ topology }) => topology === one.id) }));
}

async function waitForWorkers(count: number): Promise<Row[]> {
  for (let look = 0; look < looksMax; look++) {
    const workers = (await lab.processes()).filter(({ role }) => role === "worker");
    if (workers.length === count) return workers;
  }
  throw new Error(`the cluster does not get to ${count} workers`);
}

async function warmUp(running: Running): Promise<void> {
  const { id } = running;
  for (let look = 0; look < looksMax; look++) {
    const snapshot = await lab.readSnapshot(id, 1);
    if (snapshot !== null && countSentences(snapshot.report, ["--acked"]) >= warmUpSentences) return scrape(running);
    await sleep(warmUpLookMs);
  }
  throw new Error(`${id} acks too little`);
}

/** Asks a worker that has a reporter for its metrics, as Prometheus does. */
async function scrape({ name, workers }: Running): Promise<void> {
  if (!name.startsWith("metrics")) return;
  const [, node, port] = /node(\d+):(\d+)/.exec(workers[0]?.id ?? "") ?? [];
  await (await fetch(`http://127.0.0.${node}:${Number(port) + offset}/metrics`)).text();
}

async function measure(running: Running): Promise<{ rate: number; mb: number }> {
  const { workers } = running;
  const before = await nextCount(running);
  await scrape(running);
  await sleep(measureMs);
  const after = await nextCount(running);
  const { rssMb } = await measureIdleCost(workers, 0);
  return { rate: (after.done - before.done) / (after.seconds - before.seconds), mb: rssMb };
}

/** Waits for the spout's next report, so that its count and the workers' processor time are those of one moment. */
async function nextCount({ id, workers }: Running): Promise<{ done: number; seconds: number }> {
  const count = async () => {
    const snapshot = await lab.readSnapshot(id, 1);
    if (snapshot === null || workers.length !== 1) throw new Error(`${id} does not run on one worker`);
    return countSentences(snapshot.report, ["--acked"]);
  };
  const old = await count();
  for (let waitedMs = 0; waitedMs < measureMs; waitedMs += lookMs) {
    await sleep(lookMs);
    const done = await count();
    if (done !== old) return { done, seconds: await sumCpuSeconds(workers) };
  }
  throw new Error(`${id} acks nothing`);
}
