/** Tests the names, offsets and rates in the graph of a Trident topology, in both languages. */
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { it } from "node:test";
import { gunzipSync } from "node:zlib";
import { type ExecutorSummary, StormTopology, type TopologyInfo } from "../../../../src/platform/wire/thrift/index.ts";
import type { NimbusCalls, UiGraph, UiTopologyMetrics } from "../../../../src/storm/client/index.ts";
import { computeEdgeRates, Rates, toUserGraph } from "../../../../src/storm/client/ui-snapshot.ts";
import { ResultsClient } from "../../../../src/storm/results/index.ts";
import { type SystemContext, toSystemContext } from "../../../../src/storm/topology/index.ts";
import { topologyToThrift } from "../../../../src/storm/user-code/index.ts";
import {
  Count,
  DatabaseMapStateFactory,
  FixedBatchSpout,
  KafkaTridentSpoutOpaque,
  MemoryMapStateFactory,
  TridentTopology,
} from "../../../../src/trident/index.ts";
import { outlineTopology } from "../../../../src/web/ui/pipeline/outline.ts";
import { PipelineReader } from "../../../../src/web/ui/pipeline/pipeline-reader.ts";
import type { OffsetStore } from "../../../../src/web/ui/pipeline/trident-offsets.ts";
import { buildTopologyMetrics } from "../../../../src/web/ui/rest/responses/topology-metrics.ts";
import { buildVisualization, type VisualizationInput } from "../../../../src/web/ui/rest/responses/visualization.ts";
import { createBolt, silentExecutor } from "../../../kit/health-facts.ts";
import { VirtualCluster } from "../../../kit/virtual-cluster.ts";

/**
 * The `stormcode.ser` of the pipeline lab's `Exact` in base64, from Storm 2.8.3. It reads the topic `cups` at
 * `hadoop102`.
 */
const recorded = readFileSync(new URL("java-trident-topology.txt", import.meta.url), "utf8");
const inJava = StormTopology.decode(gunzipSync(Buffer.from(recorded, "base64")));
const partition = { topic: "cups", partition: 0 };

function createStore(nodes: Readonly<Record<string, unknown>> = {}): OffsetStore {
  return {
    get: async (path) => JSON.stringify(nodes[path]) ?? null,
    list: async (folder) => Object.keys(nodes).flatMap((path) => path.split(`${folder}/`).slice(1)),
  };
}

function buildGraph(topology: StormTopology) {
  const input = { info: { id: "t", executors: [] }, page: {}, topology } as unknown as VisualizationInput;
  return toUserGraph(buildVisualization(input, true));
}

function listArrows(topology: StormTopology): string[] {
  const outlines = outlineTopology(topology, {}, createStore());
  const names = new Map(outlines.map(({ id, label, services }) => [id, `${label}(${services})`]));
  return Object.entries(buildGraph(topology))
    .flatMap(([id, node]) => node[":inputs"].map((input) => `${names.get(input[":component"])} > ${names.get(id)}`))
    .sort();
}

it("the graph of a Java Trident topology runs from its Kafka topic to its database", () => {
  assert.deepEqual(listArrows(inJava), ["Parse() > total(Redis)", "exact-1(Kafka) > Parse()"]);
  const combining = outlineTopology(inJava, {}, createStore()).filter(({ isCombining }) => isCombining);
  assert.deepEqual(
    combining.map(({ label }) => label),
    ["Parse"],
  );
});

it("a Java Trident topology's committed offsets are found, as is the broker that its workers use", async () => {
  const store = createStore({
    "exact-1/coordinator/currtx": 10,
    "exact-1/user/cups@0/9": { lastOffset: 59 },
    "exact-1/user/cups@0/10": { lastOffset: 80 },
  });
  const findSource = (...allowedHosts: string[]) => {
    const options = ["-Dstorm-lab.service.kafka=127.0.0.1:9092", `-Dstorm-lab.allowed.hosts=${allowedHosts}`];
    return outlineTopology(inJava, { options }, store).flatMap(({ sources }) => sources)[0];
  };
  assert.equal(findSource()?.bootstrapServers, "127.0.0.1:9092");
  assert.equal(findSource("hadoop102")?.bootstrapServers, "hadoop102:9092");
  assert.deepEqual(await findSource()?.readOffsets?.([partition]), new Map([["cups-0", 60]]));
});

it("the lag of a broker on loopback is read there, unless a worker was redirected", () => {
  const trident = new TridentTopology();
  trident
    .newStream("orders", new KafkaTridentSpoutOpaque({ bootstrapServers: "localhost:9093", topics: ["cups"] }))
    .aggregate([], new Count(), ["n"]);
  const topology = topologyToThrift(trident.build().description, "topology.ts");
  const conf = { options: ["-Dstorm-lab.service.kafka=127.0.0.1:9092"] };
  const findBroker = (...routes: string[]) =>
    outlineTopology(topology, conf, createStore({}), routes)[0]?.sources[0]?.bootstrapServers;
  assert.equal(findBroker(), "localhost:9093");
  assert.equal(findBroker("kafka localhost:9093 mapped 127.0.0.1:9092"), "127.0.0.1:9092");
});

