/** One session of the client: its guaranteed lifetime, its expiry, and the operations bound to it. */
import type { Runtime, Timer } from "../../runtime/index.ts";
import type { ZooKeeperOperations, ZooKeeperSession } from "./client.ts";
import type { ProtocolSession, SessionInfo } from "./session-adapter.ts";
import type { SessionLifetime } from "./session-lifetime.ts";

export class LiveSession {
  readonly #runtime: Runtime;
  readonly #silentTooLong: (session: LiveSession) => void;
  readonly #end = new AbortController();
  #confirmedMs = 0;
  #settledMs = 0;
  #expiry: Timer | null = null;
  protocol: ProtocolSession | null = null;
  id = 0n;
  timeoutMs = 0;
  connected = false;
  /** True once this session has received a response with a zxid. */
  zxidSeen = false;
  readonly handle: ZooKeeperSession;

  /** `silentTooLong` is called when the client is disconnected and has had no contact for the session timeout. */
  constructor(
    runtime: Runtime,
    silentTooLong: (session: LiveSession) => void,
    owner: { createOperations(session: LiveSession): ZooKeeperOperations },
  ) {
    this.#runtime = runtime;
    this.#silentTooLong = silentTooLong;
    const session = this;
    this.handle = {
      ...owner.createOperations(this),
      ended: this.#end.signal,
      get id() {
        return session.id;
      },
      get timeoutMs() {
        return session.timeoutMs;
      },
      assuredMs: () => this.assuredMs(),
    };
  }

  /** Marks the session as connected. Returns true if this is a reconnect. */
  connect(info: SessionInfo): boolean {
    const again = this.id !== 0n;
    this.id = info.sessionId;
    this.timeoutMs = info.timeoutMs;
    this.connected = true;
    this.#expiry?.cancel();
    return again;
  }

  disconnect(): void {
    this.connected = false;
    if (this.over) return;
    this.#expiry?.cancel();
    this.#expiry = this.#runtime.timers.after(this.#getRemainingMs(this.#confirmedMs), () => this.#silentTooLong(this));
  }

  confirm({ confirmedMs, settledMs }: SessionLifetime): void {
    this.#confirmedMs = confirmedMs;
    this.#settledMs = settledMs;
  }

  assuredMs(): number {
    return this.over || this.id === 0n ? 0 : this.#getRemainingMs(this.#settledMs);
  }

  get over(): boolean {
    return this.#end.signal.aborted;
  }

  end(): void {
    this.connected = false;
    this.#expiry?.cancel();
    this.#end.abort();
  }

  #getRemainingMs(sinceMs: number): number {
    return Math.max(0, sinceMs + this.timeoutMs - this.#runtime.clock.monotonicMs());
  }
}
