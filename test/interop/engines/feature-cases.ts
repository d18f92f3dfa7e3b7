/** Checks the table of features in docs/engines.md on Apache Storm. */
import assert from "node:assert/strict";
import { globSync, readFileSync } from "node:fs";
import { readdir } from "node:fs/promises";
import { join } from "node:path";
import { DatabaseSync } from "node:sqlite";
import { DRPCClient } from "../../../src/storm/client/index.ts";
import { features } from "../../../src/storm/user-code/index.ts";
import { freePorts as freeDRPCPorts, startDRPCProcess } from "../../e2e/drpc-process.ts";
import { runtime } from "../../e2e/zookeeper-process.ts";
import { repositoryRoot, timeouts } from "../../kit/index.ts";
import { type Engine, waitUntilComplete } from "./engine.ts";

const allFeatures = join(repositoryRoot, "test", "interop", "apache-features", "topology.ts");

/** The lines that the all-features topology records on success. Other features are checked in logs and nimbus. */
const noted = [
  ...["shuffle", "fields", "all", "global", "none", "localOrShuffle"].map((grouping) => `groupings ${grouping}`),
  ...["partialKey first", "direct numbers", "direct doer", "tracking ack", "tracking fail", "ticks tick", "hooks emit"],
  ...["programs WORD", "emitAnswer SL-CHILD-UNTOLD", "workerFacts known"],
  ...["windows of 2", "states committed", "files line"],
];
const logged: Readonly<Record<string, RegExp>> = {
  resetTimeout: /resetTimeout does nothing here/,
  metrics: /metrics \{"counted":\d+\}/,
  publish: /"published":\[1\]/,
};

export async function checkFeatures(engine: Engine): Promise<void> {
  const folder = engine.getPath("features");
  await using drpc = startDRPCProcess(engine.lab.directory, freeDRPCPorts);
  const { port, invocationsPort } = await drpc.ports;
  await engine.run(["submit", "--no-wait", allFeatures, "--folder", folder, "--drpc", `${invocationsPort}`]);
  const artifacts = join(engine.lab.getFolder(), "*", "logs", "workers-artifacts", "features-*", "*");
  const readText = (name: string) =>
    globSync(join(artifacts, name))
      .map((path) => readFileSync(path, "utf8"))
      .join("");
  const listMissing = async () => {
    const there = new Set(await readdir(folder));
    const log = readText("worker.log") + readText("results-*.json");
    const unlogged = Object.keys(logged).filter((feature) => !logged[feature]?.test(log));
    return [...noted.filter((name) => !there.has(name)), ...unlogged];
  };
  await waitUntilComplete(listMissing, "every feature");
  using rows = new DatabaseSync(join(folder, "rows.db"), { readOnly: true });
  assert.deepEqual({ ...rows.prepare("SELECT * FROM tuples WHERE round = 0 LIMIT 1").get() }, { round: 0 });
  await using client = new DRPCClient("127.0.0.1", port, { runtime, timeoutMs: timeouts.cluster });
  assert.equal(await client.execute("capitals", "größe"), "GRÖSSE");
  assert.match(await engine.run(["get-errors", "features"]), /told on purpose/);
  const shown = [
    ...noted.map((name) => name.split(" ")[0]),
    ...Object.keys(logged),
    "errors",
    "functions",
    "sinks",
    // KafkaSpout is an ordinary spout, which test/interop/kafka covers.
    "kafka",
    // The engine contract checks these.
    ...["coordination", "trident", "customGrouping", "partialKeyElse"],
  ];
  const claimed = Object.entries(features).filter(([, { onApacheStorm }]) => onApacheStorm !== "no");
  assert.deepEqual([...new Set(shown)].sort(), claimed.map(([feature]) => feature).sort());
  await engine.killTopologies("features");
}

export async function checkLackingFeature(engine: Engine): Promise<void> {
  const args = ["submit", allFeatures, "--lacking", "--folder", engine.getPath("refused")];
  const stderr = await engine.run(args, { exitCode: 10 });
  assert.match(stderr, /SL-ENGINE-LACKS.*\breader\b.*\bprogram-spout\b.*customGrouping/);
}
