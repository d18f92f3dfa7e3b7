/**
 * `npm run bench -- floors`: what `storm-lab local` costs for each style of word count, compared with a bare loop that
 * does only the user's work. Both are whole processes, with their start-up and subprocesses. `--only PATTERN` selects
 * rows, and `--rounds N` sets the number of interleaved rounds. It needs Linux and Python, and Maven for Apache's
 * `storm.py`. `--out FILE` writes the processor seconds of each round as JSON.
 */
import { execFile } from "node:child_process";
import { cp, mkdtempDisposable, readFile, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { parseArgs, promisify } from "node:util";
import { unpackStormAdapters } from "../../scripts/interop/multilang.ts";
import { checkout, describeMachine, median, print } from "../kit.ts";
import { readChildrenCpuSeconds } from "../processes.ts";
import type { Row as PublishedRow } from "../results/page.ts";
import { createDistinctText, createNaturalText } from "./texts.ts";
import type { Style } from "./topology.ts";

interface Row {
  readonly name: string;
  /** The topology's file, and its arguments before the text. */
  readonly program: readonly [file: string, style?: Style];
  readonly text: keyof typeof texts;
  readonly floor: keyof typeof floors;
}

interface Cost {
  readonly cpuSeconds: number;
  readonly wallSeconds: number;
  readonly output: string;
}

const texts = {
  "200,000 lines": () => createNaturalText(200_000),
  "20,000 lines": () => createNaturalText(20_000),
  "a million keys": () => createDistinctText(125_000),
};

const floors = {
  numbers: [process.execPath, join(import.meta.dirname, "bare.ts"), "numbers"],
  objects: [process.execPath, join(import.meta.dirname, "bare.ts"), "objects"],
  python: ["python3", join(import.meta.dirname, "bare.py")],
};

const own = "own/topology.ts";
const apache = "apache/topology.ts";
const text = "200,000 lines";
const rows: readonly Row[] = [
  { name: "the template, without printing", program: ["template.ts"], text, floor: "numbers" },
  { name: "bolts", program: [own, "plain"], text, floor: "numbers" },
  { name: "stateful bolt", program: [own, "stateful"], text, floor: "numbers" },
  { name: "stateful bolt with objects", program: [own, "stateful-object"], text, floor: "objects" },
  { name: "Trident, Count", program: [own, "trident"], text, floor: "numbers" },
  { name: "Trident, reducer", program: [own, "trident-reducer"], text, floor: "numbers" },
  { name: "Trident, combiner of objects", program: [own, "trident-object"], text, floor: "objects" },
  { name: "Python, storm-lab's storm.py", program: [own, "python"], text, floor: "python" },
  { name: "Python, Apache's storm.py", program: [apache, "python"], text: "20,000 lines", floor: "python" },
  { name: "bolts", program: [own, "plain"], text: "a million keys", floor: "numbers" },
  { name: "Trident, Count", program: [own, "trident"], text: "a million keys", floor: "numbers" },
];

const { values: options } = parseArgs({
  allowPositionals: true,
  options: { only: { type: "string", default: "" }, rounds: { type: "string", default: "3" }, out: { type: "string" } },
});
const selected = rows.filter((row) => new RegExp(options.only).test(`${row.name}, ${row.text}`));
await using folder = await mkdtempDisposable(join(tmpdir(), "storm-lab-floors-"));
print(`${describeMachine()}\n`);
await writeInputs();
const rounds: Array<readonly (readonly [ours: Cost, floor: Cost])[]> = [];
for (let round = 0; round < Number(options.rounds); round++) rounds.push(await measureRound());
print("| word count | input | processor seconds | floor | ÷ floor | wall seconds |\n|---|---|---|---|---|---|");
const published: PublishedRow[] = [];
for (const [index, row] of selected.entries()) {
  const pairs = rounds.map((round) => round[index] as readonly [Cost, Cost]);
  const figures = [
    pairs.map(([ours]) => ours.cpuSeconds),
    pairs.map(([, floor]) => floor.cpuSeconds),
    pairs.map(([ours, floor]) => ours.cpuSeconds / floor.cpuSeconds),
    pairs.map(([ours]) => ours.wallSeconds),
  ];
  print(`| ${[row.name, row.text, ...figures.map((each) => median(each).toFixed(2))].join(" | ")} |`);
  const [ours = [], floor = []] = figures;
  published.push({ title: `${row.name}, ${row.text}, processor s`, values: [ours], floor });
}
if (options.out !== undefined) await writeFile(options.out, JSON.stringify(published));

async function writeInputs(): Promise<void> {
  for (const name of new Set(selected.map((row) => row.text))) await writeFile(locateText(name), texts[name]());
  const template = await readFile(join(checkout, "src/templates/typescript/topology.ts"), "utf8");
  await writeFile(join(folder.path, "template.ts"), template.replace(/^ *console\.log.*\n/m, ""));
  for (const file of [own, apache]) {
    await cp(join(import.meta.dirname, "topology.ts"), join(folder.path, file));
    await cp(join(checkout, "bench/peer/splitters/split.py"), join(folder.path, file, "../resources/split.py"));
  }
  if (selected.some(({ program }) => program[0] === apache)) await unpackStormAdapters(join(folder.path, apache, ".."));
}

/** Runs each row once, right after its floor. Throws if they find different numbers of words. */
async function measureRound(): Promise<Array<readonly [Cost, Cost]>> {
  const pairs: Array<readonly [Cost, Cost]> = [];
  for (const row of selected) {
    const file = locateText(row.text);
    const floor = await measure([...floors[row.floor], file]);
    const program = [process.execPath, join(checkout, "bin/storm-lab.mjs"), "local"];
    const ours = await measure([...program, ...(row.program as readonly string[]), file]);
    const words = Number(floor.output).toLocaleString("en-US");
    if (!new RegExp(`^counts: .*\\b${words}( distinct|$)`, "m").test(ours.output))
      throw new Error(`${row.name} did not find ${words} distinct words:\n${ours.output}`);
    pairs.push([ours, floor]);
  }
  return pairs;
}

async function measure([program = "", ...args]: readonly string[]): Promise<Cost> {
  const env = { ...process.env, STORM_LAB_HOME: join(folder.path, "home"), STORM_LAB_LANG: "en" };
  const cpuBefore = await readChildrenCpuSeconds();
  const startMs = performance.now();
  const { stdout } = await promisify(execFile)(program, args, { cwd: folder.path, env });
  const wallSeconds = (performance.now() - startMs) / 1000;
  return { cpuSeconds: (await readChildrenCpuSeconds()) - cpuBefore, wallSeconds, output: stdout };
}

function locateText(name: Row["text"]): string {
  return join(folder.path, `${name.replaceAll(/\W/g, "")}.txt`);
}
