/**
 * The protocol between the savepoint command and the tasks. It uses only ZooKeeper and the blob store, which both
 * engines have.
 *
 * To save, the command writes a request and keeps renewing it, and each task responds with reports. First the spouts
 * pause. When all tasks report "at rest" twice with no change in between, each uploads its sections as blobs. A final
 * unchanged report proves that the sections are consistent. A task resumes when the request is deleted, or has not been
 * renewed for `leaseMs`.
 *
 * To restore, the command uploads the sections and writes a plan with a pending znode for each task. A task with such a
 * znode loads its sections while it opens, and then deletes the znode.
 */
import type { Text } from "../../platform/i18n/index.ts";
import {
  type Conf,
  chooseFieldsTask,
  decodeKey,
  isWindowed,
  type SavedEntry,
  savepointKeys,
  stateKeys,
} from "../topology/index.ts";

/** A paused task resumes if the request has not been renewed for this long. */
export const leaseMs = 30_000;

export interface SavepointRequest {
  readonly id: string;
  /** `stopped`: the topology is killed, so its spouts stay paused. */
  readonly phase: "pausing" | "writing" | "stopped";
  /** True in a drain, where only states in memory are saved. Default: false. */
  readonly isDrain?: boolean;
  /** Incremented on each renewal. */
  readonly round: number;
}

/** A part of a savepoint, from one task. */
export interface Section {
  readonly kind: "bolt" | "trident" | "window" | "kafka" | "files" | "positions";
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
  /** Only for a bolt: the result of `formatGroupings`. Default: unknown. */
  readonly groupings?: readonly string[];
  /** Only for a bolt that is restored with a different task count: the number of fields in its grouping. */
  readonly groupingFields?: number;
  readonly entries: number;
  readonly bytes: number;
}

export interface StoredSection extends Section {
  readonly blobKey: string;
}

export interface TaskReport {
  /** The id and the round of the request that this report responds to. */
  readonly id: string;
  readonly round: number;
  readonly isAtRest: boolean;
  /** Changes whenever the task's data changes, or the task restarts or resumes. */
  readonly version: string;
  /** The number of tuples that a spout waits for. Default: 0. */
  readonly pending?: number;
  /** The number of entries that the task has uploaded so far. */
  readonly entries: number;
  /** Absent until all sections are uploaded. */
  readonly sections?: readonly StoredSection[];
  /** True if the task has a state that savepoints do not support. */
  readonly hasForeignState?: boolean;
  /** Why the upload has failed. */
  readonly error?: Text;
}

export interface RestorePlan {
  /** False if the sources' positions are not written yet. */
  readonly isReady: boolean;
  readonly sections: readonly StoredSection[];
}

/** True for spouts and for bolts with state or windows, which take part in savepoints. `conf` is the component's. */
export function takesPart(isSpout: boolean, conf: Conf): boolean {
  return isSpout || hasState(conf) || isWindowed(conf);
}

export function hasState(conf: Conf): boolean {
  return stateKeys.kind in conf || savepointKeys.states in conf;
}

/** All paths in this file are relative to the root of the `TransactionalState`. */
export function getTopologyPath(topologyId: string): string {
  return `__savepoints/${topologyId}`;
}

export function getRequestPath(topologyId: string): string {
  return `${getTopologyPath(topologyId)}/request`;
}

/** The znode has one child per task, named after the task id. */
export function getReportsPath(topologyId: string): string {
  return `${getTopologyPath(topologyId)}/reports`;
}

/** The znode contains the restore plan. Each child is a pending task, with the number of entries that it has read. */
export function getRestorePath(restoreId: string): string {
  return `__restores/${restoreId}`;
}

/** The znode contains the id of the topology's restore that has started but not finished. */
export function getUnfinishedPath(topologyName: string): string {
  return `__unfinished-restores/${topologyName}`;
}

export function getPendingPath(restoreId: string, component: string, taskIndex: number): string {
  return `${getRestorePath(restoreId)}/${encodeURIComponent(component)}#${taskIndex}`;
}

/** Writes one line per entry. Tabs and newlines are safe separators, because JSON escapes them. */
export function formatEntries(entries: readonly SavedEntry[]): Uint8Array {
  let text = "";
  for (const [key, value] of entries) text += `${key}\t${value}\n`;
  return Buffer.from(text);
}

/** Returns the entries of each chunk. A line may continue in the next chunk. */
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

/** Returns the path and the text of a znode in a `positions` section. An empty text means that it has no data. */
export function parsePosition([key, value]: SavedEntry): { readonly path: string; readonly text: string } {
  const text = JSON.parse(value) as string;
  // Older savepoints have the byte that marks a znode as a mere parent, which `TransactionalState` reads as no text.
  return { path: JSON.parse(key) as string, text: text === "\u0007" ? "" : text };
}

/**
 * Returns the index of the task to which a fields grouping routes a saved key. With one grouping field, the key is its
 * value. With several, the key must be a list of their values, or the result is null.
 */
export function chooseTaskOfKey(savedKey: string, groupingFields: number, tasks: number): number | null {
  const key = decodeKey(savedKey);
  const values = groupingFields === 1 ? [key] : key;
  if (!Array.isArray(values) || values.length !== groupingFields) return null;
  return chooseFieldsTask(values, [...values.keys()], tasks);
}

const blobPrefix = "storm-lab-savepoint-";

/** `parts` identify the section: `save` or `restore`, the id of the request or plan, and numbers. */
export function toBlobKey(topologyName: string, ...parts: readonly (string | number)[]): string {
  return `${toBlobPrefix(topologyName, ...parts)}section`;
}

/**
 * Returns the prefix of the blob keys that start with `parts`. It is unambiguous because topology names have no dots.
 */
export function toBlobPrefix(topologyName: string, ...parts: readonly (string | number)[]): string {
  return `${blobPrefix}${[topologyName, ...parts].join(".")}.`;
}

/** Returns true for a temporary blob that holds a savepoint section. */
export function isSavepointBlob(key: string): boolean {
  return key.startsWith(blobPrefix);
}