it("a TypeScript Trident topology is drawn, and its committed offsets are found", async () => {
  const trident = new TridentTopology();
  trident
    .newStream("orders", new KafkaTridentSpoutOpaque({ bootstrapServers: "none", topics: ["cups"] }))
    .groupBy(["value"])
    .persistentAggregate(new DatabaseMapStateFactory("redis://127.0.0.1", "total"), [], new Count(), ["n"]);
  const topology = topologyToThrift(trident.build().description, "topology.ts");
  assert.deepEqual(listArrows(topology), ["orders(Kafka) > n(Redis)"]);
  const metadata = { 4: { orders: [{ ...partition, to: 7 }] }, 5: { orders: [{ ...partition, to: 9 }] } };
  const [orders] = outlineTopology(topology, {}, createStore({ "orders/coordinator": { currtx: 5, metadata } }));
  assert.deepEqual(await orders?.sources[0]?.readOffsets?.([partition]), new Map([["cups-0", 7]]));
});

it("an edge that carries partial aggregates shows the number of original records", async () => {
  const trident = new TridentTopology();
  const tasks: SystemContext[] = [];
  const spout = new FixedBatchSpout(["word"], 50, ...Array.from({ length: 100 }, () => ["same"]));
  trident
    .newStream("words", spout)
    .each(
      [],
      {
        prepare: (_conf, context) => void tasks.push(toSystemContext(context)),
        execute: (_tuple, out) => out.emit([]),
      },
      [],
    )
    .groupBy(["word"])
    .persistentAggregate(new MemoryMapStateFactory("counts"), [], new Count(), ["n"]);
  const topology = trident.build();
  await new VirtualCluster().complete(topology);
  const records = tasks.flatMap(({ thisComponentId: component, readProgress }) =>
    Object.entries(readProgress?.().recordsByStream ?? {}).map(([stream, count]) => ({ component, stream, count })),
  );
  const graph = buildGraph(topologyToThrift(topology.description, "topology.ts"));
  const metrics = { bolts: [{ id: "b-1-n", executed: [] }] } as unknown as UiTopologyMetrics;
  const rates = new Rates();
  const measure = (counted: typeof records, nowMs: number) => {
    const pipeline = { id: "t", components: [], watermarks: [], problems: [], records: counted };
    return [...computeEdgeRates(rates, { id: "t", metrics, pipeline }, graph, nowMs).values()];
  };
  const multiply = (factor: number) => records.map((each) => ({ ...each, count: each.count * factor }));
  measure(multiply(0), 0);
  measure(records, 4000);
  assert.deepEqual(measure(multiply(2), 8000), [25]);
});

it("an edge has no rate while an executor of its bolt does not report", () => {
  const graph = { b: { ":inputs": [{ ":component": "s", ":stream": "default" }] } } as unknown as UiGraph;
  const topology = { spouts: new Map(), bolts: new Map([["b", {}]]) } as unknown as StormTopology;
  const measure = (...others: ExecutorSummary[]) => {
    const rates = new Rates();
    const poll = (secs: number) => {
      const own = { ...createBolt({ id: "b", input: "s", executed: 10 * secs }), uptime_secs: secs };
      const info = { executors: [own, ...others] } as unknown as TopologyInfo;
      const metrics = buildTopologyMetrics(info, topology, "600", true);
      return [...computeEdgeRates(rates, { id: "t", metrics, pipeline: null }, graph, secs * 1000).values()];
    };
    return [10, 14, 18].map(poll).at(-1);
  };
  assert.deepEqual(measure(), [10]);
  assert.deepEqual(measure({ ...silentExecutor, component_id: "b" }), []);
});

it("progress is requested from the workers, without reading a database", async () => {
  const { runtime } = new VirtualCluster();
  const progress = [{ componentId: "parse", watermarks: [], late: 0, recordsByStream: { s1: 7 } }];
  const worker = { port: 6700, state: "running", values: {}, omitted: {}, printed: [], progress };
  const nimbus = {
    getTopologyInfoWithOpts: async () => ({ id: "t", executors: [{ host: "node2", port: 6700 }], errors: new Map() }),
    getTopology: async () => ({ spouts: new Map(), bolts: inJava.bolts }),
    getTopologyConf: async () => '{"topology.bolts.window.length.duration.ms": 1000}',
    getWorkerResults: async ({ request }: { request: string }) => {
      assert.equal(JSON.parse(request).states, undefined);
      return [{ host: "node2", json: JSON.stringify([worker]) }];
    },
    getServiceResults: async () => assert.fail("it has read the services"),
  } as unknown as NimbusCalls;
  const results = new ResultsClient({ runtime, calls: nimbus });
  const { records } = await new PipelineReader({ runtime, nimbus, results, store: createStore() }).fetchPipeline("t");
  assert.deepEqual(records, [{ component: "parse", stream: "s1", count: 7 }]);
});
