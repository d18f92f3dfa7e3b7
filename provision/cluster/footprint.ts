/** Estimates how much memory the processes of a cluster need. This code is pure. */

import { allServices, tabulateServices } from "../../src/services/index.ts";
import type { ClusterSpec } from "./cluster-spec.ts";

/**
 * Measured on Linux as proportional set size during a word count, and rounded up:
 * ZooKeeper 26, nimbus 35, supervisor 32, DRPC 28, UI 27, worker 102 MB. Memory that all processes share counts once.
 */
const memoryMb = { shared: 50, zookeeper: 30, nimbus: 40, supervisor: 35, drpc: 30, ui: 30, worker: 110 };
/**
 * Memory estimates for Apache's programs. A Java worker includes a log writer process, and one process for each
 * TypeScript component.
 */
const apacheMemoryMb = { ...memoryMb, zookeeper: 200, nimbus: 300, supervisor: 200, worker: 600 };
/** Memory estimates for nearly empty services, and for the service proxy on each node. */
const serviceMemoryMb = { ...tabulateServices((service) => service.memoryMb), proxy: 30 };

export const countedRoles = ["zookeeper", "nimbus", "supervisor", "drpc", "ui", ...allServices, "proxy"] as const;

export interface Footprint {
  /** The number of processes without workers. */
  readonly processes: number;
  /** The memory of all daemons without a topology. */
  readonly idleMb: number;
  /** The memory when every slot has a busy worker. */
  readonly fullMb: number;
}

/** `slots` is the number of slots per supervisor. */
export function estimateFootprint(
  counts: Readonly<Partial<Record<(typeof countedRoles)[number], number>>>,
  slots: number,
  { engine, zookeeper }: Pick<ClusterSpec, "engine" | "zookeeper">,
): Footprint {
  const ofStorm = engine === "apache-storm" ? apacheMemoryMb : memoryMb;
  const mb = {
    ...ofStorm,
    ...serviceMemoryMb,
    zookeeper: (zookeeper.engine === "apache" ? apacheMemoryMb : memoryMb).zookeeper,
  };
  const idleMb = countedRoles.reduce((sum, role) => sum + (counts[role] ?? 0) * mb[role], mb.shared);
  return {
    processes: countedRoles.reduce((sum, role) => sum + (counts[role] ?? 0), 0),
    idleMb,
    fullMb: idleMb + (counts.supervisor ?? 0) * slots * mb.worker,
  };
}
