/**
 * Runs Apache's own programs on hosts that have only Java.
 * This machine downloads the programs, and gives each host what its daemons need.
 */
import assert from "node:assert/strict";
import { readdir } from "node:fs/promises";
import { join } from "node:path";
import { after, before, describe, it } from "node:test";
import { startKnownHosts, startStormLab, writeClusterFile } from "../../hosts/control-machine.ts";
import { hostUser, type SshHosts } from "../../hosts/ssh-hosts.ts";
import { eventually, repositoryRoot, timeouts, waitForOutput } from "../../kit/index.ts";
import { interopSkipped } from "../interop.ts";
import { quickHosts, quickJava } from "./engine.ts";

const wordCount = join(repositoryRoot, "labs/02-word-count/solution/topology.ts");
/** A classroom's timeouts are too short for Java on a machine that runs all hosts at once. */
const plan = `pace: storm
engine: apache-storm
zookeeper: { servers: 1, engine: apache }
supervisors: { slots: 1 }
${quickJava}`;

/** Prints what the bolts of the newest topology have published on a host. */
const lastResults =
  'cat "$(ls -d clusters/three/node*/logs/workers-artifacts/* | tail -1)"/*/results*.json 2>/dev/null || :';

describe("Apache's daemons on three hosts over SSH", { skip: interopSkipped }, () => {
  let lab: SshHosts;
  before(async () => {
    lab = await startKnownHosts(quickHosts);
    await writeClusterFile(lab, plan);
  });
  after(() => lab?.[Symbol.asyncDispose]());

  const run = (...args: string[]): Promise<string> => waitForOutput(startStormLab(lab, ...args), timeouts.job);

  it("are downloaded on this machine, and each host receives only what its daemons need", async () => {
    const text = await run("up", "--yes");
    assert.match(text, /✓ get Apache Storm [\d.]+ from Maven Central \(\d+ MB\)\n/);
    const given = [...text.matchAll(/✓ (node\d): put (Apache \w+)/g)].map(([, node, what]) => `${node} ${what}`);
    assert.deepEqual(given.sort(), [
      "node1 Apache Storm",
      "node1 Apache ZooKeeper",
      "node2 Apache Storm",
      "node3 Apache Storm",
    ]);
    assert.match(await run("up", "--yes"), /nothing to do\n/);
  });

  /** Checks the topology that was submitted last. */
  const assertCounts = async () => {
    const listNodes = async () => {
      const rows = JSON.parse(await run("ps", "-o", "json")) as { id: string; node: string }[];
      return rows.flatMap(({ id, node }) => (id.startsWith("worker") ? [node] : [])).sort();
    };
    await eventually(
      async () => (await listNodes()).join() === "node2,node3" || undefined,
      timeouts.job,
      "both workers",
    );
    const hasCounted = async () => {
      const texts = await Promise.all(["node2", "node3"].map((node) => run("ssh", node, lastResults)));
      return texts.every((text) => text.includes('"counts":[{"')) || undefined;
    };
    await eventually(hasCounted, timeouts.job, "words that both have counted");
  };

  it("run one topology on two hosts", async () => {
    await run("submit", wordCount);
    await assertCounts();
    assert.match(await run("logs", "word-count"), /\[INFO\]/);
    assert.match(
      await run("results", "word-count"),
      /^The results of .+ cannot be shown\. .+\n\S*storm-lab logs word-count /,
    );
  });

  it("are replaced by storm-lab's on migrate, and the topology keeps running", async () => {
    const text = await run("migrate", "storm-lab", "--yes", "-w", "1");
    assert.match(text, /✓ node1: stop zookeeper1 .+: its configuration changes\n[\s\S]*✓ submit word-count again\n/);
    assert.match(await run("list"), /word-count +ACTIVE/);
    await assertCounts();
    assert.match(await run("up", "--yes"), /nothing to do\n/);
  });

  it("are removed by down, and leave no files on the hosts", async () => {
    await run("down", "--yes");
    const left = await Promise.all(lab.hosts.map(({ disk }) => readdir(join(disk, "home", hostUser.name))));
    assert.deepEqual(
      left.flat().filter((name) => name !== ".ssh"),
      [],
    );
  });
});
