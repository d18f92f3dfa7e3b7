/** Runs each topology of the labs' solutions on storm-lab and on Apache Storm. Both must publish the same results. */
import assert from "node:assert/strict";
import { basename, join } from "node:path";
import { after, before, describe, it } from "node:test";
import { isDeepStrictEqual } from "node:util";
import { labFolders, labTable } from "../../../labs/lab-table.ts";
import { createRealRuntime } from "../../../src/runtime/index.ts";
import type { TopologyResults } from "../../../src/storm/results/index.ts";
import { LabCatalog } from "../../../src/teaching/homework/index.ts";
import { getLabFolderName, installFiles, readLabFiles } from "../../../src/teaching/lab-engine/index.ts";
import { eventually, type RunningProcess, repositoryRoot, timeouts } from "../../kit/index.ts";
import { Engine, quickJava } from "../engines/engine.ts";
import { interopSkipped } from "../interop.ts";
import { comparisons, uncompared, type Values } from "./solution-table.ts";

interface Program {
  /** The lab's folder and the program's file, such as `20-project/topology.ts`. */
  readonly id: string;
  /** The files of the completed lab. */
  readonly files: ReadonlyMap<string, Uint8Array>;
}

/**
 * How long a result must stay correct, because a growing count may be right only briefly. This exceeds a worker's
 * reporting interval.
 */
const steadyMs = 3000;
/** Use one acker, as `local` does. Some results contain task ids, which depend on the number of ackers. */
const oneAcker = ["-c", "topology.acker.executors=1"];
const cluster =
  "zookeeper: { servers: 1 }\nsupervisors: { count: 1, slots: 8 }\ndrpc: { count: 0 }\nui: { count: 0 }\n";
const apacheCluster = `engine: apache-storm\n${cluster}${quickJava}  topology.component.resources.onheap.memory.mb: 64\n`;

const runtime = createRealRuntime({ name: "test", self: { command: [] }, level: "error" });
const programs = await findPrograms();

async function findPrograms(): Promise<Program[]> {
  const root = join(repositoryRoot, "labs");
  const shipped = new Map(labFolders.map((name) => [Number.parseInt(name, 10), join(root, name)]));
  const catalog = await LabCatalog.open(runtime, { compiled: labTable, shipped, home: join(root, "none") });
  assert.equal(catalog.builtIn.length, labTable.length + labFolders.length);
  const found: Program[] = [];
  for (const lab of catalog.builtIn) {
    const starter = await readLabFiles(runtime, root, lab, "starter");
    const files = new Map([...starter, ...(await readLabFiles(runtime, root, lab, "solution"))]);
    for (const [name, bytes] of files) {
      const buildsTopology = /new [\w.]*(TopologyBuilder|TridentTopology)\(/.test(Buffer.from(bytes).toString());
      if (name.endsWith(".ts") && buildsTopology) found.push({ id: `${getLabFolderName(lab)}/${name}`, files });
    }
  }
  return found;
}

/** Runs the command in a folder of its own with the student's files. The program and its arguments follow `args`. */
async function runInFolder({ lab }: Engine, { id, files }: Program, args: readonly string[]): Promise<string> {
  const folder = lab.directory.join(`${args[0]}-${toTopologyName(id)}`);
  await installFiles(runtime, files, folder);
  // A lab with inputs takes one as its first argument. Workers have another working folder.
  const input = [...files.keys()].find((name) => name.startsWith("inputs/"));
  const ownArgs = comparisons[id]?.args ?? (input === undefined ? [] : [join(folder, input)]);
  await using child = lab.startIn(folder, [...args, ...oneAcker, basename(id), ...ownArgs]);
  await child.assertExit(0, timeouts.largeCluster);
  return child.stdout;
}

function toTopologyName(id: string): string {
  return `lab-${id.replace(/\.ts$/, "").replace("/", "-")}`;
}

function summarize({ id }: Program, values: Values): unknown {
  return comparisons[id]?.summarize?.(values) ?? values;
}

async function runLocally(engine: Engine, program: Program): Promise<unknown> {
  const output = await runInFolder(engine, program, ["local", "-o", "json"]);
  const { components: _components, seconds: _seconds, ...results } = JSON.parse(output) as Values;
  assert.notDeepEqual(results, {}, "it publishes nothing");
  return summarize(program, results);
}

function readLastResults({ stdout }: RunningProcess): Partial<TopologyResults> {
  return JSON.parse(stdout.split("\n").at(-2) ?? "{}") as Partial<TopologyResults>;
}

async function assertResults(engine: Engine, program: Program, expected: unknown): Promise<void> {
  const name = toTopologyName(program.id);
  await runInFolder(engine, program, ["submit", "--no-wait", "--name", name]);
  await using watch = engine.lab.start(["results", name, "--watch", "-o", "json"]);
  const readSummary = () => summarize(program, readLastResults(watch).values ?? {});
  let differedAtMs = runtime.clock.monotonicMs();
  const isSteady = () => {
    if (!isDeepStrictEqual(readSummary(), expected)) differedAtMs = runtime.clock.monotonicMs();
    return runtime.clock.monotonicMs() - differedAtMs >= steadyMs || undefined;
  };
  try {
    await eventually(isSteady, timeouts.job, "the results");
  } catch (error) {
    const { engine: where, errors } = readLastResults(watch);
    assert.fail(`${error} on ${where}: ${JSON.stringify({ found: readSummary(), expected, errors })}`);
  } finally {
    await engine.run(["kill", name, "-w", "0"]);
  }
}

describe("the table of the labs' solutions", () => {
  it("names only programs that exist", () => {
    const ids = programs.map(({ id }) => id);
    const named = [...Object.keys(comparisons), ...Object.keys(uncompared)];
    assert.deepEqual(
      named.filter((id) => !ids.includes(id)),
      [],
    );
  });
});

// A topology mostly waits for its workers, so two run at a time.
describe("a lab's solution gives the same results on both engines", { skip: interopSkipped, concurrency: 2 }, () => {
  let own: Engine;
  let apache: Engine;
  before(async () => {
    own = await Engine.start(cluster, { getsStorm: true });
    apache = await Engine.start(apacheCluster);
  });
  after(() => Promise.all([own, apache].map((engine) => engine?.lab[Symbol.asyncDispose]())));

  for (const program of programs.filter(({ id }) => !(id in uncompared))) {
    it(program.id, async () => {
      const expected = comparisons[program.id]?.expected ?? (await runLocally(own, program));
      await Promise.all([own, apache].map((engine) => assertResults(engine, program, expected)));
    });
  }
});
