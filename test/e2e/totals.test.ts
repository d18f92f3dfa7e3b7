/** Everyday commands keep a total exact on a real cluster, with the default settings and no safety option. */
import assert from "node:assert/strict";
import { appendFile, readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { after, before, describe, it } from "node:test";
import { commandTexts } from "../../src/cli/index.ts";
import { must } from "../../src/platform/base/index.ts";
import { eventually, posixOnly, type RunningProcess, textPattern, timeouts } from "../kit/index.ts";
import { type ClusterHome, createClusterHome } from "./cluster-processes.ts";

const topology = join(import.meta.dirname, "totals-topology.ts");

describe("a total", { timeout: timeouts.test }, () => {
  let lab: ClusterHome;
  const up = () => lab.up("-f", "cluster.yaml");

  before(async () => {
    lab = await createClusterHome();
    const plan =
      "zookeeper: { servers: 1 }\nsupervisors: { count: 1, slots: 2 }\ndrpc: { count: 0 }\nui: { count: 0 }\n";
    await writeFile(lab.directory.join("cluster.yaml"), plan);
    await up();
  });
  after(() => lab[Symbol.asyncDispose]());

  /** Submits the topology with no progress, for a new file of numbered lines. */
  async function begin(file: string, lines: number, ...args: string[]) {
    const path = lab.directory.join(file);
    let written = 0;
    const assertCountsMore = async (more = 10) => {
      await appendFile(path, Array.from({ length: more }, () => `${++written}\n`).join(""));
      const look = async () => {
        const total = JSON.parse(await lab.run(["results", "totals", "-o", "json"])).values?.total;
        return total >= written ? total : undefined;
      };
      assert.equal(await eventually(look, timeouts.job, `a total of ${written}`), written);
    };
    await writeFile(path, "");
    await lab.run(["submit", "--replace", "--fresh", topology, path, ...args]);
    await assertCountsMore(lines);
    return { path, assertCountsMore, replace: ["submit", "--replace", topology, path, ...args] };
  }

  async function startDraining(replace: readonly string[]): Promise<RunningProcess> {
    const child = lab.start(replace);
    const draining = textPattern(commandTexts.draining, { name: "totals" });
    await eventually(() => draining.test(child.stderr) || undefined, timeouts.cluster, "the drain");
    return child;
  }

  async function assertCopiedOnce(copy: string, path: string): Promise<void> {
    const lines = await readFile(path, "utf8");
    const look = async () => {
      const copied = await readFile(copy, "utf8");
      return copied.length >= lines.length ? copied : undefined;
    };
    assert.equal(await eventually(look, timeouts.job, "the copy"), lines);
  }

  it("in a bolt's field is counted again by a replacement", async () => {
    const { assertCountsMore, replace } = await begin("field.txt", 1000, "field");
    await lab.run(replace);
    await assertCountsMore();
  });

  it("has no repeated tuple if the topology is deactivated before it is replaced", async () => {
    const copy = lab.directory.join("deactivated.copy");
    const sqlite = ["-c", "topology.state.provider=sqlite"];
    const { path, assertCountsMore, replace } = await begin("deactivated.txt", 300, "state", "count", copy, ...sqlite);
    await lab.run(["deactivate", "totals"]);
    await using replacing = await startDraining(replace);
    await writeFile(copy, "");
    await replacing.assertExit(0, timeouts.job);
    await assertCountsMore();
    await assertCopiedOnce(copy, path);
  });

  it("in memory survives an interrupted replacement, which can be repeated", {
    skip: posixOnly("SIGINT"),
  }, async () => {
    const copy = lab.directory.join("interrupted.copy");
    const memory = ["-c", "topology.state.provider=memory"];
    const { path, assertCountsMore, replace } = await begin("interrupted.txt", 100, "state", "count", copy, ...memory);
    await using replacing = await startDraining(replace);
    process.kill(replacing.pid, "SIGINT");
    await replacing.exit(timeouts.job);
    assert.partialDeepStrictEqual(JSON.parse(await lab.run(["list", "-o", "json"])), [{ status: "ACTIVE" }]);
    await writeFile(copy, "");
    await lab.run(replace);
    await assertCountsMore();
    await assertCopiedOnce(copy, path);
  });

  it("in the default state survives everyday commands and a killed worker", async () => {
    const { path, assertCountsMore, replace } = await begin("default.txt", 1000, "state");
    for (const commands of [
      [replace],
      [["stop"], ["start"]],
      [["kill", "totals", "-w", "0"], replace.toSpliced(1, 1)],
      [[...replace, "counter"]],
    ]) {
      for (const command of commands) await lab.run(command);
      await assertCountsMore();
    }
    // A crash repeats the pending tuples. A savepoint waits until there are none.
    await lab.run(["savepoint", "totals", "--to", "default.savepoint"]);
    const worker = (await lab.listProcesses()).find(({ role, state }) => role === "worker" && state === "running");
    process.kill(must(worker?.pid, "the worker"), "SIGKILL");
    await assertCountsMore();
    await lab.run(["down", "--yes"]);

    const local = ["local", "-c", "topology.state.provider=sqlite", "-o", "json", topology, path, "state"];
    for (const _ of ["first", "second"]) assert.equal(JSON.parse(await lab.run(local)).total, 1050);
  });
});
