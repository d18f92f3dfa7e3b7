/**
 * Runs storm-lab's topologies on an Apache Storm where no storm-lab is installed.
 * storm-lab's command line submits them, and Storm's supervisor and worker run them.
 * Their ShellSpouts and ShellBolts start the storm-lab program that was sent along for each task.
 */
import assert from "node:assert/strict";
import { existsSync, globSync, readFileSync } from "node:fs";
import { readdir, readFile } from "node:fs/promises";
import { userInfo } from "node:os";
import { join } from "node:path";
import { DatabaseSync } from "node:sqlite";
import { after, afterEach, before, describe, test } from "node:test";
import { DRPCClient, UiClient } from "../../../src/storm/client/index.ts";
import { features } from "../../../src/storm/user-code/index.ts";
import { freePorts as freeDRPCPorts, startDRPCProcess } from "../../e2e/drpc-process.ts";
import { EventReader } from "../../e2e/event-reader.ts";
import { findMissingFields, stormUiFields } from "../../e2e/ui-fields.ts";
import { runtime } from "../../e2e/zookeeper-process.ts";
import { eventually, findFreePorts, repositoryRoot, startStormLab, timeouts } from "../../kit/index.ts";
import { readAccount } from "../../kit/recorded-word-count/account.ts";
import { Acked } from "../../kit/recorded-word-count/acked.ts";
import { ApacheCluster } from "../apache-cluster.ts";
import { listWorkerPids } from "../apache-workers.ts";
import { interopSkipped } from "../interop.ts";

const sentences = 400;
const perSecond = 200;
const wordCount = join(repositoryRoot, "test", "kit", "recorded-word-count", "topology.ts");
const functions = join(repositoryRoot, "labs", "06-drpc", "solution");
/** The results for the lab's network, counted in one loop. */
const reach = { "http://baidu.com": "8340", "http://storm.apache.org": "19870", "no address": "0" };
const allFeatures = join(repositoryRoot, "test", "interop", "apache-features", "topology.ts");

/** The lines that the all-features topology records on success. Other features are checked in logs and nimbus. */
const noted = [
  ...["shuffle", "fields", "all", "global", "none", "localOrShuffle"].map((grouping) => `groupings ${grouping}`),
  ...["partialKey first", "direct numbers", "direct doer", "tracking ack", "tracking fail", "ticks tick", "hooks emit"],
  ...["programs WORD", "emitAnswer SL-CHILD-UNTOLD", "workerFacts known"],
  ...["windows of 2", "states committed", "files line"],
];
const logged: Readonly<Record<string, RegExp>> = {
  resetTimeout: /resetTimeout does nothing here/,
  metrics: /metrics \{"counted":\d+\}/,
  publish: /"published":\[1\]/,
};

/** Returns the ids of the running components, keyed by pid. Storm records these pids together with the worker's. */
async function listComponents(home: string): Promise<Map<number, string>> {
  const found = new Map<number, string>();
  for (const pid of await listWorkerPids(home)) {
    const line = await readFile(`/proc/${pid}/cmdline`, "utf8").catch(() => "");
    const [, id] = /component .*#([\w-]+)/.exec(line) ?? [];
    if (id !== undefined) found.set(pid, id);
  }
  return found;
}

/** Waits until `look` returns no missing items. On timeout, the error lists those still missing. */
async function waitUntilComplete(look: () => Promise<readonly string[]>, what: string): Promise<void> {
  let missing: readonly string[] = [];
  const isComplete = async () => {
    missing = await look();
    return missing.length === 0 || undefined;
  };
  await eventually(isComplete, timeouts.cluster, what).catch((error: Error) =>
    assert.fail(`${error.message}: ${missing}`),
  );
}

