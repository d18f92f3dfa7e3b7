/**
 * Matches DRPC calls with topologies, using one queue per function. It does no I/O, and completes each call once
 * through a callback. A call ends on a result, a failure, a timeout, a client disconnect or a server shutdown,
 * whichever comes first.
 *
 * A topology either polls (`fetch`, as in Storm) or long-polls (`poll`). When a connection closes, the calls delivered
 * by `poll` return to the front of their queues. As in Storm, a call delivered by `fetch` is never requeued.
 */

import type { MetricFamily } from "../../network/metrics/index.ts";
import {
  type DRPCExecutionException,
  type DRPCFunctionStatus,
  drpcProbeFunction,
} from "../../platform/wire/thrift/index.ts";
import { type Runtime, Scope, type Timer } from "../../runtime/index.ts";
import { CallCounts, type FunctionCounts } from "./call-counts.ts";
import {
  type Failure,
  getFailureType,
  queueFullError,
  requestFailedError,
  shutdownError,
  timeoutError,
  toFailure,
  tooManyDeliveriesError,
} from "./failures.ts";
import { RecentFetches } from "./recent-fetches.ts";
import type { Fetcher, Poll, Request, ResultListener } from "./request.ts";
import { RequestQueue } from "./request-queue.ts";

export interface DRPCLimits {
  /** How long a call may take from its arrival. */
  readonly requestTimeoutMs: number;
  /** The maximum number of pending calls per function. */
  readonly functionWaitingMax: number;
  /** The maximum total length of the arguments of all pending calls. */
  readonly heldCharactersMax: number;
}

/** A call fails after this many spouts have disconnected while holding it, because the call may be crashing them. */
const deliveriesMax = 3;
/** The maximum number of calls and characters in one response to a poll. A longer call is sent alone. */
const pushMax = 1024;
const pushCharactersMax = 256 * 1024;

interface FunctionCalls {
  readonly queue: RequestQueue<Request>;
  readonly polls: RequestQueue<Poll>;
  /** The number of calls that are queued or fetched. */
  waiting: number;
  isDue: boolean;
}

export class DRPC {
  readonly counts = new CallCounts();
  readonly #runtime: Pick<Runtime, "clock" | "timers" | "random">;
  readonly #limits: DRPCLimits;
  readonly #onCall: () => void;
  readonly #functions = new Map<string, FunctionCalls>();
  /** Pending calls in arrival order. They also expire in this order, because all have the same timeout. */
  readonly #requests = new Map<string, Request>();
  readonly #fetches = new RecentFetches();
  #lastId: number;
  #heldCharacters = 0;
  #timer: Timer | null = null;
  readonly #scope: Scope;

  constructor(runtime: Pick<Runtime, "clock" | "timers" | "random">, limits: DRPCLimits, onCall = (): void => {}) {
    this.#onCall = onCall;
    this.#runtime = runtime;
    this.#limits = limits;
    this.#scope = new Scope(runtime);
    this.#scope.defer(() => this.#timer?.cancel());
    // Start at a random id. Storm always starts at 1, so a late result from before a restart can match a new call.
    this.#lastId = runtime.random.uint32() * idsPerRun;
  }

  get waitingCount(): number {
    return this.#requests.size;
  }

  /** The number of functions that have calls or waiting topologies. */
  get functionCount(): number {
    return this.#functions.size;
  }

