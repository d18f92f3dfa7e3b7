/**
 * Keeps ephemeral nodes alive. A node is recreated in each new session and after it is deleted, and is taken over from
 * the session of a previous process.
 */
import { getErrorMessage, isStormLabError } from "../../platform/base/index.ts";
import { type Runtime, Scope, type Timer } from "../../runtime/index.ts";
import type { ZooKeeperClient, ZooKeeperSession } from "../../zookeeper/index.ts";
import { stateContendedError } from "./state-errors.ts";
import { getParentPath, isSame, type Znodes } from "./znodes.ts";

/** The maximum attempts per write. A write is retried if its response is lost or an older session expires meanwhile. */
const attemptsMax = 8;
const errorRetryMs = 1000;

export class PersistentNodes {
  readonly #runtime: Runtime;
  readonly #client: ZooKeeperClient;
  readonly #znodes: Znodes;
  readonly #kept = new Set<PersistentNode>();
  readonly #stopListening: () => void;

  constructor(runtime: Runtime, client: ZooKeeperClient, znodes: Znodes) {
    this.#runtime = runtime;
    this.#client = client;
    this.#znodes = znodes;
    this.#stopListening = client.onState((state) => {
      if (state === "connected") for (const each of this.#kept) each.refreshSoon();
    });
  }

  /** `bytes` is called for every write: at once, every `everyMs`, and in every new session. */
  keep(path: string, everyMs: number, bytes: () => Uint8Array): PersistentNode {
    const node: PersistentNode = new PersistentNode(this.#runtime, {
      everyMs,
      path,
      write: () => putEphemeral(this.#client, this.#znodes, path, bytes()),
      remove: async () => {
        this.#kept.delete(node);
        await deleteOwn(this.#client, path);
      },
    });
    this.#kept.add(node);
    node.refreshSoon();
    return node;
  }

  /** Stops writing. The nodes stay until the session ends. */
  stop(): void {
    this.#stopListening();
    for (const each of this.#kept) each.stop();
    this.#kept.clear();
  }
}

interface PersistentNodeOptions {
  readonly path: string;
  readonly everyMs: number;
  readonly write: () => Promise<void>;
  readonly remove: () => Promise<void>;
}

export class PersistentNode {
  readonly #runtime: Runtime;
  readonly #keeping: PersistentNodeOptions;
  readonly #scope: Scope;
  #timer: Timer | null = null;
  #writing: Promise<void> | null = null;
  #isFailing = false;

  constructor(runtime: Runtime, keeping: PersistentNodeOptions) {
    this.#runtime = runtime;
    this.#keeping = keeping;
    this.#scope = new Scope(runtime);
  }

  /** Starts a write in the background. A failed write is logged and retried. */
  refreshSoon(): void {
    this.refresh().catch(() => undefined);
  }

  /** Writes the current value. The node exists when the promise resolves. */
  async refresh(): Promise<void> {
    // A write in progress may contain the old value, or belong to the previous session.
    while (this.#writing !== null) await this.#writing.catch(() => undefined);
    if (this.#scope.signal.aborted) return;
    const writing = this.#write();
    this.#writing = writing;
    try {
      await writing;
    } finally {
      // Clear the field here and not inside the write: a write that fails synchronously would clear it before it is
      // set, and later calls would wait forever.
      if (this.#writing === writing) this.#writing = null;
    }
  }

  /** Deletes the node, if it belongs to this process. */
  async close(): Promise<void> {
    this.stop();
    await this.#writing?.catch(() => undefined);
    await this.#keeping.remove();
  }

  stop(): void {
    void this.#scope.close();
  }

  async #write(): Promise<void> {
    this.#timer?.cancel();
    let nextMs = this.#keeping.everyMs;
    try {
      await this.#keeping.write();
      this.#isFailing = false;
    } catch (error) {
      nextMs = Math.min(nextMs, errorRetryMs);
      if (!this.#isFailing && !this.#scope.signal.aborted) {
        this.#runtime.log.warn(`Could not write ${this.#keeping.path}: ${getErrorMessage(error)}`);
      }
      this.#isFailing = true;
      throw error;
    } finally {
      this.#timer = this.#scope.after(nextMs, () => this.refreshSoon());
    }
  }
}

async function putEphemeral(client: ZooKeeperClient, znodes: Znodes, path: string, data: Uint8Array): Promise<void> {
  for (let attempt = 0; attempt < attemptsMax; attempt++) {
    const session = await client.session();
    try {
      if (await writeOwn(session, znodes, path, data)) return;
    } catch (error) {
      const passing = ["SL-ZK-CONNECTION-LOSS", "SL-ZK-SESSION-EXPIRED", "SL-ZK-NO-NODE", "SL-ZK-NODE-EXISTS"] as const;
      if (!passing.some((code) => isStormLabError(error, code))) throw error;
    }
  }
  throw stateContendedError({
    what: {
      en: `other clients repeatedly overwrote ${path}`,
      zh: `${path} 被其他客户端反复覆盖`,
    },
  });
}

/** Returns false if another process won the race. */
async function writeOwn(session: ZooKeeperSession, znodes: Znodes, path: string, data: Uint8Array): Promise<boolean> {
  const node = await session.getData(path);
  if (node === null) {
    await znodes.makePath(getParentPath(path));
    await session.create(path, data, { mode: "ephemeral" });
    return true;
  }
  if (node.stat.ephemeralOwner === session.id) {
    // Skip unchanged data, because every write makes all ZooKeeper servers sync their disks.
    if (!isSame(node, data)) await session.setData(path, data);
    return true;
  }
  const outcome = await session.multi([
    { op: "delete", path },
    { op: "create", path, data, options: { mode: "ephemeral" } },
  ]);
  return outcome.done;
}

async function deleteOwn(client: ZooKeeperClient, path: string): Promise<void> {
  const session = await client.session();
  const stat = await session.exists(path);
  if (stat?.ephemeralOwner === session.id) await session.delete(path, stat.version);
}
