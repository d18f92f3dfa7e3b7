/**
 * Elects the leader nimbus with the same znodes as Curator's LeaderLatch, so that Apache Storm's nimbuses can join the
 * queue. Each candidate has an ephemeral sequential node that contains its id. The lowest node is the leader, and every
 * other candidate watches its predecessor.
 *
 * A paused leader may not know that its session has expired. Its writes therefore use the session that owns its node,
 * each in a transaction that checks that the node still exists. Source: LeaderLatch and StandardLockInternalsDriver of
 * Curator 5, as Storm 2.8 uses them.
 */
import { getErrorMessage, isStormLabError } from "../../platform/base/index.ts";
import type { Stat } from "../../platform/wire/zookeeper/index.ts";
import type { Runtime, Timer } from "../../runtime/index.ts";
import type { ZooKeeperClient, ZooKeeperSession } from "../../zookeeper/index.ts";
import { createUuid } from "./uuid.ts";
import { cacheOnly, type ZnodeCache } from "./znode-cache.ts";
import type { WriteBarrier, Znodes } from "./znodes.ts";

export interface LeaderLatchOptions {
  /** The path of `leader-lock`, under Storm's root. */
  readonly path: string;
  /** The candidate's id, `host:port:tlsPort`. The caller must already listen on that port, so that the id is unique. */
  readonly id: string;
  readonly onGained: (leadership: Leadership) => void;
}

export interface LatchParticipant {
  /** `host:port:tlsPort`. */
  readonly id: string;
  /** The name of its znode, which is new each time that it joins the queue. */
  readonly znode: string;
}

/** The queue is also polled at this interval, because a watch can be lost. */
const pollMs = 5000;
const errorRetryMs = 1000;
const nodeName = /^(?:_c_[0-9a-f-]{36}-)?latch-(\d{10})$/;

export function joinLeaderLatch(
  runtime: Runtime,
  client: ZooKeeperClient,
  znodes: Znodes,
  options: LeaderLatchOptions,
): LeaderLatch {
  const latch = new LeaderLatch(runtime, client, znodes, options);
  void latch.run();
  return latch;
}

/** Returns the candidates for the lock at `path`. The first is the leader. */
export async function listLatchParticipants(
  znodes: ZnodeCache,
  path: string,
  watch?: () => void,
): Promise<LatchParticipant[]> {
  const participants: LatchParticipant[] = [];
  for (const name of sortCandidates(await znodes.listChildren(path, watch))) {
    const node = await znodes.read(`${path}/${name}`, watch && cacheOnly);
    if (node !== null && isCandidate(node.stat))
      participants.push({ id: node.data?.toString("utf8") ?? "", znode: name });
  }
  return participants;
}

export class LeaderLatch {
  readonly #runtime: Runtime;
  readonly #client: ZooKeeperClient;
  readonly #znodes: Znodes;
  readonly #options: LeaderLatchOptions;
  readonly #closing = new AbortController();
  readonly #ended = Promise.withResolvers<void>();
  #leadership: Leadership | null = null;
  #quitMs = 0;
  /** True while the latch waits for the delay of `quitFor` to end. */
  #isOut = false;
  #first = true;
  #wake: () => void = () => {};
  /** All reads share this function, so that the client sets the watch once. */
  readonly #watch = () => this.#wake();

  constructor(runtime: Runtime, client: ZooKeeperClient, znodes: Znodes, options: LeaderLatchOptions) {
    this.#runtime = runtime;
    this.#client = client;
    this.#znodes = znodes;
    this.#options = options;
  }

  /** Null unless this nimbus is the leader. */
  get leadership(): Leadership | null {
    return this.#leadership;
  }

  /** Leaves the election and rejoins after `delayMs`. Storm does this when a topology's code is missing. */
  quitFor(delayMs: number): void {
    this.#quitMs = Math.max(1, delayMs);
    this.#lose();
    this.#wake();
  }

