/**
 * Shows the tree as the next request must see it: with changes that are proposed but not applied yet. The newest record
 * of each path counts. Source: PrepRequestProcessor.ChangeRecord, ZooKeeperServer.outstandingChanges of 3.8.
 */
import type { Acl } from "../../../platform/wire/zookeeper/index.ts";
import type { DataTree } from "./data-tree.ts";

export interface ChangeRecord {
  readonly zxid: number;
  readonly path: string;
  /** False means that the change deletes the node. */
  readonly exists: boolean;
  readonly owner: bigint;
  readonly version: number;
  readonly cversion: number;
  readonly aversion: number;
  readonly childCount: number;
  readonly acl: readonly Acl[];
  readonly dataBytes: number;
}

interface Entry {
  readonly record: ChangeRecord;
  /** The path's record before this one, to undo a failed multi. */
  readonly before: ChangeRecord | undefined;
}

export class ChangeRecords {
  readonly #tree: DataTree;
  readonly #newest = new Map<string, ChangeRecord>();
  /** In the order of zxids. The first `#applied` entries are finished. */
  #entries: Entry[] = [];
  #applied = 0;

  constructor(tree: DataTree) {
    this.#tree = tree;
  }

  /** Returns the node's newest pending record, or else its current state. Returns null if the node does not exist. */
  get(path: string, zxid: number): ChangeRecord | null {
    const outstanding = this.#newest.get(path);
    if (outstanding !== undefined) return outstanding.exists ? outstanding : null;
    const node = this.#tree.get(path);
    if (node === undefined) return null;
    return {
      zxid,
      path,
      exists: true,
      owner: node.owner,
      version: node.version,
      cversion: node.cversion,
      aversion: node.aversion,
      childCount: node.childCount,
      acl: this.#tree.getAcl(node),
      dataBytes: node.dataLength,
    };
  }

  add(record: ChangeRecord): void {
    this.#entries.push({ record, before: this.#newest.get(record.path) });
    this.#newest.set(record.path, record);
  }

  /** Discards the records up to `zxid`, once the tree contains them. */
  onApplied(zxid: number): void {
    while (this.#applied < this.#entries.length && this.#entries[this.#applied]!.record.zxid <= zxid) {
      const { record } = this.#entries[this.#applied]!;
      if (this.#newest.get(record.path) === record) this.#newest.delete(record.path);
      this.#applied++;
    }
    if (this.#applied === this.#entries.length) {
      this.#entries = [];
      this.#applied = 0;
    } else if (this.#applied > 1024) {
      this.#entries.splice(0, this.#applied);
      this.#applied = 0;
    }
  }

  /** Removes all records of a failed multi. */
  rollBack(zxid: number): void {
    while (this.#entries.length > this.#applied && this.#entries.at(-1)!.record.zxid === zxid) {
      const { record, before } = this.#entries.pop()!;
      if (before === undefined) this.#newest.delete(record.path);
      else this.#newest.set(record.path, before);
    }
  }

  /** Returns the session's ephemeral nodes as they will be when all pending changes are applied. */
  listEphemerals(sessionId: bigint): Set<string> {
    const paths = new Set(this.#tree.ephemerals.get(sessionId));
    for (let index = this.#applied; index < this.#entries.length; index++) {
      const { record } = this.#entries[index]!;
      if (!record.exists) paths.delete(record.path);
      else if (record.owner === sessionId) paths.add(record.path);
    }
    return paths;
  }

  clear(): void {
    this.#newest.clear();
    this.#entries = [];
    this.#applied = 0;
  }

  get size(): number {
    return this.#entries.length - this.#applied;
  }
}
