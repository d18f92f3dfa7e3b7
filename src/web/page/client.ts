/** Sends the page's requests to the daemon. */
import { type ErrorBody, type Failure, overdue, RefusalError, toFailure } from "./failure.ts";
import { useEffect, useState } from "./view.ts";

export const apiRoot = "/api/v1/";

export interface QueryResult<T> {
  /** Null until the first response. It remains when later requests fail. */
  readonly value: T | null;
  /** The error of the last request, or null on success. */
  readonly failure: Failure | null;
  /** When the value arrived. */
  readonly updatedMs: number;
  /** True if the value was already out of date when it arrived. `updatedMs` is then the time that it describes. */
  readonly isLate?: boolean;
}

interface PollOptions {
  /** If true, the value for the previous path remains until the next one arrives. */
  readonly keepsValue?: boolean;
}

const noResult = { value: null, failure: null, updatedMs: 0 };
/** After this time without a response, the last value no longer passes for a live one. */
const overdueMs = 6000;
const responseMsMax = 30_000;
const retryMsMax = 2000;
const askAgainMs = 500;
const hiddenSlowdown = 5;

/** Polls `path` for JSON while the component is mounted. A null path disables the request. */
export function useQuery<T>(path: string | null, everyMs: number, options: PollOptions = {}): QueryResult<T> {
  return usePolling(path, everyMs, fetchJson<T>, options);
}

/** Like `useQuery`, with any `read`. */
export function usePolling<T>(
  path: string | null,
  everyMs: number,
  read: (path: string, init: RequestInit) => Promise<T>,
  { keepsValue = false }: PollOptions = {},
): QueryResult<T> {
  const [result, setResult] = useState<QueryResult<T> & { readonly path: string | null }>({ ...noResult, path });
  useEffect(() => {
    // A result must not come back when the request is enabled again, perhaps much later.
    if (path === null) return setResult({ ...noResult, path });
    let isOver = false;
    let timer = 0;
    const markFailed = (choose: (earlier: Failure | null) => Failure): void =>
      setResult((before) => {
        const own = before.path === path ? before : noResult;
        return { ...own, path, failure: choose(own.failure) };
      });
    const poll = async (): Promise<void> => {
      let waitMs = everyMs;
      timer = window.setTimeout(() => markFailed((earlier) => earlier ?? overdue), overdueMs);
      try {
        const value = await read(path, { signal: AbortSignal.timeout(responseMsMax) });
        if (isOver) return;
        setResult({ path, value, failure: null, updatedMs: Date.now() });
      } catch (error) {
        if (isOver) return;
        markFailed(() => toFailure(error));
        waitMs = Math.min(everyMs, retryMsMax);
      }
      window.clearTimeout(timer);
      timer = window.setTimeout(() => void poll(), document.hidden ? waitMs * hiddenSlowdown : waitMs);
    };
    void poll();
    return () => {
      isOver = true;
      window.clearTimeout(timer);
    };
  }, [path, everyMs]);
  return result.path === path || keepsValue ? result : noResult;
}

/** See `toFailure` for its errors. */
export async function postAction(path: string, body?: unknown): Promise<void> {
  await fetchJson(path, { method: "POST", ...(body === undefined ? {} : { body: JSON.stringify(body) }) });
}

export function encodePathPart(text: string): string {
  return encodeURIComponent(text);
}

export interface LogText {
  readonly text: string;
  readonly start: number;
  readonly size: number;
}

const noLog: Failure = { what: { en: "This log does not exist", zh: "该日志不存在" } };

/** Reads a part of a log. See `toFailure` for its errors. */
export async function readLog(path: string, init: RequestInit): Promise<LogText> {
  const response = await send(path, init).catch((error: unknown) => {
    throw error instanceof RefusalError && error.status === 404 ? new RefusalError(404, { failure: noLog }) : error;
  });
  const text = await response.text();
  const getHeader = (name: string) => Number(response.headers.get(name) ?? 0);
  return { text, start: getHeader("X-Log-Start"), size: getHeader("X-Log-Size") };
}

/** Calls a DRPC function. */
export function call(functionName: string, args: string): Promise<{ readonly result: string; readonly ms: number }> {
  return fetchJson("storm-lab/drpc", { method: "POST", body: JSON.stringify({ functionName, args }) });
}

/** Sends a request once. See `toFailure` for its errors. */
export function fetchOnce<T>(path: string, signal: AbortSignal | null = null): Promise<T> {
  return fetchJson<T>(path, { signal });
}

async function fetchJson<T>(path: string, init: RequestInit): Promise<T> {
  return (await (await send(path, init)).json()) as T;
}

async function send(path: string, init: RequestInit): Promise<Response> {
  const headers = { "Storm-Lab-Errors": "described", Prefer: "respond-async" };
  let response = await fetch(`${apiRoot}${path}`, { ...init, headers });
  // The daemon is still working on it, and has freed the connection for other requests.
  while (response.status === 202) {
    await new Promise((resolve) => window.setTimeout(resolve, askAgainMs));
    response = await fetch(`${apiRoot}${path}`, { ...init, headers });
  }
  if (response.ok) return response;
  throw new RefusalError(response.status, (await response.json().catch(() => ({}))) as ErrorBody);
}
