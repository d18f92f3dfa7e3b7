/** Checks real threads in local runs. test/sim/storm/worker/threads.test.ts has the rest. */

import assert from "node:assert/strict";
import { appendFile, mkdir, writeFile } from "node:fs/promises";
import { availableParallelism } from "node:os";
import { describe, it } from "node:test";
import { findErrorJson } from "../../src/platform/base/index.ts";
import { createTemporaryDirectory, timeouts } from "../kit/index.ts";
import { assertThreeLines, runLocalJson, startLocal, writeTopologyFile } from "./local-runs.ts";
import { scopePattern } from "./output-patterns.ts";

/** Returns the source of a bolt that publishes how many tuples each thread has processed. */
const buildCountingBolt = (workMs: number) => `
  done = 0;
  prepare(_conf, context, out) {
    this.out = out;
    context.publish("counts", () => ({ [process.getBuiltinModule("worker_threads").threadId]: this.done }));
  }
  execute(tuple) {
    for (const endMs = performance.now() + ${workMs}; performance.now() < endMs; );
    this.done++;
    this.out.ack(tuple);
  }
  cleanup() { console.error("cleaned"); }`;
const sumCounts = (counts: Readonly<Record<string, number>>) =>
  Object.values(counts).reduce((sum, each) => sum + each, 0);
/** Spreads tuples evenly. Otherwise the executor whose load is measured might get none of the five tuples. */
const evenShuffle = '{ "topology.disable.loadaware.messaging": true }';
const byHand = '"storm-lab.worker.threads": 3';

