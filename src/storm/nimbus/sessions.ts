/**
 * Clients upload, download and list over several calls. A session keeps their state between the calls. Idle sessions
 * expire, as in Storm's TimeCacheMap, and the number of sessions is limited.
 */
import { defineError, exitCodes, getErrorMessage, SerialQueue } from "../../platform/base/index.ts";
import type { Runtime, Timer } from "../../runtime/index.ts";
import { createUuid } from "../cluster-state/index.ts";

export interface SessionsOptions<T> {
  /** The name in messages, such as `upload`. */
  readonly name: string;
  /** A session expires after being idle for this long. */
  readonly expiryMs: number;
  readonly max: number;
  /** Releases the resources of a dropped session. */
  readonly release: (value: T) => Promise<void>;
}

interface Session<T> {
  readonly value: T;
  readonly queue: SerialQueue;
  usedMs: number;
}

/** Sessions are checked this many times within `expiryMs`. */
const checksPerExpiry = 4;

export class Sessions<T> {
  readonly #runtime: Runtime;
  readonly #options: SessionsOptions<T>;
  readonly #open = new Map<string, Session<T>>();
  #timer: Timer | null = null;

  constructor(runtime: Runtime, options: SessionsOptions<T>) {
    this.#runtime = runtime;
    this.#options = options;
  }

  /** Starts a session and returns its id. If it throws SL-NIMBUS-SESSIONS, the caller must release `value`. */
  begin(value: T, id = createUuid(this.#runtime.random)): string {
    const { name, max, expiryMs } = this.#options;
    if (this.#open.size >= max) throw tooManySessionsError(name, max, expiryMs);
    this.#open.set(id, { value, queue: new SerialQueue(), usedMs: this.#nowMs() });
    this.#timer ??= this.#runtime.timers.every(expiryMs / checksPerExpiry, () => this.#checkExpiry());
    return id;
  }

  /** Runs the calls of a session one after the other. Returns null when the session does not exist or was dropped. */
  async use<R>(id: string, work: (value: T) => Promise<R>): Promise<R | null> {
    return (await this.#open.get(id)?.queue.run(async () => this.#runSerially(id, work))) ?? null;
  }

  /** Ends a session that completed normally. */
  end(id: string): void {
    this.#open.delete(id);
    if (this.#open.size > 0) return;
    this.#timer?.cancel();
    this.#timer = null;
  }

  /** Drops all sessions. */
  async stop(): Promise<void> {
    for (const id of [...this.#open.keys()]) await this.#abandon(id);
  }

  async #runSerially<R>(id: string, work: (value: T) => Promise<R>): Promise<R | null> {
    const session = this.#open.get(id);
    if (session === undefined) return null;
    session.usedMs = Number.POSITIVE_INFINITY;
    try {
      return await work(session.value);
    } finally {
      session.usedMs = this.#nowMs();
    }
  }

  #checkExpiry(): void {
    const beforeMs = this.#nowMs() - this.#options.expiryMs;
    for (const [id, { usedMs }] of this.#open) if (usedMs < beforeMs) void this.#abandon(id);
  }

  async #abandon(id: string): Promise<void> {
    const session = this.#open.get(id);
    this.end(id);
    if (session === undefined) return;
    try {
      await session.queue.run(() => this.#options.release(session.value));
    } catch (error) {
      this.#runtime.log.warn(`Could not release a ${this.#options.name}: ${getErrorMessage(error)}`);
    }
  }

  #nowMs(): number {
    return this.#runtime.clock.monotonicMs();
  }
}

const tooManySessionsError = defineError({
  code: "SL-NIMBUS-SESSIONS",
  meaning: {
    en: "Nimbus has reached its limit of open uploads, downloads or listings, because clients started them without finishing them.",
    zh: "未结束的上传、下载或列表会话数已达到 nimbus 的上限。",
  },
  hint: {
    en: "Finish them, or wait for nimbus to close the idle ones.",
    zh: "结束这些会话；空闲一段时间的会话也会自动关闭。",
  },
  exitCode: exitCodes.refused,
  retriable: true,
  describe: (name: string, max: number, expiryMs: number) => ({
    what: {
      en: `nimbus has reached its limit of ${max} open ${name}s`,
      zh: `nimbus 未完成的${name === "upload" ? "上传" : "下载"}已达到 ${max} 个的上限`,
    },
    why: { en: `clients started ${name}s without finishing them`, zh: "客户端开始了传输，却没有完成" },
    hint: {
      en: `try again later; nimbus closes an unfinished ${name} after ${expiryMs / 1000} s of inactivity`,
      zh: `请稍后重试；未完成的传输空闲 ${expiryMs / 1000} 秒后会被 nimbus 关闭`,
    },
  }),
});
