/**
 * Reads each topology's normalised structure and conf from their blobs. They stay in memory as long as the blob's
 * version stays the same, because every page and every round of scheduling needs them.
 */

import { gunzipSync, gzipSync } from "node:zlib";
import { parseJsonObject, settleAll, writeJson } from "../../platform/base/index.ts";
import { gzipThrift, StormTopology } from "../../platform/wire/thrift/index.ts";
import { getTopologyBlobKeys, type LeaderWrites } from "../cluster-state/index.ts";
import type { BlobStore } from "./blobs/blob-store.ts";
import type { ConfObject } from "./conf-values.ts";

export interface StoredTopology {
  readonly conf: ConfObject;
  readonly topology: StormTopology;
}

/** The maximum size of a decompressed conf. */
const confBytesMax = 16 * 1024 * 1024;
/**
 * The cache size. It must exceed the number of topologies, because each scheduling round reads all of them in order, so
 * every read from a smaller cache would miss.
 */
const cachedMax = 10_000;

export class TopologyStore {
  readonly #blobs: BlobStore;
  readonly #cached = new Map<string, { readonly versions: string; readonly stored: StoredTopology }>();

  constructor(blobs: BlobStore) {
    this.#blobs = blobs;
  }

  /** Returns null if this nimbus does not have the topology's blobs. */
  async read(id: string): Promise<StoredTopology | null> {
    const { code, conf } = getTopologyBlobKeys(id);
    if (!this.#blobs.has(code) || !this.#blobs.has(conf)) return null;
    const versions = `${await this.#blobs.readVersion(code)} ${await this.#blobs.readVersion(conf)}`;
    const cached = this.#cached.get(id);
    if (cached?.versions === versions) return cached.stored;
    const stored = {
      conf: parseJsonObject(
        gunzipSync(await this.#blobs.read(conf), { maxOutputLength: confBytesMax }).toString("utf8"),
      ),
      topology: gzipThrift(StormTopology).decode(await this.#blobs.read(code)),
    };
    this.#cached.delete(id);
    this.#cached.set(id, { versions, stored });
    for (const oldest of this.#cached.keys()) {
      if (this.#cached.size <= cachedMax) break;
      this.#cached.delete(oldest);
    }
    return stored;
  }

  async write(id: string, { conf, topology }: StoredTopology, writes: LeaderWrites): Promise<void> {
    const keys = getTopologyBlobKeys(id);
    const code = gzipThrift(StormTopology).encode(topology);
    const confBytes = gzipSync(writeJson(conf));
    await settleAll([this.#blobs.put(keys.code, code, writes), this.#blobs.put(keys.conf, confBytes, writes)]);
  }

  forget(id: string): void {
    this.#cached.delete(id);
  }
}
