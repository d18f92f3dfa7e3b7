/**
 * Grows a state beyond a small memory limit in real workers: in a single-process run, in worker processes, and on a
 * cluster.
 */

import assert from "node:assert/strict";
import { describe, it } from "node:test";
import { createTemporaryDirectory, type TemporaryDirectory, timeouts } from "../kit/index.ts";
import { createClusterHome } from "./cluster-processes.ts";
import { assertThreeLines, startLocal, writeTopologyFile } from "./local-runs.ts";
import { problemPattern, totalsPattern } from "./output-patterns.ts";

/** Each value takes about 100 KB: outside V8's heap, or inside it. */
const values = { buffers: "new Uint8Array(100_000).fill(1)", objects: "new Array(12_500).fill(0.5)" };

/**
 * The first task of "b" adds 20 MB a second to the state "seen", until it has `keysMax` keys. It never acks, so a local
 * run does not finish.
 */
function writeGrowing(directory: TemporaryDirectory, value: string, keysMax: number, conf = "{}"): Promise<string> {
  const bolt = `
  prepare(_conf, context) {
    const seen = new Map();
    context.publish("small", new Map([["a", 1]]));
    context.publish("seen", seen);
    this.values = [];
    if (context.thisTaskIndex > 0) return;
    setInterval(() => {
      for (let count = 0; count < 4 && seen.size < ${keysMax}; count++) seen.set("k" + seen.size, this.values.push(${value}));
    }, 20);
  }
  execute() {}`;
  return writeTopologyFile(directory, { bolt, conf });
}

const named = "(?=.*\\Wseen\\W)(?=.*\\Wb\\W).* [\\d,]+ \\D*key";
const smallHeap = { NODE_OPTIONS: "--max-old-space-size=150" };

describe("the memory limit of a local run", () => {
  const cases = [
    ["one thread", ["--conf", "storm-lab.worker.threads=1"]],
    ["further threads", ["--conf", "storm-lab.worker.threads=3"]],
    ["worker processes", ["--workers", "2"]],
  ] as const;
  for (const [name, args] of cases)
    it(`causes a warning, and ends the run when buffers exceed it (${name})`, async () => {
      await using directory = await createTemporaryDirectory();
      const file = await writeGrowing(directory, values.buffers, 5000);
      await using run = startLocal([file, ...args, "--conf", "worker.heap.memory.mb=200"]);
      await run.assertExit(11, timeouts.cluster);
      assert.match(run.stderr, new RegExp(`SL-MEMORY-LOW .* 200 MB.*\n.*${named}[^]*SL-MEMORY-FULL .*\n.*${named}`));
      assert.match(run.stderr, /--conf worker\.heap\.memory\.mb=400\b/);
      assertThreeLines(run.stderr, "SL-MEMORY-FULL");
    });

  it("is reported with the state's name when the heap of a worker process is full", async () => {
    await using directory = await createTemporaryDirectory();
    await using run = startLocal([await writeGrowing(directory, values.objects, 5000), "--workers", "2"], smallHeap);
    await run.assertExit(11, timeouts.cluster);
    assert.match(run.stderr, new RegExp(`SL-MEMORY-FULL .* 150 MB ?\\WV8 .*\n.*${named}`));
  });

  it("is reported when a single call fills the heap of a worker process", async () => {
    await using directory = await createTemporaryDirectory();
    const file = await writeTopologyFile(directory, { bolt: fillAtOnce });
    await using run = startLocal([file, "--workers", "2", "--conf", "worker.heap.memory.mb=100"]);
    await run.assertExit(11, timeouts.cluster);
    assert.match(run.stderr, /SL-MEMORY-FULL .* 100 MB ?\Wworker\.heap\.memory\.mb\W.*\n\D+\n/);
  });
});

/** Allocates about 300 MB in one call. */
const fillAtOnce = `execute() { this.all = Array.from({ length: 3000 }, () => ${values.objects}); }`;

/** Matches the line of `status` that has this mark, and a worker's `error`. */
function lowOnMemory(mark: string, topology: string, error: string): RegExp {
  const { source } = problemPattern("SL-DOCTOR-WORKER-MEMORY", { topology, seconds: /\d+/, error: new RegExp(error) });
  return new RegExp(`${mark} ${source}`);
}

describe("on a cluster", () => {
  it("a memory warning and a crash appear in every view, and the doctor's command raises the limit", async () => {
    await using lab = await createClusterHome();
    await lab.up("--zookeeper", "1", "--supervisors", "1");
    const submit = async (name: string, file: string, limitMb: number) =>
      lab.run(["submit", file, "--name", name, "--conf", `worker.heap.memory.mb=${limitMb}`]);
    await submit("near", await writeGrowing(lab.directory, values.buffers, 3300), 400);
    await lab.runUntilMatch(["status"], lowOnMemory("⚠", "near", `SL-MEMORY-LOW .*${named}`));
    assert.match(await lab.run(["logs", "near"]), new RegExp(`SL-MEMORY-LOW .*${named}`));
    await lab.run(["kill", "near", "-w", "0"]);

    await submit("over", await writeGrowing(lab.directory, values.buffers, 1300), 130);
    await lab.runUntilMatch(["get-errors", "over"], /SL-MEMORY-FULL .* 130 MB/);
    await lab.run(["status", "--exit-code"], 4);
    await using doctor = lab.start(["doctor"]);
    const advice = await doctor.waitForLine(
      /storm-lab rebalance over -w 0 -c worker\.heap\.memory\.mb=260/,
      timeouts.cluster,
    );
    await lab.run(advice[0].split(" ").slice(1));
    await lab.runUntilMatch(["results", "over"], totalsPattern("seen", /[\d,]+/, 1300));
    await lab.run(["kill", "over", "-w", "0"]);

    await submit("sudden", await writeTopologyFile(lab.directory, { bolt: fillAtOnce }), 100);
    await lab.runUntilMatch(["status"], lowOnMemory("✗", "sudden", "SL-MEMORY-FULL .* 100 MB"));
  });
});
