/**
 * Tests a student's ZooKeeper client by its behaviour. The program works on a znode of the check's, and connects
 * through a proxy. The check plays all other clients, and chooses between which of the program's calls they act.
 */
import { SerialQueue } from "../../platform/base/index.ts";
import type { Text } from "../../platform/i18n/index.ts";
import { type Runtime, Scope, waitFor } from "../../runtime/index.ts";
import { deleteNodes, openZooKeeper, type ZooKeeperClient } from "../../zookeeper/index.ts";
import { startZooKeeperProxy, type ZooKeeperCall } from "./zookeeper-proxy.ts";

/** Something that other clients do. The program's calls are held back while it runs. */
export interface TrialMove {
  /**
   * Selects the call before which the move is made. `count` numbers the calls since the previous move, from 1. If no
   * call matches, or by default, the move is made when the program is idle.
   */
  readonly isBefore?: ((call: ZooKeeperCall, count: number) => boolean) | undefined;
  readonly act: () => Promise<void>;
}

/** How long a program must be silent to count as idle. Too short a time only hides mistakes, and never invents one. */
const idleMs = { withWatch: 25, withoutWatch: 250 } as const;
/** A program that polls is never idle, so a move waits no longer than this. */
const moveMsMax = 1000;
/** A program that spins would fill the memory with its calls. */
const recordsMax = 1000;
const connectionTimeoutMs = 5000;
const pollMs = 5;

/** A znode for the student's program, and the other clients. All names are those of the znode's children. */
export class ZooKeeperTrial implements AsyncDisposable {
  /** The connect string that the program must use. */
  servers = "";
  /** The znode's path. */
  path = "";
  /** What has happened on the znode: the program's calls, its watch events, and whatever the check adds. */
  events: Text[] = [];
  /** The program's calls on the znode and its children. */
  calls: ZooKeeperCall[] = [];
  /** The paths on which the program has a watch that has not fired. */
  readonly watched = new Set<string>();
  /** How many watch events the program has received. */
  watchEvents = 0;
  readonly #runtime: Runtime;
  readonly #port: number;
  readonly #scope: Scope;
  readonly #client: ZooKeeperClient;
  readonly #paths: string[] = [];
  readonly #queue = new SerialQueue();
  #beforeCall = async (_call: ZooKeeperCall) => {};
  #activeMs = 0;

