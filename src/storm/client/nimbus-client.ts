/**
 * The client for the leader nimbus. It looks up the leader on the first call, and again when that nimbus loses
 * leadership or stops responding. A call is retried only if it cannot take effect twice.
 */

import type { CallOptions, Calls } from "../../network/rpc/index.ts";
import { isStormLabError } from "../../platform/base/index.ts";
import { isApplicationError, Nimbus } from "../../platform/wire/thrift/index.ts";
import type { Runtime } from "../../runtime/index.ts";
import type { StormConf } from "../conf/index.ts";
import { findLeader, type Leader } from "./leader.ts";
import { translateException } from "./nimbus-exceptions.ts";
import { requireStormFeature, type StormRequest } from "./version-errors.ts";

export type NimbusCalls = Calls<typeof Nimbus.methods>;

export interface NimbusClientOptions {
  readonly runtime: Runtime;
  /**
   * The client reads `nimbus.seeds`, `nimbus.thrift.port`, `storm.nimbus.retry.*` and `storm.thrift.socket.timeout.ms`.
   */
  readonly conf: StormConf;
  /** Closes the client when aborted. */
  readonly signal?: AbortSignal;
  /** The maximum number of retries when looking for the leader. Default: `storm.nimbus.retry.times`. */
  readonly retryTimes?: number;
  /** Called with the latest error before each retry. */
  readonly onRetry?: (error: Error, delayMs: number) => void;
}

export interface LeaderAddress {
  readonly host: string;
  readonly port: number;
}

/** The maximum number of leader changes that one call follows. */
const followsMax = 3;

export class NimbusClient implements AsyncDisposable {
  /**
   * The Thrift methods of nimbus, such as `client.calls.killTopologyWithOpts({ name, options })`. Every call may also
   * reject with SL-NIMBUS-LEADER-NOT-FOUND, or with SL-STORM-VERSION for Storm 0. The queries by name work on Storm 1
   * too.
   */
  readonly calls: NimbusCalls;
  readonly #options: NimbusClientOptions;
  readonly #ended = new AbortController();
  #leader: Promise<Leader> | null = null;

  constructor(options: NimbusClientOptions) {
    this.#options = options;
    const { signal } = options;
    if (signal?.aborted === true) this.#ended.abort(signal.reason);
    signal?.addEventListener("abort", this.#abort, { once: true });
    this.calls = createCalls((name, args, how) => this.#call(name, args, how));
  }

  /** Returns the address of the current leader. Rejects with SL-NIMBUS-LEADER-NOT-FOUND. */
  async getLeader(): Promise<LeaderAddress> {
    const { host, port } = await this.#ensureLeader();
    return { host, port };
  }

  /**
   * Returns the leader's version of Storm, such as `1.1.1`, for `stormSupports`. It arrives with the leader's address,
   * so it costs no call. Rejects with SL-NIMBUS-LEADER-NOT-FOUND.
   */
  async getVersion(): Promise<string> {
    return (await this.#ensureLeader()).version;
  }

  /** Rejects with SL-STORM-VERSION if the cluster is too old. Call it before building or uploading anything. */
  async require(request: StormRequest): Promise<void> {
    requireStormFeature(await this.getVersion(), request);
  }

  /** Returns methods bound to one connection. Use them for sessions such as uploads, which exist on only one nimbus. */
  async getPinnedCalls(): Promise<NimbusCalls> {
    const earlier = await this.#leader?.catch(() => null);
    // A former leader gets new blobs only after a delay, and a paused one would never answer.
    if (earlier?.connection.isOpen === true && !isSameAddress(await askForLeader(earlier.calls), earlier))
      await earlier.connection.close();
    const { calls } = await this.#ensureLeader();
    return createCalls((name, args, how) => calls[name](args, how as never));
  }

  get conf(): StormConf {
    return this.#options.conf;
  }

  /**
   * Makes the next call look up the leader again, and rejects pending calls. Use it when the current nimbus may be
   * partitioned and unaware that it has lost leadership.
   */
  async resetLeader(): Promise<void> {
    await this.#drop();
  }

  /** Pending calls reject. Idempotent. */
  async close(): Promise<void> {
    this.#options.signal?.removeEventListener("abort", this.#abort);
    this.#ended.abort(new Error("the client was closed"));
    await this.#drop();
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.close();
  }

  #abort = (): void => this.#ended.abort(this.#options.signal?.reason);

  async #call(name: keyof NimbusCalls, args: never, how: CallOptions | undefined): Promise<unknown> {
    for (let redirects = 0; ; redirects++) {
      const { calls, connection, host, port } = await this.#ensureLeader();
      try {
        return await calls[name](args, how as never);
      } catch (error) {
        if (redirects === followsMax || !(await mayRepeat(name, error, calls, { host, port }))) throw error;
        // Close only this connection, because a concurrent call may have found the new leader already.
        await connection.close();
      }
    }
  }

  async #ensureLeader(): Promise<Leader> {
    for (;;) {
      const lookup = this.#leader ?? this.#startLookup();
      const leader = await lookup;
      if (leader.connection.isOpen) return leader;
      if (this.#leader === lookup) this.#leader = null;
    }
  }

  #startLookup(): Promise<Leader> {
    const { runtime, conf, retryTimes, onRetry } = this.#options;
    const lookup = findLeader({
      runtime,
      conf,
      retry: {
        times: retryTimes ?? conf.getNumber("storm.nimbus.retry.times"),
        intervalMs: conf.getNumber("storm.nimbus.retry.interval.millis"),
        ceilingMs: conf.getNumber("storm.nimbus.retry.intervalceiling.millis"),
      },
      timeoutMs: conf.getNumber("storm.thrift.socket.timeout.ms"),
      signal: this.#ended.signal,
      onRetry: onRetry ?? (() => {}),
    });
    this.#leader = lookup;
    lookup.catch(() => {
      if (this.#leader === lookup) this.#leader = null;
    });
    return lookup;
  }

  /** Closes the connection, so that `#ensureLeader` replaces it. */
  async #drop(): Promise<void> {
    const leader = await this.#leader?.catch(() => null);
    await leader?.connection.close();
  }
}

function createCalls(
  send: (name: keyof NimbusCalls, args: never, how: CallOptions | undefined) => Promise<unknown>,
): NimbusCalls {
  const names = Object.keys(Nimbus.methods) as (keyof NimbusCalls)[];
  const createCall = (name: keyof NimbusCalls) => (args: never, how?: CallOptions) =>
    send(name, args, how).catch((error: unknown) => {
      throw translateException(error, name, args);
    });
  return Object.fromEntries(names.map((name) => [name, createCall(name)])) as unknown as NimbusCalls;
}

/** A read can always be retried. A write can be retried only if nimbus rejected it for not being the leader. */
async function mayRepeat(
  name: keyof NimbusCalls,
  error: unknown,
  calls: NimbusCalls,
  queried: LeaderAddress,
): Promise<boolean> {
  if (isStormLabError(error, "SL-RPC-LOST")) return /^(get|is)/.test(name);
  if (!isApplicationError(error, "INTERNAL_ERROR")) return false;
  const leader = await askForLeader(calls);
  return leader !== null && !isSameAddress(leader, queried);
}

/** Returns null if this nimbus knows no leader, or doesn't answer. */
function askForLeader(calls: NimbusCalls): Promise<LeaderAddress | null> {
  return calls.getLeader({}, { timeoutMs: leaderTimeoutMs }).catch(() => null);
}

function isSameAddress(a: LeaderAddress | null, b: LeaderAddress): boolean {
  return a?.host === b.host && a.port === b.port;
}

const leaderTimeoutMs = 5_000;
