/**
 * Watches one busy cluster with third-party tools: a real Prometheus, the queries of Grafana, and the schema of
 * OpenTelemetry.
 */

import assert from "node:assert/strict";
import { once } from "node:events";
import { readFile, writeFile } from "node:fs/promises";
import { createServer } from "node:http";
import { join } from "node:path";
import { text } from "node:stream/consumers";
import { after, before, describe, test } from "node:test";
import { installPythonPackages } from "../../../scripts/interop/python-packages.ts";
import { exitCodes } from "../../../src/platform/base/index.ts";
import type { UiCurves } from "../../../src/storm/client/index.ts";
import { chartTexts } from "../../../src/storm/client/ui-snapshot.ts";
import { type ClusterHome, createClusterHome } from "../../e2e/cluster-processes.ts";
import { asAccount } from "../../kit/accounts.ts";
import {
  assertEvery,
  eventually,
  findFreePorts,
  inOrder,
  pattern,
  repositoryRoot,
  startProcess,
  textPattern,
  timeouts,
  waitForOutput,
} from "../../kit/index.ts";
import { interopSkipped } from "../interop.ts";

const caller = { traceId: "4bf92f3577b34da6a3ce929d0e0e4736", spanId: "00f067aa0ba902b7" };

interface Span {
  readonly traceId: string;
  readonly spanId: string;
  readonly parentSpanId: string;
  readonly name: string;
  readonly attributes?: readonly { readonly key: string; readonly value: object }[];
  readonly links?: readonly object[];
  readonly status?: { readonly code: number };
}

interface Dashboard {
  readonly panels: readonly { readonly targets: readonly { readonly expr: string }[] }[];
}

let lab: ClusterHome;
const requests: string[] = [];
const collector = createServer((request, response) => {
  void text(request).then((body) => {
    if (request.url === "/v1/traces" && request.headers["content-type"] === "application/json") requests.push(body);
    response.end("{}");
  }, response.destroy.bind(response));
});

describe("a cluster with monitoring tools", { skip: interopSkipped }, () => {
  before(async () => {
    const [port = 0] = await findFreePorts(1);
    await once(collector.listen(port, "127.0.0.1"), "listening");
    lab = await createClusterHome();
    await lab.up("--with", "prometheus", "--zookeeper", "1");
    await lab.run([
      ...["submit", join(import.meta.dirname, "topology.ts"), "--conf", "storm-lab.worker.threads=2"],
      ...["--conf", "topology.tracing.tracer=org.apache.storm.opentelemetry.OpenTelemetryTupleTracer"],
      ...["--conf", `topology.environment={"OTEL_EXPORTER_OTLP_ENDPOINT": "http://127.0.0.1:${port}"}`],
    ]);
  });
  after(async () => {
    await lab[Symbol.asyncDispose]();
    collector.close();
  });

  test("each tuple is one trace over both workers, with its outcome", checkTupleTraces);
  test("the trace of a DRPC call is linked to its caller", checkCallLinks);
  test("Prometheus has Storm's names and labels", hasStormsNames);
  test("Prometheus admits only the owner, and the accounts that may read metrics", checkAccess);
  test("every dashboard query returns data, with Storm's metric names and with ours", checkDashboards);
  test("plot draws the metric curves, and marks the kill", checkPlots);
});

function parseSpans(bodies: readonly string[]): Span[] {
  type Request = { resourceSpans: [{ scopeSpans: [{ spans: Span[] }] }] };
  return bodies.flatMap((body) => (JSON.parse(body) as Request).resourceSpans[0].scopeSpans[0].spans);
}

/**
 * Waits for a trace that matches `expected`. Each span is written as its name, then `!` if it has an error, then its
 * children in brackets.
 */
function waitForTrace(expected: string): Promise<Span[]> {
  const formatTree = (all: readonly Span[], parent: string): string =>
    all
      .filter(({ parentSpanId }) => parentSpanId === parent)
      .map(({ name, spanId, status }) => `${name}${status?.code === 2 ? "!" : ""}[${formatTree(all, spanId)}]`)
      .sort()
      .join("");
  const find = () =>
    [...Map.groupBy(parseSpans(requests), (span) => span.traceId).values()].find(
      (all) => formatTree(all, "") === expected,
    );
  return eventually(async () => find(), timeouts.cluster, expected);
}

async function checkTupleTraces(): Promise<void> {
  const word = "split emit[count execute[]]".repeat(2);
  const acked = await waitForTrace(`spout emit[split execute[${word.repeat(3)}]spout ack[]]`);
  await waitForTrace(
    `spout emit[split execute[${word}${"split emit[count execute[count fail![]]]".repeat(2)}]spout fail![]]`,
  );
  await waitForTrace(`spout emit[split execute[${word.repeat(2)}]spout timeout![]]`);
  const counts = acked.filter(({ name }) => name === "count execute").map(({ attributes = [] }) => attributes);
  const getValues = (name: string) =>
    new Set(counts.map((all) => JSON.stringify(all.find(({ key }) => key === name)?.value)));
  assert.deepEqual([getValues("storm.worker.host").size, getValues("storm.task.id").size], [2, 2]);
  assert.deepEqual([...getValues("storm.source.component.id")], ['{"stringValue":"split"}']);
  const sent = [...requests];
  assert.ok(!sent.join("").includes("jumped"), "no values of tuples");
  const file = lab.directory.join("requests.jsonl");
  await writeFile(file, sent.join("\n"));
  const python = await installPythonPackages("opentelemetry-proto", "1.45.2");
  await using reader = startProcess(python, [join(import.meta.dirname, "read_spans.py"), file]);
  await reader.assertExit(0, timeouts.cluster);
  assert.equal(Number(reader.stdout), parseSpans(sent).length);
}

