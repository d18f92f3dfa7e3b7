/**
 * `npm run bench -- results [--only GROUP,…] [--rounds N]` measures groups of rows for this commit, by default all
 * that sections.ts lists. After each group, it updates measured.jsonl, and from that bench/RESULTS.md and its chart.
 * `--only ""` measures nothing. It needs root, an idle machine, a JDK, Maven, Python, Redis, MariaDB and 4 GB of disk.
 */
import { execFileSync } from "node:child_process";
import { mkdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { parseArgs } from "node:util";
import { apacheZooKeeperVersion } from "../../scripts/interop/apache-zookeeper-jars.ts";
import { describeCommit } from "../../scripts/release/commit.ts";
import { releaseCommit } from "../../test/kit/stored-data/contents.ts";
import { buildExecutable } from "../baseline.ts";
import { type Figures, repeat } from "../comparison.ts";
import { measureStart } from "../felt/cluster.ts";
import { measureDev } from "../felt/dev.ts";
import { measureLab } from "../felt/lab.ts";
import { checkout, describeMachine, print, runForFigures } from "../kit.ts";
import { peers } from "../peer/peers.ts";
import { listValues, parseEntries } from "../peer/report.ts";
import type { Engine } from "../zookeeper/ensembles.ts";
import { drawChart } from "./chart.ts";
import { formatPage, type Group, joinGroups, type Row, type Table } from "./page.ts";
import { type PeerGroup, peerGroups, sections, zooKeeperFigures } from "./sections.ts";

/** `peer` names the other side's version, unless its column does. */
type Measured = Table & { readonly peer?: string };

const allNames = sections.flatMap(({ groups }) => groups);
const { values } = parseArgs({
  allowPositionals: true,
  options: { only: { type: "string", default: allNames.join(",") }, rounds: { type: "string", default: "3" } },
});
const rounds = Number(values.rounds);
if (!Number.isInteger(rounds) || rounds < 1) throw new Error(`--rounds ${values.rounds} is not a positive integer`);
const names = values.only.split(",").filter((name) => name !== "");
for (const name of names)
  if (!allNames.includes(name)) throw new Error(`--only ${name}: there are ${allNames.join(", ")}`);
const commit = describeCommit();
if (names.length > 0 && !/^[0-9a-f]+$/.test(commit))
  throw new Error(`commit your changes first: the sources are ${commit}`);

const otherGroups: Readonly<Record<string, () => Measured | Promise<Measured>>> = {
  waits: measureWaits,
  floors: measureFloors,
  workloads: () => compareWithRelease("workloads"),
  "first-minutes": () => compareWithRelease("first-minutes"),
  saves: () => compareWithRelease("saves"),
  zookeeper: measureZooKeeper,
};
const store = join(import.meta.dirname, "measured.jsonl");
const stored = readFileSync(store, "utf8").trim().split("\n");
const groups = new Map(stored.map((line) => JSON.parse(line) as Group).map((group) => [group.name, group]));
/** It outlasts an interruption, so that a comparison with a peer can continue. */
const folder = join(checkout, "node_modules", ".cache", `results-${commit}`);

for (const [index, name] of names.entries()) {
  print(`== ${name}; after an interruption, continue with --only ${names.slice(index).join(",")}`);
  mkdirSync(folder, { recursive: true });
  const machine = describeMachine();
  const peerGroup = peerGroups[name];
  const { peer, ...table } = peerGroup === undefined ? await otherGroups[name]!() : measurePeer(name, peerGroup);
  groups.set(name, { name, origin: peer === undefined ? machine : `${machine}, ${peer}`, ...table });
  writeResults();
  rmSync(folder, { recursive: true });
}
if (names.length === 0) writeResults();

function writeResults(): void {
  const measured = joinGroups(sections, [...groups.values()]);
  const page = formatPage(measured);
  writeFileSync(store, [...groups.values()].map((group) => `${JSON.stringify(group)}\n`).join(""));
  writeFileSync(join(checkout, "bench", "RESULTS.md"), page);
  writeFileSync(join(checkout, "docs", "benchmarks.svg"), drawChart(measured));
  print("wrote bench/RESULTS.md and docs/benchmarks.svg");
}

async function measureWaits(): Promise<Measured> {
  const executable = buildExecutable(checkout);
  const figures = [
    ...(await repeat(rounds, () => measureStart(executable))),
    ...(await repeat(rounds, () => measureLab(executable))),
    ...(await measureDev(executable, rounds)),
  ];
  const titles = [...new Set(figures.flatMap(Object.keys))];
  return {
    columns: ["storm-lab"],
    rows: titles.map((title) => ({ title, values: [figures.flatMap((round) => round[title] ?? [])] })),
  };
}

function measurePeer(group: string, { peer, suite, cases, floors = {} }: PeerGroup): Measured {
  const selection = ["--peer", peer, ...(suite === undefined ? [] : ["--suite", suite])];
  const file = join(folder, `${group}.jsonl`);
  const only = [...Object.keys(cases), ...Object.values(floors)];
  runBenchmark("peer", ...selection, "--only", `^(${only.join("|")})$`, "--resume", file);
  const entries = parseEntries(readFileSync(file, "utf8"));
  const { columns: sides, version } = peers[peer]!;
  const columns = sides.filter((side) => entries.some(({ column }) => column === side));
  const rows = Object.entries(cases).flatMap(([name, figures]) =>
    figures.map((figure) => {
      const floor = listValues(entries, { name: floors[name] ?? "", figure }, "storm-lab");
      const values = columns.map((column) => listValues(entries, { name, figure }, column));
      return { title: `${name}, ${figure}`, values, ...(floor.length > 0 && { floor }) };
    }),
  );
  return { peer: `${sides[1]} ${version}`, columns, rows };
}

function measureFloors(): Measured {
  const file = join(folder, "floors.json");
  runBenchmark("floors", "--out", file);
  return { columns: ["storm-lab"], rows: JSON.parse(readFileSync(file, "utf8")) as Row[] };
}

function compareWithRelease(part: string): Measured {
  const file = join(folder, `${part}.json`);
  runBenchmark("java-cost", "--baseline", releaseCommit, "--only", part, "--out", file);
  const measured = JSON.parse(readFileSync(file, "utf8")) as Figures[][];
  const titles = [...new Set(measured.flat().flatMap(Object.keys))];
  const listRounds = (title: string, side: number) => measured.flatMap((round) => round[side]?.[title] ?? []);
  return {
    columns: ["storm-lab", releaseCommit],
    rows: titles.map((title) => ({ title, values: [listRounds(title, 1), listRounds(title, 0)] })),
  };
}

async function measureZooKeeper(): Promise<Measured> {
  const script = new URL("../zookeeper/bench.ts", import.meta.url);
  const { figures } = await runForFigures<{ figures: Record<Engine, Record<string, number[]>> }>(
    script,
    "--rounds",
    rounds,
  );
  return {
    peer: `ZooKeeper ${apacheZooKeeperVersion}`,
    columns: ["storm-lab", "Apache ZooKeeper"],
    rows: zooKeeperFigures.map((title) => ({
      title,
      values: [figures["storm-lab"][title] ?? [], figures.apache[title] ?? []],
    })),
  };
}

function runBenchmark(name: string, ...options: string[]): void {
  const script = join(checkout, "bench", name, "bench.ts");
  execFileSync(process.execPath, [...process.execArgv, script, ...options, "--rounds", `${rounds}`], {
    stdio: "inherit",
  });
}
