/**
 * Three word counts on three hosts move to Apache Storm with a real Redis, and come back. With STORM_LAB_EVERY_STEP=1,
 * both migrations are interrupted at each step, and the topologies lose workers and a host on Apache Storm.
 */

import assert from "node:assert/strict";
import { mkdir, readdir } from "node:fs/promises";
import { join } from "node:path";
import { after, before, describe, it } from "node:test";
import type { ProcessRow } from "../../../provision/index.ts";
import { exitCodes, must } from "../../../src/platform/base/index.ts";
import { readSteps } from "../../e2e/cluster-reports.ts";
import { preinstallProgram, startKnownHosts, startStormLab, writeClusterFile } from "../../hosts/control-machine.ts";
import { hostUser, type SshHosts } from "../../hosts/ssh-hosts.ts";
import { eventually, findFreePort, timeouts, waitForOutput } from "../../kit/index.ts";
import { readAccount } from "../../kit/recorded-word-count/account.ts";
import { RedisServer } from "../databases/redis-server.ts";
import { interopSkipped } from "../interop.ts";
import { copyStorm } from "../shared-storm.ts";
import { shareZooKeeper } from "../shared-zookeeper.ts";
import { buildRecordedWordCountJar } from "../word-count-jar.ts";
import { quickJava } from "./engine.ts";
import { atEachStep, duringRestore, migrateWithInterruptions } from "./outgrow/interruptions.ts";
import { names, WordCounts } from "./outgrow/word-counts.ts";

const isFull = process.env.STORM_LAB_EVERY_STEP === "1";
/** One host has slots for all workers. */
const workers = 4;
/** A killed worker must start again before nimbus moves its tasks, also on a slow machine. */
const taskTimeout = `  nimbus.task.timeout.secs: ${Math.ceil(timeouts.process / 1000)}\n`;
const plan = `exposeApache: true
pace: storm
zookeeper: { servers: 1 }\nsupervisors: { slots: ${workers} }\ndrpc: { count: 0 }\n${quickJava}${taskTimeout}`;

let lab: SshHosts;
let redis: RedisServer;
let counts: WordCounts;

const run = (...args: string[]): Promise<string> => waitForOutput(startStormLab(lab, ...args), timeouts.job);

async function listProcesses(): Promise<ProcessRow[]> {
  return JSON.parse(await run("ps", "-o", "json"));
}

async function listWorkers(): Promise<ProcessRow[]> {
  return (await listProcesses()).filter(({ role, pid }) => role === "worker" && pid !== null);
}

async function startCluster(): Promise<void> {
  lab = await startKnownHosts();
  await preinstallProgram(lab);
  await writeClusterFile(lab, plan);
  await copyStorm(join(lab.localHome, ".storm-lab"));
  await shareZooKeeper(join(lab.localHome, ".storm-lab"));
  const folder = join(lab.localHome, "redis");
  await mkdir(folder);
  redis = new RedisServer(folder, await findFreePort());
  await redis.start("--bind", lab.ownAddress, "--protected-mode", "no");
  counts = new WordCounts(lab);
  const [jar] = await Promise.all([buildRecordedWordCountJar(lab.localHome), run("up", "--yes")]);
  await counts.countDuring("first", async () => {
    for (const args of counts.listSubmits(jar)) await run(...args);
  });
}

async function killWorkers(): Promise<void> {
  const rows = await listWorkers();
  for (const name of Object.values(names)) {
    const { node, pid } = must(
      rows.find(({ topology }) => topology?.startsWith(name)),
      `a worker of ${name}`,
    );
    await run("ssh", node, `kill -9 ${pid}`);
  }
}

/**
 * Asserts that the migration is complete: the cluster matches the user's cluster.yaml, and no savepoint blob is left.
 */
async function assertFinished(engine: string): Promise<void> {
  assert.equal(JSON.parse(await run("migrate", engine, "--yes", "-o", "json")).changed, false);
  assert.equal(await readSteps(run, "up", "--yes"), "");
  assert.doesNotMatch(await run("blobstore", "list"), /savepoint/);
}

describe("three word counts on three hosts", { skip: interopSkipped }, () => {
  before(startCluster);
  after(async () => {
    await redis?.[Symbol.asyncDispose]();
    await lab?.[Symbol.asyncDispose]();
  });

  it("are unchanged if migrate gets no Redis for their states in SQLite", async () => {
    const listPids = async () => (await listProcesses()).map(({ id, pid }) => `${id} ${pid}`);
    const pids = await listPids();
    await using command = startStormLab(lab, "migrate", "apache-storm", "--yes");
    await command.assertExit(exitCodes.refused, timeouts.job);
    assert.match(command.stderr, /SL-MIGRATE-STATE (bolt, trident|trident, bolt) .*SQLite.*Redis/);
    assert.deepEqual(await listPids(), pids);
    assert.equal(await readSteps(run, "up", "--yes"), "");
  });

  it("move to Apache Storm and into Redis through interruptions, with exact totals", async (context) => {
    counts.redis = `redis://${lab.ownAddress}:${redis.port}/0`;
    const args = ["apache-storm", "--state", counts.redis];
    await counts.countDuring("there", () => migrateWithInterruptions(lab, args, isFull ? atEachStep : [duringRestore]));
    await assertFinished("apache-storm");
    context.diagnostic(`on Apache Storm: ${counts.describe()}`);
  });

  if (isFull) {
    it("lose no word when their workers die on Apache Storm", async (context) => {
      await counts.countDuringFault("kills", killWorkers);
      context.diagnostic(`after kill -9: ${counts.describe()}`);
    });

    it("lose no word when a host fails on Apache Storm", async (context) => {
      const rows = await listWorkers();
      const listOn = (node: string) => rows.filter((row) => row.node === node).map(({ topology }) => topology);
      const host = must(
        lab.hosts.find(({ name }) => listOn(name).length >= workers / 2),
        "a host with at least half of the workers",
      );
      await counts.countDuringFault("outage", () => host.powerOff());
      context.diagnostic(`without ${host.name} and its ${listOn(host.name).length} workers: ${counts.describe()}`);
      await host.powerOn();
      await run("up", "--yes");
    });
  }

  it("come back to storm-lab, and count each new word once", async (context) => {
    await counts.countDuring("back", () => migrateWithInterruptions(lab, ["storm-lab"], isFull ? atEachStep : []));
    await assertFinished("storm-lab");
    context.diagnostic(`on storm-lab again: ${counts.describe()}`);
  });

  it("have acked each sentence in Java, after its words were counted", async (context) => {
    await run("kill", names.java, "-w", "5");
    const isGone = async () => !(await run("ps")).includes(names.java) || undefined;
    await eventually(isGone, timeouts.cluster, "the end of the Java worker");
    const { sentences, replays, surplus } = await readAccount(counts.records);
    context.diagnostic(`Java: ${sentences} sentences acked; ${replays} replays counted ${surplus} words more`);
  });

  it("are removed by down, which leaves none of Apache's files on the hosts", async () => {
    await run("down", "--yes");
    const left = await Promise.all(
      lab.hosts.map(({ disk }) => readdir(join(disk, "home", hostUser.name), { recursive: true })),
    );
    assert.deepEqual(
      left.flat().filter((path) => path.includes("apache")),
      [],
    );
  });
});
