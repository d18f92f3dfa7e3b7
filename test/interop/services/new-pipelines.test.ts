/** Runs the projects of `new --pipeline` with their generators, on a cluster without a network. */

import assert from "node:assert/strict";
import { readFile, writeFile } from "node:fs/promises";
import { after, before, describe, it } from "node:test";
import { problemPattern } from "../../e2e/output-patterns.ts";
import { eventually, timeouts } from "../../kit/index.ts";
import { interopSkipped } from "../interop.ts";
import { prepareJavaProjects } from "./java-projects.ts";
import { createServicesHome, type ServicesHome } from "./services-home.ts";

describe("a new pipeline", { skip: interopSkipped }, () => {
  let lab: ServicesHome;
  before(async () => {
    lab = await createServicesHome();
    for (const language of ["java", "typescript"]) await lab.run(["new", language, language, "--pipeline"]);
    await prepareJavaProjects(lab, [lab.directory.join("java")]);
    await lab.run(["up", "--zookeeper", "1", "--supervisors", "1", "--with", "kafka,redis,mysql"]);
  });
  after(() => lab?.[Symbol.asyncDispose]());

  /** Waits until Redis and MySQL have each counted this many rides. */
  async function waitForRides(count: number): Promise<void> {
    const hasAll = async () => {
      const totals = (await lab.runProgram(["redis-cli", "HVALS", "taxi:rides"])).split("\n");
      if (totals.reduce((sum, total) => sum + Number(total), 0) !== count) return undefined;
      const sum = await lab.runProgram([
        "mariadb",
        "-h127.0.0.1",
        "-Ne",
        "SELECT SUM(rides) FROM taxi.rides_per_minute",
      ]);
      return Number(sum) === count || undefined;
    };
    await eventually(hasAll, timeouts.largeCluster, `${count} rides in Redis and MySQL`);
  }

  async function run(args: readonly string[], input?: string): Promise<string> {
    await using command = lab.start(args, input);
    await command.assertExit(0, timeouts.largeCluster);
    return command.stdout + command.stderr;
  }

  it("counts the generator's rides and the sample in TypeScript, and skips bad records", async () => {
    await run(["submit", "typescript/topology.ts"]);
    await run(["kafka", "send", "rides"], 'junk\nnull\n{"time":1}\n');
    await run(["run", "typescript/generator.ts", "10", "2"]);
    await run(["kafka", "send", "rides", "typescript/sample.txt"]);
    await waitForRides(120);
    await run(["kill", "taxi", "-w", "0"]);
  });

  it("does so in Java, even if the code names another cluster's brokers", async () => {
    await lab.runProgram(["redis-cli", "DEL", "taxi:rides"]);
    await lab.runProgram(["mariadb", "-h127.0.0.1", "-e", "DROP DATABASE taxi"]);
    const servers = lab.directory.join("java/src/main/java/org/example/Servers.java");
    const brokers = "node1.invalid:9092,node2.invalid:9092,node3.invalid:9092";
    // The consumer group has read the first topic already.
    const text = (await readFile(servers, "utf8")).replace("127.0.0.1:9092", brokers).replace('"rides"', '"more"');
    await writeFile(servers, text);
    await run(["submit", "java"]);
    await run(["kafka", "send", "more"], 'junk\nnull\n{"time":1}\n');
    assert.ok((await run(["run", "java", "10", "2"])).includes(brokers));
    await run(["kafka", "send", "more", "java/sample.txt"]);
    await waitForRides(120);
    const status = await run(["status"]);
    assert.ok(status.includes(brokers));
    assert.doesNotMatch(status, problemPattern("SL-DOCTOR-SERVER-ADDRESS"));
  });
});
