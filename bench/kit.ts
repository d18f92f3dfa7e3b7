/**
 * Helpers for all benchmarks: a line about the machine, medians of several rounds, and cases that run in
 * their own processes.
 */
import { spawn } from "node:child_process";
import { once } from "node:events";
import { cpus, loadavg, totalmem } from "node:os";
import { fileURLToPath } from "node:url";
import { describeCommit } from "../scripts/release/commit.ts";

/** The folder of the storm-lab that is measured. */
export const checkout = fileURLToPath(new URL("../", import.meta.url));

export function print(line: string): void {
  process.stdout.write(`${line}\n`);
}

/** Returns the first line of each benchmark: the date, the commit, and the machine with its load. */
export function describeMachine(): string {
  const memoryGib = Math.round(totalmem() / 2 ** 30);
  const load = loadavg()[0]?.toFixed(2);
  const sources = `${new Date().toISOString().slice(0, 10)}, commit ${describeCommit()}`;
  return `${sources}, Node ${process.version}, ${cpus().length} × ${cpus()[0]?.model ?? "?"}, ${memoryGib} GiB, load ${load}`;
}

export function sum(numbers: readonly number[]): number {
  return numbers.reduce((total, each) => total + each, 0);
}

export function median(all: readonly number[]): number {
  return [...all].sort((a, b) => a - b)[Math.floor(all.length / 2)] ?? Number.NaN;
}

/** Returns the CPU time of all threads of this process. Unlike wall-clock time, it excludes waiting for a core. */
export function readCpuMs(): number {
  const { user, system } = process.cpuUsage();
  return (user + system) / 1000;
}

/** Runs a script, whose last line must be a JSON object. */
export async function runForFigures<T>(script: URL, ...args: ReadonlyArray<string | number>): Promise<T> {
  const nodeArgs = ["--conditions=storm-lab-source", fileURLToPath(script), ...args.map(String)];
  const child = spawn(process.execPath, nodeArgs, { stdio: ["ignore", "pipe", "inherit"] });
  let text = "";
  child.stdout.setEncoding("utf8").on("data", (more: string) => {
    text += more;
  });
  const [code, signal] = (await once(child, "close")) as [number | null, string | null];
  if (code !== 0) throw new Error(`${[...nodeArgs.slice(1)].join(" ")} ended with ${code ?? signal}`);
  return JSON.parse(text.trim().split("\n").at(-1) ?? "") as T;
}
