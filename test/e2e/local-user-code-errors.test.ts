/**
 * Checks that errors of user code outside of components' methods are reported as the user's,
 * in this process and in a worker.
 */

import assert from "node:assert/strict";
import { writeFile } from "node:fs/promises";
import { describe, it } from "node:test";
import { findErrorJson } from "../../src/platform/base/index.ts";
import { createTemporaryDirectory, type TemporaryDirectory, timeouts } from "../kit/index.ts";
import { assertThreeLines, startLocal, writeTopologyFile } from "./local-runs.ts";
import { errorLabels, scopePattern } from "./output-patterns.ts";

const refused = 11;
const everyWorkers = ["1", "2"];

async function runExpectingFailure(file: string, workers: string, code: string, exitCode: number): Promise<string> {
  await using run = startLocal([file, "--workers", workers]);
  await run.assertExit(exitCode, timeouts.command);
  assertThreeLines(run.stderr, code);
  assert.equal(run.stderr.match(/^✗/gm)?.length, 1, run.stderr);
  return run.stderr;
}

/** Writes a topology whose line 12 is the bolt's `execute`. The bolt never acks, so the run waits for the error. */
async function writeTypescriptFile(directory: TemporaryDirectory, execute: string): Promise<string> {
  const file = directory.join("topology.ts");
  await writeFile(
    file,
    `import { BaseRichBolt, BaseRichSpout, TopologyBuilder, type OutputCollector, type SpoutOutputCollector } from "storm-lab";
class Spout extends BaseRichSpout {
  private out!: SpoutOutputCollector;
  override open(_conf: unknown, _context: unknown, out: SpoutOutputCollector): void { this.out = out; }
  override nextTuple(): void { this.out.emit([1], 1); }
  override declareOutputFields(declarer: { declare(fields: string[]): unknown }): void { declarer.declare(["v"]); }
}
class Bolt extends BaseRichBolt {
  private out!: OutputCollector;
  override prepare(_conf: unknown, _context: unknown, out: OutputCollector): void { this.out = out; }
  override declareOutputFields(declarer: { declare(fields: string[]): unknown }): void { declarer.declare(["v"]); }
  override execute(): void { ${execute} }
}
export default () => {
  const builder = new TopologyBuilder();
  builder.setSpout("s", new Spout());
  builder.setBolt("b", new Bolt(), 2).shuffleGrouping("s");
  return { name: "typed", conf: { "topology.max.spout.pending": 10 }, topology: builder.createTopology() };
};
`,
  );
  return file;
}