  /** Rejoins the election immediately, without waiting for the delay of `quitFor`. */
  requeue(): void {
    this.#quitMs = 0;
    if (this.#isOut) this.#wake();
  }

  /** Leaves the election. */
  async close(): Promise<void> {
    this.#closing.abort();
    this.#lose();
    this.#wake();
    await this.#ended.promise;
  }

  async run(): Promise<void> {
    let isFailing = false;
    while (!this.#closing.signal.aborted) {
      try {
        await this.#runCandidacy();
        isFailing = false;
      } catch (error) {
        if (isStormLabError(error, "SL-ZK-CLOSED")) break;
        if (!isFailing && !this.#closing.signal.aborted) {
          this.#runtime.log.warn(`Could not queue for the leader lock: ${getErrorMessage(error)}`);
        }
        isFailing = true;
        await this.#pause(errorRetryMs);
      }
      const quitMs = this.#quitMs;
      this.#quitMs = 0;
      this.#isOut = quitMs > 0;
      if (quitMs > 0) await this.#pause(quitMs);
      this.#isOut = false;
    }
    this.#ended.resolve();
  }

  /** Runs one candidacy, from the creation of its znode until that znode is gone. */
  async #runCandidacy(): Promise<void> {
    const session = await this.#client.session();
    await this.#znodes.makePath(this.#options.path);
    if (this.#first) await this.#removeFormerSelf();
    this.#first = false;
    const node = await this.#enqueue(session);
    try {
      while (!this.#closing.signal.aborted && this.#quitMs === 0) {
        const queue = sortCandidates((await session.getChildren(this.#options.path))?.children ?? []);
        const position = queue.indexOf(node);
        if (position < 0) return;
        const woken = this.#waitForWakeUp(session);
        try {
          const watched = await this.#watchBefore(session, queue.slice(0, position + 1));
          if (watched === null) continue;
          if (watched === node) this.#lead(session, node);
          await woken;
        } finally {
          this.#wake();
        }
      }
    } finally {
      this.#lose();
      await this.#leave(session, node);
    }
  }

  /**
   * Sets a watch on the candidate ahead of this nimbus, whose own node is last in `queue`. The leader has no such
   * candidate, so it watches its own node for deletion. Returns the watched node, or null if the queue has changed.
   */
  async #watchBefore(session: ZooKeeperSession, queue: readonly string[]): Promise<string | null> {
    for (const [index, name] of [...queue.slice(0, -1).reverse(), ...queue.slice(-1)].entries()) {
      const stat = await session.exists(this.#getPath(name), { watch: this.#watch });
      if (stat === null) return null;
      if (isCandidate(stat) || index === queue.length - 1) return name;
    }
    return null;
  }

  /**
   * Deletes the node of this nimbus's previous process, which after kill -9 would block the queue until its session
   * expires. Runs only once, because two nimbuses with the same id would otherwise keep evicting each other.
   */
  async #removeFormerSelf(): Promise<void> {
    const { path, id } = this.#options;
    for (const name of sortCandidates(await this.#znodes.listChildren(path))) {
      const node = await this.#znodes.read(this.#getPath(name));
      if (node?.data?.toString("utf8") === id) await this.#client.delete(this.#getPath(name));
    }
  }

  /** The node may be created even if the response is lost. It is then found by the UUID in its name, as in Curator. */
  async #enqueue(session: ZooKeeperSession): Promise<string> {
    const prefix = `_c_${createUuid(this.#runtime.random)}-latch-`;
    for (;;) {
      try {
        const data = Buffer.from(this.#options.id);
        const path = await session.create(this.#getPath(prefix), data, { mode: "ephemeralSequential" });
        return path.slice(path.lastIndexOf("/") + 1);
      } catch (error) {
        if (!isStormLabError(error, "SL-ZK-CONNECTION-LOSS")) throw error;
        const queue = (await session.getChildren(this.#options.path))?.children ?? [];
        const done = queue.find((name) => name.startsWith(prefix));
        if (done !== undefined) return done;
      }
    }
  }

  /** Deletes the candidate's node. If that fails, the node is removed when its session ends. */
  async #leave(session: ZooKeeperSession, node: string): Promise<void> {
    try {
      await session.delete(this.#getPath(node));
    } catch (error) {
      if (!isStormLabError(error)) throw error;
    }
  }

  #lead(session: ZooKeeperSession, node: string): void {
    if (this.#leadership !== null) return;
    this.#leadership = new Leadership(session, this.#getPath(node));
    this.#options.onGained(this.#leadership);
  }

  #lose(): void {
    this.#leadership?.lose();
    this.#leadership = null;
  }

  /**
   * Resolves when the watch fires, the session ends, the latch must leave the election, or the poll interval elapses.
   */
  #waitForWakeUp(session: ZooKeeperSession): Promise<void> {
    return new Promise((resolve) => {
      const timers: Timer[] = [];
      const wake = () => {
        for (const timer of timers) timer.cancel();
        session.ended.removeEventListener("abort", wake);
        resolve();
      };
      this.#wake = wake;
      timers.push(this.#runtime.timers.after(pollMs, wake));
      session.ended.addEventListener("abort", wake, { once: true });
    });
  }

  #pause(delayMs: number): Promise<void> {
    if (this.#closing.signal.aborted) return Promise.resolve();
    return new Promise((resolve) => {
      const timer = this.#runtime.timers.after(delayMs, () => this.#wake());
      this.#wake = () => {
        timer.cancel();
        resolve();
      };
    });
  }

  #getPath(node: string): string {
    return `${this.#options.path}/${node}`;
  }
}

/** Only ephemeral nodes are candidates. A persistent node was created manually and cannot become the leader. */
function isCandidate({ ephemeralOwner }: Pick<Stat, "ephemeralOwner">): boolean {
  return ephemeralOwner !== 0n;
}

/** True for a node in the leader queue that was created manually. */
export function isHandMadeCandidate(path: string, stat: Pick<Stat, "ephemeralOwner">): boolean {
  return nodeName.test(path.slice(path.lastIndexOf("/") + 1)) && !isCandidate(stat);
}

/** One term of this nimbus as the leader. Each term gets a new object. */
export class Leadership {
  readonly barrier: WriteBarrier;
  readonly #session: ZooKeeperSession;
  readonly #lost = new AbortController();
  /**
   * This listener replaces `AbortSignal.any`, which would leak memory: Node keeps such signals and their listeners
   * until they are aborted, and a simulated crash never aborts them.
   */
  readonly #sessionEnded = () => this.#lost.abort();

  constructor(session: ZooKeeperSession, node: string) {
    this.#session = session;
    this.barrier = { operations: session, guards: [{ op: "check", path: node }] };
    session.ended.addEventListener("abort", this.#sessionEnded, { once: true });
    if (session.ended.aborted) this.#lost.abort();
  }

  /** Aborted when the leadership is lost. */
  get lost(): AbortSignal {
    return this.#lost.signal;
  }

  /** True if the ZooKeeper servers have confirmed that no other nimbus can be the leader at this moment. */
  get held(): boolean {
    return !this.lost.aborted && this.#session.assuredMs() > 0;
  }

  lose(): void {
    this.#session.ended.removeEventListener("abort", this.#sessionEnded);
    this.#lost.abort();
  }
}

/** Sorts the candidates by their numbers, and ignores other nodes. */
function sortCandidates(names: readonly string[]): string[] {
  const numbered = names.flatMap((name) => {
    const number = nodeName.exec(name)?.[1];
    return number === undefined ? [] : [{ name, number }];
  });
  return numbered.sort((a, b) => (a.number < b.number ? -1 : 1)).map(({ name }) => name);
}
