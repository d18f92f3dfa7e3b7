/** Tests the local mode of a jar with a simulated `java`. */

import assert from "node:assert/strict";
import { describe, it } from "node:test";
import { pause } from "../../../../src/runtime/index.ts";
import { prepareLocalJar } from "../../../../src/storm/java/local/index.ts";
import { posixOnly } from "../../../kit/index.ts";
import { createMachine, failingJava, type Java, jarOptions, readProperty } from "./machine.ts";

async function setUp(java: Java) {
  const machine = await createMachine(java);
  const lines: string[] = [];
  const prepared = prepareLocalJar(
    { runtime: machine.runtime, labHome: "/lab", onEvent: () => assert.fail("Storm is installed already") },
    {
      ...jarOptions,
      onOutput: (_stream, line) => lines.push(line),
      onOpenPort: () => {},
      onWarning: () => {},
      onEnding: () => {},
      onStaying: () => {},
      onConnection: () => {},
      provide: async () => ({ services: [], allowedHosts: [] }),
    },
  );
  const { program } = await machine.world.finish(prepared, { what: "the checks" });
  return { ...machine, program, lines };
}

describe("a jar in local mode", { skip: posixOnly("sh to find Java") }, () => {
  it("runs in Storm's LocalCluster with a ZooKeeper on loopback, and shows only the program's own lines", async () => {
    const { world, program, started, lines } = await setUp(async ({ log }) => {
      log.info("hello");
      log.info("storm-lab: RUNNING LOCAL CLUSTER");
      return 0;
    });
    assert.equal(await world.finish(program.run(), { what: "the run" }), null);
    const [args = []] = started;
    assert.deepEqual(args.slice(-4), [
      "org.apache.storm.LocalCluster",
      "stormlab.local.LocalLauncher",
      "a.Main",
      "first",
    ]);
    assert.match(args[args.indexOf("-cp") + 1] ?? "", /:\/storm\/lib\/\*:/);
    assert.match(readProperty(args, "storm.local.zookeeper"), /^127\.0\.0\.1:[1-9]\d*$/);
    assert.deepEqual(lines, ["hello"]);
  });

  it("ends when main has returned without a topology, although Storm's local mode keeps waiting", async () => {
    const { world, program } = await setUp(async ({ processes, timers, clock }) => {
      const stdio = processes.openStdio();
      stdio.handle({ data: () => {}, close: () => {} });
      for (;;) {
        const status = { timeMs: clock.monotonicMs(), hasReturned: true, topologies: [] };
        stdio.write(Buffer.from(`${JSON.stringify({ stormLab: "event", method: "onStatus", args: [status] })}\n`));
        await pause(timers, 1000);
      }
    });
    assert.equal(await world.finish(program.run(), { what: "the run" }), null);
  });

  it("fails with the exception of main, not a later one", async () => {
    const { world, program } = await setUp(failingJava);
    await assert.rejects(world.finish(program.run(), { what: "the run" }), {
      code: "SL-JAR-FAILED",
      message: /threw IllegalStateException: no input/,
    });
  });

  it("fails when Storm has begun to halt, although Java has no exit code yet", async () => {
    const { world, program } = await setUp(({ log }) => {
      log.info("storm-lab: RUNNING LOCAL CLUSTER");
      log.error("10:00:00 Utils [ERROR] Halting process: Worker died");
      return new Promise(() => {});
    });
    await assert.rejects(world.finish(program.run(), { what: "the run" }), { code: "SL-JAR-FAILED" });
  });

  it("leaves no process and no file when it is stopped before it has a topology", async () => {
    const { world, program, started, listNewTemporaryFiles: listFolders } = await setUp(() => new Promise(() => {}));
    const run = program.run();
    await world.run({ forMs: 3000 });
    assert.deepEqual([started.length, world.processes.length, (await listFolders()).length], [1, 2, 1]);
    assert.equal(await world.finish(program.stop(), { what: "the stop" }), null);
    assert.deepEqual([world.processes.length, await listFolders()], [1, []]);
    assert.equal(await world.finish(run, { what: "the end of the run" }), null);
  });
});