async function findPort(expected: string, index: number): Promise<number | undefined> {
  return (await lab.listProcesses()).find(({ role }) => role === expected)?.ports[index];
}

async function checkCallLinks(): Promise<void> {
  const headers = { traceparent: `00-${caller.traceId}-${caller.spanId}-01` };
  const url = `http://127.0.0.1:${await findPort("drpc", 2)}/drpc/echo/hi`;
  // On a busy machine a call can exceed the short timeout of the topology.
  const isAcked = async () => {
    const answer = await (await fetch(url, { headers })).text();
    return (answer === "hi" && parseSpans(requests).some(({ name }) => name === "calls ack")) || undefined;
  };
  await eventually(isAcked, timeouts.cluster, "a call that is acked");
  const trace = await waitForTrace("calls emit[calls ack[]return execute[]]");
  assert.deepEqual(trace.find(({ name }) => name === "calls emit")?.links, [caller]);
}

/** Waits until the query has a result, and returns the labels of each series. */
function waitForSeries(port: number | undefined, query: string): Promise<Record<string, string>[]> {
  const fetchSeries = async () => {
    const response = await fetch(`http://127.0.0.1:${port}/api/v1/query?${new URLSearchParams({ query }).toString()}`);
    if (response.status === 503) return undefined;
    assert.equal(response.status, 200, query);
    const { data } = (await response.json()) as { data: { result: { metric: Record<string, string> }[] } };
    return data.result.length > 0 ? data.result.map(({ metric }) => metric) : undefined;
  };
  return eventually(fetchSeries, timeouts.cluster, query);
}

async function hasStormsNames(): Promise<void> {
  const port = await findPort("prometheus", 0);
  const fetchLabels = async (query: string) => Object.keys((await waitForSeries(port, query))[0] ?? {}).join(" ");
  const labels = "component host instance job port source_component stream task topology";
  assert.equal(await fetchLabels('storm_fail_count_total{component="count"} > 0'), `__name__ ${labels}`);
  assert.ok(!(await fetchLabels('storm_ack_count_total{component="spout"} > 0')).includes("source_component"));
  await waitForSeries(port, 'storm_complete_latency{component="spout",topology="watched",stream="default"} > 0');
  await waitForSeries(
    port,
    'words_total{scope="seen"} > 0 == ignoring(scope, stream, source_component) storm_execute_count_total',
  );
  await waitForSeries(port, "count(count by (job) (up == 1)) == 6");
}

async function checkAccess(): Promise<void> {
  const [setpriv, ...account] = asAccount(65_534);
  const ask = (url: string) =>
    waitForOutput(startProcess(setpriv, [...account, "sh", "-c", `curl -sk ${url}/metrics; :`]), timeouts.process);
  const front = `http://127.0.0.1:${await findPort("prometheus", 0)}`;
  const pid = await lab.log("node1/prometheus-access/server.pid");
  const [, inner] = /listen-address=([\d.:]+)/.exec(await readFile(`/proc/${pid.trim()}/cmdline`, "utf8")) ?? [];
  for (const url of [front, `http://${inner}`, `https://${inner}`]) assert.doesNotMatch(await ask(url), /prometheus_/);
  await lab.run(["allow", "user:nobody", "--service", "metrics"]);
  assert.match(await ask(front), /^prometheus_build_info/m);
}

async function checkDashboards(): Promise<void> {
  const port = await findPort("prometheus", 0);
  for (const name of ["storm-cluster.json", "storm-topology.json"]) {
    const written = await readFile(join(lab.getFolder(), "conf", name), "utf8");
    assert.equal(written, await readFile(join(repositoryRoot, "docs", "grafana", name), "utf8"), "npm run docs");
    const { panels } = JSON.parse(
      written.replaceAll("$topology", "watched").replaceAll("$__rate_interval", "1m"),
    ) as Dashboard;
    const queries = panels.flatMap(({ targets }) => targets.flatMap(({ expr }) => [expr, ...expr.split(" or ")]));
    // Skip the `summary_cluster_` metrics, which only Apache's nimbus exports.
    for (const query of queries) if (!query.startsWith("max(summary_cluster_")) await waitForSeries(port, query);
  }
}

async function checkPlots(): Promise<void> {
  const fetchCurves = async () => JSON.parse(await lab.run(["plot", "watched", "-o", "json"])) as UiCurves;
  const rates = (await fetchCurves()).components.map(({ id, tuplesPerSecond }) => [
    id,
    Math.max(...tuplesPerSecond.map(Number)),
  ]);
  assert.deepEqual(rates.map(([id]) => id).sort(), ["calls", "count", "return", "split", "spout"]);
  assertEvery(rates, ([id, rate]) => id !== "spout" || (Number(rate) > 0 && Number(rate) < 100), String(rates));
  await lab.run(["kill", "watched", "-w", "5"]);
  await eventually(
    async () => (await fetchCurves()).marks.find(({ kind }) => kind === "kill"),
    timeouts.cluster,
    "the mark",
  );
  const [svg = "", png = ""] = ["a.svg", "a.png"].map((name) => lab.directory.join(name));
  for (const file of [svg, png, png]) await lab.run(["plot", "watched", "--file", file]);
  assert.match(
    await readFile(svg, "utf8"),
    inOrder(">count<", textPattern(chartTexts.tuplesPerSecond), pattern`\d\d ${chartTexts["kill-mark"]} <`),
  );
  assert.equal((await readFile(png)).toString("latin1", 1, 4), "PNG");
  await writeFile(svg, "mine");
  await using refused = lab.start(["plot", "watched", "--file", svg]);
  await refused.assertExit(exitCodes.conflict, timeouts.cluster);
  assert.match(refused.stderr, /SL-FILE-EXISTS/);
}
