/**
 * Matches transactions with the requests that a learner's clients have sent to the leader. A transaction identifies its
 * request only by session id and cxid (the client's request number). A client may reset its cxid when it moves to
 * another server, so two requests of one session through different servers can look the same. This code is pure.
 */
import {
  errorCode,
  JuteError,
  JuteReader,
  type Proposal,
  type SessionId,
  type Zxid,
} from "../../../platform/wire/zookeeper/index.ts";
import type { ServerRequest } from "../requests/request.ts";

interface ForwardedEntry {
  readonly request: ServerRequest;
  /** The last known zxid when the request was sent. The request's transaction must have a higher zxid. */
  readonly afterZxid: Zxid;
}

export class ForwardedRequests {
  /** The requests of each session, in order. */
  readonly #bySession = new Map<SessionId, ForwardedEntry[]>();
  /** When each recently moved session arrived from another server. */
  readonly #arrivedMs = new Map<SessionId, number>();
  readonly #lateMs: number;
  #count = 0;

  /** `lateMs`: how long after a session's move the leader may still get requests through its old server. */
  constructor(lateMs: number) {
    this.#lateMs = lateMs;
  }

  get count(): number {
    return this.#count;
  }

  /** Records a forwarded request. `afterZxid` is the last proposal received before it was sent. */
  add(request: ServerRequest, afterZxid: Zxid): void {
    const queue = this.#bySession.get(request.sessionId);
    if (queue === undefined) this.#bySession.set(request.sessionId, [{ request, afterZxid }]);
    else queue.push({ request, afterZxid });
    this.#count++;
  }

  /** Removes and returns the local request that produced this transaction, or null if there is none. */
  take(proposal: Proposal): ServerRequest | null {
    const { clientId, cxid, zxid } = proposal.header;
    const queue = this.#bySession.get(clientId);
    if (queue === undefined) return null;
    this.#dropClosedHeads(queue);
    const head = queue[0];
    const mine = head !== undefined && head.request.cxid === cxid && zxid > head.afterZxid;
    const answered = mine && this.#isResultFor(proposal, head.request) ? head.request : null;
    if (answered !== null) {
      queue.shift();
      this.#count--;
    }
    if (queue.length === 0) this.#bySession.delete(clientId);
    return answered;
  }

  /** Call it when a session reconnects, here or from another server. Responses to its earlier requests are dropped. */
  onReconnect(sessionId: SessionId, nowMs: number): void {
    this.#count -= this.#bySession.get(sessionId)?.length ?? 0;
    this.#bySession.delete(sessionId);
    this.#arrivedMs.set(sessionId, nowMs);
  }

  /** Removes requests that nobody waits for any more. */
  sweep(nowMs: number): void {
    for (const [sessionId, queue] of this.#bySession) {
      this.#dropClosedHeads(queue);
      if (queue.length === 0) this.#bySession.delete(sessionId);
    }
    for (const [sessionId, arrivedMs] of this.#arrivedMs) {
      if (nowMs - arrivedMs > this.#lateMs) this.#arrivedMs.delete(sessionId);
    }
  }

  /**
   * Compares a transaction's content with a request. An observer sees no proposals, so `afterZxid` alone is not enough.
   */
  #isResultFor({ header, txn }: Proposal, request: ServerRequest): boolean {
    if (txn.kind === "error") {
      // Soon after a session has moved here, a "session moved" error belongs to a late request through its old server.
      return txn.error !== errorCode.sessionMoved || !this.#arrivedMs.has(header.clientId);
    }
    if (header.type !== request.type) return false;
    return !("path" in txn) || txn.path.startsWith(findPath(request) ?? "//");
  }

  #dropClosedHeads(queue: ForwardedEntry[]): void {
    while (queue[0]?.request.client?.closed === true) {
      queue.shift();
      this.#count--;
    }
  }
}

/** Reads the path at the start of a request's body. For a sequential node, it lacks the sequence number. */
function findPath(request: ServerRequest): string | null {
  try {
    return new JuteReader(request.body).ustring();
  } catch (error) {
    if (error instanceof JuteError) return null;
    throw error;
  }
}
