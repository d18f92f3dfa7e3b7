/** Chooses the generation of a topology's states in a store, and removes the older ones (docs/design/state.md). */
import { getStateGeneration, isLocalRun, type SystemContext } from "../topology/index.ts";
import { requireNoClusterState } from "./identity/claim.ts";
import type { StateStore } from "./state-store.ts";

/** Matches the part after `TOPOLOGY/` in storm-lab's keys. All other keys belong to the user and are never deleted. */
const ownKey = /^(?:__(?<generation>\d+)\/)?[^/]+#\d+\/(?:value\/|changelog\/|prepared$|step$|epoch$|counter$)/;

type Task = Pick<SystemContext, "conf" | "topologyName" | "topologyId" | "host" | "defersTaskIds">;

/**
 * Returns the task's generation and the store's newest generation, which is kept in the store because it outlives
 * ZooKeeper's data. A late-starting worker of a replaced topology stays in its own generation.
 */
export async function findGeneration(store: StateStore, task: Task): Promise<{ generation: number; newest: number }> {
  const newest = Number((await store.get([toNewestKey(task)]))[0] ?? 0);
  return { generation: Math.max(getStateGeneration(task.conf), newest < getSubmitTimeMs(task) ? newest : 0), newest };
}

/** Returns the key prefix of the task's generation. Throws SL-STATE-MISMATCH. */
export async function enterGeneration(store: StateStore, task: Task): Promise<string> {
  if (isLocalRun(task)) await requireNoClusterState(store, task.topologyName);
  const root = `${task.topologyName}/`;
  const { generation, newest } = await findGeneration(store, task);
  if (generation > newest) {
    const isOlder = (key: string) => {
      const match = ownKey.exec(key.slice(root.length));
      return match !== null && Number(match.groups?.generation ?? 0) < generation;
    };
    const older = [...(await store.scan(root)).keys()].filter(isOlder);
    const changes = new Map<string, string | undefined>(older.map((key) => [key, undefined]));
    await store.write(changes.set(toNewestKey(task), String(generation)));
  }
  return generation === 0 ? root : `${root}__${generation}/`;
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
