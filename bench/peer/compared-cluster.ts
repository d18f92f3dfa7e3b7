/**
 * The interface of the compared clusters. A cluster of Storm has one ZooKeeper server, nimbus, one supervisor with four
 * slots, and a DRPC server.
 */
import { readFile } from "node:fs/promises";
import type { TopologyOptions } from "./options.ts";

export interface ClusterProcess {
  /** The process's role, such as `zookeeper`, `nimbus`, `supervisor` or `worker`. */
  readonly role: string;
  readonly pid: number;
}

export interface ComparedCluster {
  /** The path of the cluster's storm.yaml. Flink has none. */
  readonly config?: string;
  /** Starts all processes. Resolves when nimbus accepts topologies. */
  start(): Promise<void>;
  /** Submits a topology, and resolves when nimbus has accepted it. */
  submit(options: TopologyOptions): Promise<void>;
  /** Kills a topology immediately, and resolves when its workers have exited. */
  kill(name: string): Promise<void>;
  processes(): Promise<readonly ClusterProcess[]>;
  /** Returns a command that runs the topology in local mode, without daemons, until it is terminated. */
  getLocalCommand(options: TopologyOptions): readonly string[];
  /** Ends every process and removes all files. */
  stop(): Promise<void>;
}

export const slots = 4;
/** How long the benchmark waits for anything that a cluster should do. */
export const timeoutMs = 180_000;

/** Returns the processes of a topology's workers: their command lines contain its name. */
export async function listWorkers(side: ComparedCluster, name: string): Promise<ClusterProcess[]> {
  const found: ClusterProcess[] = [];
  for (const each of await side.processes()) {
    const command = await readFile(`/proc/${each.pid}/cmdline`, "utf8").catch(() => "");
    if (command.includes(name)) found.push(each);
  }
  return found;
}

export async function waitUntil(what: string, holds: () => Promise<boolean>): Promise<void> {
  const endMs = performance.now() + timeoutMs;
  while (!(await holds())) {
    if (performance.now() > endMs) throw new Error(`waited ${timeoutMs} ms for ${what}`);
    await new Promise((resolve) => setTimeout(resolve, lookMs));
  }
}

const lookMs = 50;
