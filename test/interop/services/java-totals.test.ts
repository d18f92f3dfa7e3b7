/** The totals of Java topologies that read Kafka stay exact across the commands that end their workers. */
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
/** The bolts need several seconds for this many records, so a command finds many of them pending. */
const records = 400;

describe("the totals of Java topologies", { skip: interopSkipped }, () => {
  let lab: ServicesHome;
  let sent = 0;
  before(async () => {
    lab = await createServicesHome();
    await warmHome(lab.home);
    // Build the project first, because nothing can be downloaded inside the network namespace.
    const runtime = createRealRuntime({ name: "test", self: { command: [] }, level: "error" });
    const context = { runtime, labHome: lab.home, onEvent: () => {} };
    await buildJavaSources(context, { command: "submit", path: project, argv: ["Stateful"] });
    await writeFile(lab.directory.join("records.txt"), "a\n".repeat(records));
    await writeFile(lab.directory.join("last.txt"), "a\n");
    await lab.run(["up", "--zookeeper", "1", "--supervisors", "1", "--with", "kafka,redis"]);
    await send("records.txt", records);
    await lab.run(["submit", project, "Stateful", "parse"]);
    await assertTotals("old", "client", "state");
  });
  after(() => lab?.[Symbol.asyncDispose]());

  async function send(file: string, count: number): Promise<void> {
    await lab.run(["kafka", "send", "records", file]);
    sent += count;
  }

  async function assertTotals(...names: string[]): Promise<void> {
    const read = async () =>
      (await lab.runProgram(["redis-cli", "hmget", "totals", ...names])).split("\n", names.length);
    const isComplete = async () => (await read()).every((total) => Number(total) >= sent) || undefined;
    await eventually(isComplete, timeouts.job, `totals of ${sent}`);
    assert.deepEqual(
      await read(),
      names.map(() => `${sent}`),
    );
  }

  /** Any duplicate is counted before a later record, so a last one shows that the new worker has caught up. */
  async function assertExactAfter(...commands: string[][]): Promise<void> {
    await send("records.txt", records);
    for (const command of commands) await lab.run(command);
    await send("last.txt", 1);
    await assertTotals("old", "client", "state");
  }

  async function assertRefused(command: string[], error: RegExp): Promise<void> {
    await using refused = lab.start(command);
    assert.notEqual((await refused.exit(timeouts.job)).code, 0);
    assert.match(refused.stderr, error);
  }

  it("stay exact if the workers are restarted", () => assertExactAfter(["restart", "workers"]));

  it("stay exact if a replacement shifts the task ids", () =>
    assertExactAfter(["submit", "--replace", project, "Stateful", "a-parse"]));

  it("stay exact if the supervisor's node is stopped and started", () => assertExactAfter(["stop"], ["start"]));

  it("are complete in a Trident topology, whose stream may not be another topology's", async () => {
    await lab.run(["kill", "stateful", "-w", "0"]);
    await lab.run(["submit", project, "Batches", "first", "spout1"]);
    await assertTotals("first");
    await assertRefused(["rebalance", "first", "-w", "0"], /SL-STATE-LOSS/);
    await lab.run(["kill", "first", "-w", "0"]);
    await assertRefused(
      ["submit", project, "Batches", "second", "spout1"],
      /SL-STATE-MISMATCH (?=.*\bspout1\b).*\bfirst\b/,
    );
    await lab.run(["submit", project, "Batches", "second", "spout2"]);
    await assertTotals("second");
  });

  it("are complete after a stream is renamed as advised, and a state in Redis is not reused", async () => {
    const replace = async (...args: string[]) => {
      await lab.run(["kill", "second", "-w", "0"]);
      await lab.runProgram(["redis-cli", "hdel", "totals", "second"]);
      await lab.run(["submit", project, "Batches", "second", ...args]);
      await assertTotals("second");
    };
    await replace("spout3");
    await replace("spout4", "counts", "--accept-state-loss");
    const renamed = ["submit", "--replace", project, "Batches", "second", "spout5", "counts"];
    await assertRefused(renamed, /SL-STATE-MISMATCH .*\bspout4\b/);
    await replace("spout5", "new-counts", "--accept-state-loss");
  });
});