describe("threads of a local run", () => {
  it("are added for a CPU-bound bolt, unless its file has a module-level variable", async () => {
    await using directory = await createTemporaryDirectory();
    const file = await writeTopologyFile(directory, { bolt: buildCountingBolt(210), conf: evenShuffle });
    const hasCores = availableParallelism() > 1;
    const { result, stderr } = await runLocalJson([file]);
    assert.deepEqual([Object.keys(result.counts).length, sumCounts(result.counts)], [hasCores ? 2 : 1, 5]);
    assert.equal(stderr, "cleaned\ncleaned\n");
    await appendFile(file, "const seen = new Map();\n");
    const shared = await runLocalJson([file]);
    assert.deepEqual(shared.result.counts, { 0: 5 });
    assert.equal(
      /SL-THREADS-UNUSED \Wb\W.*\n.* seen ?\Wtopology\.mjs:\d+\W/.test(formatErrors(shared.stderr)),
      hasCores,
    );
  });

  const mainThreadCalls = [
    ["its own file", 'process.chdir(".")', "", / process\.chdir ?\Wtopology\.mjs:\d+\W/],
    ["a package", "setUp()", "process.umask(0o22)", / process\.umask[,，]/],
    [
      "a package's signal handler",
      "setUp()",
      'process.on("SIGUSR2", () => {})',
      /SL-THREADS-UNUSED.*\n.* process\.on\("SIGUSR2"\)/,
    ],
  ] as const;
  for (const [where, call, inPackage, expected] of mainThreadCalls) {
    it(`are not added for a bolt that needs the main thread in ${where}`, async () => {
      await using directory = await createTemporaryDirectory();
      const bolt = buildCountingBolt(210).replace("this.out = out;", `this.out = out; ${call};`);
      const file = await writeTopologyFile(directory, { bolt, conf: evenShuffle });
      await appendFile(file, 'import setUp from "set-up";\n');
      await mkdir(directory.join("node_modules/set-up"), { recursive: true });
      await writeFile(directory.join("node_modules/set-up/index.js"), `module.exports = () => { ${inPackage} };`);
      const { result, stderr } = await runLocalJson([file]);
      assert.deepEqual(result.counts, { 0: 5 });
      assert.equal(expected.test(formatErrors(stderr)), availableParallelism() > 1, stderr);
    });
  }

  it("warn once when a package adds a signal handler in an additional thread", async () => {
    await using directory = await createTemporaryDirectory();
    const bolt = buildCountingBolt(0).replace("this.done++;", "this.done++; setUp();");
    const wire = 'builder.setBolt("c", () => new Bolt(), 2).allGrouping("s");';
    const file = await writeTopologyFile(directory, { bolt, wire, conf: '{ "storm-lab.worker.threads": 2 }' });
    await appendFile(file, 'import setUp from "set-up";\nprocess.setMaxListeners(0);\n');
    await mkdir(directory.join("node_modules/set-up"), { recursive: true });
    const source = 'module.exports = () => process.on("SIGUSR2", () => {});';
    await writeFile(directory.join("node_modules/set-up/index.js"), source);
    const { stderr } = await runLocalJson([file]);
    const warning = /SL-THREADS-CALL process\.on\("SIGUSR2"\) .*\n.*set-up\/index\.js:1/g;
    assert.equal(formatErrors(stderr).match(warning)?.length, 1, stderr);
  });

  it("share process.env", async () => {
    await using directory = await createTemporaryDirectory();
    const bolt = `
      prepare(_conf, context, out) {
        this.out = out;
        process.env["TASK_" + context.thisTaskIndex] = "1";
        context.publish("counts", () => ({ [context.thisTaskIndex]: Number(process.env.TASK_0) + Number(process.env.TASK_1) }));
      }`;
    const { result } = await runLocalJson([await writeTopologyFile(directory, { bolt, conf: `{ ${byHand} }` })]);
    assert.deepEqual(result.counts, { 0: 2, 1: 2 });
  });

  it("also run in worker processes, and warn about a module-level variable when their number is set", async () => {
    await using directory = await createTemporaryDirectory();
    const wire = 'builder.setBolt("c", () => new Bolt(), 2).allGrouping("s");';
    const file = await writeTopologyFile(directory, { bolt: buildCountingBolt(0), wire, conf: `{ ${byHand} }` });
    await appendFile(file, "let total = 0;\n");
    const { result, stderr } = await runLocalJson([file, "--workers", "2"]);
    assert.ok(Object.keys(result.counts).length > 1);
    assert.deepEqual([sumCounts(result.counts), result.components.s?.acked], [15, 5]);
    assert.equal(stderr.match(/^cleaned$/gm)?.length, 4);
    assert.match(formatErrors(stderr), /SL-THREADS-VARIABLE .* total\b/);
  });

  const ends = [
    [
      "a timer throws",
      'setTimeout(() => { throw new TypeError("late"); });',
      "SL-COMPONENT-FAILED",
      scopePattern("b", "\\d", "TypeError\\W+late\n.*topology\\.mjs:18"),
    ],
    [
      "their number is set and a bolt needs the main thread",
      'process.chdir(".");',
      "SL-COMPONENT-FAILED",
      /process\.chdir\(\) is not supported in workers\n.*\n.*storm-lab\.worker\.threads \D+1/,
    ],
    ["a bolt eats memory", "for (const all = []; ; ) all.push([all.length]);", "SL-THREAD-ENDED", /\Wb\W.*\n.* 32 MB/],
  ] as const;
  for (const [name, body, code, expected] of ends) {
    it(`end with a clear error when ${name}`, async () => {
      await using directory = await createTemporaryDirectory();
      const conf = `{ ${byHand}, "storm-lab.worker.thread.memory.max.mb": 32 }`;
      await using run = startLocal([await writeTopologyFile(directory, { bolt: `execute() { ${body} }`, conf })]);
      await run.assertExit(11, timeouts.command);
      assertThreeLines(run.stderr, code);
      assert.match(run.stderr, expected);
    });
  }
});

/** Returns two lines for each error that a run has printed as JSON: its code with its message, and why. */
function formatErrors(stderr: string): string {
  const errors = stderr.split("\n").flatMap((line) => findErrorJson([line]) ?? []);
  return errors.map(({ code, message, why }) => `${code} ${message}\n${why}\n`).join("");
}
