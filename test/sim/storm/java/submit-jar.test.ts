/** Tests `submitJar` with a simulated `java` and a nimbus that only keeps a list of topologies. */

import assert from "node:assert/strict";
import { describe, it } from "node:test";
import { type Handlers, ownNimbusKey, serveThrift } from "../../../../src/network/rpc/index.ts";
import { Nimbus } from "../../../../src/platform/wire/thrift/index.ts";
import { readTextIfExists } from "../../../../src/runtime/index.ts";
import { NimbusClient } from "../../../../src/storm/client/index.ts";
import { StormConf } from "../../../../src/storm/conf/index.ts";
import { type JavaEvent, submitJar } from "../../../../src/storm/java/index.ts";
import type { SubmitJarContext, SubmitJarOptions } from "../../../../src/storm/java/submit/submit-jar.ts";
import { ComponentNames } from "../../../../src/storm/topology/index.ts";
import { posixOnly } from "../../../kit/index.ts";
import { createMachine, failingJava, type Java, jarOptions, readProperty } from "./machine.ts";

const port = 6627;
const never = () => new Promise<number>(() => {});

async function setUp(java: Java, compiledFor?: number) {
  const machine = await createMachine(java, compiledFor);
  const { world, runtime } = machine;
  /** The conf of each topology, by its name, which is also its id. No topology gets a slot. */
  const topologies = new Map<string, object>();
  const describeTopology = (name: string) => ({ id: name, name, uptime_secs: 0, status: "ACTIVE" });
  const handlers: Handlers<typeof Nimbus.methods> = {
    getLeader: () => ({ host: "nimbus", port, uptime_secs: 1, isLeader: true, version: "2.8.3" }),
    getNimbusConf: () => JSON.stringify({ [ownNimbusKey]: "0.1.0" }),
    getTopologySummaries: () =>
      [...topologies.keys()].map((name) => ({
        ...describeTopology(name),
        num_tasks: 1,
        num_executors: 1,
        num_workers: 1,
      })),
    listBlobs: () => ({ keys: [], session: "1" }),
    isTopologyNameAllowed: ({ name }) => !topologies.has(name),
    killTopologyWithOpts: ({ name, options }) => void (options?.wait_secs === 0 && topologies.delete(name)),
    submitTopology: ({ name, jsonConf }) => {
      assert.ok(!topologies.has(name));
      topologies.set(name, JSON.parse(jsonConf) as object);
    },
    getTopologyConf: ({ id }) => JSON.stringify(topologies.get(id)),
    getTopologyInfoByName: ({ name }) => ({ ...describeTopology(name), executors: [], errors: new Map() }),
  };
  const nimbus = world.start({ host: "nimbus" }).runtime;
  await world.finish(serveThrift({ runtime: nimbus, port, service: Nimbus, handlers }), { what: "nimbus" });
  const events: JavaEvent[] = [];
  const controller = new AbortController();
  const submit = (options: Partial<SubmitJarOptions> = {}, changes: Partial<SubmitJarContext> = {}) => {
    const context: SubmitJarContext = {
      ...{ runtime, labHome: "/lab", confFile: null, isForwarded: false, signal: controller.signal },
      client: new NimbusClient({ runtime, conf: new StormConf({ "nimbus.seeds": ["nimbus"] }) }),
      site: { javaSource: "local", sharesDownloads: true, software: [] },
      openPrivateRuntime: () => runtime,
      onEvent: (event) => events.push(event),
      ...changes,
    };
    return world.finish(submitJar(context, { ...jarOptions, ...options }), { what: "the submission" });
  };
  return { ...machine, topologies, events, controller, submit };
}

/** Returns the conf that Storm's StormSubmitter takes from the command line. */
function readOverrides(args: readonly string[]): object {
  const pairs = readProperty(args, "storm.options").split(",");
  return Object.fromEntries(pairs.map((pair) => decodeURIComponent(pair).split("=")));
}

