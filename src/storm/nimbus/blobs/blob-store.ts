/**
 * The blobs of one nimbus: its files, and the znodes that tell the other nimbuses which version it has. Only the leader
 * creates versions; the others hold copies. Source: LocalFsBlobStore and KeySequenceNumber of Storm 2.8.
 */

import {
  KeyAlreadyExistsException,
  KeyNotFoundException,
  type ReadableBlobMeta,
  type SettableBlobMeta,
} from "../../../platform/wire/thrift/index.ts";
import type { Runtime } from "../../../runtime/index.ts";
import {
  type BlobHolder,
  type ClusterState,
  defaultBlobMeta,
  type LeaderWrites,
  type PersistentNode,
} from "../../cluster-state/index.ts";
import { type BlobDraft, type BlobFiles, type BlobReader, isMissing } from "./blob-files.ts";
import { checkBlobKey, findBlobTopologyId, isBlobKey } from "./blob-keys.ts";

const firstVersion = 1;
const chunkBytes = 256 * 1024;

export class BlobStore {
  readonly #runtime: Runtime;
  readonly #state: ClusterState;
  readonly #files: BlobFiles;
  readonly #nimbusId: string;
  readonly #keys = new Set<string>();
  readonly #kept = new Map<string, { readonly version: number; readonly node: PersistentNode }>();

  constructor(runtime: Runtime, state: ClusterState, files: BlobFiles, nimbusId: string) {
    this.#runtime = runtime;
    this.#state = state;
    this.#files = files;
    this.#nimbusId = nimbusId;
  }

