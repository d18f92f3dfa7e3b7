/**
 * Tests Apache Storm 2.6, which many clusters still run. storm-lab has not set this cluster up, and is not installed on
 * it, so Storm's ShellSpouts and ShellBolts start the executable that `submit` sends along. `test:all` has
 * test/interop/engines/apache-storm.test.ts instead.
 */

import assert from "node:assert/strict";
import { existsSync } from "node:fs";
import { readdir, readFile } from "node:fs/promises";
import { userInfo } from "node:os";
import { join } from "node:path";
import { after, before, describe, test } from "node:test";
import { olderApacheStormVersion } from "../../../scripts/interop/apache-storm-jars.ts";
import { commandTexts, daemonTexts } from "../../../src/cli/index.ts";
import { UiClient } from "../../../src/storm/client/index.ts";
import { startDRPCProcess } from "../../e2e/drpc-process.ts";
import { EventReader } from "../../e2e/event-reader.ts";
import { findMissingFields, stormUiFields } from "../../e2e/ui-fields.ts";
import { runtime } from "../../e2e/zookeeper-process.ts";
import { eventually, findFreePorts, repositoryRoot, startStormLab, textPattern, timeouts } from "../../kit/index.ts";
import { readAccount } from "../../kit/recorded-word-count/account.ts";
import { Acked } from "../../kit/recorded-word-count/acked.ts";
import { ApacheCluster } from "../apache-cluster.ts";
import { listWorkerPids } from "../apache-workers.ts";
import { interopSkipped } from "../interop.ts";
import { waitUntilComplete } from "./engine.ts";

const sentences = 200;
const topology = join(repositoryRoot, "test", "kit", "recorded-word-count", "topology.ts");
const name = "recorded-word-count";
const exclamation = join(repositoryRoot, "labs", "drpc", "solution", "exclamation.ts");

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

/** Starts storm-lab's ui daemon for the cluster, and returns its URL. */
async function startUi(stack: AsyncDisposableStack, { home, directory }: ApacheCluster): Promise<string> {
  const [port = 0, logviewerPort = 0] = await findFreePorts(2);
  const ports = ["--conf", `ui.port=${port}`, "--conf", `logviewer.port=${logviewerPort}`];
  const args = ["ui", "--config", join(home, "conf", "storm.yaml"), ...ports];
  await stack
    .use(startStormLab(args, { cwd: directory.path }))
    .waitForLine(textPattern(daemonTexts.daemonRuns, { name: "ui" }), timeouts.cluster);
  return `http://127.0.0.1:${port}`;
}

describe(`on Apache Storm ${olderApacheStormVersion}`, { skip: interopSkipped }, () => {
  const stack = new AsyncDisposableStack();
  let ui: UiClient;
  let events: EventReader;
  let cluster: ApacheCluster;
  let drpcPorts: readonly string[];
  before(async () => {
    const [port = 0, invocationsPort = 0] = await findFreePorts(2);
    drpcPorts = [`drpc.port=${port}`, `drpc.invocations.port=${invocationsPort}`];
    const functions = { "drpc.servers": ["127.0.0.1"], "drpc.invocations.port": invocationsPort };
    cluster = await ApacheCluster.start(functions, olderApacheStormVersion);
    const url = await startUi(stack, stack.use(cluster));
    ui = new UiClient({ runtime, url });
    events = stack.use(await EventReader.open(`${url}/api/v1/events`));
  });
  after(() => stack.disposeAsync());

  const waitForEvent = (event: string) => events.waitFor("change", (data) => data.event === event);
  const list = async () => (await cluster.listTopologies()).map((row) => `${row.name} ${row.status}`);

  test("the word count runs through the uploaded executable, and is acked", async () => {
    const records = cluster.directory.join("records");
    const text = ["--folder", records, "--sentences", `${sentences}`, "--rate", `${sentences}`];
    const { stdout } = await cluster.run(["submit", "--no-wait", "-c", "topology.workers=1", topology, ...text]);
    assert.match(stdout, textPattern(commandTexts.programCarried));
    await new Acked(records).reach(sentences, "all sentences to be acked");
    assert.ok((await readAccount(records, sentences)).words > sentences);
    const running = ["count", "count", "split", "split", "split", "spout", "spout"];
    assert.deepEqual([...(await listComponents(cluster.home)).values()].sort(), running);
  });

  test("the ui daemon shows it, commands work on it, and a kill in the UI ends it", async () => {
    const { id } = (await waitForEvent("topology-submitted")).data as { id: string };
    await waitForEvent("worker-started");
    const findCounter = async () =>
      (await ui.getTopology(id)).bolts.find(({ boltId, executed }) => boltId === "count" && executed > 0);
    await eventually(findCounter, timeouts.cluster, "what the workers have counted");
    for (const [path, fields] of Object.entries(stormUiFields)) {
      const requested = path.replace("ID", id).replace("OWNER", userInfo().username).replace("127.0.0.2", "127.0.0.1");
      // Some fields appear only with a later heartbeat of the workers.
      await waitUntilComplete(async () => findMissingFields(await ui.getPath(requested), fields), path);
    }
    await cluster.run(["remoteconfvalue", "topology.message.timeout.secs"]);
    await cluster.run(["set_log_level", "-l", "other=DEBUG:30", name]);
    for (const command of ["get-errors", "deactivate", "activate"]) await cluster.run([command, name]);
    const components = await listComponents(cluster.home);
    await cluster.run(["rebalance", name, "-w", "0", "-e", "split=1"]);
    const isActive = async () => (await list()).join() === `${name} ACTIVE` || undefined;
    await eventually(isActive, timeouts.cluster, "the end of the rebalance");
    await using monitor = cluster.startCommand(["monitor", name, "-m", "split", "-i", "1"]);
    await monitor.waitForLine(new RegExp(`^${name}\tsplit\t1\t`, "m"), timeouts.cluster);
    await ui.post(`topology/${id}/kill/0`);
    await waitForEvent("worker-ended");
    const isGone = async () => (await readdir(join(cluster.home, "local", "workers"))).length === 0 || undefined;
    await eventually(isGone, timeouts.cluster, "the worker's end");
    assert.deepEqual(
      [...components].filter(([pid]) => existsSync(`/proc/${pid}`)),
      [],
      "components outlive their worker",
    );
    await eventually(async () => (await list()).length === 0 || undefined, timeouts.cluster, "an empty list");
  });

  test("a DRPC topology answers a call, and storm-lab is not uploaded again", async () => {
    await using drpc = startDRPCProcess(cluster.directory, [...drpcPorts, "drpc.http.port=0"]);
    await drpc.ports;
    const { stdout } = await cluster.run(["submit", "--no-wait", exclamation, "exclamation-drpc", "1"]);
    assert.doesNotMatch(stdout, textPattern(commandTexts.programCarried));
    const addressArgs = ['drpc.servers=["127.0.0.1"]', ...drpcPorts].flatMap((conf) => ["--conf", conf]);
    // The call waits for the worker to start.
    const call = ["drpc", "call", "exclamation", "hello", "--timeout", `${timeouts.cluster / 1000 - 10}`];
    assert.equal((await cluster.run([...call, ...addressArgs])).stdout, "hello!\n");
  });
});
