/**
 * `npm run bench -- zookeeper [--rounds N] [--quick]` compares three of storm-lab's servers with three of Apache
 * ZooKeeper, in turns, with fsync. It prints a table, the important ratios and one JSON object.
 * Absolute figures depend on this machine at this minute.
 */
import { spawn } from "node:child_process";
import { once } from "node:events";
import { createInterface } from "node:readline";
import { setTimeout as pause } from "node:timers/promises";
import { fileURLToPath } from "node:url";
import { parseArgs } from "node:util";
import { must } from "../../src/platform/base/index.ts";
import { describeMachine, median, print } from "../kit.ts";
import {
  type BenchEnsemble,
  type Engine,
  fetchModes,
  prepareEnsemble,
  readMemory,
  waitUntilHealthy,
} from "./ensembles.ts";

type Figures = Readonly<Record<string, number>>;

const engines: readonly Engine[] = ["storm-lab", "apache"];
const loads = [
  "writes, 1 client",
  "writes, 16 clients",
  "writes, 64 clients",
  "reads, 1 client",
  "reads, 64 clients",
  "fan-out, 1000 watchers",
  "connect to first reply",
] as const;
/** The goals for storm-lab's figure divided by Apache's, and whether more or less is better. */
const goals: ReadonlyArray<readonly [figure: string, goal: number, better: "more" | "less"]> = [
  ["start-up to quorum, ms", 1 / 3, "less"],
  ["memory a server, PSS MB", 1 / 2, "less"],
  ["writes, 64 clients, requests/s", 1, "more"],
  ["reads, 64 clients, requests/s", 0.7, "more"],
];

const { values } = parseArgs({
  allowPositionals: true,
  options: { rounds: { type: "string", default: "3" }, quick: { type: "boolean", default: false } },
});
const startUpPollMs = 10;
/** Limits the start of an ensemble, each load, and the failover. */
const timeoutMs = 120_000;
const measureMs = values.quick ? 1000 : 5000;
const loadFile = fileURLToPath(new URL("load.ts", import.meta.url));

print(describeMachine());
const found: Record<Engine, Map<string, number[]>> = { "storm-lab": new Map(), apache: new Map() };
for (let round = 0; round < Number(values.rounds); round++) {
  for (const engine of round % 2 === 0 ? engines : [...engines].reverse()) {
    for (const [figure, value] of Object.entries(await measure(engine))) {
      const list = found[engine].get(figure);
      if (list === undefined) found[engine].set(figure, [value]);
      else list.push(value);
    }
  }
}
print(`\n${"".padEnd(40)}${engines.map((engine) => engine.padStart(24)).join("")}`);
for (const figure of found["storm-lab"].keys()) {
  print(
    `${figure.padEnd(40)}${engines.map((engine) => formatSpread(found[engine].get(figure) ?? []).padStart(24)).join("")}`,
  );
}
print("");
for (const [figure, goal, better] of goals) {
  const ratio = median(found["storm-lab"].get(figure) ?? []) / median(found.apache.get(figure) ?? []);
  print(
    `${figure.padEnd(40)} ours / Apache's ${ratio.toFixed(2)}   goal ${better === "less" ? "≤" : "≥"} ${goal.toFixed(2)}`,
  );
}
print(
  JSON.stringify({ figures: Object.fromEntries(engines.map((engine) => [engine, Object.fromEntries(found[engine])])) }),
);

/** Measures one ensemble from its start to its end. */
async function measure(engine: Engine): Promise<Figures> {
  const ensemble = await prepareEnsemble(engine);
  const figures: Record<string, number> = {};
  try {
    figures["start-up to quorum, ms"] = await startUp(ensemble);
    await waitUntilHealthy(ensemble);
    for (const name of loads) {
      for (const [key, value] of Object.entries(await runLoad(name, ensemble))) figures[`${name}, ${key}`] = value;
    }
    const { pss, rss } = await readMemory(ensemble);
    figures["memory a server, PSS MB"] = mean(pss) / 1e6;
    figures["memory a server, RSS MB"] = mean(rss) / 1e6;
    figures["failover to the next write, ms"] = await measureFailover(ensemble);
  } finally {
    await ensemble.stop();
  }
  return figures;
}

/** Measures from the start of three processes until one of them leads: then a majority answers clients. */
async function startUp(ensemble: BenchEnsemble): Promise<number> {
  const startMs = performance.now();
  for (const server of ensemble.servers) server.start();
  while (!(await fetchModes(ensemble)).includes("leader")) {
    if (performance.now() - startMs > timeoutMs) throw new Error(`no server leads after ${timeoutMs} ms`);
    await pause(startUpPollMs);
  }
  return performance.now() - startMs;
}

/** Measures from kill -9 of the leader to the next acknowledged write of a client that writes all the time. */
async function measureFailover(ensemble: BenchEnsemble): Promise<number> {
  await using writer = startWriter(ensemble);
  await writer.next();
  const leader = ensemble.servers[(await fetchModes(ensemble)).indexOf("leader")];
  const killMs = Date.now();
  await must(leader, "the leader").kill();
  // The old leader may still have committed a write that was sent before its exit.
  const exitMs = Date.now();
  for (;;) {
    const { sentMs, acknowledgedMs } = await writer.next();
    if (sentMs > exitMs) return acknowledgedMs - killMs;
  }
}

interface Writer extends AsyncDisposable {
  next(): Promise<{ readonly sentMs: number; readonly acknowledgedMs: number }>;
}

function startWriter(ensemble: BenchEnsemble): Writer {
  const child = spawn(process.execPath, [loadFile, "writing", formatPorts(ensemble)], {
    stdio: ["ignore", "pipe", "inherit"],
    timeout: timeoutMs,
  });
  const exited = once(child, "exit");
  const lines = createInterface({ input: child.stdout })[Symbol.asyncIterator]();
  return {
    async next() {
      const { value, done } = await lines.next();
      if (done === true) throw new Error(`the writer has failed, or has reached its limit of ${timeoutMs} ms`);
      return JSON.parse(value);
    },
    async [Symbol.asyncDispose]() {
      child.kill("SIGKILL");
      await exited;
    },
  };
}

async function runLoad(name: string, ensemble: BenchEnsemble): Promise<Figures> {
  const args = [loadFile, name, formatPorts(ensemble), String(measureMs)];
  const child = spawn(process.execPath, args, { stdio: ["ignore", "pipe", "inherit"], timeout: timeoutMs });
  let output = "";
  child.stdout.setEncoding("utf8").on("data", (text: string) => {
    output += text;
  });
  const [code] = await once(child, "close");
  if (code !== 0) throw new Error(`${name} ended with code ${code}`);
  return JSON.parse(output);
}

function formatPorts(ensemble: BenchEnsemble): string {
  return ensemble.servers.map(({ clientPort }) => clientPort).join(",");
}

function formatSpread(list: readonly number[]): string {
  const digits = median(list) < 100 ? 2 : 0;
  const text = median(list).toFixed(digits);
  return list.length < 2 ? text : `${text} (${Math.min(...list).toFixed(digits)}–${Math.max(...list).toFixed(digits)})`;
}

function mean(list: readonly number[]): number {
  return list.reduce((sum, value) => sum + value, 0) / list.length;
}
