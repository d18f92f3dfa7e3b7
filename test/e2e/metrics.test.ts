/** Reads `/metrics` of every daemon of a real cluster while it counts words and answers calls. */
import assert from "node:assert/strict";
import { readFile } from "node:fs/promises";
import { join } from "node:path";
import { it } from "node:test";
import { eventually, repositoryRoot, timeouts } from "../kit/index.ts";
import { parsePrometheus, type ScrapedFamily, sumSamples } from "../kit/prometheus.ts";
import { type ClusterHome, createClusterHome } from "./cluster-processes.ts";
import { assertRefusesOtherPages } from "./cross-site-requests.ts";
import { shortInput, solution } from "./local-runs.ts";

const steadyWordCount = join(repositoryRoot, "test", "kit", "recorded-word-count", "topology.ts");
const totalWords = 59;

type Scraped = ReadonlyMap<string, ScrapedFamily>;

async function scrape(address: string): Promise<Scraped> {
  const response = await fetch(`http://${address}/metrics`);
  assert.equal(response.status, 200, address);
  assert.equal(response.headers.get("content-type"), "text/plain; version=0.0.4; charset=utf-8");
  return parsePrometheus(await response.text());
}

/** Returns the address of the metrics in a node's storm.yaml. */
async function readMetricsAddress(lab: ClusterHome, node: string, portKey: string): Promise<string> {
  const text = await readFile(join(lab.getFolder(), node, "conf", "storm.yaml"), "utf8");
  const readValue = (key: string) => new RegExp(`^${key.replaceAll(".", "\\.")}: "?([^"\n]+)"?$`, "m").exec(text)?.[1];
  return `${readValue("storm.local.hostname")}:${readValue(portKey)}`;
}

/** This word count does not end within the test, so its counter must grow while it runs. */
async function assertCountsWhileRunning(lab: ClusterHome, nimbus: string): Promise<void> {
  const folder = lab.directory.join("records");
  await lab.run(["submit", steadyWordCount, "--folder", folder, "--sentences", "1000000", "--rate", "50"]);
  const labels = { topology: "recorded-word-count", component: "count" };
  const waitForMore = (than: number) =>
    eventually(
      async () => {
        const words = sumSamples(await scrape(nimbus), "storm_topology_executed_total", labels);
        return words > than ? words : undefined;
      },
      timeouts.cluster,
      `more than ${than} words`,
    );
  await waitForMore(await waitForMore(0));
}

it("every daemon serves Prometheus metrics, and the counters rise while a word count runs", async () => {
  await using lab = await createClusterHome();
  await lab.up();
  await lab.waitUntilAllServe();
  const nimbus = await readMetricsAddress(lab, "node1", "storm-lab.nimbus.metrics.port");
  const drpc = await readMetricsAddress(lab, "node1", "drpc.http.port");
  const supervisors = await Promise.all(
    ["node2", "node3"].map((node) => readMetricsAddress(lab, node, "storm-lab.supervisor.metrics.port")),
  );
  const ui = await readMetricsAddress(lab, "node1", "ui.port");
  for (const address of [nimbus, drpc, ui, ...supervisors]) {
    const scraped = await scrape(address);
    assert.ok(sumSamples(scraped, "storm_lab_uptime_seconds") > 0, address);
    if (process.platform === "linux") assert.ok(sumSamples(scraped, "process_resident_memory_bytes") > 1e6, address);
    await assertRefusesOtherPages(address, "/metrics");
  }
  await assertRefusesOtherPages(drpc, "/drpc/nobody/x");
  await assertRefusesOtherPages(await readMetricsAddress(lab, "node1", "logviewer.port"), "/api/v1/listLogs");
  for (const server of ["8001", "8002", "8003"]) {
    const zooConfig = await readFile(join(lab.getFolder(), "zk-cluster", server, "conf", "zoo.cfg"), "utf8");
    const address = `127.0.0.1:${/^metricsProvider\.httpPort=(\d+)$/m.exec(zooConfig)?.[1]}`;
    const scraped = await scrape(address);
    await assertRefusesOtherPages(address, "/metrics");
    assert.ok(sumSamples(scraped, "znode_count") > 10, server);
  }
  const before = await scrape(nimbus);
  assert.equal(sumSamples(before, "storm_nimbus_leader"), 1);
  assert.deepEqual(
    [sumSamples(before, "storm_cluster_supervisors"), sumSamples(before, "storm_cluster_slots")],
    [2, 8],
  );
  assert.equal(sumSamples(before, "storm_nimbus_calls_total", { method: "submitTopologyWithOpts" }), 0);

  await lab.run(["submit", solution, ...shortInput]);
  const countWords = (scraped: Scraped) =>
    sumSamples(scraped, "storm_topology_executed_total", { topology: "word-count", component: "count" });
  const samples = [countWords(before)];
  const after = await eventually(
    async () => {
      const scraped = await scrape(nimbus);
      samples.push(countWords(scraped));
      return countWords(scraped) === totalWords ? scraped : undefined;
    },
    timeouts.cluster,
    "all words to be counted",
  );
  assert.deepEqual(
    samples,
    samples.toSorted((a, b) => a - b),
    "the counter never goes back",
  );
  assert.equal(sumSamples(after, "storm_cluster_topologies", { status: "ACTIVE" }), 1);
  assert.equal(sumSamples(after, "storm_nimbus_calls_total", { method: "submitTopologyWithOpts" }), 1);
  const used = 2;
  const scrapeRunning = async () => {
    const all = await Promise.all(supervisors.map(scrape));
    const running = all.map((each) => sumSamples(each, "storm_supervisor_slots", { state: "RUNNING" }));
    return running.reduce((a, b) => a + b) === used ? all : undefined;
  };
  const scraped = await eventually(scrapeRunning, timeouts.cluster, `${used} running slots`);
  const sum = (name: string) => scraped.reduce((total, each) => total + sumSamples(each, name), 0);
  // Nimbus learns of a used slot from its supervisor's next heartbeat.
  const hasUsedSlots = async () =>
    sumSamples(await scrape(nimbus), "storm_cluster_slots", { state: "used" }) === used || undefined;
  await eventually(hasUsedSlots, timeouts.response, `nimbus to count ${used} used slots`);
  assert.ok(sum("storm_supervisor_workers_launched_total") >= used);

  await assertCountsWhileRunning(lab, nimbus);

  await assertWaitingCallIsCounted(drpc);
});

async function assertWaitingCallIsCounted(drpc: string): Promise<void> {
  const [host = "", port = ""] = drpc.split(":");
  const refused = fetch(`http://${host}:${port}/drpc/nobody/x`, { signal: AbortSignal.timeout(timeouts.cluster) });
  refused.catch(() => {});
  await eventually(
    async () =>
      sumSamples(await scrape(drpc), "storm_drpc_waiting_calls", { function: "nobody" }) === 1 ? true : undefined,
    timeouts.cluster,
    "the call to wait",
  );
}
