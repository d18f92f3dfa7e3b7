/** Runs the pipeline on one side, and watches it from outside: by the rows that appear in Redis, and through /proc. */
import assert from "node:assert/strict";
import { mkdtemp } from "node:fs/promises";
import { join } from "node:path";
import { Redis } from "ioredis";
import { RedisServer } from "../../../test/interop/databases/redis-server.ts";
import { findFreePort, type RunningProcess, startProcess } from "../../../test/kit/index.ts";
import { checkout, sum } from "../../kit.ts";
import { listCompilerThreads, listProcessTree, readCpuSeconds, readPeakMemoryMb } from "../../processes.ts";
import { waitUntil } from "../compared-cluster.ts";
import type { Arena } from "../measure.ts";
import type { Reference } from "./reference.ts";
import { getJavaCommand, type Topic } from "./topics.ts";
import type { Pipeline } from "./topology.ts";

/** The times since the start of the side's process. */
export interface Usage {
  readonly seconds: number;
  readonly cpuSeconds: number;
  /** The part of `cpuSeconds` that Java's compilers have taken. */
  readonly compilerSeconds: number;
}

/** The part of `Arena` needed to run storm-lab without a peer. */
type OwnArena = Pick<Arena, "resources" | "work"> & { readonly column: "storm-lab" };

/** Source: Redis, Keyspace notifications. */
const channelPrefix = "__keyspace@0__:";

export class PipelineRun implements AsyncDisposable {
  /** Maps each window's end to its row keys and the wall-clock time at which the last row arrived. */
  readonly windows = new Map<number, { readonly keys: Set<string>; readonly arrivedMs: number }>();
  /** The end of the latest window that has a row, or 0. */
  lastEndMs = 0;
  /** Called whenever `lastEndMs` has grown. */
  onWindow: () => void = () => {};
  readonly #startMs = performance.now();
  readonly #resources: AsyncDisposableStack;
  readonly #redis: RedisServer;
  readonly #process: RunningProcess;
  #compilerThreads: readonly string[] | undefined;
  #hasEnded = false;

  private constructor(resources: AsyncDisposableStack, redis: RedisServer, child: RunningProcess) {
    this.#resources = resources;
    this.#redis = redis;
    this.#process = child;
    void Promise.allSettled([child.ended]).then(() => {
      this.#hasEnded = true;
    });
  }

  /** Starts an empty Redis, and then the arena's side. */
  static async start(arena: Arena | OwnArena, { broker, topic }: Topic, lengthMs: number): Promise<PipelineRun> {
    const resources = arena.resources.use(new AsyncDisposableStack());
    const folder = await mkdtemp(join(arena.work, "pipeline-"));
    const redis = resources.use(new RedisServer(folder, await findFreePort()));
    await redis.start("--notify-keyspace-events", "K$");
    const subscriber = resources.adopt(new Redis({ host: "127.0.0.1", port: redis.port }), (each) => each.disconnect());
    await subscriber.psubscribe(String.raw`${channelPrefix}views:\[*\]`);
    const pipeline: Pipeline = { broker, topic, redisPort: redis.port, lengthMs };
    const localArgs = ["local", join(import.meta.dirname, "topology.ts"), JSON.stringify(pipeline)];
    const [program = "", ...args] =
      arena.column === "storm-lab"
        ? [process.execPath, join(checkout, "bin", "storm-lab.mjs"), ...localArgs]
        : getJavaCommand(arena, "pipeline", folder, pipeline);
    const child = resources.use(startProcess(program, args, { cwd: folder, env: { STORM_LAB_HOME: folder } }));
    const run = new PipelineRun(resources, redis, child);
    subscriber.on("pmessage", (_pattern, channel) => run.#addRow(channel.slice(channelPrefix.length)));
    return run;
  }

  /** Resolves with `lastEndMs` once it is at least `endMs`. By default it waits for the next window. */
  async waitForWindow(endMs = this.lastEndMs + 1): Promise<number> {
    while (this.lastEndMs < endMs) {
      const seenMs = this.lastEndMs;
      await this.#waitUntil("the rows of the next window", () => this.lastEndMs > seenMs);
    }
    return this.lastEndMs;
  }

  async readUsage(): Promise<Usage> {
    const seconds = (performance.now() - this.#startMs) / 1000;
    const cpuSeconds = await this.#sum(readCpuSeconds);
    this.#compilerThreads ??= await listCompilerThreads(this.#process.pid);
    return { seconds, cpuSeconds, compilerSeconds: sum(await Promise.all(this.#compilerThreads.map(readCpuSeconds))) };
  }

  readPeakMb(): Promise<number> {
    return this.#sum(readPeakMemoryMb);
  }

  /** Rejects if a row of the windows up to `lastEndMs` is missing, wrong, or not in the reference. */
  async checkRows({ rows }: Reference, lastEndMs: number): Promise<void> {
    const listKeys = () => [...this.windows].flatMap(([endMs, { keys }]) => (endMs <= lastEndMs ? [...keys] : []));
    await this.#waitUntil(`all ${rows.size} rows`, () => listKeys().length >= rows.size);
    const keys = listKeys();
    const values = (await this.#redis.call("MGET", ...keys)) as readonly string[];
    for (const [index, key] of keys.entries())
      assert.equal(Number(values[index]), rows.get(key), `${key} is ${values[index]}, and not ${rows.get(key)}`);
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.#resources.disposeAsync();
  }

  #addRow(key: string): void {
    const [, endMs] = JSON.parse(key.slice(key.indexOf("["))) as [string, number];
    const keys = this.windows.get(endMs)?.keys ?? new Set<string>();
    this.windows.set(endMs, { keys: keys.add(key), arrivedMs: Date.now() });
    if (endMs <= this.lastEndMs) return;
    this.lastEndMs = endMs;
    this.onWindow();
  }

  async #waitUntil(what: string, holds: () => boolean): Promise<void> {
    await waitUntil(what, async () => this.#hasEnded || holds());
    this.#assertRunning();
  }

  async #sum(read: (pid: number) => Promise<number>): Promise<number> {
    this.#assertRunning();
    return sum(await Promise.all((await listProcessTree(this.#process.pid)).map(read)));
  }

  #assertRunning(): void {
    if (this.#hasEnded) throw new Error(`the pipeline has ended:\n${this.#process.stderr.slice(-4000)}`);
  }
}
