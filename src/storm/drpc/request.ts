/** The types of a pending DRPC call and of the topologies that wait for calls. */
import type { FunctionCounts } from "./call-counts.ts";
import type { Failure } from "./failures.ts";
import type { Queued } from "./request-queue.ts";

/** Receives the outcome of a call. Exactly one of the two functions is called, once. */
export interface ResultListener {
  onResult(result: string): void;
  onFailure(failure: Failure): void;
}

/** A call that can be cancelled. */
export interface Request extends Queued<Request> {
  readonly id: string;
  readonly functionName: string;
  readonly args: string;
  readonly dueMs: number;
  readonly waiting: ResultListener;
  readonly counts: FunctionCounts;
  /** `queued`: waits for a topology. `fetched`: a topology has it. `over`: completed, failed or cancelled. */
  state: "queued" | "fetched" | "over";
  /** The connection that holds the call. If it closes, the call is requeued. */
  holder: Fetcher | null;
  /** How many times the call has been pushed to a topology. */
  deliveries: number;
}

/** A topology's connection, with the calls that it holds and its pending polls. */
export class Fetcher {
  readonly requests = new Set<Request>();
  readonly polls = new Set<Poll>();
}

/** A pending `fetchRequests` call. */
export interface Poll extends Queued<Poll> {
  readonly functionName: string;
  readonly max: number;
  readonly fetcher: Fetcher;
  /** Responds with the available calls, possibly none. */
  readonly respond: (requests: readonly Request[]) => void;
  /** Cancels the poll's timeout. */
  forgetTimeout: () => void;
}
