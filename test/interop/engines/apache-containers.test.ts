/** Runs Apache's own programs in containers. Their image has the libraries that the pinned JDK and RocksDB need. */
import assert from "node:assert/strict";
import { cp, writeFile } from "node:fs/promises";
import { dirname, join } from "node:path";
import { after, before, describe, it } from "node:test";
import { defaultSpec, type ProcessRow } from "../../../provision/index.ts";
import { fetchZooKeeperJars } from "../../../scripts/interop/apache-zookeeper-jars.ts";
import { resolveSoftware } from "../../../src/software/index.ts";
import { type ContainerLab, startContainerLab } from "../../hosts/container-lab.ts";
import { eventually, repositoryRoot, timeouts, waitForOutput } from "../../kit/index.ts";
import { interopSkipped } from "../interop.ts";
import { buildWordCountJar } from "../word-count-jar.ts";
import { quickJava } from "./engine.ts";

const wordCount = join(repositoryRoot, "labs/02-word-count/solution/topology.ts");
const small = `name: three
target: containers
pace: storm
zookeeper: { servers: 1 }
supervisors: { count: 1, slots: 3 }
${quickJava}`;

/** Prints what the bolts of the newest topology have published in a container. */
const lastResults =
  'cat "$(ls -d clusters/three/node2/logs/workers-artifacts/* | tail -1)"/*/results*.json 2>/dev/null || :';

describe("Apache's daemons in containers", { skip: interopSkipped }, () => {
  let lab: ContainerLab;
  before(async () => {
    lab = await startContainerLab();
    // The lab has no network.
    const { home } = resolveSoftware(lab.folder.join(".storm-lab"), "apache-zookeeper", defaultSpec.apache.zookeeper);
    const { classPath } = await fetchZooKeeperJars(defaultSpec.apache.zookeeper);
    await cp(dirname(classPath), join(home, "lib"), { recursive: true });
    await writeFile(lab.folder.join("cluster.yaml"), small);
  });
  after(() => lab?.[Symbol.asyncDispose]());

  const run = (...args: string[]): Promise<string> => waitForOutput(lab.stormLab(...args), timeouts.job);

  const assertCounts = async () => {
    const hasCounted = async () => (await run("ssh", "node2", lastResults)).includes('"counts":[{"') || undefined;
    await eventually(hasCounted, timeouts.job, "words that were counted");
    await run("ssh", "node2", "rm -f /tmp/spout");
    const readJavaAcks = async () => (await run("ssh", "node2", "cat /tmp/spout 2>/dev/null || :")) || undefined;
    await eventually(readJavaAcks, timeouts.job, "lines that the Java topology has acked");
  };

  // Start a cluster on storm-lab's engine, which the first test migrates to Apache's daemons.
  before(async () => {
    await run("up", "--yes");
    await run("submit", wordCount);
    const jar = await buildWordCountJar(lab.folder.path);
    await run("submit", jar, "WordCount", "java-words", "/tmp", "1000000", "100");
    await assertCounts();
  });

  it("take over a cluster of storm-lab, with its topologies in both languages", async () => {
    assert.match(await run("migrate", "apache-storm", "--yes", "-w", "1"), /✓ submit java-words again\n/);
    assert.match(await run("up", "--yes"), /nothing to do\n/);
  });

  it("restart after a crash", async () => {
    const getPid = async () =>
      (JSON.parse(await run("ps", "-o", "json")) as ProcessRow[]).find(({ id }) => id === "supervisor1")?.pid ?? null;
    const old = await getPid();
    await run("ssh", "node2", `kill -9 ${old}`);
    await eventually(
      async () => ![null, old].includes(await getPid()) || undefined,
      timeouts.job,
      "another supervisor",
    );
    assert.match(await run("up", "--yes"), /nothing to do\n/);
  });

  it("keep counting words, and the cluster migrates back to storm-lab", async () => {
    await assertCounts();
    assert.match(await run("migrate", "storm-lab", "--yes", "-w", "1"), /✓ submit word-count again\n/);
    await assertCounts();
  });

  it("are removed by down, with all containers and images", async () => {
    await run("down", "--yes");
    assert.deepEqual(await lab.docker("ps", "--all", "--quiet"), []);
    assert.deepEqual(await lab.docker("images", "--all", "--quiet"), []);
  });
});
