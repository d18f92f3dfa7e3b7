/**
 * Matches DRPC calls with the topologies that answer them, with one queue for each function.
 * It knows no sockets, and answers each call once through a callback. A call ends with the first of these:
 * a result, a failure, its timeout, the departure of its client, or the server's stop. Everything later is ignored.
 *
 * A topology either polls (`fetch`, Storm's own way), or waits (`poll`) until calls are pushed to it.
 * When a connection ends, the calls that were pushed over it go back to the head of their queues.
 * A fetched call stays with its topology, as with Storm.
 */

import type { MetricFamily } from "../../network/metrics/index.ts";
import type { DRPCExecutionException } from "../../platform/wire/thrift/index.ts";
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
import type { Fetcher, Poll, Request, ResultListener } from "./request.ts";
import { RequestQueue } from "./request-queue.ts";

export interface DRPCLimits {
  /** How long a call may take from its arrival. */
  readonly requestTimeoutMs: number;
  /** The most open calls of one function. */
  readonly functionWaitingMax: number;
  /** The most characters in the arguments of all open calls. */
  readonly heldCharactersMax: number;
}

/** A call fails after this many spouts were lost with it, since the call itself may crash them. */
const deliveriesMax = 3;
/** The most calls and characters of one push. A longer call is pushed alone. */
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
  readonly #functions = new Map<string, FunctionCalls>();
  /** Open calls in the order of their arrival. They also time out in this order, since all have the same limit. */
  readonly #requests = new Map<string, Request>();
  #lastId: number;
  #heldCharacters = 0;
  #timer: Timer | null = null;
  readonly #scope: Scope;

  constructor(runtime: Pick<Runtime, "clock" | "timers" | "random">, limits: DRPCLimits) {
    this.#runtime = runtime;
    this.#limits = limits;
    this.#scope = new Scope(runtime);
    this.#scope.defer(() => this.#timer?.cancel());
    // Storm's ids begin at 1 in each run of a server, so a late result of one run may answer a call of the next.
    // These begin at random.
    this.#lastId = runtime.random.uint32() * idsOfALife;
  }

  /** The number of open calls. */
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

  /**
   * Takes a call. Returns an object to withdraw it, or null when the call was refused; its failure was reported then.
   * The caller's `traceparent` travels to the spout inside the call's id.
   */
  execute(functionName: string, args: string, waiting: ResultListener, traceparent?: string): Request | null {
    const counts = this.counts.getCounts(functionName);
    counts.recordCall();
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

  /** Ends a call whose client has left. */
  cancel(request: Request): void {
    if (request.state !== "over") request.counts.recordCancel();
    this.#end(request);
  }

  /** Returns the oldest call at once, or null. Storm's topologies ask this way. */
  fetch(functionName: string): Request | null {
    const calls = this.#functions.get(functionName);
    const request = calls?.queue.peek() ?? null;
    if (calls === undefined || request === null) return null;
    calls.queue.remove(request);
    request.state = "fetched";
    return request;
  }

  /** Answers as soon as there are calls, or with none after `waitMs`. Whoever has waited longest comes first. */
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

  /** Gives the calls of a lost topology to others. */
  onFetcherGone(fetcher: Fetcher): void {
    for (const poll of fetcher.polls) {
      const calls = this.#getCalls(poll.functionName);
      poll.forgetTimeout();
      calls.polls.remove(poll);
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

  /** `failure`: the topology's own text. */
  fail(id: string, failure: DRPCExecutionException | null): void {
    const request = this.#requests.get(id);
    if (request !== undefined) this.#fail(request, failure === null ? requestFailedError() : toFailure(failure));
  }

  /** Answers everybody who waits, and takes no more calls. */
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
    if (waiting >= functionWaitingMax) return queueFullError(functionName, `${waiting} of this function`);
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

  /** Clients choose the names, so a name that nobody waits for is forgotten. */
  #forgetIfUnused(functionName: string, calls: FunctionCalls): void {
    const isUnused = calls.waiting === 0 && calls.polls.size === 0;
    if (isUnused && this.#functions.get(functionName) === calls) this.#functions.delete(functionName);
  }

  /** Runs after the I/O that is waiting, so that calls that come together are pushed together. */
  #pushSoon(functionName: string, calls: FunctionCalls): void {
    if (calls.isDue || calls.polls.size === 0) return;
    calls.isDue = true;
    this.#runtime.timers.soon(() => {
      calls.isDue = false;
      this.#push(functionName, calls);
    });
  }

  /** Spreads the calls evenly over those who wait. */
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
    poll.forgetTimeout();
    calls.polls.remove(poll);
    poll.fetcher.polls.delete(poll);
    if (requests.length === 0) this.#forgetIfUnused(poll.functionName, calls);
    poll.respond(requests);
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

/** How many ids one run has before they reach those of another. An id stays an exact number. */
const idsOfALife = 2 ** 20;
