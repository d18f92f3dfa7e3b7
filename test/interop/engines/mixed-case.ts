/**
 * Runs mixed.java, a topology in Java, Python and TypeScript, on a storm-lab cluster. Checks that Storm's features for
 * Java topologies and all commands work.
 */

import assert from "node:assert/strict";
import { cp, readFile, rm, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { zipSync } from "fflate";
import { commandTexts } from "../../../src/cli/index.ts";
import { createRealRuntime } from "../../../src/runtime/index.ts";
import { NimbusClient } from "../../../src/storm/client/index.ts";
import { readStormConf } from "../../../src/storm/conf/index.ts";
import { eventually, repositoryRoot, textPattern, timeoutFactor, timeouts } from "../../kit/index.ts";
import { readSubmittedId } from "../output-patterns.ts";
import { buildJar, compileJava } from "../word-count-jar.ts";
import type { Engine } from "./engine.ts";

const name = "mixed";
const zipText = (text: string) => zipSync({ "deep/note": Buffer.from(text) });

export async function checkMixedTopology(engine: Engine): Promise<void> {
  const runtime = createRealRuntime({ name, level: "error", self: { command: [] } });
  const { conf } = await readStormConf(runtime, {
    file: engine.lab.getClientYamlPath(),
    candidates: [],
    overrides: [],
  });
  await using client = new NimbusClient({ runtime, conf });
  const { calls } = client;
  await storeBlob(engine, "create", "note", Buffer.from("old"));
  await storeBlob(engine, "create", "notes.zip", zipText("old"));
  await forget(engine);
  const output = await engine.run(["submit", ...(await buildJars(engine)), "Mixed", name, engine.getPath("facts")]);
  await waitForFacts(engine, `hook started, with ${Math.round(3 * timeoutFactor) + 7} s to end`);
  await waitForFacts(engine, "got THREE", "got LANGUAGES", "acked", "packed by Kryo", "blobs old, old");
  // Nimbus and the worker compute task ids independently, so check that they agree.
  const consumers = output.match(/__metrics_\S+\[\d+/g) ?? [];
  assert.equal(consumers.length, 2, output);
  await waitForFacts(engine, ...consumers.map((executor) => `${executor} has 42`));

  await waitForFacts(engine, "credentials {fetched=ticket, given=first}");
  await calls.uploadNewCredentials({ name, creds: { creds: new Map([["given", "second"]]) } });
  await storeBlob(engine, "update", "note", Buffer.from("new"));
  await assert.rejects(calls.deleteBlob({ key: "note" }), /active topology mixed-/);
  await isSteered(engine, output);
  await waitForFacts(engine, "blobs new, old");

  await waitForNewWorker(engine, () => storeBlob(engine, "update", "notes.zip", zipText("new")));
  await waitForFacts(engine, "blobs new, new");
  await engine.run(["rebalance", name, "-w", "0", "-e", "last=2"]);
  await waitForFacts(engine, "last-executor[5, 5]", "last-executor[6, 6]");
  await waitForNewWorker(engine, () => engine.run(["fault", "kill", "worker"]));
  assert.match(await engine.run(["fault", "pause", "worker"]), textPattern(commandTexts.paused, { ids: /worker \S+/ }));
  await forget(engine);
  await engine.run(["fault", "heal"]);
  await waitForFacts(engine, "acked");
  await waitForNewWorker(engine, () => engine.run(["upgrade", "--yes"]));

  await forget(engine);
  await engine.run(["kill", name, "-w", "600"]);
  await waitForFacts(engine, "deactivated");
  await engine.killTopologies(name);
  await waitForFacts(engine, "cleaned up");
}

/** Runs the commands that do not restart the worker. `output` is the output of `submit`. */
async function isSteered(engine: Engine, output: string): Promise<void> {
  const [, ui] = /UI\W+(http:\S+)/.exec(await engine.run(["status"])) ?? [];
  const topology = `${ui}/api/v1/topology/${readSubmittedId(output)}`;
  const enableDebug = async () => (await fetch(`${topology}/debug/enable/100`, { method: "POST" })).ok || undefined;
  await eventually(enableDebug, timeouts.largeCluster, "debugging to begin");
  // Once the worker has the new credentials, it is also watching its log levels, which it starts doing earlier.
  await waitForFacts(engine, "credentials {fetched=ticket, given=second}");
  await engine.run(["set_log_level", name, "-l", "mixed=DEBUG:600"]);
  await waitForFacts(engine, "logs more");
  const hasStack = async () =>
    /only a test.*Mixed\$Last\.execute/s.test(await engine.run(["get-errors", name, "--verbose"]));
  await eventually(async () => (await hasStack()) || undefined, timeouts.largeCluster, "the error with its stack");
  const isLogged = async () => {
    const { eventLogLink } = (await (await fetch(`${topology}/component/shout`)).json()) as { eventLogLink?: string };
    return (eventLogLink && (await (await fetch(eventLogLink)).text()).includes("THREE")) || undefined;
  };
  await eventually(isLogged, timeouts.largeCluster, "a tuple in the event log");
  await engine.run(["deactivate", name]);
  await waitForFacts(engine, "deactivated");
  await forget(engine);
  await engine.run(["activate", name]);
  await waitForFacts(engine, " activated", "acked");
}

/** Waits until a line is acked in a worker that did not run before the action. */
async function waitForNewWorker(engine: Engine, action: () => Promise<unknown>): Promise<void> {
  const old = await engine.listWorkerPids();
  await action();
  await forget(engine);
  const isNew = (line: string) => line.endsWith(" acked") && !old.includes(Number.parseInt(line, 10));
  await eventually(
    async () => (await readFacts(engine)).find(isNew),
    timeouts.largeCluster,
    `a new worker after ${action}`,
  );
}

async function waitForFacts(engine: Engine, ...expected: readonly string[]): Promise<void> {
  for (const fact of expected)
    await eventually(
      async () => (await readFacts(engine)).find((line) => line.endsWith(fact)),
      timeouts.largeCluster,
      fact,
    );
}

/** Each line begins with the process id of its worker. */
async function readFacts(engine: Engine): Promise<string[]> {
  return (await readFile(engine.getPath("facts"), "utf8")).split("\n");
}

function forget(engine: Engine): Promise<void> {
  return writeFile(engine.getPath("facts"), "");
}

async function storeBlob(engine: Engine, action: "create" | "update", key: string, bytes: Uint8Array): Promise<void> {
  await writeFile(engine.getPath("blob"), bytes);
  await engine.run(["blobstore", action, key, "-f", engine.getPath("blob")]);
}

/** Builds both jars, and returns the `submit` arguments for them. */
async function buildJars(engine: Engine): Promise<string[]> {
  const classes = await compileJava(engine.getPath("mixed"), [join(import.meta.dirname, "mixed.java")]);
  const further = await buildJar(engine.getPath("facts.jar"), classes, ["Facts.class"]);
  await rm(join(classes, "Facts.class"));
  for (const part of ["starter", "solution"])
    await cp(join(repositoryRoot, "labs/python", part, "resources"), join(classes, "resources"), {
      recursive: true,
    });
  await cp(join(import.meta.dirname, "shout-topology.ts"), join(classes, "resources/shout.ts"));
  return ["--jars", further, await buildJar(engine.getPath("mixed.jar"), classes, ["."])];
}
