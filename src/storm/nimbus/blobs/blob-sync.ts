/**
 * Keeps the blobs of a standby nimbus up to date, so that it can take over when the leader dies. It copies missing
 * blobs from nimbuses that have the newest version, and removes deleted ones. Source: LocalFsBlobStoreSynchronizer.
 */
import { getErrorMessage } from "../../../platform/base/index.ts";
import type { Runtime } from "../../../runtime/index.ts";
import { type BlobHolder, type ClusterState, watchZnodes, type ZnodeWatcher } from "../../cluster-state/index.ts";
import { withPeerBlob } from "./blob-peer.ts";
import { BlobStore } from "./blob-store.ts";

/** For each key, the nimbuses that have the blob, with their versions. */
type KnownBlobs = ReadonlyMap<string, readonly BlobHolder[]>;

export class BlobSync {
  readonly #runtime: Runtime;
  readonly #state: ClusterState;
  readonly #store: BlobStore;
  readonly #nimbusId: string;
  readonly #pollMs: number;
  readonly #onRound: () => Promise<void>;
  #watcher: ZnodeWatcher | null = null;
  #running: Promise<void> = Promise.resolve();
  /** The last problem that was logged. */
  #problem: string | null = null;

  /** `onRound` is called after each round, even if a blob is still missing, because that blob may be unused. */
  constructor(
    runtime: Runtime,
    state: ClusterState,
    store: BlobStore,
    options: { readonly nimbusId: string; readonly pollMs: number; readonly onRound: () => Promise<void> },
  ) {
    this.#runtime = runtime;
    this.#state = state;
    this.#store = store;
    this.#nimbusId = options.nimbusId;
    this.#pollMs = options.pollMs;
    this.#onRound = options.onRound;
  }

  start(): void {
    this.#watcher ??= watchZnodes(this.#runtime, {
      name: "the blobs of the other nimbuses",
      pollMs: this.#pollMs,
      read: (watch) => this.#read(watch),
      onValue: (known) => {
        this.#running = this.#reconcile(known);
        return this.#running;
      },
    });
  }

  /** Stops syncing, and resolves once all work in progress has finished. */
  async stop(): Promise<void> {
    this.#watcher?.stop();
    this.#watcher = null;
    await this.#running.catch(() => undefined);
  }

  /**
   * Copies blobs that are missing or outdated. Returns the keys that no running nimbus could provide, with the reasons.
   * Call it while the sync is stopped, before this nimbus becomes the leader.
   */
  async complete(keys: readonly string[]): Promise<Map<string, string>> {
    const missing = new Map<string, string>();
    for (const key of keys) {
      const problem = await this.#copyIfNewer(key, await this.#state.listBlobHolders(key));
      if (problem !== null && !this.#store.has(key)) missing.set(key, problem);
    }
    return missing;
  }

  async #read(watch: () => void): Promise<KnownBlobs> {
    const known = new Map<string, readonly BlobHolder[]>();
    for (const key of await this.#state.listBlobKeys(watch))
      known.set(key, await this.#state.listBlobHolders(key, watch));
    return known;
  }

  async #reconcile(known: KnownBlobs): Promise<void> {
    for (const key of this.#store.keys) {
      if (this.#watcher === null) return;
      if (!known.has(key)) await this.#store.drop(key);
    }
    let problem: string | null = null;
    for (const [key, holders] of known) {
      if (this.#watcher === null) return;
      const why = await this.#copyIfNewer(key, holders);
      if (why !== null) problem ??= `Could not copy blob ${key}: ${why}`;
    }
    if (problem !== null && problem !== this.#problem) this.#runtime.log.warn(problem);
    this.#problem = problem;
    if (problem !== null) this.#runtime.timers.after(retryMs, () => this.#watcher?.refresh());
    await this.#onRound();
  }

  /** Returns null if this nimbus now has the newest version, and otherwise the reason why not. */
  async #copyIfNewer(key: string, holders: readonly BlobHolder[]): Promise<string | null> {
    const peers = BlobStore.findNewestPeers(holders, this.#nimbusId);
    const version = peers[0]?.version ?? 0;
    if (version <= this.#store.getHeldVersion(key)) return this.#keepOwn(key);
    let problem = "";
    for (const { nimbusId } of peers) {
      try {
        await this.#copy(key, nimbusId, version);
        return null;
      } catch (error) {
        problem = getErrorMessage(error);
      }
    }
    return problem;
  }

  async #keepOwn(key: string): Promise<string | null> {
    if (!this.#store.has(key)) return "no running nimbus has it";
    await this.#store.holdAsNewest(key);
    return null;
  }

  async #copy(key: string, nimbusId: string, version: number): Promise<void> {
    await withPeerBlob(this.#runtime, nimbusId, key, async ({ meta, checksum, chunks }) => {
      if (this.#store.has(key) && (await this.#store.readMeta(key)).version === checksum) {
        await this.#store.hold(key, version);
        return;
      }
      const draft = await this.#store.createCopyDraft(key);
      await this.#store.fill(draft, chunks);
      await this.#store.copy(key, draft, meta, version);
      this.#runtime.log.info(`Copied blob ${key} of ${draft.bytes} bytes from ${nimbusId}`);
    });
  }
}

/** The delay before a failed copy is retried. The peer may be shutting down or briefly unavailable. */
const retryMs = 2000;
