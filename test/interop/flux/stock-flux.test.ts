/**
 * Lets Apache Storm's Flux and storm-lab read the same files.
 * Both must make the same topology, or both must refuse the file.
 */
import assert from "node:assert/strict";
import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { test } from "node:test";
import { fetchFluxJars, fetchStormJars } from "../../../scripts/interop/apache-storm-jars.ts";
import type { ComponentCommon } from "../../../src/platform/wire/thrift/index.ts";
import { loadTopology, topologyToThrift } from "../../../src/storm/user-code/index.ts";
import { runtime } from "../../e2e/zookeeper-process.ts";
import {
  createTemporaryDirectory,
  repositoryRoot,
  startProcess,
  type TemporaryDirectory,
  timeouts,
} from "../../kit/index.ts";
import { interopSkipped } from "../interop.ts";

const folder = join(repositoryRoot, "test", "interop", "flux");
const filter = join(folder, "test.properties");
const environment = { STORM_LAB_TEST: "as it is" };

type Printed = Readonly<Record<string, unknown>>;

/** Returns the topologies by file. */
async function readByStorm(cwd: string, files: readonly string[]): Promise<Readonly<Record<string, Printed>>> {
  const classPath = `${await fetchFluxJars()}/*:${await fetchStormJars()}/*`;
  const args = ["-cp", classPath, join(folder, "stock-flux.java"), filter, ...files];
  await using java = startProcess("java", args, { cwd, env: environment });
  await java.assertExit(0, timeouts.largeCluster);
  return JSON.parse(java.stdout.trim().split("\n").at(-1) ?? "") as Readonly<Record<string, Printed>>;
}

async function readByUs(file: string): Promise<Printed> {
  const processes = { ...runtime.processes, environment };
  const { name, conf, topology } = await loadTopology({ ...runtime, processes }, file, [
    "--filter",
    filter,
    "--env-filter",
  ]);
  const { spouts, bolts } = topologyToThrift(topology.description, file);
  const components = [...spouts, ...bolts].map(([id, { common }]) => [id, toPrinted(common)] as const);
  return { name, conf, components: Object.fromEntries(components) };
}

/** Converts the component to the form that stock-flux.java prints. */
function toPrinted({ inputs, streams, parallelism_hint, json_conf }: ComponentCommon): Printed {
  const lines = inputs.map(([{ componentId, streamId }, grouping]) => {
    const [type = ""] = Object.keys(grouping);
    const fields = "fields" in grouping ? `[${grouping.fields?.join(", ")}]` : "";
    return `${componentId} ${streamId} ${type.toUpperCase()} ${fields}`;
  });
  return {
    parallelism: parallelism_hint,
    streams: Object.fromEntries([...streams].map(([id, { output_fields }]) => [id, output_fields])),
    inputs: lines.sort(),
    conf: JSON.parse(json_conf ?? "{}"),
  };
}

/**
 * Normalizes two known differences: Storm stores a custom grouping as a Java object, and repeats the resources in an
 * extra map.
 */
function toComparable(topology: Printed): unknown {
  const text = JSON.stringify(topology).replaceAll("CUSTOM_SERIALIZED", "CUSTOM_OBJECT");
  return JSON.parse(text, (key, value: unknown) => (key === "topology.component.resources.map" ? undefined : value));
}

test("we read a Flux file as the same topology as Apache Storm's Flux does", { skip: interopSkipped }, async () => {
  const { "topology.yaml": theirs = {} } = await readByStorm(folder, ["topology.yaml"]);
  assert.deepEqual(toComparable(await readByUs(join(folder, "topology.yaml"))), toComparable(theirs));
});

const buildBoltYaml = (className: string, more: string): string => `name: a
spouts: [{ id: s, className: org.apache.storm.testing.TestWordSpout }]
bolts: [{ id: b, className: org.apache.storm.${className} }]
streams: [{ from: s, to: b, grouping: { type: SHUFFLE } }]
${more}`;
const shell = "flux.wrappers.bolts.FluxShellBolt, constructorArgs:";

const refused: Readonly<Record<string, string>> = {
  "unknown-key.yaml": buildBoltYaml("testing.TestWordCounter", "stream: []"),
  "no-class.yaml": buildBoltYaml("testing.NoBolt", ""),
  "wrong-grouping.yaml": buildBoltYaml("testing.TestWordCounter", "").replace("SHUFFLE", "shuffle"),
  "wrong-arguments.yaml": buildBoltYaml(`${shell} [python3, split.py]`, ""),
  "wrong-call.yaml": buildBoltYaml(
    `${shell} [[a, b]], configMethods: [{ name: addComponentConfig, args: [a, b, c] }]`,
    "",
  ),
  "no-reference.yaml": buildBoltYaml(`${shell} [{ ref: command }]`, ""),
  "two-ways.yaml": buildBoltYaml("testing.TestWordCounter", "topologySource: { className: org.example.Source }"),
  "to-nowhere.yaml": buildBoltYaml("testing.TestWordCounter", "").replace("to: b", "to: c"),
};

async function write(directory: TemporaryDirectory): Promise<void> {
  for (const [file, text] of Object.entries(refused)) await writeFile(directory.join(file), text);
}

test("we reject the invalid files that Apache Storm's Flux rejects", { skip: interopSkipped }, async () => {
  await using directory = await createTemporaryDirectory();
  await write(directory);
  const theirs = await readByStorm(directory.path, Object.keys(refused));
  for (const file of Object.keys(refused)) {
    assert.ok("error" in (theirs[file] ?? {}), `Storm takes ${file}`);
    await assert.rejects(readByUs(directory.join(file)), { code: /^SL-FLUX-(FILE|CLASS)$/ }, file);
  }
});