describe("submitJar", { skip: posixOnly("sh to find Java") }, () => {
  it("starts the class through the launcher, with Storm's jars, the overrides and the JVM options", async () => {
    const { submit, started } = await setUp(async () => 0);
    const result = await submit({ overrides: ["topology.workers=2"], jvmOptions: ["-Xmx1g"] });
    assert.deepEqual(result, { status: "finished", mainClass: "a.Main", topologies: [] });
    const [args = []] = started;
    assert.equal(
      args[args.indexOf("-cp") + 1]?.replace(/-\w{12}\.jar/, ".jar"),
      "/lab/java/local/submitter.jar:/storm/*:/storm/lib-common/*:/storm/lib-worker/*:/storm/extlib/*:/app.jar:/lab/launcher",
    );
    assert.deepEqual(args.slice(-4), ["-Xmx1g", "stormlab.submit.Submitter", "a.Main", "first"]);
    assert.match(readProperty(args, "storm.options"), /^topology\.workers%3D2,storm-lab\.submit\.run%3Drun-\d+$/);
  });

  it("returns only the topologies of this run, and waits 30 s at most for their slots", async () => {
    const { submit, topologies, world, events } = await setUp(async (_runtime, args) => {
      topologies.set("mine", readOverrides(args));
      topologies.set("theirs", { "storm-lab.submit.run": "run-of-another" });
      return 0;
    });
    const startMs = world.nowMs;
    const result = await submit();
    assert.ok(result.status === "finished");
    assert.deepEqual(
      result.topologies.map(({ name, info }) => [name, info?.executors]),
      [["mine", []]],
    );
    assert.deepEqual(events, [
      { type: "mainStarted" },
      { type: "mainEnded" },
      { type: "submitted", topology: result.topologies[0], names: new ComponentNames() },
    ]);
    assert.equal(Math.floor((world.nowMs - startMs) / 1000), 30);
  });

  it("reports the exception of main, not a later one, and passes on every line", async () => {
    const { submit, events } = await setUp(failingJava);
    await assert.rejects(submit(), {
      code: "SL-JAR-FAILED",
      message: /a\.Main in app\.jar threw IllegalStateException: no input/,
      why: / at a\.Main\.main\(Main\.java:7\)$/,
    });
    assert.deepEqual(
      events.map(({ type }) => type),
      ["mainStarted", "output", "output", "output", "mainEnded"],
    );
  });

  it("rejects a jar built for a newer Java before it starts a JVM", async () => {
    const { submit, started } = await setUp(async () => 0, 21);
    await assert.rejects(submit(), { code: "SL-JAR-JAVA" });
    assert.deepEqual(started, []);
  });

  it("ends a program that never returns when it is interrupted", async () => {
    const { submit, controller, world } = await setUp(never);
    world.at(world.nowMs + 5000, () => controller.abort());
    assert.deepEqual(await submit(), { status: "interrupted" });
    assert.equal(world.processes.filter(({ name }) => name === "-cp").length, 0);
  });

  it("kills the topology to replace only for a valid submission, and only if the filter accepts it", async () => {
    const seen: unknown[] = [];
    const { submit, topologies, events } = await setUp(async (own, args) => {
      const yaml = (await readTextIfExists(own.fs, readProperty(args, "storm.conf.file"))) ?? "";
      const proxy = { "nimbus.seeds": ["127.0.0.1"], "nimbus.thrift.port": Number(/port: (\d+)/.exec(yaml)?.[1]) };
      const { calls } = new NimbusClient({ runtime: own, conf: new StormConf({ ...proxy, ...readOverrides(args) }) });
      for (const name of ["mine", "theirs"]) seen.push(await calls.isTopologyNameAllowed({ name }));
      const spout = {
        spout_object: { serialized_java: new Uint8Array(1) },
        common: { inputs: [], streams: new Map() },
      };
      const topology = { spouts: new Map([["s", spout]]), bolts: new Map(), state_spouts: new Map() };
      const valid = { name: "mine", uploadedJarLocation: "a.jar", jsonConf: '{"run":2}', topology };
      for (const [change, message] of [
        [{ topology: { ...topology, spouts: new Map() } }, /has no spout/],
        [{ topology: { ...topology, dependency_jars: ["dep-a.jar"] } }, /"dep-a.jar" is not in the blob store/],
        [{ jsonConf: '{"topology.workers":"two"}' }, /topology\.workers/],
      ] satisfies [object, RegExp][])
        await assert.rejects(calls.submitTopology({ ...valid, ...change }), { message });
      seen.push(topologies.get("mine"));
      await calls.submitTopology(valid);
      return 0;
    });
    topologies.set("mine", { run: 1 }).set("theirs", {});
    await submit({ replace: (conf) => conf.run === 1, overrides: ['nimbus.seeds=["nimbus"]'] });
    assert.deepEqual(seen, [true, false, { run: 1 }]);
    assert.deepEqual(Object.fromEntries(topologies), { mine: { run: 2 }, theirs: {} });
    assert.deepEqual(events, [{ type: "mainStarted" }, { type: "killed", name: "mine" }, { type: "mainEnded" }]);
  });

  it("gives the program a proxy to a nimbus behind a jump host, and removes its storm.yaml after a failure", async () => {
    let yaml = "";
    let leader = "";
    const { submit, runtime, world, started } = await setUp(async (own, args) => {
      yaml = (await readTextIfExists(own.fs, readProperty(args, "storm.conf.file"))) ?? "";
      const proxyPort = Number(/nimbus\.thrift\.port: (\d+)/.exec(yaml)?.[1]);
      const conf = new StormConf({ "nimbus.seeds": ["127.0.0.1"], "nimbus.thrift.port": proxyPort });
      leader = (await new NimbusClient({ runtime: own, conf }).calls.getLeader()).host;
      return 1;
    });
    await world.finish(runtime.fs.writeFile("/storm.yaml", Buffer.from("a: 1")), { what: "the file" });
    await assert.rejects(submit({}, { confFile: "/storm.yaml", isForwarded: true }), { code: "SL-JAR-FAILED" });
    assert.match(yaml, /^a: 1\nnimbus\.seeds: \[127\.0\.0\.1\]\n/);
    assert.equal(leader, "127.0.0.1");
    const copy = readProperty(started[0] ?? [], "storm.conf.file");
    assert.equal(await world.finish(runtime.fs.stat(copy), { what: "the copy" }), null);
  });
});
