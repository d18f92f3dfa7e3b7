/** Tests a nimbus' metrics for Prometheus: its calls and, on the leader, the cluster and the counts of the workers. */

import assert from "node:assert/strict";
import { describe, it } from "node:test";
import type { ExecutorStats } from "../../../../src/platform/wire/thrift/index.ts";
import { assertEvery } from "../../../kit/index.ts";
import { scrapeMetrics, sumSamples } from "../../../kit/prometheus.ts";
import { buildWordCountThrift } from "../../../kit/word-count-thrift.ts";
import { NimbusFixture } from "./nimbus-fixture.ts";

const port = 7010;
const conf = { "storm-lab.nimbus.metrics.port": port };
const input = { componentId: "split", streamId: "default" };
/** Builds statistics by time window: `half` for the last ten minutes, and `all` for the longer windows. */
const perWindow = <T>(all: T, half: T) =>
  new Map([
    ["600", half],
    ["10800", all],
    ["86400", all],
    [":all-time", all],
  ]);
const perStream = (count: number) => perWindow(new Map([["default", count]]), new Map([["default", count / 2]]));
const perInput = (count: number) => perWindow([[input, count] as const], [[input, count / 2] as const]);
const inAllWindows = <T>(value: T) => perWindow(value, value);

function createSpoutStats(emitted: number, acked: number): ExecutorStats {
  const spout = {
    acked: perStream(acked),
    failed: perStream(2),
    complete_ms_avg: inAllWindows(new Map([["default", 40]])),
  };
  return { emitted: perStream(emitted), transferred: perStream(emitted * 2), specific: { spout }, rate: 1 };
}

function createBoltStats(executed: number, ms: number): ExecutorStats {
  const average = inAllWindows([[input, ms] as const]);
  const bolt = {
    acked: perInput(executed),
    failed: perInput(0),
    process_ms_avg: average,
    executed: perInput(executed),
    execute_ms_avg: average,
  };
  return { emitted: perStream(0), transferred: perStream(0), specific: { bolt }, rate: 1 };
}

/** Scrapes the metrics from nimbus's own host, because remote access is denied. */
function scrape(fixture: NimbusFixture, host = "n1") {
  const { runtime } = fixture.world.start({ host });
  return fixture.finish(scrapeMetrics(runtime, "127.0.0.1", port), "the metrics");
}

async function startCluster(seed: number) {
  const fixture = new NimbusFixture(seed);
  const nimbus = fixture.startNimbus("n1", conf);
  fixture.startSupervisor("s1");
  await fixture.until(() => nimbus.leads, "nimbus leads");
  await fixture.eventually(
    async () => (await fixture.state.listSupervisorIds()).length === 1,
    "the supervisor is there",
  );
  return { fixture };
}

/** Makes a topology whose executors report counts. */
async function startWithStats(seed: number) {
  const { fixture } = await startCluster(seed);
  const name = "word count";
  await fixture.submit(name, buildWordCountThrift(), { "topology.workers": 1 });
  const [id = ""] = await fixture.finish(fixture.state.listTopologyIds());
  const assignment = await fixture.eventually(() => fixture.state.getAssignment(id), "it is assigned");
  const [[, slot] = [[], { node: "", port: new Set<number>() }]] = assignment.executor_node_port;
  const workerPort = [...slot.port][0] ?? 0;
  // Tasks: __acker 1, count 2 and 3, sentences 4, split 5 and 6.
  const sendHeartbeat = (times: number) =>
    fixture.finish(
      fixture.state.setWorkerHeartbeat(id, slot.node, workerPort, {
        storm_id: id,
        executor_stats: [
          [{ task_start: 1, task_end: 1 }, createBoltStats(10 * times, 1)],
          [{ task_start: 2, task_end: 2 }, createBoltStats(1000 * times, 2)],
          [{ task_start: 3, task_end: 3 }, createBoltStats(3000 * times, 4)],
          [{ task_start: 4, task_end: 4 }, createSpoutStats(500 * times, 400 * times)],
        ],
        time_secs: 0,
        uptime_secs: 50,
      }),
    );
  await sendHeartbeat(1);
  return { fixture, id, name, sendHeartbeat, worker: `s1:${workerPort}` };
}

