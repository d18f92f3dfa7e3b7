/** Chooses which process of a cluster is killed next with kill -9. A seed decides the order. */

import type { Random } from "../../src/runtime/index.ts";
import type { ClusterHome, ListedProcess } from "./cluster-processes.ts";
import { findPart, readStatus } from "./cluster-reports.ts";

export const kinds = [
  "worker",
  "supervisor",
  "nimbus",
  "leader of the ensemble",
  "zookeeper",
  "all zookeepers",
  "node",
] as const;
export type Kind = (typeof kinds)[number];

/** Chooses the processes to kill for a fault of this kind. */
export async function chooseVictims(lab: ClusterHome, kind: Kind, random: Random): Promise<ListedProcess[]> {
  const rows = (await lab.listProcesses()).filter(({ state }) => state === "running");
  const filterByRole = (role: string) => rows.filter((row) => row.role === role);
  const pickOne = (from: readonly ListedProcess[]) =>
    from.length === 0 ? [] : [from[random.below(from.length)] as ListedProcess];
  switch (kind) {
    case "worker":
    case "supervisor":
    case "nimbus":
    case "zookeeper":
      return pickOne(filterByRole(kind));
    case "all zookeepers":
      return filterByRole("zookeeper");
    case "leader of the ensemble": {
      const leader = findPart(await readStatus(lab.command), "zookeeper")?.leader;
      return filterByRole("zookeeper").filter(({ id }) => id === `zookeeper${leader}`);
    }
    case "node": {
      const [supervisor] = pickOne(filterByRole("supervisor"));
      return rows.filter(({ role, node }) => node === supervisor?.node && (role === "supervisor" || role === "worker"));
    }
  }
}

/** Kills the processes, and returns their names. */
export function killProcesses(rows: readonly ListedProcess[]): string[] {
  return rows.flatMap(({ id, pid }) => {
    try {
      if (pid !== null) process.kill(pid, "SIGKILL");
      return [id];
    } catch {
      // The kill of the other process has already ended this one.
      return [];
    }
  });
}

/** Returns each kind once, in a random order. */
export function shuffleKinds(random: Random): Kind[] {
  const rest: Kind[] = [...kinds];
  return kinds.map(() => rest.splice(random.below(rest.length), 1)[0] as Kind);
}
