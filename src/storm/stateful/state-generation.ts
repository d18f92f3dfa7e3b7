/** Chooses the generation of a topology's states in a store, and removes the older ones (docs/design/state.md). */
import { getStateGeneration, isLocalRun, type SystemContext } from "../topology/index.ts";
import { findLocalGeneration } from "./identity/claim.ts";
import type { StateStore } from "./state-store.ts";

/** Matches the part after `TOPOLOGY/` in storm-lab's keys. All other keys belong to the user and are never deleted. */
const ownKey = /^(?:__(?<generation>\d+)\/)?[^/]+#\d+\/(?:value\/|changelog\/|prepared$|step$|epoch$|counter$)/;

type Task = Pick<SystemContext, "conf" | "topologyName" | "topologyId" | "host" | "defersTaskIds">;

/**
 * Returns the task's generation and its key prefix. The store has its newest generation too, because it outlives
 * ZooKeeper's data. A late-starting worker of a replaced topology stays in its own generation.
 * Throws SL-STATE-MISMATCH.
 */
export async function enterGeneration(store: StateStore, task: Task): Promise<{ generation: number; prefix: string }> {
  const root = `${task.topologyName}/`;
  const own = isLocalRun(task) ? await findLocalGeneration(store, task) : 0;
  const newest = Number((await store.get([toNewestKey(task)]))[0] ?? 0);
  const generation = Math.max(own, getStateGeneration(task.conf), newest < getSubmitTimeMs(task) ? newest : 0);
  if (generation > newest) {
    const isOlder = (key: string) => {
      const match = ownKey.exec(key.slice(root.length));
      return match !== null && Number(match.groups?.generation ?? 0) < generation;
    };
    const older = [...(await store.scan(root)).keys()].filter(isOlder);
    const changes = new Map<string, string | undefined>(older.map((key) => [key, undefined]));
    await store.write(changes.set(toNewestKey(task), String(generation)));
  }
  return { generation, prefix: generation === 0 ? root : `${root}__${generation}/` };
}

function toNewestKey({ topologyName }: Task): string {
  return `${topologyName}/__generation`;
}

/**
 * Returns the submission time, which is the last part of the topology id. A local run returns Infinity, so that it
 * always uses the newest generation.
 */
function getSubmitTimeMs(task: Task): number {
  if (isLocalRun(task)) return Number.POSITIVE_INFINITY;
  return Number(/\d+$/.exec(task.topologyId)?.[0] ?? 0) * 1000;
}