describe("nimbus' metrics", () => {
  it("describe the cluster before any topology is submitted", async () => {
    const { fixture } = await startCluster(1);
    const scraped = await scrape(fixture);
    assert.equal(sumSamples(scraped, "storm_nimbus_leader"), 1);
    assert.equal(sumSamples(scraped, "storm_cluster_supervisors"), 1);
    assert.equal(sumSamples(scraped, "storm_cluster_nimbuses"), 1);
    assert.equal(sumSamples(scraped, "storm_cluster_slots", { state: "free" }), 2);
    assert.equal(scraped.get("storm_cluster_topologies")?.samples.length, 4);
    assert.equal(sumSamples(scraped, "storm_cluster_topologies"), 0);
  });

  it("count calls by method", async () => {
    const { fixture } = await startCluster(2);
    for (let each = 0; each < 3; each++) await fixture.call((calls) => calls.getClusterInfo());
    await assert.rejects(fixture.call((calls) => calls.killTopology({ name: "none" })));
    const scraped = await scrape(fixture);
    assert.equal(sumSamples(scraped, "storm_nimbus_calls_total", { method: "getClusterInfo" }), 3);
    assert.equal(sumSamples(scraped, "storm_nimbus_calls_total", { method: "killTopology" }), 1);
    assert.equal(
      scraped.get("storm_nimbus_calls_total")?.samples.some(({ value }) => value === 0),
      true,
    );
  });

  it("report component counters by worker, and update them with each heartbeat", async () => {
    const { fixture, name, sendHeartbeat, worker } = await startWithStats(3);
    const scraped = await scrape(fixture);
    const count = { topology: name, component: "count", worker };
    const sentences = { topology: name, component: "sentences", worker };
    const sumMetric = (metric: string, labels: Record<string, string>) =>
      sumSamples(scraped, `storm_topology_${metric}`, labels);
    assert.equal(sumMetric("executed_total", count), 4000);
    assert.equal(sumMetric("emitted_total", sentences), 500);
    assert.equal(sumMetric("transferred_total", sentences), 1000);
    assert.equal(sumMetric("acked_total", sentences), 400);
    assert.equal(sumMetric("failed_total", sentences), 2);
    assert.equal(sumMetric("capacity", count), (1500 * 4) / (50 * 1000));
    assert.equal(sumMetric("execute_latency_seconds", count), 0.0035);
    assert.equal(sumMetric("complete_latency_seconds", sentences), 0.04);
    assert.deepEqual([sumMetric("workers", { topology: name }), sumMetric("executors", { topology: name })], [1, 6]);
    assert.equal(sumSamples(scraped, "storm_cluster_topologies", { status: "ACTIVE" }), 1);
    const names = [...scraped.values()].flatMap(({ samples }) => samples.map(({ labels }) => labels.component ?? ""));
    assertEvery(names, (component) => !component.startsWith("__"));
    await sendHeartbeat(2);
    assert.equal(sumSamples(await scrape(fixture), "storm_topology_executed_total", count), 8000);
  });

  it("include cluster and topology metrics only on the leader", async () => {
    const { fixture, id } = await startWithStats(4);
    const second = fixture.startNimbus("n2", conf);
    await fixture.eventually(async () => (await fixture.state.listNimbuses()).length === 2, "the second one is there");
    const scraped = await scrape(fixture, "n2");
    assert.equal(sumSamples(scraped, "storm_nimbus_leader"), 0);
    assert.deepEqual(
      [...scraped.keys()].filter((each) => /^storm_(cluster|topology)_/.test(each)),
      [],
    );
    for (const part of ["stormjar.jar", "stormcode.ser", "stormconf.ser"]) {
      const listHolders = () => fixture.state.listBlobHolders(`${id}-${part}`);
      await fixture.eventually(async () => (await listHolders()).length === 2, `it has ${part}`);
    }
    fixture.nimbuses.get("n1")?.kill();
    await fixture.until(() => second.leads, "the second one leads");
    assert.equal(sumSamples(await scrape(fixture, "n2"), "storm_topology_executed_total"), 4000);
  });

  it("are served in time without ZooKeeper, and flag the cluster state as unread", async () => {
    const { fixture } = await startCluster(5);
    for (const host of fixture.zk.hosts) fixture.zk.kill(host);
    const beganMs = fixture.world.nowMs;
    const scraped = await scrape(fixture);
    assert.ok(fixture.world.nowMs - beganMs < 10_000);
    assert.ok(sumSamples(scraped, "storm_lab_uptime_seconds") > 0);
    assert.deepEqual(
      [sumSamples(scraped, "storm_nimbus_leader"), sumSamples(scraped, "storm_nimbus_cluster_unread")],
      [1, 1],
    );
    assert.equal(scraped.has("storm_cluster_slots"), false);
  });

  it("are served on loopback only, and only when configured", async () => {
    const { fixture } = await startCluster(6);
    await assert.rejects(fixture.finish(scrapeMetrics(fixture.client, "n1", port)), /ECONNREFUSED/);
    const other = fixture.startNimbus("n2");
    await fixture.until(() => other.running !== null, "it runs");
    await assert.rejects(scrape(fixture, "n2"), /ECONNREFUSED/);
  });
});