  /** Loads the blobs on disk. Deletes any that are not registered in ZooKeeper, which are unfinished or deleted. */
  async load(): Promise<void> {
    await this.#state.sync();
    const known = new Set(await this.#state.listBlobKeys());
    for (const key of await this.#files.load()) {
      if (known.has(key)) this.#keys.add(key);
      else await this.#files.delete(key);
    }
  }

  get keys(): string[] {
    return [...this.#keys].sort();
  }

  has(key: string): boolean {
    return this.#keys.has(key);
  }

  /** Like `has`, but also checks the disk, where the files may have been deleted since they were loaded. */
  async isOnDisk(key: string): Promise<boolean> {
    return this.has(key) && (await this.#files.has(key));
  }

  /** Loads a blob that was added to the disk after startup, as by `doctor --fix`. Returns true if the blob exists. */
  async loadIfPresent(key: string): Promise<boolean> {
    if (!this.has(key) && isBlobKey(key) && (await this.#files.readMeta(key)) !== null) this.#keys.add(key);
    return this.has(key);
  }

  /** The ids of the topologies for which this nimbus has at least one blob. */
  get topologyIds(): Set<string> {
    const ids = new Set<string>();
    for (const key of this.#keys) {
      const id = findBlobTopologyId(key);
      if (id !== null) ids.add(id);
    }
    return ids;
  }

  /** Begins a new blob; `publish` commits it. Throws KeyAlreadyExistsException. */
  async create(key: string, meta: SettableBlobMeta): Promise<BlobDraft> {
    checkBlobKey(key);
    if (await this.isOnDisk(key)) throw KeyAlreadyExistsException.error({ msg: key });
    await this.#files.setMeta(key, meta);
    return this.#files.write(key);
  }

  /** Begins a new version; `publish` commits it. Throws KeyNotFoundException. */
  update(key: string): Promise<BlobDraft> {
    this.#requireBlob(key);
    return this.#files.write(key);
  }

  /** Makes the draft the blob's next version. Only the leader may do this. */
  async publish(key: string, draft: BlobDraft, writes: LeaderWrites): Promise<void> {
    if (!this.has(key)) {
      await draft.commit();
      this.#keys.add(key);
      await this.#hold(key, firstVersion);
      await writes.setBlobMaxVersion(key, firstVersion);
      return;
    }
    const version = (await this.#readNewestVersion(key)) + 1;
    await writes.setBlobMaxVersion(key, version);
    await draft.commit();
    await this.#hold(key, version);
  }

  /** Creates or replaces the blob. */
  async put(key: string, bytes: Uint8Array, writes: LeaderWrites): Promise<void> {
    const draft = this.has(key) ? await this.update(key) : await this.create(key, defaultBlobMeta);
    await this.fill(draft, [bytes]);
    await this.publish(key, draft, writes);
  }

  /** Writes all chunks, or cancels the draft. */
  async fill(draft: BlobDraft, chunks: Iterable<Uint8Array> | AsyncIterable<Uint8Array>): Promise<void> {
    try {
      for await (const chunk of chunks) await draft.write(chunk);
    } catch (error) {
      await draft.cancel();
      throw error;
    }
  }

  /** Stores a copy of another nimbus's blob, under the given version. */
  async copy(key: string, draft: BlobDraft, meta: SettableBlobMeta, version: number): Promise<void> {
    await this.#files.setMeta(key, meta);
    await draft.commit();
    this.#keys.add(key);
    await this.#hold(key, version);
  }

  createCopyDraft(key: string): Promise<BlobDraft> {
    checkBlobKey(key);
    return this.#files.write(key);
  }

  /** Announces to the other nimbuses that this nimbus has the given version of the blob. */
  async hold(key: string, version: number): Promise<void> {
    if (this.#kept.get(key)?.version !== version) await this.#hold(key, version);
  }

  /** Returns the version that this nimbus has announced, or 0 if none. */
  getHeldVersion(key: string): number {
    return this.#kept.get(key)?.version ?? 0;
  }

  /** Announces this copy as the newest, because no running nimbus has a newer one. */
  async holdAsNewest(key: string): Promise<void> {
    if (this.getHeldVersion(key) === 0) await this.#hold(key, await this.#readNewestVersion(key));
  }

  /** Throws KeyNotFoundException. */
  async readMeta(key: string): Promise<ReadableBlobMeta> {
    this.#requireBlob(key);
    const meta = await this.#files.readMeta(key);
    if (meta === null) throw notFoundError(key);
    return meta;
  }

  /**
   * A number that changes with the blob's content. It is usually known without reading the disk.
   * Throws KeyNotFoundException.
   */
  async readVersion(key: string): Promise<number> {
    this.#requireBlob(key);
    try {
      return await this.#files.readVersion(key);
    } catch (error) {
      throw isMissing(error) ? notFoundError(key) : error;
    }
  }

  async setMeta(key: string, meta: SettableBlobMeta): Promise<void> {
    this.#requireBlob(key);
    await this.#files.setMeta(key, meta);
  }

  /** Throws KeyNotFoundException. */
  async open(key: string): Promise<{ readonly reader: BlobReader; readonly version: number }> {
    const version = await this.readVersion(key);
    try {
      return { reader: await this.#files.open(key), version };
    } catch (error) {
      throw isMissing(error) ? notFoundError(key) : error;
    }
  }

  /** Returns the whole blob; use it for small ones. Throws KeyNotFoundException. */
  async read(key: string): Promise<Uint8Array> {
    const { reader } = await this.open(key);
    try {
      const chunks: Uint8Array[] = [];
      for (;;) {
        const chunk = await reader.read(chunkBytes);
        if (chunk.length === 0) return Buffer.concat(chunks);
        chunks.push(chunk);
      }
    } finally {
      await reader.close();
    }
  }

  /** Deletes the blob locally and in ZooKeeper. */
  async delete(key: string, writes: LeaderWrites): Promise<void> {
    await this.drop(key);
    await writes.removeBlob(key);
  }

  /** Deletes only the local copy of a blob that is no longer registered in ZooKeeper. */
  async drop(key: string): Promise<void> {
    this.#keys.delete(key);
    const kept = this.#kept.get(key);
    this.#kept.delete(key);
    await kept?.node.close();
    await this.#files.delete(key);
  }

  /** The number of nimbuses that have the blob, in any version. */
  async countReplicas(key: string): Promise<number> {
    this.#requireBlob(key);
    return (await this.#state.listBlobHolders(key)).length;
  }

  /** The running nimbuses, except this one, that have the newest version. */
  static findNewestPeers(holders: readonly BlobHolder[], nimbusId: string): readonly BlobHolder[] {
    const newest = Math.max(0, ...holders.map(({ version }) => version));
    return holders.filter(({ nimbusId: id, version }) => version === newest && id !== nimbusId);
  }

  async #readNewestVersion(key: string): Promise<number> {
    const [max, holders] = await Promise.all([this.#state.getBlobMaxVersion(key), this.#state.listBlobHolders(key)]);
    return Math.max(firstVersion, max ?? 0, ...holders.map(({ version }) => version));
  }

  async #hold(key: string, version: number): Promise<void> {
    const before = this.#kept.get(key);
    this.#kept.delete(key);
    await before?.node.close();
    const node = await this.#state.keepBlob(key, this.#nimbusId, version);
    if (this.has(key)) this.#kept.set(key, { version, node });
    else await node.close();
    this.#runtime.log.debug(`Blob ${key} is stored locally as version ${version}`);
  }

  #requireBlob(key: string): void {
    if (!this.has(key)) throw notFoundError(key);
  }
}

function notFoundError(key: string): Error {
  return KeyNotFoundException.error({ msg: key });
}
