/**
 * Tests `storm-lab ui` of a real cluster: the fields of Storm's REST API, the actions, the events, and the clients that
 * it refuses.
 */
import assert from "node:assert/strict";
import { connect } from "node:net";
import { userInfo } from "node:os";
import { join } from "node:path";
import { describe, it } from "node:test";
import { createRealRuntime } from "../../src/runtime/index.ts";
import { UiClient, type UiClusterEvent } from "../../src/storm/client/index.ts";
import { findSchemaError } from "../../src/storm/client/ui-api/index.ts";
import { apiRoot, routeFor, routes } from "../../src/web/ui/index.ts";
import { assertEvery, eventually, repositoryRoot, timeouts, withDeadline } from "../kit/index.ts";
import { type ClusterHome, createClusterHome } from "./cluster-processes.ts";
import { EventReader } from "./event-reader.ts";
import { shortInput } from "./local-runs.ts";
import { assertSecretNotLeaked, withSecret } from "./secret-leaks.ts";
import { assertLikeStormUi, findMissingFields, stormUiFields } from "./ui-fields.ts";

const wordCount = join(repositoryRoot, "src", "examples", "word-count", "topology.ts");
const steady = join(repositoryRoot, "test", "kit", "recorded-word-count", "topology.ts");

interface Ui {
  readonly lab: ClusterHome;
  readonly url: string;
  get(path: string): Promise<Record<string, unknown>>;
  post(path: string, init?: RequestInit): Promise<{ status: number; body: Record<string, unknown> }>;
}

async function connectUi(lab: ClusterHome): Promise<Ui> {
  const url = (await lab.run(["open", "--print"])).trim().replace(/\/$/, "");
  /** Sends an API request. Ids in `path` are in the form of `encodedId`. */
  const fetchApi = (path: string, init?: RequestInit) => fetch(`${url}${apiRoot}${path.replaceAll(" ", "+")}`, init);
  return {
    lab,
    url,
    get: async (path) => {
      const response = await fetchApi(path);
      assert.equal(response.status, 200, `${path}: ${await response.clone().text()}`);
      return (await response.json()) as Record<string, unknown>;
    },
    post: async (path, init = {}) => {
      const response = await fetchApi(path, { method: "POST", ...init });
      return { status: response.status, body: (await response.json()) as Record<string, unknown> };
    },
  };
}

/** Waits until all counts have arrived. */
async function waitForCounts({ get }: Ui): Promise<string> {
  return eventually(
    async () => {
      const { topologies } = (await get("topology/summary")) as { topologies: readonly { id: string }[] };
      const [{ id } = { id: "" }] = topologies;
      if (id === "") return undefined;
      const { bolts = [] } = (await get(`topology/${id}`)) as { bolts?: { boltId: string; executed: number }[] };
      return bolts.find(({ boltId }) => boltId === "count")?.executed === 1_131_840 ? id : undefined;
    },
    timeouts.command,
    "the count of all words",
  );
}

