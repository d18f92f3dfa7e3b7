/** Runs busy-acks.java in two workers, at a rate at which they batch their acks. */
import assert from "node:assert/strict";
import { appendFile, mkdir, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { after, before, describe, it } from "node:test";
import { fetchStormJars } from "../../../scripts/interop/apache-storm-jars.ts";
import { javaTuningKey } from "../../../src/storm/conf/index.ts";
import { killProcesses } from "../../e2e/process-faults.ts";
import { eventually, isSoak, readTextOrEmpty, timeouts } from "../../kit/index.ts";
import { assertAllKindsBatched, batchLogArgs, listBatchRoutes } from "../batch-routes.ts";
import { buildOldJar, fetchStorm1 } from "../client/old-storm/old-jars.ts";
import { interopSkipped } from "../interop.ts";
import { warmHome } from "../warm-home.ts";
import { Engine, quickJava } from "./engine.ts";

/** Each message is acked once in the end, and only those fail that a bolt has failed. */
const rightOutcome = "{acked=16000, failed FAIL=2000, failed FAIL_THEN_ACK=2000}";

/** Nimbus must leave the executors where they are while a worker restarts, so that the other worker survives. */
const patientNimbus = "  nimbus.task.timeout.secs: 600\n  nimbus.supervisor.timeout.secs: 600\n";

describe("busy Java workers", { skip: interopSkipped }, () => {
  let engine: Engine;
  before(async () => {
    const plan = `zookeeper: { servers: 1 }\nui: { count: 0 }\nsupervisors: { count: 2, slots: 1 }\n${quickJava}`;
    engine = await Engine.start(plan + patientNimbus, { installStorm: warmHome });
  });
  after(() => engine?.lab[Symbol.asyncDispose]());

  const submit = async (name: string, storm: string) => {
    const source = join(import.meta.dirname, "busy-acks.java");
    const jar = await buildOldJar(engine.getPath(`${name}-classes`), storm, [source]);
    await mkdir(engine.getPath(name));
    await writeFile(engine.getPath(`${name}/round`), "");
    await engine.run(["submit", jar, "BusyAcks", name, engine.getPath(name)]);
  };
  const runRound = async (name: string, round: string) => {
    await writeFile(engine.getPath(`${name}/round`), round);
    const read = async () => readTextOrEmpty(engine.getPath(`${name}/${round}`)) || undefined;
    return eventually(read, timeouts.largeCluster, `the round "${round}"`);
  };
  const readRoutes = async (name: string) =>
    listBatchRoutes(await engine.run(batchLogArgs)).filter(({ log }) => log.includes(` ${name}-`));
  const assertRightResults = async (name: string) => {
    assert.equal(await runRound(name, "sloppy"), rightOutcome);
    assert.equal(await engine.run(["drpc", "call", `${name}-sum`, "20000"]), "200010000\n");
    await engine.lab.runUntilMatch(["drpc", "call", `${name}-count`, "w3"], /"w3",500\]/);
    const routes = await readRoutes(name);
    assertAllKindsBatched(routes);
    // Each worker has one acker, so a task that batches to both ackers reaches the other worker.
    const listReceivers = (sender: string) => routes.flatMap((each) => (each.sender === sender ? [each.receiver] : []));
    assert.equal(new Set(listReceivers("rounds")).size, 2);
    assert.notDeepEqual(listReceivers("bolt1"), [], "the last step of the DRPC function");
  };

  // The next test has the same program and the same checks, for Storm 2.
  if (isSoak)
    it("give a program for Storm 1 the right acks and fails, DRPC results and Trident counts", async () => {
      await submit("old", await fetchStorm1());
      await assertRightResults("old").finally(() => engine.killTopologies("old"));
    });

  it("give a program for Storm 2 the right results, and lose no ack when one of them comes back without batches", async () => {
    await submit("new", await fetchStormJars());
    await assertRightResults("new");

    const routes = await readRoutes("new");
    const spoutLog = routes.find(({ sender }) => sender === "rounds")?.log;
    const rows = await engine.lab.listProcesses();
    const workers = rows.filter(({ role }) => role === "worker");
    const other = workers.find(({ node }) => spoutLog?.startsWith(`${node}:`) === false);
    assert.ok(other?.pid);
    await appendFile(`${engine.lab.getFolder()}/${other.node}/conf/storm.yaml`, `\n${javaTuningKey}: false\n`);
    const supervisor = rows.find(({ role, node }) => role === "supervisor" && node === other.node);
    await engine.run(["restart", `${supervisor?.id}`]);
    killProcesses([other]);
    assert.equal(await runRound("new", "careful"), rightOutcome);
    const now = (await engine.lab.listProcesses()).filter(({ role }) => role === "worker");
    const isTuned = (pid: number | null) => readTextOrEmpty(`/proc/${pid}/cmdline`).includes("rewritten-worker");
    assert.deepEqual(now.map(({ pid }) => isTuned(pid)).sort(), [false, true]);
    assert.ok(now.some(({ pid }) => workers.some((each) => each.pid === pid)));
  });
});
