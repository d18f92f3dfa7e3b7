/**
 * `npm run bench -- results` writes bench/RESULTS.md and its chart for this commit. It needs an idle machine,
 * a JDK, Maven, redis-server and 4 GB of disk. After an interruption, it continues with the sections that are missing.
 */
import { execFileSync } from "node:child_process";
import { existsSync, mkdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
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
import { formatPage, type Section } from "./page.ts";
import { type PeerSection, peerSections, zooKeeperFigures } from "./sections.ts";

const rounds = 3;

const commit = describeCommit();
if (!/^[0-9a-f]+$/.test(commit)) throw new Error(`commit your changes first: the sources are ${commit}`);
const folder = join(checkout, "node_modules", ".cache", `results-${commit}`);
mkdirSync(folder, { recursive: true });
const machine = describeMachine();
const waits = await measureOnce("waits", measureWaits);
const comparisons: Section[] = [];
for (const section of peerSections)
  comparisons.push(await measureOnce(section.title, async () => measurePeer(section)));
comparisons.push(await measureOnce("java", async () => measureJavaWorkers()));
comparisons.push(await measureOnce("zookeeper", measureZooKeeper));
writeFileSync(join(checkout, "docs", "benchmarks.svg"), drawChart(comparisons));
writeFileSync(join(checkout, "bench", "RESULTS.md"), formatPage(machine, [waits, ...comparisons]));
rmSync(folder, { recursive: true });
print("wrote bench/RESULTS.md and docs/benchmarks.svg");

async function measureOnce(name: string, measure: () => Promise<Section>): Promise<Section> {
  const file = join(folder, `${name}.json`);
  print(`== ${name}`);
  if (!existsSync(file)) writeFileSync(file, JSON.stringify(await measure()));
  return JSON.parse(readFileSync(file, "utf8")) as Section;
}

async function measureWaits(): Promise<Section> {
  const executable = buildExecutable(checkout);
  const figures = [
    ...(await repeat(rounds, () => measureStart(executable))),
    ...(await repeat(rounds, () => measureLab(executable))),
    ...(await measureDev(executable, rounds)),
  ];
  const titles = [...new Set(figures.flatMap(Object.keys))];
  return {
    title: "What a student waits for",
    benchmark: "felt",
    note: "The executable for Linux, with a cluster of eight daemons on this machine. An edit takes eight seconds.",
    columns: ["storm-lab"],
    rows: titles.map((title) => ({ title, values: [figures.flatMap((round) => round[title] ?? [])] })),
  };
}

function measurePeer({ title, peer, suite, note, cases }: PeerSection): Section {
  const selection = ["--peer", peer, ...(suite === undefined ? [] : ["--suite", suite])];
  const file = join(folder, `${title}.jsonl`);
  const options = ["--only", `^(${Object.keys(cases).join("|")})$`, "--rounds", `${rounds}`, "--resume", file];
  const script = join(checkout, "bench", "peer", "bench.ts");
  execFileSync(process.execPath, [script, ...selection, ...options], { stdio: "inherit" });
  const entries = parseEntries(readFileSync(file, "utf8"));
  const { columns: sides, version } = peers[peer]!;
  const columns = sides.filter((side) => entries.some(({ column }) => column === side));
  const rows = Object.entries(cases).flatMap(([name, figures]) =>
    figures.map((figure) => ({
      title: `${name}, ${figure}`,
      values: columns.map((column) => listValues(entries, { name, figure }, column)),
    })),
  );
  return { title, benchmark: selection.join(" "), note: `${sides[1]} ${version}. ${note}`, columns, rows };
}

function measureJavaWorkers(): Section {
  const file = join(folder, "java-rounds.json");
  const options = ["--baseline", releaseCommit, "--only", "workloads,first-minutes", "--rounds", `${rounds}`];
  const script = join(checkout, "bench", "java-cost", "bench.ts");
  execFileSync(process.execPath, [script, ...options, "--out", file], { stdio: "inherit" });
  const measured = JSON.parse(readFileSync(file, "utf8")) as Figures[][];
  const titles = [...new Set(measured.flat().flatMap(Object.keys))];
  const listRounds = (title: string, side: number) => measured.flatMap((round) => round[side]?.[title] ?? []);
  return {
    title: "Java workers beside the first release",
    benchmark: "java-cost",
    note: "Both sides run the same jars. The workloads with clicks and sensors played no part in the tuning.",
    columns: ["storm-lab", releaseCommit],
    rows: titles.map((title) => ({ title, values: [listRounds(title, 1), listRounds(title, 0)] })),
  };
}

async function measureZooKeeper(): Promise<Section> {
  const script = new URL("../zookeeper/bench.ts", import.meta.url);
  const { figures } = await runForFigures<{ figures: Record<Engine, Record<string, number[]>> }>(
    script,
    "--rounds",
    rounds,
  );
  return {
    title: "Beside Apache ZooKeeper",
    benchmark: "zookeeper",
    note: `ZooKeeper ${apacheZooKeeperVersion}. Each side has three servers, with fsync on.`,
    columns: ["storm-lab", "Apache ZooKeeper"],
    rows: zooKeeperFigures.map((title) => ({
      title,
      values: [figures["storm-lab"][title] ?? [], figures.apache[title] ?? []],
    })),
  };
}
