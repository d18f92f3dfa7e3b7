/**
 * Tests what a worker offers to Prometheus, and which of its tuples it traces.
 * test/interop/monitoring has the real tools.
 */
import assert from "node:assert/strict";
import { describe, it } from "node:test";
import { pause } from "../../../../src/runtime/index.ts";
import { SimulatedWorld } from "../../../../src/runtime/simulated/index.ts";
import { StormConf } from "../../../../src/storm/conf/index.ts";
import { planTopology, readTracingConf, type TaskCounters } from "../../../../src/storm/executor/index.ts";
import { type Conf, TopologyBuilder } from "../../../../src/storm/topology/index.ts";
import { serveMetrics } from "../../../../src/storm/worker/cluster/prometheus-reporter.ts";
import type { WorkerSlot } from "../../../../src/storm/worker/cluster/registration.ts";
import { SpanExporter } from "../../../../src/storm/worker/cluster/span-exporter.ts";
import { scrapeMetrics, sumSamples } from "../../../kit/prometheus.ts";
import { spout } from "../../../kit/scripted-components.ts";

const reporter = { class: "org.apache.storm.metrics.prometheus.PrometheusStormReporter" };
const tracer = { "topology.tracing.tracer": "org.apache.storm.opentelemetry.OpenTelemetryTupleTracer" };

function createFixture() {
  const world = new SimulatedWorld({ seed: 1, logLevel: "error" });
  const warnings: string[] = [];
  const { runtime: plain } = world.start({ host: "node2" });
  const runtime = { ...plain, log: { ...plain.log, info: () => {}, warn: (line: string) => void warnings.push(line) } };
  const finish = <T>(promise: Promise<T>) => world.finish(promise, { what: "an answer" });
  const totals = { executed: 0, totalUs: 0 };
  const readCounters = async (): Promise<TaskCounters[]> => {
    const { executed, totalUs } = totals;
    const times = { execute: { count: executed, totalUs }, process: { count: 0, totalUs: 0 } };
    const inputs = [{ componentId: "split", streamId: "default", executed, acked: executed, failed: 0, ...times }];
    return [{ taskId: 3, componentId: "count", kind: "bolt", outputs: [], inputs, pending: 0 }];
  };
  const own = { counters: { "2 words.a": 4, storm_ack_count: 9 }, gauges: { size: 7 } };
  const serve = (topologyConf: Conf) =>
    finish(
      serveMetrics({
        ...{ runtime, topologyConf, counters: readCounters, slot: { topologyId: "wc-1-1", port: 6700 } as WorkerSlot },
        conf: new StormConf({ "storm.local.hostname": "node2" }),
        registered: () => [{ taskId: 3, componentId: "count", ...own }],
      }),
    );
  const scrape = (port: number) => finish(scrapeMetrics(runtime, "node2", port));
  return { runtime, warnings, totals, serve, scrape, finish, pass: (ms: number) => finish(pause(runtime.timers, ms)) };
}

describe("a worker's metrics", () => {
  it("are served only if configured, on the slot's port plus 1000; a port in use only causes a warning", async () => {
    const { serve, scrape, warnings } = createFixture();
    assert.equal(await serve({}), null);
    await serve({ "topology.metrics.reporters": [{ class: "another" }, reporter] });
    await serve({ "topology.metrics.reporters": [{ ...reporter, "port.offset": 7 }] });
    assert.deepEqual([(await scrape(7700)).has("storm_capacity"), (await scrape(6707)).has("size")], [true, true]);
    assert.equal(await serve({ "topology.metrics.reporters": [{ ...reporter, port: 7700 }] }), null);
    assert.match(warnings.join(), /^Could not serve the metrics on port 7700/);
  });

  it("report recent latency and capacity, and the metrics of user code", async () => {
    const { serve, scrape, totals, pass } = createFixture();
    await serve({ "topology.metrics.reporters": [reporter] });
    await pass(10_000);
    Object.assign(totals, { executed: 1000, totalUs: 1_000_000 });
    await scrape(7700);
    await pass(10_000);
    Object.assign(totals, { executed: 2000, totalUs: 6_000_000 });
    const all = await scrape(7700);
    assert.equal(sumSamples(all, "storm_execute_latency", { source_component: "split", task: "3" }), 5);
    assert.equal(sumSamples(all, "storm_capacity").toFixed(1), "0.5");
    assert.deepEqual(
      [sumSamples(all, "_2_words_total", { scope: "a" }), sumSamples(all, "storm_ack_count_total")],
      [4, 2000],
    );
  });
});

describe("tracing", () => {
  it("is off without the tracer, and reads OpenTelemetry's environment variables", () => {
    const getShare = (sampler: string, arg: unknown) =>
      readTracingConf({
        ...tracer,
        "topology.environment": { OTEL_TRACES_SAMPLER: sampler, OTEL_TRACES_SAMPLER_ARG: arg },
      })?.share;
    assert.equal(readTracingConf({ "topology.environment": { OTEL_TRACES_SAMPLER: "always_on" } }), null);
    assert.deepEqual(readTracingConf({ ...tracer, "topology.name": "wc" }), {
      share: 1,
      endpoint: "http://localhost:4318/v1/traces",
      service: "wc",
    });
    assert.deepEqual(
      [getShare("parentbased_traceidratio", "0.01"), getShare("always_off", 1), getShare("always_on", 0.5)],
      [0.01, 0, 1],
    );
  });

  it("warns once a minute while the collector is unreachable", async () => {
    const { runtime, warnings, pass, finish } = createFixture();
    const builder = new TopologyBuilder();
    builder.setSpout("spout", spout({ declares: ["word"], nextTuple: () => {} }));
    const plan = planTopology(builder.createTopology().description, {});
    const of = { plan, topology: { id: "wc-1-1", name: "wc" }, worker: { host: "node2", port: 6700 } };
    const exporter = new SpanExporter(
      runtime,
      { share: 1, endpoint: "http://node2:4318/v1/traces", service: "wc" },
      of,
    );
    for (let second = 0; second < 90; second++) {
      exporter.add({
        step: "tree-started",
        root: "0123456789abcdef",
        component: "spout",
        task: 1,
        messageId: "",
        timeMs: 0,
      });
      await pass(1000);
    }
    await finish(exporter.close());
    assert.deepEqual(
      warnings.map((line) => /^Dropping trace spans: .*OTEL_EXPORTER/.test(line)),
      [true, true],
    );
  });
});