  /** Creates a znode on the server at this loopback port. Disposing deletes it. Throws SL-ZK-UNREACHABLE. */
  static async open(runtime: Runtime, port: number): Promise<ZooKeeperTrial> {
    const trial = new ZooKeeperTrial(runtime, port);
    await trial.#scope.start(async () => {
      await trial.renew();
      const proxy = await startZooKeeperProxy(runtime, port, {
        onCall: (call, forward) => trial.#queue.run(() => trial.#onCall(call, forward)),
        onWatchEvent: (path) => trial.#onWatchEvent(path),
      });
      trial.#scope.own(proxy, () => proxy.close());
      trial.servers = `127.0.0.1:${proxy.port}`;
    });
    return trial;
  }

  private constructor(runtime: Runtime, port: number) {
    this.#runtime = runtime;
    this.#port = port;
    this.#scope = new Scope(runtime);
    this.#client = this.#openSession();
  }

  /** Moves on to a new, empty znode, and forgets the events and calls. */
  async renew(): Promise<void> {
    this.path = await this.#client.create("/check-", null, { mode: "persistentSequential" });
    this.#paths.push(this.path);
    this.events = [];
    this.calls = [];
    this.watched.clear();
  }

  /** Creates or deletes the znode itself. To be deleted, it must have no children. */
  async setExists(exists: boolean): Promise<void> {
    if (exists === ((await this.#client.exists(this.path)) !== null)) return;
    await (exists ? this.#client.create(this.path, null) : this.#client.delete(this.path));
  }

  /** Creates another client's node, and returns its name. */
  async add(name: string, mode: "ephemeral" | "ephemeralSequential" = "ephemeral"): Promise<string> {
    return (await this.#client.create(`${this.path}/${name}`, null, { mode })).slice(this.path.length + 1);
  }

  /** Creates an ephemeral node in a session of its own. Returns a function that ends this session. */
  async addInSession(name: string): Promise<() => Promise<void>> {
    const client = this.#openSession();
    await client.create(`${this.path}/${name}`, null, { mode: "ephemeral" });
    return async () => client[Symbol.asyncDispose]();
  }

  async remove(name: string): Promise<void> {
    await this.#client.delete(`${this.path}/${name}`);
  }

  async list(): Promise<readonly string[]> {
    return (await this.#client.getChildren(this.path))?.children ?? [];
  }

  /** Returns the session that owns a node: 0 if the node is persistent, and null if it does not exist. */
  async findOwner(name: string): Promise<bigint | null> {
    return (await this.#client.exists(`${this.path}/${name}`))?.ephemeralOwner ?? null;
  }

  /**
   * Calls `start`, and makes the moves in order. It no longer waits for the program once `isOver` returns true. Returns
   * how many calls the program made before each move, which are the points at which to try that move next.
   */
  async play(moves: readonly TrialMove[], isOver: () => boolean, start = async () => {}): Promise<number[]> {
    const counts: number[] = [];
    const failure = Promise.withResolvers<never>();
    let count = 0;
    const move = async () => {
      await moves[counts.length]?.act().catch(failure.reject);
      counts.push(count);
      count = 0;
      this.#activeMs = this.#runtime.clock.monotonicMs();
    };
    this.#beforeCall = async (call) => {
      if (moves[counts.length]?.isBefore?.(call, count + 1)) await move();
      count++;
    };
    const moveWhenIdle = async () => {
      await start();
      for (const index of moves.keys()) {
        const wait = { what: "the student's program", intervalMs: pollMs, timeoutMs: moveMsMax };
        await waitFor(this.#runtime, wait, () => counts.length > index || isOver() || this.#isIdle());
        await this.#queue.run(async () => counts.length === index && move());
      }
    };
    await Promise.race([failure.promise, moveWhenIdle()]);
    return counts;
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await using _ = this.#scope;
    const remove = async (path: string) => {
      if ((await this.#client.exists(path)) !== null)
        await deleteNodes(this.#client, path, { recursive: true, version: -1, confirm: async () => {} });
    };
    await Promise.all(this.#paths.map(remove));
  }

  #openSession(): ZooKeeperClient {
    return this.#scope.use(openZooKeeper(this.#runtime, { servers: `127.0.0.1:${this.#port}`, connectionTimeoutMs }));
  }

  #isIdle(): boolean {
    const silentMs = this.#runtime.clock.monotonicMs() - this.#activeMs;
    return silentMs > (this.watched.size > 0 ? idleMs.withWatch : idleMs.withoutWatch);
  }

  async #onCall(call: ZooKeeperCall, forward: () => Promise<string | null>): Promise<void> {
    if (!call.path.startsWith(this.path)) return void (await forward());
    this.#activeMs = Infinity;
    await this.#beforeCall(call);
    const error = await forward();
    if (call.watches && (error === null || call.name === "exists")) this.watched.add(call.path);
    if (this.calls.length < recordsMax) this.calls.push(call);
    const text = `${call.name}(${this.#shorten(call.path)})`;
    this.#record({
      en: `Your program calls ${text}${call.watches ? " with a watch" : ""}${error === null ? "" : `: ${error}`}.`,
      zh: `你的程序调用 ${text}${call.watches ? " 并设置监听" : ""}${error === null ? "" : `：${error}`}。`,
    });
  }

  #onWatchEvent(path: string): void {
    if (!path.startsWith(this.path)) return;
    this.watched.delete(path);
    this.watchEvents++;
    this.#record({
      en: `Your program's watch on ${this.#shorten(path)} fires.`,
      zh: `你的程序对 ${this.#shorten(path)} 的监听被触发。`,
    });
  }

  #record(event: Text): void {
    this.#activeMs = this.#runtime.clock.monotonicMs();
    if (this.events.length < recordsMax) this.events.push(event);
  }

  #shorten(path: string): string {
    return `path${path.slice(this.path.length)}`;
  }
}
