/** Runs a program to its end, and measures it together with its child processes. */
import { spawn } from "node:child_process";
import { once } from "node:events";
import { existsSync } from "node:fs";
import { join } from "node:path";
import { setTimeout as pause } from "node:timers/promises";
import { sum } from "../../kit.ts";
import { listProcessTree, readChildrenCpuSeconds, readCpuSeconds, readPeakMemoryMb } from "../../processes.ts";
import { timeoutMs } from "../compared-cluster.ts";
import { halfFile } from "./query.ts";

export interface MeasuredRun {
  /** The last line of the program's output, which must be JSON. */
  readonly output: Readonly<Record<string, unknown>>;
  readonly cpuSeconds: number;
  /** The CPU time since `halfFile` appeared, or NaN if it never did. */
  readonly secondHalfCpuSeconds: number;
  /** The sum of each process's peak of resident memory. */
  readonly peakMb: number;
}

const lookMs = 20;
const looksPerMemoryReading = 5;

/**
 * Rejects with the program's errors if it fails, or takes too long. No other child of this process may end meanwhile.
 */
export async function measureRun([program = "", ...args]: readonly string[], folder: string): Promise<MeasuredRun> {
  const beforeSeconds = await readChildrenCpuSeconds();
  const child = spawn(program, args, { cwd: folder, stdio: ["ignore", "pipe", "pipe"], timeout: timeoutMs });
  const printed = { stdout: "", stderr: "" };
  for (const stream of ["stdout", "stderr"] as const)
    child[stream].setEncoding("utf8").on("data", (text: string) => {
      printed[stream] += text;
    });
  const closed = once(child, "close");
  const peaks = new Map<number, number>();
  let halfSeconds = Number.NaN;
  for (let look = 0; child.exitCode === null && child.signalCode === null; look++) {
    if (Number.isNaN(halfSeconds) && existsSync(join(folder, halfFile)))
      halfSeconds = sum(await Promise.all((await listProcessTree(child.pid!)).map(readCpuSeconds)));
    if (look % looksPerMemoryReading === 0)
      for (const pid of await listProcessTree(child.pid!))
        peaks.set(pid, Math.max(peaks.get(pid) ?? 0, await readPeakMemoryMb(pid)));
    await pause(lookMs);
  }
  const [code, signal] = await closed;
  if (code !== 0) throw new Error(`${program} ended with ${code ?? signal}:\n${printed.stderr.slice(-4000)}`);
  const cpuSeconds = (await readChildrenCpuSeconds()) - beforeSeconds;
  return {
    output: JSON.parse(printed.stdout.trimEnd().split("\n").at(-1) ?? "") as MeasuredRun["output"],
    cpuSeconds,
    secondHalfCpuSeconds: cpuSeconds - halfSeconds,
    peakMb: sum([...peaks.values()]),
  };
}
