/** Runs mixed.java on storm-lab's own cluster: it gets all that Storm gives a Java topology, and every command works on it. */
import assert from "node:assert/strict";
import { cp, readFile, rm, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { zipSync } from "fflate";
import { realRuntime } from "../../../src/base/index.ts";
import { keepBlob, type NimbusCalls, NimbusClient } from "../../../src/client/index.ts";
import { readStormConf } from "../../../src/conf/index.ts";
import { eventually, repositoryRoot, timeouts } from "../../kit/index.ts";
import { compiled, jarOf } from "../word-count-jar.ts";
import type { Engine } from "./engine.ts";

const name = "mixed";
const zipped = (text: string) => zipSync({ "deep/note": Buffer.from(text) });

export async function runsMixed(engine: Engine): Promise<void> {
  const runtime = realRuntime({ name, level: "error", self: { command: [] } });
  const { conf } = await readStormConf(runtime, { file: engine.lab.clientYaml(), candidates: [], overrides: [] });
  await using client = new NimbusClient({ runtime, conf });
  const { calls } = client;
  await keepBlob(client, "note", async () => Buffer.from("old"));
  await keepBlob(client, "notes.zip", async () => zipped("old"));
  await forget(engine);
  const told = await engine.run(["submit", ...(await jars(engine)), "Mixed", name, engine.path("facts")]);
  await sees(engine, "hook started, with 10 s to end");
  await sees(engine, "got THREE", "got LANGUAGES", "acked", "packed by Kryo", "blobs old, old");
  // Nimbus and the worker number the tasks, each by itself.
  const consumers = told.match(/__metrics_\S+\[\d+/g) ?? [];
  assert.equal(consumers.length, 2, told);
  await sees(engine, ...consumers.map((executor) => `${executor} has 42`));

  await sees(engine, "credentials {fetched=ticket, given=first}");
  await calls.uploadNewCredentials({ name, creds: { creds: new Map([["given", "second"]]) } });
  await update(calls, "note", Buffer.from("new"));
  await assert.rejects(calls.deleteBlob({ key: "note" }), /active topology mixed-/);
  await isSteered(engine, told);
  await sees(engine, "blobs new, old");

  await replacesWorker(engine, () => update(calls, "notes.zip", zipped("new")));
  await sees(engine, "blobs new, new");
  await engine.run(["rebalance", name, "-w", "0", "-e", "last=2"]);
  await sees(engine, "last-executor[5, 5]", "last-executor[6, 6]");
  await replacesWorker(engine, () => engine.run(["fault", "kill", "worker"]));
  assert.match(await engine.run(["fault", "pause", "worker"]), /^paused worker /);
  await forget(engine);
  await engine.run(["fault", "heal"]);
  await sees(engine, "acked");
  await replacesWorker(engine, () => engine.run(["upgrade", "--yes"]));

  await forget(engine);
  await engine.run(["kill", name, "-w", "600"]);
  await sees(engine, "deactivated");
  await engine.killTopologies(name);
  await sees(engine, "cleaned up");
}

/** Tries what leaves the worker running. `told`: what `submit` has printed. */
async function isSteered(engine: Engine, told: string): Promise<void> {
  const [, ui] = /UI: (http:\S+)/.exec(await engine.run(["status"])) ?? [];
  const topology = `${ui}/api/v1/topology/${/ as (\S+)$/m.exec(told)?.[1]}`;
  const debugs = async () => (await fetch(`${topology}/debug/enable/100`, { method: "POST" })).ok || undefined;
  await eventually(debugs, timeouts.largeCluster, "debugging to begin");
  // A worker watches its log levels before it looks for new credentials.
  await sees(engine, "credentials {fetched=ticket, given=second}");
  await engine.run(["set_log_level", name, "-l", "mixed=DEBUG:600"]);
  await sees(engine, "logs more");
  const hasStack = async () => /only a test.*Mixed\$Last\.execute/s.test(await engine.run(["get-errors", name]));
  await eventually(async () => (await hasStack()) || undefined, timeouts.largeCluster, "the error with its stack");
  const isLogged = async () => {
    const { eventLogLink } = (await (await fetch(`${topology}/component/shout`)).json()) as { eventLogLink?: string };
    return (eventLogLink && (await (await fetch(eventLogLink)).text()).includes("THREE")) || undefined;
  };
  await eventually(isLogged, timeouts.largeCluster, "a tuple in the event log");
  await engine.run(["deactivate", name]);
  await sees(engine, "deactivated");
  await forget(engine);
  await engine.run(["activate", name]);
  await sees(engine, " activated", "acked");
}

/** Waits until a line is acked in a worker that did not run before the action. */
async function replacesWorker(engine: Engine, action: () => Promise<unknown>): Promise<void> {
  const old = await engine.workerPids();
  await action();
  await forget(engine);
  const isNew = (line: string) => line.endsWith(" acked") && !old.includes(Number.parseInt(line, 10));
  await eventually(
    async () => (await facts(engine)).find(isNew),
    timeouts.largeCluster,
    `a new worker after ${action}`,
  );
}

async function sees(engine: Engine, ...wanted: readonly string[]): Promise<void> {
  for (const fact of wanted)
    await eventually(
      async () => (await facts(engine)).find((line) => line.endsWith(fact)),
      timeouts.largeCluster,
      fact,
    );
}

/** Each line begins with the process id of its worker. */
async function facts(engine: Engine): Promise<string[]> {
  return (await readFile(engine.path("facts"), "utf8")).split("\n");
}

function forget(engine: Engine): Promise<void> {
  return writeFile(engine.path("facts"), "");
}

async function update(calls: NimbusCalls, key: string, chunk: Uint8Array): Promise<void> {
  const session = await calls.beginUpdateBlob({ key });
  await calls.uploadBlobChunk({ session, chunk });
  await calls.finishBlobUpload({ session });
}

/** Builds both jars, and returns the words that name them to `submit`. */
async function jars(engine: Engine): Promise<string[]> {
  const classes = await compiled(engine.path("mixed"), [join(import.meta.dirname, "mixed.java")]);
  const further = await jarOf(engine.path("facts.jar"), classes, ["Facts.class"]);
  await rm(join(classes, "Facts.class"));
  for (const part of ["starter", "solution"])
    await cp(join(repositoryRoot, "labs/python", part, "resources"), join(classes, "resources"), { recursive: true });
  await cp(join(import.meta.dirname, "shout-topology.ts"), join(classes, "resources/shout.ts"));
  return ["--jars", further, await jarOf(engine.path("mixed.jar"), classes, ["."])];
}
