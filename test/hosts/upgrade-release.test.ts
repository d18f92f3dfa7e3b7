/** Upgrades a live cluster that the release has created, with states and all services, and checks the exact totals. */
import assert from "node:assert/strict";
import { appendFile, copyFile, rename, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { before, describe, it } from "node:test";
import { must } from "../../src/platform/base/index.ts";
import type { ListedProcess } from "../e2e/cluster-processes.ts";
import { savedCounts } from "../e2e/savepoints.ts";
import { assertAllKindsBatched, batchLogArgs, listBatchRoutes } from "../interop/batch-routes.ts";
import { linkStorm } from "../interop/shared-storm.ts";
import { buildRecordedWordCountJar } from "../interop/word-count-jar.ts";
import {
  createTemporaryDirectory,
  eventually,
  isSoak,
  repositoryRoot,
  startProcess,
  timeouts,
  waitForOutput,
} from "../kit/index.ts";
import { createNetworkNamespace } from "../kit/network-namespace.ts";
import { Acked } from "../kit/recorded-word-count/acked.ts";
import { buildRelease } from "../kit/release.ts";
import { releaseCommit } from "../kit/stored-data/contents.ts";
import { startContainerLab } from "./container-lab.ts";
import { hostsHome, program, startKnownHosts } from "./control-machine.ts";
import { hostsSkipped } from "./hosts-skipped.ts";
import { useQuickJava } from "./quick-java.ts";
import { shareKafka } from "./services-contract.ts";

interface Target {
  /** The user's home folder, with the cluster.yaml if there is one. */
  readonly home: string;
  /** A command prefix for the user's commands. */
  readonly enter: readonly string[];
  /** A folder that exists on every node. */
  readonly dataFolder: string;
  /** For each machine with a supervisor, the command prefix that runs a line of `sh` there. */
  readonly shells: readonly (readonly string[])[];
}

const redis = "redis://localhost:6379/0";
const counts = join(repositoryRoot, "test/kit/stored-data/topology.ts");
const tea = (cups: number) => "茶\n".repeat(cups);

/** Runs commands as the user of `home`, with the executable that was installed last. */
function openHome(home: string, enter: readonly string[]) {
  const env = { HOME: home, STORM_LAB_HOME: undefined, STORM_LAB_CLUSTER: undefined, NO_COLOR: "1" };
  const run = (argv: readonly string[], input = "") => {
    const [first = "", ...rest] = [...enter, ...argv];
    return waitForOutput(startProcess(first, rest, { cwd: home, env, input }), timeouts.largeCluster);
  };
  const lab = (...args: string[]) => run(["./storm-lab", ...args]);
  const install = async (executable: string) => {
    await copyFile(executable, join(home, "download"));
    await rename(join(home, "download"), join(home, "storm-lab"));
  };
  return { run, lab, install };
}

async function upgradeRelease({ home, enter, dataFolder, shells }: Target): Promise<void> {
  const { run, lab, install } = openHome(home, enter);
  const listProcesses = async () => JSON.parse(await lab("ps", "-o", "json")) as ListedProcess[];
  const file = `${dataFolder}/lines.txt`;
  const topologies = {
    "kafka-trident-rows": ["trident-rows", "flowing", redis],
    "kafka-bolt-changelog": ["bolt-changelog", "resting", redis],
    "file-trident-changelog": ["trident-changelog", file, `sqlite:${dataFolder}/trident.db`],
    "file-bolt-rows": ["bolt-rows", file, `sqlite:${dataFolder}/bolt.db`],
  };
  const send = (topic: string, text: string) => run(["./storm-lab", "kafka", "send", topic], text);
  const addToAll = async (text: string) => {
    for (const topic of ["flowing", "resting"]) await send(topic, text);
    for (const shell of shells) await run([...shell, `cat >> ${file}`], text);
  };
  /** Returns the last count of tea that a topology has printed, once it has counted the line `mark`. */
  const readTotal = (name: string, mark: string) => {
    const probe = async () => {
      const printed = await lab("results", name);
      return printed.includes(`${mark}=`) ? Number([...printed.matchAll(/茶=(\d+)/g)].at(-1)?.[1]) : undefined;
    };
    return eventually(probe, timeouts.largeCluster, `${name} to count "${mark}"`);
  };
  const readTotals = (mark: string) => Promise.all(Object.keys(topologies).map((name) => readTotal(name, mark)));

  await install(buildRelease());
  await shareKafka(home);
  await writeFile(
    join(home, "shop.sql"),
    "CREATE DATABASE shop; CREATE TABLE shop.tea (cups INT); INSERT INTO shop.tea VALUES (7);",
  );
  try {
    await lab("up", "--with", "kafka,redis,mysql", "--sql", "shop.sql", "--yes");
    await addToAll(`${tea(100)}before\n`);
    for (const args of Object.values(topologies)) await lab("submit", counts, ...args);
    assert.deepEqual(await readTotals("before"), [100, 100, 100, 100]);
    // A bolt counts at least once, so its total is exact only if no tuple is pending. A savepoint waits for that.
    for (const name of ["kafka-bolt-changelog", "file-bolt-rows"]) await lab("savepoint", name, "--to", name);
    const old = await listProcesses();

    await install(program);
    await lab("deactivate", "kafka-trident-rows");
    await send("flowing", tea(50_000));
    await lab("activate", "kafka-trident-rows");
    await lab("upgrade", "--yes");

    const now = await listProcesses();
    const isOld = ({ node, pid }: ListedProcess) => old.some((each) => each.node === node && each.pid === pid);
    assert.deepEqual(
      now.filter((each) => each.state !== "running" || isOld(each)),
      [],
    );
    await addToAll(`${tea(5)}after\n`);
    assert.deepEqual(await readTotals("after"), [50_105, 105, 105, 105]);
    const query = `mysql --no-defaults -N -h 127.0.0.1 -P ${now.find(({ role }) => role === "mysql")?.ports[0]}`;
    assert.equal(await run([...(shells[0] ?? []), query], "SELECT cups FROM shop.tea"), "7\n");
  } finally {
    await lab("down", "--yes");
  }
}

/** The release keeps a stateful bolt's default state only in memory, like that of a `MemoryMapStateFactory`. */
async function upgradeMemoryStates(commit: string, home: string, enter: readonly string[]): Promise<void> {
  const { lab, install } = openHome(home, enter);
  const file = join(home, "lines.txt");
  const topologies = {
    totals: [join(repositoryRoot, "test/e2e/totals-topology.ts"), file, "state"],
    "saved-counts": ["-c", "topology.workers=1", savedCounts, file, "memory"],
  };
  let cups = 0;
  const assertCountsMore = async (more: number) => {
    await appendFile(file, Array.from({ length: more }, () => `茶 ${++cups}\n`).join(""));
    for (const name of Object.keys(topologies)) {
      const look = async () => {
        const { values } = JSON.parse(await lab("results", name, "-o", "json"));
        const total = values?.total ?? values?.counts?.茶;
        return total >= cups ? total : undefined;
      };
      assert.equal(await eventually(look, timeouts.largeCluster, `${name} to count ${cups} lines`), cups);
    }
  };
  await install(buildRelease(commit));
  await writeFile(file, "");
  try {
    await lab("up", "--zookeeper", "1", "--supervisors", "1", "--yes");
    for (const args of Object.values(topologies)) await lab("submit", ...args);
    await assertCountsMore(100);

    await install(program);
    await lab("upgrade", "--yes");
    await assertCountsMore(5);

    // A crash repeats the pending tuples. A savepoint waits until there are none.
    await lab("savepoint", "totals", "--to", "totals.savepoint");
    const rows = JSON.parse(await lab("ps", "-o", "json")) as ListedProcess[];
    const worker = rows.find(({ topology, state }) => state === "running" && topology?.startsWith("totals"));
    process.kill(must(worker?.pid, "the bolt's worker"), "SIGKILL");
    await assertCountsMore(5);
  } finally {
    await install(program);
    await lab("down", "--yes");
  }
}

/** `upgrade` pauses the topology, so one node is restarted first, whose new worker then works with an old one. */
async function upgradeJavaWorkers(home: string, enter: readonly string[]): Promise<void> {
  const { lab, install } = openHome(home, enter);
  const records = join(home, "records");
  const acked = new Acked(records);
  const hasBatches = async () => listBatchRoutes(await lab(...batchLogArgs)).length > 0 || undefined;
  const waitForMoreAcks = async () => {
    await acked.poll();
    const due = Array.from({ length: acked.sentences.size + 4000 }, (_, sentence) => sentence);
    const hasNoGap = () => acked.poll().then(() => due.every((each) => acked.sentences.has(each)) || undefined);
    await eventually(hasNoGap, timeouts.largeCluster, `each of the first ${due.length} sentences to be acked`);
  };
  await install(buildRelease());
  await linkStorm(join(home, ".storm-lab"));
  const jar = await buildRecordedWordCountJar(home);
  await writeFile(join(home, "cluster.yaml"), "zookeeper: { servers: 1 }\nsupervisors: { count: 2, slots: 1 }\n");
  try {
    await lab("up", "--yes");
    const text = ["--sentences", "1000000", "--rate", "200", "--burst", "400"];
    await lab("submit", jar, "RecordedWordCount", "--folder", records, ...text);
    await acked.reach(1000, "sentences to be acked by the release");
    assert.deepEqual(listBatchRoutes(await lab(...batchLogArgs)), []);

    await install(program);
    await lab("restart", "node2");
    await eventually(hasBatches, timeouts.largeCluster, "batches from the new worker");
    await waitForMoreAcks();

    await lab("upgrade", "--yes");
    await waitForMoreAcks();
    assertAllKindsBatched(listBatchRoutes(await lab(...batchLogArgs)));
    assert.doesNotMatch(await lab("logs", "-n", "100000"), /Async loop died/);
  } finally {
    await lab("down", "--yes");
  }
}

describe("a cluster of the release", { skip: hostsSkipped }, () => {
  before(() => void buildRelease());

  it("is upgraded on this machine", async () => {
    await using home = await createTemporaryDirectory();
    await using network = await createNetworkNamespace();
    await upgradeRelease({ home: home.path, enter: network.enter, dataFolder: home.path, shells: [["sh", "-c"]] });
  });

  for (const commit of [releaseCommit, "a2452e1bf"])
    it(`keeps the states that ${commit} has in memory through its upgrade`, async () => {
      await using home = await createTemporaryDirectory();
      await using network = await createNetworkNamespace();
      await upgradeMemoryStates(commit, home.path, network.enter);
    });

  // The first cases take over the release's data, and ssh-outages.test.ts upgrades hosts.
  if (!isSoak) return;

  it("is upgraded under a busy Java topology, whose new workers then batch their acks", async () => {
    await using home = await createTemporaryDirectory();
    await using network = await createNetworkNamespace();
    await upgradeJavaWorkers(home.path, network.enter);
  });

  it("is upgraded on hosts", async () => {
    await using lab = await startKnownHosts(useQuickJava({}));
    const shells = ["node2", "node3"].map((node) => ["./storm-lab", "ssh", node]);
    await upgradeRelease({ home: lab.localHome, enter: [], dataFolder: hostsHome, shells });
  });

  it("is usable in containers before and after its upgrade, which takes over the published ports", async () => {
    await using lab = await startContainerLab();
    await appendFile(lab.folder.join("cluster.yaml"), "zookeeper: { servers: 1 }\nsupervisors: { count: 1 }\n");
    const run = (...argv: string[]) => waitForOutput(lab.start(argv), timeouts.job);
    await run(buildRelease(), "up", "--yes");
    await run(program, "submit", "-c", "topology.workers=1", join(repositoryRoot, "test/kit/shout-topology.ts"));
    assert.equal(await run(program, "drpc", "call", "shout", "a"), "A!\n");
    await run(program, "status");
    await run(program, "upgrade", "--yes");
    assert.equal(await run(program, "drpc", "call", "shout", "b"), "B!\n");
    const published = (await lab.docker("ps", "--format", "{{.Ports}}")).sort();
    assert.deepEqual(published, ["127.0.0.1:6629->6629/tcp", "127.0.0.2:6629->6629/tcp"]);
    await run(program, "down", "--yes");
  });
});
