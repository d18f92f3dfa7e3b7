/** A cluster for the benchmarks, controlled by the commands that a user types. */
import { spawn } from "node:child_process";
import { globSync, statSync } from "node:fs";
import { mkdtemp, readFile, rm, stat } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { exitCodes } from "../../src/platform/base/index.ts";
import { mergeReports, type TopologyReport, type WorkerReport } from "../../src/storm/worker/index.ts";
import { checkout } from "../kit.ts";
import { readCpuSeconds, readMemoryMb } from "../processes.ts";

const lookMs = 5;
const clusters = new Set<BenchCluster>();

export interface Row {
  readonly id: string;
  readonly role: string;
  readonly node: string;
  readonly pid: number;
  readonly topology?: string | null;
}

export interface Snapshot {
  readonly atMs: number;
  readonly report: TopologyReport;
}

export class BenchCluster implements AsyncDisposable {
  readonly home: string;
  /** The program and the arguments that start this build. */
  readonly command: readonly [string, ...string[]];
  readonly #keepsHome: boolean;
  #removed: Promise<void> | null = null;

  private constructor(home: string, root: string, keepsHome: boolean) {
    this.#keepsHome = keepsHome;
    this.home = home;
    this.command = statSync(root).isFile() ? [root] : [process.execPath, join(root, "bin", "storm-lab.mjs")];
  }

  /**
   * Creates a cluster for the checkout or executable at `root`. If `home` is given, cleanup removes only the clusters
   * in it. An interrupt stops the cluster, unless the benchmark handles signals itself.
   */
  static async make(root = checkout, home?: string): Promise<BenchCluster> {
    const cluster = new BenchCluster(
      home ?? (await mkdtemp(join(tmpdir(), "storm-lab-bench-"))),
      root,
      home !== undefined,
    );
    for (const signal of ["SIGINT", "SIGTERM"] as const) {
      if (process.listenerCount(signal) > 0) continue;
      process.once(signal, () => {
        void Promise.allSettled([...clusters].map((each) => each[Symbol.asyncDispose]())).then(() => process.exit(1));
      });
    }
    // `up` would read the file of an earlier cluster in a kept home.
    await rm(join(cluster.home, "cluster.yaml"), { force: true });
    clusters.add(cluster);
    return cluster;
  }

  /** The environment of a command that uses this cluster. */
  get env(): Record<string, string> {
    return { ...process.env, STORM_LAB_HOME: this.home, STORM_LAB_CLUSTER: "", STORM_LAB_LANG: "en" };
  }

  get folder(): string {
    return join(this.home, "clusters", "classroom");
  }

  run(...args: string[]): Promise<string> {
    return this.#run(args, [exitCodes.done]);
  }

  /** Like `run`, but in another working directory. */
  runIn(cwd: string, ...args: string[]): Promise<string> {
    return this.#run(args, [exitCodes.done], cwd);
  }

  /** Like `run`, but tolerates a command that reports a failed check. */
  runCheck(...args: string[]): Promise<string> {
    return this.#run(args, [exitCodes.done, exitCodes.labNotMet]);
  }

  async #run(args: readonly string[], expectedCodes: readonly unknown[], cwd = this.home): Promise<string> {
    const [program, ...prefix] = this.command;
    const child = spawn(program, [...prefix, ...args], {
      cwd,
      env: this.env,
      stdio: ["ignore", "pipe", "inherit"],
    });
    let text = "";
    child.stdout.setEncoding("utf8").on("data", (chunk: string) => {
      text += chunk;
    });
    const code = await new Promise((resolve) => child.on("close", resolve));
    if (!expectedCodes.includes(code)) throw new Error(`storm-lab ${args.join(" ")} ended with ${code}`);
    return text;
  }

  async processes(): Promise<Row[]> {
    const rows = JSON.parse(await this.run("ps", "-o", "json")) as Row[];
    return rows.filter(({ pid }) => pid !== null);
  }

  readSnapshot(topologyId: string, workers: number): Promise<Snapshot | null> {
    return readSnapshot([this.folder], topologyId, workers);
  }

  /** Idempotent. */
  [Symbol.asyncDispose](): Promise<void> {
    this.#removed ??= this.run("down", "--all", "--yes", "--accept-state-loss").then(() =>
      rm(this.#keepsHome ? join(this.home, "clusters") : this.home, { recursive: true, force: true }),
    );
    return this.#removed;
  }
}

/**
 * Averages the workers' latest reports on a topology, which are written at different times. Returns null until all
 * workers have reported. `folders` lists the cluster's folder on each machine.
 */
export async function readSnapshot(
  folders: readonly string[],
  topologyId: string,
  workers: number,
): Promise<Snapshot | null> {
  const pattern = `node*/logs/workers-artifacts/${topologyId}/*/results.json`;
  const files = folders.flatMap((cwd) => globSync(pattern, { cwd }).map((file) => join(cwd, file)));
  const texts = await Promise.all(files.map((file) => readFile(file, "utf8")));
  const reports = texts.map((text) => JSON.parse(text) as { atMs: number; report: WorkerReport });
  if (reports.length < workers) return null;
  const atMs = reports.reduce((sum, each) => sum + each.atMs, 0) / reports.length;
  return {
    atMs,
    report: mergeReports(
      reports.map(({ report }) => report),
      1,
    ),
  };
}

/** Returns the milliseconds from `startMs` until the file has grown. */
export async function waitForGrowth(file: string, size: number, startMs: number, limitMs = 60_000): Promise<number> {
  while (performance.now() - startMs < limitMs) {
    if ((await getFileSize(file)) > size) return performance.now() - startMs;
    await sleep(lookMs);
  }
  throw new Error(`${file} did not grow within ${limitMs} ms`);
}

export async function getFileSize(file: string): Promise<number> {
  return (await stat(file).catch(() => null))?.size ?? 0;
}

/** Measures the total memory (PSS and RSS) of the processes, and their CPU usage during `forMs`. */
export async function measureIdleCost(
  rows: readonly Pick<Row, "pid">[],
  forMs: number,
): Promise<{ pssMb: number; rssMb: number; cpu: number }> {
  const memory = await Promise.all(rows.map(({ pid }) => readMemoryMb(pid)));
  const before = await sumCpuSeconds(rows);
  const startMs = performance.now();
  await sleep(forMs);
  const seconds = (performance.now() - startMs) / 1000;
  return {
    pssMb: memory.reduce((sum, { pss }) => sum + pss, 0),
    rssMb: memory.reduce((sum, { rss }) => sum + rss, 0),
    cpu: ((await sumCpuSeconds(rows)) - before) / seconds,
  };
}

export async function sumCpuSeconds(rows: readonly Pick<Row, "pid">[]): Promise<number> {
  return (await Promise.all(rows.map(({ pid }) => readCpuSeconds(pid)))).reduce((sum, seconds) => sum + seconds, 0);
}
