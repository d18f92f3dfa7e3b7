/**
 * What the savepoint command and the tasks tell each other.
 * Both engines have ZooKeeper and a blob store, so it needs nothing else.
 *
 * To save, the command writes a request, and renews it all the time. Each task answers with a report.
 * First the spouts pause. When all reports say "at rest" twice, with no change in between, each task uploads its
 * sections as blobs. A last report that still shows no change proves that the sections belong to one moment.
 * A task goes on when the request is gone, or has not been renewed for `leaseMs`.
 *
 * To restore, the command uploads the sections, and writes a plan with a pending node for each task.
 * A task with such a node loads its sections while it opens, and then removes the node.
 */
import type { Text } from "../../platform/i18n/index.ts";
import {
  type Conf,
  chooseFieldsTask,
  decodeKey,
  type SavedEntry,
  savepointKeys,
  stateKeys,
} from "../topology/index.ts";

/** A task goes on by itself if the request has not changed for so long. */
export const leaseMs = 30_000;

export interface SavepointRequest {
  readonly id: string;
  /** `stopped`: the topology is killed, so its spouts stay paused. */
  readonly phase: "pausing" | "writing" | "stopped";
  /** It rises with each renewal. */
  readonly round: number;
}

/** A part of a savepoint, from one task. */
export interface Section {
  readonly kind: "bolt" | "trident" | "kafka" | "files" | "positions";
  readonly component: string;
  /** The index of the task, and the number of the component's tasks. */
  readonly taskIndex: number;
  readonly tasks: number;
  /**
   * Only for Trident: the name of the state or stream, and a state's last transaction.
   * Merged streams have their names joined by `+`.
   */
  readonly name?: string;
  readonly txid?: number;
  /** Only for a bolt that is restored with another number of tasks: the number of fields of its grouping. */
  readonly groupingFields?: number;
  readonly entries: number;
  readonly bytes: number;
}

export interface StoredSection extends Section {
  readonly blobKey: string;
}

export interface TaskReport {
  /** The id and the round of the request that it answers. */
  readonly id: string;
  readonly round: number;
  readonly isAtRest: boolean;
  /** It changes with the task's content, and when the task has started again or gone on meanwhile. */
  readonly version: string;
  /** The entries that it has uploaded so far. */
  readonly entries: number;
  /** Absent until all are uploaded. */
  readonly sections?: readonly StoredSection[];
  /** True means that the task has a state that no savepoint can hold. */
  readonly hasForeignState?: boolean;
  /** Why the upload has failed. */
  readonly error?: Text;
}

export interface RestorePlan {
  /** False means that the sources' positions are not written yet. */
  readonly isReady: boolean;
  readonly sections: readonly StoredSection[];
}

/** `conf`: the component's own. All spouts take part, and the bolts that keep something. */
export function takesPart(isSpout: boolean, conf: Conf): boolean {
  return isSpout || stateKeys.kind in conf || savepointKeys.states in conf;
}

/** The paths are those of the `TransactionalState`. */
export function getTopologyPath(topologyId: string): string {
  return `__savepoints/${topologyId}`;
}

export function getRequestPath(topologyId: string): string {
  return `${getTopologyPath(topologyId)}/request`;
}

/** The children are named by task ids. */
export function getReportsPath(topologyId: string): string {
  return `${getTopologyPath(topologyId)}/reports`;
}

/**
 * The node has the plan. The children are the pending nodes, each with the number of entries that its task has read.
 */
export function getRestorePath(restoreId: string): string {
  return `__restores/${restoreId}`;
}

/** The node has the id of a restore of this topology that has begun, and has not loaded everything. */
export function getUnfinishedPath(topologyName: string): string {
  return `__unfinished-restores/${topologyName}`;
}

export function getPendingPath(restoreId: string, component: string, taskIndex: number): string {
  return `${getRestorePath(restoreId)}/${encodeURIComponent(component)}#${taskIndex}`;
}

/** A section is a line for each entry. JSON has no tab and no line break. */
export function formatEntries(entries: readonly SavedEntry[]): Uint8Array {
  let text = "";
  for (const [key, value] of entries) text += `${key}\t${value}\n`;
  return Buffer.from(text);
}

/** Returns the entries of each chunk. A line may go on in the next chunk. */
export async function* parseEntries(chunks: AsyncIterable<Uint8Array>): AsyncGenerator<readonly SavedEntry[]> {
  const decoder = new TextDecoder();
  let rest = "";
  for await (const chunk of chunks) {
    const lines = decoder.decode(chunk, { stream: true }).split("\n");
    lines[0] = rest + lines[0];
    rest = lines.pop() ?? "";
    yield lines.map((line) => {
      const tab = line.indexOf("\t");
      return [line.slice(0, tab), line.slice(tab + 1)];
    });
  }
}

/**
 * Returns the index of the task to which a grouping by so many fields sends a saved key of a bolt. The key of one field
 * is its value, and that of several is the list of their values. Returns null if the key is no such list.
 */
export function chooseTaskOfKey(savedKey: string, groupingFields: number, tasks: number): number | null {
  const key = decodeKey(savedKey);
  const values = groupingFields === 1 ? [key] : key;
  if (!Array.isArray(values) || values.length !== groupingFields) return null;
  return chooseFieldsTask(values, [...values.keys()], tasks);
}

const blobPrefix = "storm-lab-savepoint-";

/** `parts` tell this section from all others: `save` or `restore`, the id of the request or plan, and numbers. */
export function toBlobKey(topologyName: string, ...parts: readonly (string | number)[]): string {
  return `${toBlobPrefix(topologyName, ...parts)}section`;
}

/** Returns the beginning of the keys whose first parts are these. A topology's name has no dot. */
export function toBlobPrefix(topologyName: string, ...parts: readonly (string | number)[]): string {
  return `${blobPrefix}${[topologyName, ...parts].join(".")}.`;
}

/** Returns true if the blob holds a section on its way to or from a file. */
export function isSavepointBlob(key: string): boolean {
  return key.startsWith(blobPrefix);
}
