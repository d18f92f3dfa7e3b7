/**
 * A Java topology gets each of Kafka's records once, after a local run, and although its windows are open. `test:all`
 * has test/interop/services/java-totals.test.ts instead.
 */
import assert from "node:assert/strict";
import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { after, before, describe, it } from "node:test";
import { buildJavaSources } from "../../../src/java/build/index.ts";
import { createRealRuntime } from "../../../src/runtime/index.ts";
import { eventually, timeouts } from "../../kit/index.ts";
import { interopSkipped } from "../interop.ts";
import { warmHome } from "../warm-home.ts";
import { createServicesHome, type ServicesHome } from "./services-home.ts";

const project = join(import.meta.dirname, "projects", "totals");

describe("the positions of Java's Kafka spouts", { skip: interopSkipped }, () => {
  let lab: ServicesHome;
  before(async () => {
    lab = await createServicesHome();
    await warmHome(lab.home);
    // Build the project first, because nothing can be downloaded inside the network namespace.
    const runtime = createRealRuntime({ name: "test", self: { command: [] }, level: "error" });
    const context = { runtime, labHome: lab.home, onEvent: () => {} };
    await buildJavaSources(context, { command: "submit", path: project, argv: ["Readers"] });
    await lab.run(["up", "--zookeeper", "1", "--supervisors", "1", "--with", "kafka,redis"]);
  });
  after(() => lab?.[Symbol.asyncDispose]());

  async function sendNumbers(topic: string, first: number, last: number): Promise<void> {
    const lines = Array.from({ length: last - first + 1 }, (_, index) => `${first + index}\n`);
    await writeFile(lab.directory.join("records.txt"), lines.join(""));
    await lab.run(["kafka", "send", topic, "records.txt"]);
  }

  const query = async (...args: string[]) => (await lab.runProgram(["redis-cli", ...args])).trimEnd().split("\n");

  async function assertTotals(total: number, ...names: string[]): Promise<void> {
    const read = async () => (await query("hmget", "totals", ...names)).map(Number);
    const isComplete = async () => (await read()).filter((each) => each >= total).length === names.length || undefined;
    await eventually(isComplete, timeouts.job, `totals of ${total}`);
    assert.deepEqual(new Set(await read()), new Set([total]));
  }

  it("are not moved by a local run", async () => {
    const names = ["tried-old", "tried-client", "tried-plain"];
    await sendNumbers("tried", 1, 20);
    await using local = lab.start(["local", project, "Readers"]);
    await assertTotals(20, ...names);
    // By the time these have arrived, the earlier records are committed.
    await sendNumbers("tried", 21, 30);
    await assertTotals(30, ...names);
    await local.kill();
    await lab.run(["submit", project, "Readers"]);
    await assertTotals(60, ...names);
    await lab.run(["kill", "readers", "-w", "0"]);
  });

  it("move past the open windows, which continue in the next worker", async () => {
    await sendNumbers("seconds", 1, 13);
    await lab.run(["submit", project, "Windows", "counted"]);
    await assertTotals(13, "seconds");
    await lab.run(["submit", "--replace", project, "Windows", "counted"]);
    await sendNumbers("seconds", 14, 17);
    await assertTotals(17, "seconds");
    await lab.run(["restart", "workers"]);
    await sendNumbers("seconds", 18, 24);
    await assertTotals(24, "seconds");
    await lab.run(["rebalance", "windows", "-w", "0", "-e", "parse=1"]);
    await using refused = lab.start(["submit", "--replace", project, "Windows", "renamed"]);
    assert.notEqual((await refused.exit(timeouts.job)).code, 0);
    assert.match(refused.stderr, /SL-STATE-LOSS (?=.* 4 ).*\bcounted\b/);
    await using longer = lab.start(["submit", "--replace", project, "Windows", "counted", "15"]);
    assert.notEqual((await longer.exit(timeouts.job)).code, 0);
    assert.match(longer.stderr, /SL-STATE-LOSS .*\bsliding\b/);
    await sendNumbers("seconds", 25, 31);
    await assertTotals(31, "seconds", "clock");
    await eventually(async () => Number(await query("llen", "sliding")) >= 6 || undefined, timeouts.job, "the windows");
    assert.deepEqual(await query("lrange", "counted", "0", "-1"), ["1-10:10", "11-20:10", "21-30:10"]);
    const sliding = ["1-5:5", "1-10:10", "6-15:10", "11-20:10", "16-25:10", "21-30:10"];
    assert.deepEqual(await query("lrange", "sliding", "0", "-1"), sliding);
  });
});
