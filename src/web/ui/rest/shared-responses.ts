/**
 * Lets identical requests share one response. A browser has only six connections to a host for all its tabs, so
 * requests that wait for a frozen nimbus would hold up the diagnosis too. The page therefore asks for a 202 instead of
 * a long wait, and repeats its request.
 */
import type { HttpResponse } from "../../../network/http/index.ts";
import { type Runtime, withTimeout } from "../../../runtime/index.ts";

interface Entry {
  readonly response: Promise<HttpResponse>;
  readonly startMs: number;
  endMs: number | null;
}

/** How long after the start of the work a request with `Prefer: respond-async` gets its 202. */
const asyncAfterMs = 1000;
/** How long a late response is kept for the repeated requests. */
const keptMs = 1000;
const accepted: HttpResponse = { status: 202, contentType: "application/json;charset=utf-8", body: "{}" };

export class SharedResponses {
  readonly #runtime: Runtime;
  readonly #entries = new Map<string, Entry>();

  constructor(runtime: Runtime) {
    this.#runtime = runtime;
  }

  /** `respond` must never reject. */
  get(key: string, prefersAsync: boolean, respond: () => Promise<HttpResponse>): Promise<HttpResponse> {
    const { clock, timers } = this.#runtime;
    const nowMs = clock.monotonicMs();
    for (const [old, { startMs, endMs }] of this.#entries)
      if (endMs !== null && (endMs - startMs < asyncAfterMs || nowMs - endMs > keptMs)) this.#entries.delete(old);
    const known = this.#entries.get(key);
    const entry = known !== undefined && (prefersAsync || known.endMs === null) ? known : this.#start(key, respond);
    if (!prefersAsync || entry.endMs !== null) return entry.response;
    return withTimeout(timers, Math.max(0, entry.startMs + asyncAfterMs - nowMs), entry.response, () => accepted);
  }

  #start(key: string, respond: () => Promise<HttpResponse>): Entry {
    const { clock } = this.#runtime;
    const entry: Entry = {
      startMs: clock.monotonicMs(),
      endMs: null,
      response: respond().finally(() => {
        entry.endMs = clock.monotonicMs();
      }),
    };
    this.#entries.set(key, entry);
    return entry;
  }
}
