/** Implements the Thrift methods for blobs and uploads. Any nimbus serves reads, but only the leader modifies blobs. */

import {
  applicationError,
  IllegalStateException,
  KeyNotFoundException,
  listDependencyKeys,
} from "../../../platform/wire/thrift/index.ts";
import { listMappedBlobs } from "../../conf/index.ts";
import type { BlobDraft, BlobReader } from "../blobs/blob-files.ts";
import { findBlobTopologyId } from "../blobs/blob-keys.ts";
import type { NimbusContext } from "../nimbus-context.ts";
import type { NimbusCalls } from "../readiness.ts";
import { Sessions } from "../sessions.ts";

interface Upload {
  readonly key: string;
  readonly draft: BlobDraft;
}

const sessionsMax = 1000;
const blobBytesMax = 512 * 1024 * 1024;
/** The maximum size of a download chunk. Stock clients read frames of up to 1 MiB. */
const chunkBytes = 256 * 1024;
/** The maximum number of keys per response, as in Storm. */
const listedMax = 100;

export class BlobService {
  readonly #context: NimbusContext;
  readonly #uploads: Sessions<Upload>;
  readonly #downloads: Sessions<BlobReader>;
  readonly #lists: Sessions<string[]>;

  constructor(context: NimbusContext) {
    const { runtime, settings } = context;
    this.#context = context;
    const shared = { expiryMs: settings.fileExpiryMs, max: sessionsMax };
    this.#uploads = new Sessions(runtime, { ...shared, name: "blob upload", release: ({ draft }) => draft.cancel() });
    this.#downloads = new Sessions(runtime, { ...shared, name: "blob download", release: (reader) => reader.close() });
    this.#lists = new Sessions(runtime, { ...shared, name: "list of blobs", release: async () => {} });
  }

  async stop(): Promise<void> {
    await this.#uploads.stop();
    await this.#downloads.stop();
    await this.#lists.stop();
  }

  get calls() {
    return { ...this.#createWriteCalls(), ...this.#createReadCalls(), ...this.#createFileCalls() };
  }

  #createWriteCalls() {
    const { leader, blobs } = this.#context;
    return {
      beginCreateBlob: async ({ key, meta }) => {
        await leader.require();
        return this.#begin(key, await blobs.create(key, meta));
      },
      beginUpdateBlob: async ({ key }) => {
        await leader.require();
        return this.#begin(key, await blobs.update(key));
      },
      uploadBlobChunk: async ({ session, chunk }) => {
        await useSession(session, this.#uploads, async ({ key, draft }) => {
          if (draft.bytes + chunk.length > blobBytesMax) {
            throw applicationError("INTERNAL_ERROR", `blob ${key} is larger than ${blobBytesMax / 1024 / 1024} MB`);
          }
          await draft.write(chunk);
          return true;
        });
      },
      finishBlobUpload: async ({ session }) => {
        const term = await leader.require();
        await useSession(session, this.#uploads, async ({ key, draft }) => {
          this.#uploads.end(session);
          await blobs.publish(key, draft, term.writes);
          return true;
        });
      },
      cancelBlobUpload: async ({ session }) => {
        await useSession(session, this.#uploads, async ({ draft }) => {
          this.#uploads.end(session);
          await draft.cancel();
          return true;
        });
      },
      setBlobMeta: async ({ key, meta }) => {
        await leader.require();
        await blobs.setMeta(key, meta);
      },
      deleteBlob: ({ key }) => this.#delete(key),
      updateBlobReplication: () => {
        throw applicationError(
          "INTERNAL_ERROR",
          "For local file system blob store the update blobs function does not work. " +
            "Please use HDFS blob store to make this feature available.",
        );
      },
      createStateInZookeeper: async ({ key }) => {
        if (blobs.has(key)) await blobs.holdAsNewest(key);
      },
    } satisfies Partial<NimbusCalls>;
  }

  #createReadCalls() {
    const { blobs } = this.#context;
    return {
      getBlobMeta: ({ key }) => blobs.readMeta(key),
      beginBlobDownload: async ({ key }) => {
        const { reader, version } = await blobs.open(key);
        const session = await closeOnError(reader, () => this.#downloads.begin(reader));
        return { version, session, data_size: reader.size };
      },
      downloadBlobChunk: ({ session }) =>
        useSession(session, this.#downloads, async (reader) => {
          const chunk = await reader.read(chunkBytes);
          if (chunk.length > 0) return chunk;
          this.#downloads.end(session);
          await reader.close();
          return chunk;
        }),
      listBlobs: async ({ session }) => {
        const id = session === "" ? this.#lists.begin(blobs.keys) : session;
        const keys = await this.#lists.use(id, async (left) => {
          const next = left.splice(0, listedMax);
          if (next.length === 0) this.#lists.end(id);
          return next;
        });
        if (keys === null)
          throw applicationError("INTERNAL_ERROR", `Blob list for session ${id} does not exist (or timed out)`);
        return { keys, session: id };
      },
      getBlobReplication: ({ key }) => blobs.countReplicas(key),
      isRemoteBlobExists: ({ blobKey }) => blobs.isOnDisk(blobKey),
    } satisfies Partial<NimbusCalls>;
  }

  #createFileCalls() {
    const { leader, inbox } = this.#context;
    return {
      beginFileUpload: async () => {
        await leader.require();
        return inbox.begin();
      },
      uploadChunk: ({ location, chunk }) => inbox.writeChunk(location, chunk),
      finishFileUpload: async ({ location }, { connection }) => {
        await inbox.finish(location);
        // Discard the upload only if an oversized submission closed the connection. Other clients may reconnect to use
        // it.
        connection.onGone(() => void (connection.isRefused && inbox.discard(location)));
      },
      downloadChunk: ({ id }) => {
        throw applicationError("INTERNAL_ERROR", `Could not find input stream for id ${id}`);
      },
    } satisfies Partial<NimbusCalls>;
  }

  async #begin(key: string, draft: BlobDraft): Promise<string> {
    try {
      return this.#uploads.begin({ key, draft });
    } catch (error) {
      await draft.cancel();
      throw error;
    }
  }

  async #delete(key: string): Promise<void> {
    const { leader, blobs, state, store } = this.#context;
    const term = await leader.require();
    if (!blobs.has(key)) throw KeyNotFoundException.error({ msg: key });
    for (const id of await state.listTopologyIds()) {
      const stored = await store.read(id);
      const isMapped = listMappedBlobs(stored?.conf ?? {}).some((blob) => blob.key === key);
      const isLibrary = stored !== null && listDependencyKeys(stored.topology).includes(key);
      if (id === findBlobTopologyId(key) || isMapped || isLibrary)
        throw IllegalStateException.error({
          msg: `Attempting to delete blob ${key} from under active topology ${id}; kill it first`,
        });
    }
    await blobs.delete(key, term.writes);
  }
}

async function useSession<T, R>(session: string, sessions: Sessions<T>, work: (value: T) => Promise<R>): Promise<R> {
  const result = await sessions.use(session, work);
  if (result === null)
    throw applicationError("INTERNAL_ERROR", `Blob for session ${session} does not exist (or timed out)`);
  return result;
}

async function closeOnError<R>(reader: BlobReader, use: () => R): Promise<R> {
  try {
    return use();
  } catch (error) {
    await reader.close();
    throw error;
  }
}