describe("the ui daemon", () => {
  it("serves every path of Storm's UI API with Storm's fields, and matches its OpenAPI document", async () => {
    await using lab = await createClusterHome();
    const secretArgs = await withSecret(lab);
    await lab.up(...secretArgs.up);
    const ui = await connectUi(lab);
    await lab.run(["submit", wordCount, "--name", "word count", ...secretArgs.submit]);
    const id = await waitForCounts(ui);
    assert.equal((await ui.get(`topology/${id}`)).encodedId, id.replace(" ", "+"));
    const seen = new Set<unknown>();
    for (const [path, fields] of Object.entries(stormUiFields)) {
      const requested = path.replace("ID", id).replace("OWNER", userInfo().username);
      const answer = await ui.get(requested);
      assert.deepEqual(findMissingFields(answer, fields), [], requested);
      const found = routeFor("GET", requested.replace(/\?.*/, "").split("/"));
      assert.ok(!Array.isArray(found), requested);
      assert.equal(findSchemaError(found.route.answer, answer, requested), null);
      seen.add(found.route);
    }
    const own = [
      "storm-lab/board",
      "storm-lab/ensemble",
      "storm-lab/events",
      "storm-lab/logs",
      "storm-lab/nodes",
      "storm-lab/health",
      "storm-lab/sessions",
      "storm-lab/znode",
      `storm-lab/topology/${id}/tuples`,
      `storm-lab/topology/${id}/curves`,
      `storm-lab/topology/${id}/results`,
      `storm-lab/topology/${id}/pipeline`,
      `storm-lab/topology/${id}/names`,
    ];
    for (const path of own) {
      const answer = await ui.get(path);
      const found = routeFor("GET", path.split("/"));
      assert.equal(Array.isArray(found) ? "no route" : findSchemaError(found.route.answer, answer, path), null);
    }
    const { members } = (await ui.get("storm-lab/ensemble")) as { members: { mode: string }[] };
    assert.deepEqual(members.map(({ mode }) => mode).sort(), ["follower", "follower", "leader"]);
    assert.equal(seen.size + own.length, routes.filter(({ method }) => method === "GET").length);
    const openApi = (await ui.get("openapi.json")) as { paths: Record<string, unknown> };
    assert.deepEqual(
      Object.keys(openApi.paths).sort(),
      [...new Set(routes.map(({ path }) => `${apiRoot}${path}`))].sort(),
    );
    const znodes = [`storms/${id}`, `assignments/${id}`].map((path) => `storm-lab/znode?path=/storm/${path}`);
    const requested = Object.keys(stormUiFields).map((path) => path.replace("ID", id));
    await assertSecretNotLeaked(lab, ui.url, [...requested, ...own, ...znodes]);
    await assertLikeStormUi(ui.url);
    await checkLogs(ui, id);
    await checkActions(ui, id);
    await checkRefusals(ui, id);
    await checkWithoutNimbus(ui);
  });

  it("streams events live, and replays missed events on reconnect", async () => {
    await using lab = await createClusterHome();
    await lab.up("--zookeeper", "1");
    const { url, get } = await connectUi(lab);
    await using events = await EventReader.open(`${url}${apiRoot}events`);
    await events.waitFor("snapshot");
    const client = new UiClient({ runtime: createRealRuntime({ name: "client", self: { command: [] } }), url });
    const received: string[] = [];
    const end = Promise.withResolvers<void>();
    await using _following = client.subscribe("events", {
      onEvent: (name, data) => {
        received.push(name === "snapshot" ? name : (data as UiClusterEvent).event);
        if (received.at(-1) === "worker-ended") end.resolve();
      },
    });
    await lab.run(["submit", wordCount, ...shortInput]);
    const { data } = await events.waitFor("change", ({ event }) => event === "worker-started");
    assert.match(String(data.id), /^word-count-1-/);
    const eventNames = events.all.map((each) => each.data.event);
    assert.ok(
      eventNames.indexOf("topology-submitted") < eventNames.indexOf("topology-scheduled"),
      eventNames.join(" "),
    );
    // Start times have one-second resolution, so two starts in the same second look equal.
    await eventually(
      async () => {
        const { workers } = (await get(`topology/${String(data.id)}`)) as { workers: { uptimeSeconds: number }[] };
        return workers.every(({ uptimeSeconds }) => uptimeSeconds >= 2) ? true : undefined;
      },
      timeouts.command,
      "workers that are two seconds old",
    );
    const worker = (await lab.listProcesses()).find(({ role }) => role === "worker");
    process.kill(worker?.pid ?? 0, "SIGKILL");
    const ended = await events.waitFor("change", ({ event }) => event === "worker-ended");
    await withDeadline(end.promise, timeouts.command, "the end of a worker, told to the client");
    assert.deepEqual([received[0], received.includes("worker-started")], ["snapshot", true]);
    await checkClient(client, String(data.id));
    await using again = await EventReader.open(`${url}${apiRoot}events`, ended.id);
    await again.waitFor("change", ({ event }) => event === "worker-started");
    assertEvery(again.all, ({ event }) => event === "change", "what was missed, and no snapshot");
  });

  it("traces the tuples of a topology in debug mode, and reads what its event logger wrote", async () => {
    await using lab = await createClusterHome();
    await lab.up("--zookeeper", "1");
    const { url, get, post } = await connectUi(lab);
    await using events = await EventReader.open(`${url}${apiRoot}events`);
    const args = ["--folder", lab.directory.path, "--sentences", "1000000", "--rate", "50"];
    await lab.run(["submit", steady, ...args, "--conf", "topology.eventlogger.executors=1"]);
    const { data } = await events.waitFor("change", ({ event }) => event === "worker-started");
    const id = String(data.id);
    const before = (await get(`storm-lab/topology/${id}/tuples`)) as unknown as TracedTuples;
    assert.deepEqual(before.trees, [], "nothing is followed before somebody asks");
    assert.equal((await post(`topology/${id}/debug/enable/100`)).status, 200);
    const tree = await eventually(
      async () => {
        const { trees } = (await get(`storm-lab/topology/${id}/tuples`)) as unknown as TracedTuples;
        // Also wait for the acks: each worker writes its own trace, and the spout's worker may report first.
        return trees.find(
          ({ end, tuples }) => end === "completed" && tuples.every(({ settled }) => settled === "acked"),
        );
      },
      timeouts.command,
      "a tuple whose whole tree is acked",
    );
    const [sentence, ...rest] = tree.tuples;
    assert.deepEqual([tree.component, sentence?.anchors, sentence?.toComponent], ["spout", [], "split"]);
    const spoken = /^\[([\w ]+), \d+, [^,]+\]$/.exec(sentence?.values ?? "")?.[1]?.split(" ") ?? [];
    assert.deepEqual(
      rest
        .filter(({ toComponent }) => toComponent === "count")
        .map(({ values }) => values.slice(1).split(",")[0])
        .sort(),
      [...spoken].sort(),
      "every word of the sentence is in the tree",
    );
    assertEvery(tree.tuples, ({ worker }) => worker !== null);
    await events.waitFor("change", ({ event, id: of }) => event === "tuple-sampled" && of === id);
    const { eventLogLink } = (await get(`topology/${id}/component/split`)) as { eventLogLink?: string };
    const logUrl = new URL(eventLogLink ?? "", url);
    const line = await eventually(
      async () => (await (await fetch(logUrl)).text()).split("\n").find((each) => each.includes(",split,")),
      timeouts.command,
      "a line of the event logger",
    );
    assert.match(line, /^\w{3} \w{3} \d\d [\d:]{8} UTC \d{4},split,\d+,,\[w\d+, /);
    assert.equal((await post(`topology/${id}/debug/disable/0`)).status, 200);
  });
});

interface TracedTuples {
  readonly trees: readonly {
    readonly component: string;
    readonly end: string | null;
    readonly tuples: readonly {
      readonly anchors: readonly string[];
      readonly toComponent: string;
      readonly values: string;
      readonly settled: string | null;
      readonly worker: string | null;
    }[];
  }[];
}

/** Queries the UI with the client that storm-lab's commands use. */
async function checkClient(client: UiClient, id: string): Promise<void> {
  const { topologies } = await client.get("topology/summary");
  assert.deepEqual(
    topologies.map((each) => [each.id, each.status]),
    [[id, "ACTIVE"]],
  );
  const graph = await client.getGraph(id);
  assert.deepEqual(
    graph.count?.[":inputs"].map((input) => input[":grouping"]),
    ["fields"],
  );
  // A worker that has just restarted has not reported yet.
  await eventually(
    async () => {
      const { executors, executorStats } = await client.getComponent(id, "split");
      return executorStats.length === executors || undefined;
    },
    timeouts.command,
    "the numbers of every executor",
  );
  assert.ok((await client.getTopologyMetrics(id)).bolts.some((bolt) => bolt.id === "count"));
  assert.ok((await client.get("storm-lab/znode", { query: { path: "/storm" } })).znode?.children.includes("storms"));
  const { text, size } = await client.log("daemonlog", { query: { file: "nimbus.log", start: "0" } });
  assert.match(text, /gained leadership/);
  assert.ok(size > 0);
  await assert.rejects(client.post("topology/none/activate"), { code: "SL-UI-REFUSED" });
  await client.post(`topology/${id}/deactivate`);
  const { status, isJava } = await client.getTopology(id);
  assert.deepEqual({ status, isJava }, { status: "INACTIVE", isJava: false });
  await client.post(`topology/${id}/activate`);
}

/** Checks every log link in the API's responses, on both the logviewer port and the UI port. */
async function checkLogs({ url, get }: Ui, id: string): Promise<void> {
  const { workers } = (await get(`topology/${id}`)) as { workers: { workerLogLink: string }[] };
  const { nimbuses } = (await get("nimbus/summary")) as { nimbuses: { nimbusLogLink: string }[] };
  const { supervisors } = (await get("supervisor/summary")) as { supervisors: { logLink: string }[] };
  const links = [
    ...workers.map(({ workerLogLink }) => [workerLogLink, /worker /] as const),
    ...nimbuses.map(({ nimbusLogLink }) => [nimbusLogLink, /gained leadership/] as const),
    ...supervisors.map(({ logLink }) => [logLink, /supervisor /] as const),
  ];
  assert.equal(links.length, 5);
  for (const [link, expected] of links) {
    const response = await fetch(link);
    assert.equal(response.headers.get("content-type"), "text/plain;charset=utf-8");
    assert.match(await response.text(), expected, link);
    const { pathname, search } = new URL(link);
    assert.equal((await fetch(`${url}${pathname}${search}`)).status, 200, link);
  }
  const { logs: all } = (await get("storm-lab/logs")) as { logs: { name: string; link: string }[] };
  assert.equal(all.filter(({ name }) => name === "zookeeper.out").length, 3);
  const { origin } = new URL(links[0]?.[0] ?? "");
  assert.equal((await fetch(`${origin}${apiRoot}cluster/summary`)).status, 404, "logs and nothing else");
  assert.equal((await fetch(`${origin}${apiRoot}log?file=../../conf/storm.yaml`)).status, 404);
}

/** Checks that each UI action changes the topology as nimbus reports it. */
async function checkActions({ get, post }: Ui, id: string): Promise<void> {
  const buildSuccess = (operation: string) => ({
    status: 200,
    body: { topologyOperation: operation, topologyId: id, status: "success" },
  });
  const fetchStatus = async () => (await get(`topology/${id}`)).status;
  assert.deepEqual(await post(`topology/${id}/deactivate`), buildSuccess("deactivate"));
  assert.equal(await fetchStatus(), "INACTIVE");
  assert.deepEqual(await post(`topology/${id}/activate`), buildSuccess("activate"));
  assert.equal(await fetchStatus(), "ACTIVE");
  const namedLoggerLevels = { ROOT: { target_level: "DEBUG", timeout: 60 } };
  const levels = await post(`topology/${id}/logconfig`, { body: JSON.stringify({ namedLoggerLevels }) });
  assert.deepEqual(levels.body, await get(`topology/${id}/logconfig`));
  assert.match(JSON.stringify(levels.body), /"ROOT":\{"target_level":"DEBUG".*"timeout":60,"timeout_epoch":\d+/);
  assert.deepEqual(await post(`topology/${id}/debug/enable/25`), buildSuccess("debug/enable"));
  const { debug, samplingPct } = await get(`topology/${id}`);
  assert.deepEqual([debug, samplingPct], [true, 25]);
  assert.deepEqual(await post(`topology/${id}/component/split/debug/enable/5`), buildSuccess("debug/enable"));
  assert.equal((await get(`topology/${id}/component/split`)).samplingPct, 5);
  const body = JSON.stringify({ rebalanceOptions: { numWorkers: 1, executors: { split: 1 } } });
  assert.deepEqual(await post(`topology/${id}/rebalance/0`, { body }), buildSuccess("rebalance"));
  await eventually(
    async () => {
      const { workersTotal, bolts } = (await get(`topology/${id}`)) as {
        workersTotal: number;
        bolts: { boltId: string; executors: number }[];
      };
      return workersTotal === 1 && bolts.some(({ boltId, executors }) => boltId === "split" && executors === 1)
        ? true
        : undefined;
    },
    timeouts.command,
    "the rebalanced topology",
  );
  const profiled = await post(`topology/${id}/profiling/start/127.0.0.2:6700/1`);
  assert.deepEqual(profiled.body, { status: "disabled", message: "Profiling is not enabled on this server" });
  assert.deepEqual(await post(`topology/${id}/kill/0`), buildSuccess("kill"));
  await eventually(
    async () => (((await get("topology/summary")).topologies as unknown[]).length === 0 ? true : undefined),
    timeouts.command,
    "the end of the topology",
  );
}

async function checkRefusals({ url, post }: Ui, id: string): Promise<void> {
  const expectRefused = async (status: number, path: string, init: RequestInit = {}) => {
    const response = await fetch(`${url}${path}`, init);
    const body = (await response.json()) as Record<string, unknown>;
    assert.equal(response.status, status, `${path} ${JSON.stringify(body)}`);
    assert.deepEqual(Object.keys(body), ["error", "errorMessage"]);
    assert.equal(response.headers.get("access-control-allow-origin"), null);
    assert.equal(response.headers.get("x-content-type-options"), "nosniff");
  };
  await expectRefused(500, `${apiRoot}topology/${id}`);
  await expectRefused(400, `${apiRoot}cluster/summary?callback=alert`);
  await expectRefused(400, `${apiRoot}topology/${id}?window=-1`);
  await expectRefused(400, `${apiRoot}topology/%ff`);
  await expectRefused(400, `${apiRoot}storm-lab/znode?path=storm`);
  await expectRefused(400, `${apiRoot}storm-lab/znode-changes?path=/storm//x`);
  await expectRefused(404, `${apiRoot}nothing`);
  await expectRefused(404, `${apiRoot}../../etc/passwd`);
  await expectRefused(405, `${apiRoot}topology/${id}/kill/0`);
  await expectRefused(405, `${apiRoot}cluster/summary`, { method: "DELETE" });
  await expectRefused(403, `${apiRoot}topology/${id}/kill/0`, {
    method: "POST",
    headers: { Origin: "http://evil.example" },
  });
  await expectRefused(413, `${apiRoot}topology/${id}/logconfig`, { method: "POST", body: "x".repeat(2_000_000) });
  assert.equal((await post(`topology/${id}/logconfig`, { body: "{" })).status, 400);
  assert.equal(
    (await post(`topology/${id}/logconfig`, { body: '{"namedLoggerLevels":{"ROOT":{"target_level":"LOUD"}}}' })).status,
    400,
  );
  assert.equal((await post(`topology/${id}/rebalance/soon`)).status, 400);
  assert.equal((await post(`topology/${id}/debug/enable/101`)).status, 400);
  // Use raw requests, because `fetch` does not let the caller set these headers.
  assert.match(await sendRaw(url, "GET / HTTP/1.1\r\nHost: evil.example:8080\r\n\r\n"), /^HTTP\/1.1 403 /);
  const cross = `Host: ${new URL(url).host}\r\nSec-Fetch-Site: cross-site\r\nContent-Length: 0\r\n\r\n`;
  assert.match(
    await sendRaw(url, `POST ${apiRoot}topology/${encodeURIComponent(id)}/activate HTTP/1.1\r\n${cross}`),
    /^HTTP\/1.1 403 /,
  );
}

/** Checks that the API reports a missing leader, and recovers when there is one again. */
async function checkWithoutNimbus({ lab, url, get }: Ui): Promise<void> {
  await lab.run(["stop", "nimbus1"]);
  const response = await fetch(`${url}${apiRoot}cluster/summary`);
  assert.equal(response.status, 500);
  assert.match(((await response.json()) as { errorMessage: string }).errorMessage, /SL-NIMBUS-LEADER-NOT-FOUND/);
  await lab.run(["start", "nimbus1"]);
  await eventually(
    async () => ((await fetch(`${url}${apiRoot}cluster/summary`)).status === 200 ? true : undefined),
    timeouts.command,
    "an answer",
  );
  assert.equal((await get("cluster/summary")).supervisors, 2);
}

/** Sends a raw HTTP request, and returns the status line. */
function sendRaw(url: string, request: string): Promise<string> {
  const { hostname, port } = new URL(url);
  const answer = new Promise<string>((resolve, reject) => {
    const socket = connect(Number(port), hostname, () => socket.write(request));
    socket.once("data", (bytes) => {
      socket.destroy();
      resolve(bytes.toString());
    });
    socket.once("error", reject);
  });
  return withDeadline(answer, timeouts.command, "an answer");
}
