/** An open DRPC call. */
import type { FunctionCounts } from "./call-counts.ts";
import type { Failure } from "./failures.ts";
import type { Queued } from "./request-queue.ts";

/** The client of a call. One of the two functions is called, once. */
export interface ResultListener {
  onResult(result: string): void;
  onFailure(failure: Failure): void;
}

/** A call that can be withdrawn. */
export interface Request extends Queued<Request> {
  readonly id: string;
  readonly functionName: string;
  readonly args: string;
  readonly dueMs: number;
  readonly waiting: ResultListener;
  readonly counts: FunctionCounts;
  /** `queued`: waits for a topology. `fetched`: a topology has it. `over`: answered, failed or withdrawn. */
  state: "queued" | "fetched" | "over";
  /** If this connection is lost, the call goes back to the queue. */
  holder: Fetcher | null;
  /** How often the call was given to a connection that could be lost. */
  deliveries: number;
}

/**
 * A topology's connection that calls are pushed to, with the calls that it has and the requests by
 * which it waits for more.
 */
export class Fetcher {
  readonly requests = new Set<Request>();
  readonly polls = new Set<Poll>();
}

/** An open `fetchRequests`. */
export interface Poll extends Queued<Poll> {
  readonly functionName: string;
  readonly max: number;
  readonly fetcher: Fetcher;
  /** Answers with the calls that have come, which may be none. */
  readonly respond: (requests: readonly Request[]) => void;
  /** Stops the timer. */
  forgetTimeout: () => void;
}
