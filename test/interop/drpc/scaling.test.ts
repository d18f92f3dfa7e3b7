/** Scales DRPC from one server to three and back under load, and reports how many calls failed meanwhile. */

import assert from "node:assert/strict";
import { readFile } from "node:fs/promises";
import { join } from "node:path";
import { type TestContext, test } from "node:test";
import { parse } from "yaml";
import { isStormLabError } from "../../../src/platform/base/index.ts";
import { DRPCClient } from "../../../src/storm/client/index.ts";
import { readSteps } from "../../e2e/cluster-reports.ts";
import { runtime } from "../../e2e/zookeeper-process.ts";
import { isSoak, timeouts } from "../../kit/index.ts";
import { Engine, quickJava } from "../engines/engine.ts";
import { interopSkipped } from "../interop.ts";
import { warmHome } from "../warm-home.ts";
import { buildJar, compileJava } from "../word-count-jar.ts";

const plan = `zookeeper: { servers: 1 }\nsupervisors: { count: 2, slots: 2 }\nui: { count: 0 }\n${quickJava}`;
const options = { skip: interopSkipped, timeout: timeouts.test };
const hosts = ["127.0.0.1", "127.0.0.2", "127.0.0.3"];
const callersPerFunction = 2;
/** A client stays with one server, so the callers take a new client after this many calls. */
const callsPerClient = 20;
/** Each language and each API once. A soak adds the other two pairs. */
const inJava = isSoak ? ["java-plain", "java-trident"] : ["java-plain"];
const inTypeScript = isSoak ? ["ts-plain", "ts-trident"] : ["ts-trident"];

test("every DRPC server answers after scaling, in TypeScript and in Java", options, async (context) => {
  const engine = await Engine.start(plan, { installStorm: warmHome });
  await using _lab = engine.lab;
  for (const name of inTypeScript) await engine.run(["submit", join(import.meta.dirname, "scaled-topology.ts"), name]);
  await submitJava(engine, inJava);
  await scaleUnderLoad(context, engine, [...inJava, ...inTypeScript]);
});

// The plan is the same for both engines.
if (isSoak)
  test("every DRPC server answers after scaling, on Apache Storm", options, async (context) => {
    const engine = await Engine.start(`engine: apache-storm\n${plan}`);
    await using _lab = engine.lab;
    await submitJava(engine, ["java-plain"]);
    await scaleUnderLoad(context, engine, ["java-plain"]);
  });

async function submitJava(engine: Engine, names: readonly string[]): Promise<void> {
  const classes = await compileJava(engine.getPath("classes"), [join(import.meta.dirname, "scaled-functions.java")]);
  const jar = await buildJar(engine.getPath("functions.jar"), classes, ["."]);
  for (const name of names) await engine.run(["submit", jar, "ScaledFunctions", name]);
}

async function scaleUnderLoad(context: TestContext, engine: Engine, functions: readonly string[]): Promise<void> {
  const stormYaml = join(engine.lab.home, "clusters/classroom/conf/storm.yaml");
  const port: number = parse(await readFile(stormYaml, "utf8"))["drpc.port"];
  const assertAvailable = async (count: number) => {
    for (const host of hosts.slice(0, count)) {
      await using client = new DRPCClient(host, port, { runtime, timeoutMs: timeouts.largeCluster });
      for (const name of functions) assert.equal(await client.execute(name, host), toAnswer(name, host));
    }
    const servers = ["node1", "node2", "node3"].slice(0, count);
    const { drpcFunctions } = JSON.parse(await engine.run(["status", "-o", "json"]));
    assert.deepEqual(
      drpcFunctions,
      functions.map((name) => ({ name, topologies: [name], servers })),
    );
  };
  await assertAvailable(1);
  for (const count of [3, 1]) {
    const over = new AbortController();
    const loads = Promise.all(functions.map((name) => callUntil(over.signal, name, port)));
    try {
      assert.match(await engine.run(["scale", `drpc=${count}`, "--yes"]), / worker .* drpc\.servers$/m);
      await assertAvailable(count);
    } finally {
      over.abort();
      for (const { name, calls, failures, wrong, slowestMs } of await loads) {
        context.diagnostic(
          `drpc=${count}, ${name}: ${failures.length} of ${calls} calls failed ${failures}; slowest answer: ${slowestMs} ms`,
        );
        assert.equal(wrong, 0);
      }
    }
  }
  assert.equal(await readSteps((...args) => engine.run(args), "up"), "");
}

/** Calls a function on all three addresses, whether or not their servers exist at the moment. */
async function callUntil(signal: AbortSignal, name: string, port: number) {
  const load = { name, calls: 0, wrong: 0, slowestMs: 0, failures: [] as string[] };
  const call = async (client: DRPCClient): Promise<void> => {
    const argument = `call ${load.calls++}`;
    const startedMs = runtime.clock.monotonicMs();
    try {
      if ((await client.execute(name, argument)) !== toAnswer(name, argument)) load.wrong++;
      load.slowestMs = Math.max(load.slowestMs, Math.round(runtime.clock.monotonicMs() - startedMs));
    } catch (error) {
      load.failures.push(isStormLabError(error) ? error.code : String(error));
    }
  };
  const keepCalling = async (): Promise<void> => {
    while (!signal.aborted) {
      await using client = new DRPCClient(hosts, port, { runtime, timeoutMs: timeouts.reaction });
      for (let count = 0; count < callsPerClient && !signal.aborted; count++) await call(client);
    }
  };
  await Promise.all(Array.from({ length: callersPerFunction }, keepCalling));
  return load;
}

/** Each function returns its argument. Trident returns it as a list of tuples. */
function toAnswer(name: string, argument: string): string {
  return name.endsWith("trident") ? JSON.stringify([[argument]]) : argument;
}
