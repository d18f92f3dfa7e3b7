/** Runs a cluster of one of the two compared builds, and measures its resource usage. */
import assert from "node:assert/strict";
import { globSync } from "node:fs";
import { readdir, readFile, readlink } from "node:fs/promises";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { type BenchCluster, measureIdleCost } from "../cluster/lab.ts";
import { sum } from "../kit.ts";
import { readChildrenCpuSeconds, readCpuSeconds } from "../processes.ts";

export interface Side {
  /** The folder of the built storm-lab. */
  readonly root: string;
  /** The build's STORM_LAB_HOME, which caches jars and class archives between runs. */
  readonly home: string;
}

const timeoutMs = 180_000;

export async function waitUntil(what: string, isDone: () => Promise<boolean>): Promise<void> {
  for (const endMs = performance.now() + timeoutMs; !(await isDone()); await sleep(250))
    assert(performance.now() < endMs, `waited in vain for ${what}`);
}

/** Returns the processor time of all commands, daemons, services and workers while `work` runs. */
export async function measureCpuSeconds(home: string, work: () => Promise<unknown>): Promise<number> {
  const readOne = async (pid: number) => (await readCpuSeconds(pid)) + (await readChildrenCpuSeconds(pid));
  const readAll = async () => {
    const running = await Promise.all((await findProcesses(home)).map((pid) => readOne(pid).catch(() => 0)));
    return sum(running) + (await readChildrenCpuSeconds());
  };
  const before = await readAll();
  await work();
  return (await readAll()) - before;
}

/** Finds the processes of `home` whose command contains `word`. Avoids `ps`, which would add CPU time. */
export async function findProcesses(home: string, word = ""): Promise<number[]> {
  const pids = (await readdir("/proc")).map(Number).filter(Number.isInteger);
  const matches = async (pid: number) => {
    const command = await readFile(`/proc/${pid}/cmdline`, "utf8");
    return command.includes(word) && `${command} ${await readlink(`/proc/${pid}/cwd`)}`.includes(home);
  };
  const found = await Promise.all(pids.map((pid) => matches(pid).catch(() => false)));
  return pids.filter((_, index) => found[index]);
}

function findWorkers({ home }: BenchCluster): Promise<number[]> {
  return findProcesses(home, "daemon.worker.Worker");
}

/** Measures the Java workers together. Throws unless there are `count` of them. */
export async function measureWorkers(cluster: BenchCluster, count: number, forMs: number) {
  const workers = (await findWorkers(cluster)).map((pid) => ({ pid }));
  assert.equal(workers.length, count, "the number of workers");
  const { cpu, pssMb } = await measureIdleCost(workers, forMs);
  return { corePercent: 100 * cpu, pssMb };
}

/** Shows the error lines in the logs of this topology's workers, and returns their number. */
export async function countLoggedErrors({ folder }: BenchCluster, name: string): Promise<number> {
  const logs = globSync(join(folder, `node*/logs/workers-artifacts/${name}-*/*/worker.log`));
  assert(logs.length > 0, `${name} has no log`);
  const texts = await Promise.all(logs.map((log) => readFile(log, "utf8")));
  const errors = texts.flatMap((text) => text.split("\n")).filter((line) => line.includes("[ERROR]"));
  for (const line of errors) process.stderr.write(`${folder}: ${line}\n`);
  return errors.length;
}

/** Kills the topology, and waits for its workers to exit. */
export async function killTopology(cluster: BenchCluster, name: string): Promise<void> {
  await cluster.run("kill", name, "-w", "0");
  await waitUntil("the workers to end", async () => (await findWorkers(cluster)).length === 0);
}
