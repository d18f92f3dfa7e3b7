/** Describes why a request of the page has failed, in both languages. This code is pure. */
import { suggest } from "../../platform/base/hint.ts";
import type { Text } from "../../platform/i18n/index.ts";

export interface Failure {
  /** The code of a storm-lab error. */
  readonly code?: string;
  readonly what: Text;
  readonly why?: Text;
  readonly hint?: Text | undefined;
}

/** The body of a response with an error status. The daemon adds `failure` for a storm-lab error. */
export interface ErrorBody {
  readonly errorMessage?: string;
  readonly failure?: Failure;
}

/** The daemon has responded with an error. */
export class RefusalError extends Error {
  readonly status: number;
  readonly failure: Failure;

  constructor(status: number, { errorMessage = `HTTP ${status}`, failure }: ErrorBody) {
    super(errorMessage);
    this.status = status;
    this.failure = failure ?? { what: { en: errorMessage, zh: errorMessage } };
  }
}

const hint = suggest({ en: "run `{0}` to find the cause", zh: "请运行 `{0}` 查找原因" }, "storm-lab status");
const noResponse: Failure = { what: { en: "The UI daemon is not responding", zh: "UI 守护进程无响应" }, hint };

/** Names no cause: the daemon may be frozen or waiting for another, or the browser may have queued the request. */
export const overdue: Failure = { what: { en: "Still waiting for current data", zh: "仍在等待最新数据" }, hint };

/** Any other error of `fetch` means that the connection has failed. */
export function toFailure(error: unknown): Failure {
  if (error instanceof RefusalError) return error.failure;
  return error instanceof DOMException && error.name === "TimeoutError" ? overdue : noResponse;
}