describe("on Apache Storm", { skip: interopSkipped }, () => {
  let cluster: ApacheCluster;
  let drpcPorts: readonly string[];
  before(async () => {
    const [port = 0, invocationsPort = 0] = await findFreePorts(2);
    drpcPorts = [`drpc.port=${port}`, `drpc.invocations.port=${invocationsPort}`];
    const servers = { "drpc.servers": ["127.0.0.1"], "drpc.invocations.port": invocationsPort };
    cluster = await ApacheCluster.start(servers);
  });
  after(() => cluster?.[Symbol.asyncDispose]());
  /** A topology whose test has failed must not keep the only slot. */
  afterEach(async () => {
    for (const { name, status } of await cluster.listTopologies()) if (status !== "KILLED") await kill(name);
  });

  /** Kills a topology with all its processes. */
  async function kill(
    name: string,
    byWhat: () => Promise<unknown> = () => cluster.run(["kill", name, "-w", "0"]),
  ): Promise<void> {
    const processes = await listComponents(cluster.home);
    await byWhat();
    const isGone = async () => (await readdir(join(cluster.home, "local", "workers"))).length === 0 || undefined;
    await eventually(isGone, timeouts.cluster, "the worker's end");
    const left = [...processes.keys()].filter((pid) => existsSync(`/proc/${pid}`));
    assert.deepEqual(left, [], "components outlive it");
  }

  test("our spouts and bolts run through the storm-lab executable that was uploaded with the topology", async (context) => {
    const records = cluster.directory.join("records");
    const text = ["--folder", records, "--sentences", `${sentences}`, "--rate", `${perSecond}`];
    const { stdout } = await cluster.run(["submit", "--no-wait", wordCount, ...text]);
    assert.match(stdout, /^storm-lab itself is now in the cluster's blob store/);
    await new Acked(records).reach(sentences, "all sentences to be acked");
    const account = await readAccount(records, sentences);
    context.diagnostic(JSON.stringify(account));
    assert.ok(account.words > sentences);
    const running = ["count", "count", "split", "split", "split", "spout", "spout"];
    assert.deepEqual([...(await listComponents(cluster.home)).values()].sort(), running);
    await kill("recorded-word-count");
  });

  test("the ui daemon serves a topology's REST API and events, and commands and UI actions work on it", async () => {
    const [port = 0, logviewerPort = 0] = await findFreePorts(2);
    const ports = ["--conf", `ui.port=${port}`, "--conf", `logviewer.port=${logviewerPort}`];
    const config = join(cluster.home, "conf", "storm.yaml");
    await using ui = startStormLab(["ui", "--config", config, ...ports], { cwd: cluster.directory.path });
    await ui.waitForLine(/ui runs/, timeouts.cluster);
    const url = `http://127.0.0.1:${port}`;
    await using events = await EventReader.open(`${url}/api/v1/events`);
    const waitForEvent = (event: string) => events.waitFor("happening", (data) => data.event === event);
    const text = ["--folder", cluster.directory.join("shown"), "--sentences", "1000000", "--rate", `${perSecond}`];
    await cluster.run(["submit", "--no-wait", wordCount, ...text]);
    const { id } = (await waitForEvent("topology-submitted")).data as { id: string };
    await waitForEvent("worker-started");
    const client = new UiClient({ runtime, url });
    const hasCounted = async () => {
      const { bolts } = await client.getTopology(id);
      return bolts.some(({ boltId, executed }) => boltId === "count" && executed > 0) || undefined;
    };
    await eventually(hasCounted, timeouts.cluster, "what the workers have counted");
    for (const [path, fields] of Object.entries(stormUiFields)) {
      const requested = path.replace("ID", id).replace("OWNER", userInfo().username).replace("127.0.0.2", "127.0.0.1");
      // Some fields appear only with a later heartbeat of the workers.
      await waitUntilComplete(async () => findMissingFields(await client.getPath(requested), fields), path);
    }
    await cluster.run(["list"]);
    await cluster.run(["remoteconfvalue", "topology.message.timeout.secs"]);
    await cluster.run(["set_log_level", "-l", "ROOT=DEBUG:30", "recorded-word-count"]);
    for (const command of ["monitor", "get-errors", "deactivate", "activate", "rebalance"])
      await cluster.run([command, "recorded-word-count"]);
    await kill("recorded-word-count", () => client.post(`topology/${id}/kill/0`));
    await waitForEvent("worker-ended");
  });

  test("the lab's DRPC topologies, which depend on coordinated bolts, return the right results", async (context) => {
    await using drpc = startDRPCProcess(cluster.directory, [...drpcPorts, "drpc.http.port=0"]);
    await drpc.ports;
    const addressArgs = ["--conf", 'drpc.servers=["127.0.0.1"]', ...drpcPorts.flatMap((port) => ["--conf", port])];
    // The first call waits for the worker to start.
    const timeoutArgs = ["--timeout", `${timeouts.cluster / 1000 - 10}`];
    const call = async (...args: readonly string[]) =>
      (await cluster.run(["drpc", "call", ...args, ...timeoutArgs, ...addressArgs])).stdout.trim();
    await cluster.run(["submit", "--no-wait", join(functions, "exclamation.ts"), "exclamation-drpc", "1"]);
    assert.equal(await call("exclamation", "hello"), "hello!");
    await kill("exclamation-drpc");
    const reachTopology = [join(functions, "reach-topology.ts"), "--tasks", "2", "--workers", "1"];
    await cluster.run(["submit", "--no-wait", ...reachTopology]);
    assert.equal(await call("reach", "http://baidu.com"), "8340");
    const startMs = runtime.clock.monotonicMs();
    const answers = await Promise.all(Object.keys(reach).map((requested) => call("reach", requested)));
    const tookMs = Math.round(runtime.clock.monotonicMs() - startMs);
    context.diagnostic(`three calls of reach at once: ${tookMs} ms`);
    assert.deepEqual(answers, Object.values(reach));
    await kill("reach-drpc");
  });

  test("every feature that docs/engines.md lists as supported works, and storm-lab is not uploaded again", async () => {
    const folder = cluster.directory.join("features");
    await using drpc = startDRPCProcess(cluster.directory, freeDRPCPorts);
    const { port, invocationsPort } = await drpc.ports;
    const args = ["submit", "--no-wait", allFeatures, "--folder", folder, "--drpc", `${invocationsPort}`];
    const { stdout } = await cluster.run(args);
    assert.doesNotMatch(stdout, /blob store/);
    const artifacts = join(cluster.home, "logs", "workers-artifacts", "features-*", "*");
    const readText = (name: string) =>
      globSync(join(artifacts, name))
        .map((path) => readFileSync(path, "utf8"))
        .join("");
    const listMissing = async () => {
      const there = new Set(await readdir(folder));
      const log = readText("worker.log") + readText("results-*.json");
      const unlogged = Object.keys(logged).filter((feature) => !logged[feature]?.test(log));
      return [...noted.filter((name) => !there.has(name)), ...unlogged];
    };
    await waitUntilComplete(listMissing, "every feature");
    using rows = new DatabaseSync(join(folder, "rows.db"), { readOnly: true });
    assert.deepEqual({ ...rows.prepare("SELECT * FROM tuples WHERE round = 0 LIMIT 1").get() }, { round: 0 });
    await using client = new DRPCClient("127.0.0.1", port, { runtime, timeoutMs: timeouts.cluster });
    assert.equal(await client.execute("capitals", "größe"), "GRÖSSE");
    const errors = await cluster.run(["get-errors", "features"]);
    assert.match(errors.stdout, /told on purpose/);
    const shown = [
      ...noted.map((name) => name.split(" ")[0]),
      ...Object.keys(logged),
      "errors",
      "functions",
      "sinks",
      // The previous test covers coordination. KafkaSpout is an ordinary spout, which test/interop/kafka covers.
      "coordination",
      "kafka",
      // The engine contract checks these.
      ...["trident", "customGrouping", "partialKeyElse"],
    ];
    const claimed = Object.entries(features).filter(([, { onApacheStorm }]) => onApacheStorm !== "no");
    assert.deepEqual([...new Set(shown)].sort(), claimed.map(([feature]) => feature).sort());
    await kill("features");
  });

  test("an unsupported feature is refused at submit with SL-ENGINE-LACKS", async () => {
    const args = ["submit", allFeatures, "--lacking", "--folder", cluster.directory.join("refused")];
    const { stderr } = await cluster.run(args, 10);
    assert.match(stderr, /SL-ENGINE-LACKS.*bolt "reader" does with "program-spout": customGrouping, or partial-key/);
  });
});
