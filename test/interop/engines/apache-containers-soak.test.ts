/** Runs Apache's own programs in containers. Their image has the libraries that the pinned JDK and RocksDB need. */

import assert from "node:assert/strict";
import { writeFile } from "node:fs/promises";
import { after, before, describe, it } from "node:test";
import type { ProcessRow } from "../../../provision/index.ts";
import { migrationTexts } from "../../../provision/migrate/index.ts";
import { readSteps } from "../../e2e/cluster-reports.ts";
import { wordCount } from "../../e2e/lost-code.ts";
import { type ContainerLab, startContainerLab } from "../../hosts/container-lab.ts";
import { eventually, inOrder, textPattern, timeouts, waitForOutput } from "../../kit/index.ts";
import { interopSkipped } from "../interop.ts";
import { shareZooKeeper } from "../shared-zookeeper.ts";
import { quickJava, waitForCountedWords } from "./engine.ts";

const small = `name: three
target: containers
pace: storm
zookeeper: { servers: 1 }
supervisors: { count: 1, slots: 1 }
drpc: { count: 0 }
ui: { count: 0 }
${quickJava}`;

describe("Apache's daemons in containers", { skip: interopSkipped }, () => {
  let lab: ContainerLab;
  before(async () => {
    lab = await startContainerLab();
    // The lab has no network.
    await shareZooKeeper(lab.folder.join(".storm-lab"));
    await writeFile(lab.folder.join("cluster.yaml"), small);
  });
  after(() => lab?.[Symbol.asyncDispose]());

  const run = (...args: string[]): Promise<string> => waitForOutput(lab.stormLab(...args), timeouts.job);

  it("take over a cluster of storm-lab, and run its topology", async () => {
    await run("up", "--yes");
    await run("submit", "-c", "topology.workers=1", wordCount);
    assert.match(
      await run("migrate", "apache-storm", "--expose-apache", "--yes", "-w", "1"),
      inOrder("✓ ", textPattern(migrationTexts.submit, { names: "five-minutes" })),
    );
    await waitForCountedWords((command) => run("ssh", "node2", command), "five-minutes");
    await run("kill", "five-minutes", "-w", "0");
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
    assert.equal(await readSteps(run, "up", "--yes"), "");
  });

  it("are removed by down, with all containers and images", async () => {
    await run("down", "--yes");
    assert.deepEqual(await lab.docker("ps", "--all", "--quiet"), []);
    assert.deepEqual(await lab.docker("images", "--all", "--quiet"), []);
  });
});