describe("an uncaught error", () => {
  const errors: ReadonlyArray<readonly [what: string, execute: string]> = [
    ["in a timer's callback", "setTimeout(() => { throw new RangeError('odd' as string); }, 10);"],
    ["in a promise that nobody awaits", "void (async () => { await null; throw new RangeError('odd'); })();"],
  ];
  for (const [what, execute] of errors) {
    it(`${what} is attributed to the component, with its TypeScript line, in 1 and 2 workers`, async () => {
      await using directory = await createTemporaryDirectory();
      const file = await writeTypescriptFile(directory, execute);
      for (const workers of everyWorkers) {
        const stderr = await runExpectingFailure(file, workers, "SL-COMPONENT-FAILED", refused);
        assert.match(stderr, scopePattern("b", "[234]", "RangeError\\W+odd"));
        assert.match(stderr, new RegExp(`^ {2}${errorLabels.why} {2}.*\\bat .*topology\\.ts:12:\\d+`, "m"));
      }
    });
  }

  it("with no user code in its stack is attributed to the component that started the operation", async () => {
    await using directory = await createTemporaryDirectory();
    const stream = "process.getBuiltinModule('fs').createReadStream('/nowhere')";
    for (const bolt of [`execute() { ${stream}; }`, `prepare() { ${stream}; return new Promise(() => {}); }`]) {
      const file = await writeTopologyFile(directory, { bolt });
      for (const workers of everyWorkers) {
        const stderr = await runExpectingFailure(file, workers, "SL-COMPONENT-FAILED", refused);
        assert.match(stderr, scopePattern("b", "[234]", "Error\\W+ENOENT"));
      }
    }
  });

  it("that is not an Error object is still reported as SL-COMPONENT-FAILED", async () => {
    await using directory = await createTemporaryDirectory();
    const file = await writeTopologyFile(directory, {
      bolt: "execute() { void Promise.reject(Object.create(null)); }",
    });
    for (const workers of everyWorkers)
      assert.match(await runExpectingFailure(file, workers, "SL-COMPONENT-FAILED", refused), /object\W+\[Object: null/);
  });

  it("in an executor with several tasks is reported with the list of those tasks", async () => {
    await using directory = await createTemporaryDirectory();
    const wire = `class Late extends Base { execute() { setTimeout(() => { throw new Error("odd"); }, 10); } }
  builder.setBolt("late", () => new Late()).setNumTasks(3).shuffleGrouping("s");`;
    const stderr = await runExpectingFailure(
      await writeTopologyFile(directory, { wire }),
      "1",
      "SL-COMPONENT-FAILED",
      refused,
    );
    assert.match(stderr, /\Wlate\W.* 4, 5, 6\W.*Error\W+odd/);
  });

  it("caused by an invalid emit is reported as SL-EMIT-VALUES", async () => {
    await using directory = await createTemporaryDirectory();
    const file = await writeTopologyFile(directory, {
      bolt: "execute() { setTimeout(() => this.out.emit([1, 2]), 10); }",
    });
    for (const workers of everyWorkers)
      assert.match(await runExpectingFailure(file, workers, "SL-EMIT-VALUES", refused), /^(?=.*\b2 ).*\b1 /);
  });

  it("from a timer or stream started at module level is attributed to the topology", async () => {
    await using directory = await createTemporaryDirectory();
    const file = await writeTopologyFile(directory, { bolt: "execute() {}" });
    for (const top of ["setTimeout(() => { throw new Error('odd'); }, 10)", "fs.createReadStream('/nowhere')"]) {
      const module = directory.join("top.mjs");
      await writeFile(module, `import fs from "node:fs";\n${top};\nexport { default } from ${JSON.stringify(file)};\n`);
      for (const workers of everyWorkers)
        assert.match(
          await runExpectingFailure(module, workers, "SL-COMPONENT-FAILED", refused),
          /SL-COMPONENT-FAILED (?!.*task).*\btopology .*Error/,
        );
    }
  });

  it("after cleanup is reported, and the results are still printed", async () => {
    await using directory = await createTemporaryDirectory();
    const bolt = "cleanup() { setTimeout(() => { throw new Error('odd'); }, 1); }";
    const wire = `class Slow extends Base { cleanup() { return new Promise((done) => setTimeout(done, 300)); } }
  builder.setBolt("c", () => new Slow(), 2).shuffleGrouping("b");`;
    const file = await writeTopologyFile(directory, { bolt, wire });
    for (const workers of everyWorkers) {
      await using run = startLocal([file, "--workers", workers, "--output", "json"]);
      await run.assertExit(refused, timeouts.command);
      assert.equal(findErrorJson(run.stderr.split("\n"))?.code, "SL-COMPONENT-FAILED");
      const { components } = JSON.parse(run.stdout) as { components: { s: { acked: number } } };
      assert.equal(components.s.acked, 5);
    }
  });
});

describe("process.exit in user code", () => {
  it("is reported as JSON with --output json", async () => {
    await using directory = await createTemporaryDirectory();
    const file = await writeTopologyFile(directory, { bolt: "execute() { process.exit(0); }" });
    await using run = startLocal([file, "--output", "json"]);
    await run.assertExit(refused, timeouts.command);
    const error = findErrorJson(run.stderr.split("\n"));
    assert.match(`${error?.code} ${error?.message}`, /^SL-WORKER-DIED .* 0\b/);
  });

  const locations: ReadonlyArray<readonly [where: string, bolt: string]> = [
    ["execute", "execute() { process.exit(0); }"],
    ["a timer's callback", "execute() { setTimeout(() => process.exit(0), 10); }"],
    ["prepare", "prepare() { process.exit(0); }"],
  ];
  for (const [where, bolt] of locations) {
    it(`in ${where} fails the run with SL-WORKER-DIED, even with exit code 0`, async () => {
      await using directory = await createTemporaryDirectory();
      const stderr = await runExpectingFailure(
        await writeTopologyFile(directory, { bolt }),
        "1",
        "SL-WORKER-DIED",
        refused,
      );
      assert.match(stderr, /SL-WORKER-DIED .* 0\b/);
      assert.match(stderr, /process\.exit .*\bat .*topology\.mjs:\d+/);
    });
  }
});