  families(): MetricFamily[] {
    const nowMs = this.#runtime.clock.monotonicMs();
    const oldest = new Map<FunctionCounts, number>();
    for (const { queue } of this.#functions.values()) {
      const request = queue.peek();
      if (request === null) continue;
      const waitedMs = nowMs - (request.dueMs - this.#limits.requestTimeoutMs);
      oldest.set(request.counts, Math.max(waitedMs, oldest.get(request.counts) ?? 0));
    }
    return this.counts.toFamilies(oldest);
  }

  /** Describes the functions that have pending calls, or that a spout has asked for recently. */
  listFunctions(): DRPCFunctionStatus[] {
    const nowMs = this.#runtime.clock.monotonicMs();
    const ages = this.#fetches.listAges(nowMs);
    const names = new Set([...ages.keys(), ...this.#functions.keys()]);
    names.delete(drpcProbeFunction);
    return [...names].map((name) => {
      const calls = this.#functions.get(name);
      const queued = calls?.queue.size ?? 0;
      const dueMs = calls?.queue.peek()?.dueMs;
      return {
        name,
        idle_ms: calls?.polls.peek() ? 0 : ages.get(name),
        queued,
        queued_ms: dueMs === undefined ? 0 : Math.round(nowMs - dueMs + this.#limits.requestTimeoutMs),
        taken: (calls?.waiting ?? 0) - queued,
      };
    });
  }

  /**
   * Accepts a call and returns a handle for `cancel`. If the call is rejected, reports the failure and returns null.
   * The caller's `traceparent` is passed to the spout inside the call's id.
   */
  execute(functionName: string, args: string, waiting: ResultListener, traceparent?: string): Request | null {
    const counts = this.counts.getCounts(functionName);
    counts.recordCall();
    this.#onCall();
    const refusal = this.#checkLimits(functionName, args);
    if (refusal !== null) {
      counts.recordFailure(getFailureType(refusal));
      waiting.onFailure(refusal);
      return null;
    }
    const request: Request = {
      id: traceparent === undefined ? String(++this.#lastId) : `${++this.#lastId} ${traceparent}`,
      functionName,
      args,
      dueMs: this.#runtime.clock.monotonicMs() + this.#limits.requestTimeoutMs,
      waiting,
      counts,
      state: "queued",
      holder: null,
      deliveries: 0,
      previous: null,
      next: null,
    };
    this.#requests.set(request.id, request);
    this.#heldCharacters += args.length;
    const calls = this.#getCalls(functionName);
    calls.waiting++;
    calls.queue.pushLast(request);
    this.#pushSoon(functionName, calls);
    if (this.#timer === null) this.#armTimer(request.dueMs);
    return request;
  }

  /** Cancels a call whose client has disconnected. */
  cancel(request: Request): void {
    if (request.state !== "over") request.counts.recordCancel();
    this.#end(request);
  }

  /** Returns the oldest call without waiting, or null. Apache Storm's topologies use this method. */
  fetch(functionName: string): Request | null {
    this.#fetches.record(functionName, this.#runtime.clock.monotonicMs());
    const calls = this.#functions.get(functionName);
    const request = calls?.queue.peek() ?? null;
    if (calls === undefined || request === null) return null;
    calls.queue.remove(request);
    request.state = "fetched";
    return request;
  }

  /** Responds as soon as there are calls, or with an empty list after `waitMs`. Pollers are served in FIFO order. */
  poll(functionName: string, max: number, waitMs: number, fetcher: Fetcher, respond: Poll["respond"]): void {
    if (this.#scope.signal.aborted) {
      respond([]);
      return;
    }
    const calls = this.#getCalls(functionName);
    const timer = this.#runtime.timers.after(waitMs, () => this.#completePoll(calls, poll, []));
    const poll: Poll = {
      functionName,
      max: Math.min(max, pushMax),
      fetcher,
      respond,
      forgetTimeout: () => timer.cancel(),
      previous: null,
      next: null,
    };
    fetcher.polls.add(poll);
    calls.polls.pushLast(poll);
    if (calls.queue.size > 0) this.#push(functionName, calls);
  }

  /** Requeues the calls of a topology that has disconnected. */
  onFetcherGone(fetcher: Fetcher): void {
    for (const poll of fetcher.polls) {
      const calls = this.#getCalls(poll.functionName);
      this.#removePoll(calls, poll);
      this.#forgetIfUnused(poll.functionName, calls);
    }
    fetcher.polls.clear();
    const lost = [...fetcher.requests].reverse();
    fetcher.requests.clear();
    for (const request of lost) this.#takeBack(request);
  }

  result(id: string, result: string): void {
    const request = this.#requests.get(id);
    if (request === undefined) return;
    this.#end(request);
    const sinceMs = request.dueMs - this.#limits.requestTimeoutMs;
    request.counts.recordResult(this.#runtime.clock.monotonicMs() - sinceMs);
    request.waiting.onResult(result);
  }

  /** Fails a call. `failure` is the exception that the topology sent, if any. */
  fail(id: string, failure: DRPCExecutionException | null): void {
    const request = this.#requests.get(id);
    if (request !== undefined) this.#fail(request, failure === null ? requestFailedError() : toFailure(failure));
  }

  /** Responds to all waiting clients and topologies, and rejects new calls. */
  close(): void {
    void this.#scope.close();
    for (const calls of [...this.#functions.values()]) {
      for (let poll = calls.polls.peek(); poll !== null; poll = calls.polls.peek()) this.#completePoll(calls, poll, []);
    }
    for (const request of [...this.#requests.values()]) this.#fail(request, shutdownError());
  }

  #checkLimits(functionName: string, args: string): Failure | null {
    const { functionWaitingMax, heldCharactersMax } = this.#limits;
    if (this.#scope.signal.aborted) return shutdownError();
    const waiting = this.#functions.get(functionName)?.waiting ?? 0;
    if (waiting >= functionWaitingMax) return queueFullError(functionName, `${waiting} for this function`);
    if (this.#heldCharacters + args.length <= heldCharactersMax || this.#requests.size === 0) return null;
    return queueFullError(functionName, `${this.#requests.size} with ${this.#heldCharacters} characters of arguments`);
  }

  #getCalls(functionName: string): FunctionCalls {
    let calls = this.#functions.get(functionName);
    if (calls === undefined) {
      calls = { queue: new RequestQueue(), polls: new RequestQueue(), waiting: 0, isDue: false };
      this.#functions.set(functionName, calls);
    }
    return calls;
  }

  /** Removes an unused function, because clients could otherwise grow the map with arbitrary names. */
  #forgetIfUnused(functionName: string, calls: FunctionCalls): void {
    const isUnused = calls.waiting === 0 && calls.polls.size === 0;
    if (isUnused && this.#functions.get(functionName) === calls) this.#functions.delete(functionName);
  }

  /** Defers the push until pending I/O is handled, so that calls that arrive together are batched. */
  #pushSoon(functionName: string, calls: FunctionCalls): void {
    if (calls.isDue || calls.polls.size === 0) return;
    calls.isDue = true;
    this.#runtime.timers.soon(() => {
      calls.isDue = false;
      this.#push(functionName, calls);
    });
  }

  /** Distributes the calls evenly among the waiting polls. */
  #push(functionName: string, calls: FunctionCalls): void {
    while (calls.queue.size > 0) {
      const poll = calls.polls.peek();
      if (poll === null) return;
      const share = Math.min(poll.max, Math.ceil(calls.queue.size / calls.polls.size));
      this.#completePoll(calls, poll, this.#take(calls, poll.fetcher, share));
    }
    this.#forgetIfUnused(functionName, calls);
  }

  #take({ queue }: FunctionCalls, fetcher: Fetcher, count: number): Request[] {
    const taken: Request[] = [];
    let characters = 0;
    for (let request = queue.peek(); request !== null && taken.length < count; request = queue.peek()) {
      characters += request.args.length;
      if (taken.length > 0 && characters > pushCharactersMax) break;
      queue.remove(request);
      request.state = "fetched";
      request.holder = fetcher;
      request.deliveries++;
      fetcher.requests.add(request);
      taken.push(request);
    }
    return taken;
  }

  #completePoll(calls: FunctionCalls, poll: Poll, requests: readonly Request[]): void {
    this.#removePoll(calls, poll);
    poll.fetcher.polls.delete(poll);
    if (requests.length === 0) this.#forgetIfUnused(poll.functionName, calls);
    poll.respond(requests);
  }

  #removePoll(calls: FunctionCalls, poll: Poll): void {
    poll.forgetTimeout();
    calls.polls.remove(poll);
    this.#fetches.record(poll.functionName, this.#runtime.clock.monotonicMs());
  }

  #takeBack(request: Request): void {
    request.holder = null;
    if (request.deliveries >= deliveriesMax) {
      this.#fail(request, tooManyDeliveriesError(request.deliveries));
      return;
    }
    request.state = "queued";
    const calls = this.#getCalls(request.functionName);
    calls.queue.pushFirst(request);
    this.#pushSoon(request.functionName, calls);
  }

  #fail(request: Request, failure: Failure): void {
    this.#end(request);
    request.counts.recordFailure(getFailureType(failure));
    request.waiting.onFailure(failure);
  }

  #end(request: Request): void {
    if (request.state === "over") return;
    const calls = this.#getCalls(request.functionName);
    if (request.state === "queued") calls.queue.remove(request);
    request.state = "over";
    request.holder?.requests.delete(request);
    request.holder = null;
    this.#requests.delete(request.id);
    this.#heldCharacters -= request.args.length;
    calls.waiting--;
    this.#forgetIfUnused(request.functionName, calls);
  }

  #armTimer(dueMs: number): void {
    const delayMs = Math.max(0, dueMs - this.#runtime.clock.monotonicMs());
    this.#timer = this.#runtime.timers.after(delayMs, () => this.#expire());
  }

  #expire(): void {
    this.#timer = null;
    const nowMs = this.#runtime.clock.monotonicMs();
    for (const request of this.#requests.values()) {
      if (request.dueMs > nowMs) {
        this.#armTimer(request.dueMs);
        return;
      }
      this.#fail(request, timeoutError(request.functionName, request.deliveries > 0 || request.state === "fetched"));
    }
  }
}

/** The spacing between the first ids of different server runs. It is small enough that ids remain safe integers. */
const idsPerRun = 2 ** 20;
