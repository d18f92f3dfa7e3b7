/** Sends the page's requests to the daemon, and receives its events. */
import type { UiClusterEvent, UiNode, UiSnapshot } from "../../storm/client/index.ts";
import { applyClusterEvent, emptyUiSnapshot } from "../../storm/client/ui-snapshot.ts";
import { useEffect, useState } from "./view.ts";

const root = "/api/v1/";

export interface QueryResult<T> {
  /** Null until the first response. */
  readonly value: T | null;
  /** The error of the last request, or null on success. */
  readonly failure: string | null;
}

/** Polls `path` while the component is mounted. A null path disables the request. */
export function useQuery<T>(path: string | null, everyMs: number): QueryResult<T> {
  const [result, setResult] = useState<QueryResult<T> & { readonly path: string | null }>({
    path,
    value: null,
    failure: null,
  });
  useEffect(() => {
    if (path === null) return;
    const abort = new AbortController();
    let timer = 0;
    const poll = async (): Promise<void> => {
      try {
        const value = await fetchJson<T>(path, { signal: abort.signal });
        setResult({ path, value, failure: null });
      } catch (error) {
        if (abort.signal.aborted) return;
        setResult((before) => ({
          path,
          value: before.path === path ? before.value : null,
          failure: getErrorMessage(error),
        }));
      }
      timer = window.setTimeout(() => void poll(), document.hidden ? everyMs * 5 : everyMs);
    };
    void poll();
    return () => {
      abort.abort();
      window.clearTimeout(timer);
    };
  }, [path, everyMs]);
  return result.path === path ? result : { value: null, failure: null };
}

/** Returns the named nodes. Refetches only when the hosts change, and keeps the array's identity if it is unchanged. */
export function useNodes({ snapshot: { nimbuses, supervisors }, isConnected }: LiveState): readonly UiNode[] {
  const [nodes, setNodes] = useState<readonly UiNode[]>([]);
  const hosts = [...new Set([...nimbuses, ...supervisors].map(({ host }) => host))].sort().join(" ");
  useEffect(() => {
    const abort = new AbortController();
    fetchJson<{ nodes: readonly UiNode[] }>("storm-lab/nodes", { signal: abort.signal }).then(
      (answer) =>
        setNodes((before) => (JSON.stringify(before) === JSON.stringify(answer.nodes) ? before : answer.nodes)),
      // If the request fails, the page shows addresses instead of names.
      () => {},
    );
    return () => abort.abort();
  }, [hosts, isConnected]);
  return nodes;
}

/** Rejects with the daemon's error message. */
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

/** Reads a part of a log. Rejects with the daemon's error message. */
export async function readLog(path: string): Promise<LogText> {
  const response = await fetch(`${root}${path}`);
  const text = await response.text();
  if (!response.ok)
    throw new Error((JSON.parse(text) as { errorMessage?: string }).errorMessage ?? response.statusText);
  const getHeader = (name: string) => Number(response.headers.get(name) ?? 0);
  return { text, start: getHeader("X-Log-Start"), size: getHeader("X-Log-Size") };
}

/** Calls a DRPC function. */
export function call(functionName: string, args: string): Promise<{ readonly result: string; readonly ms: number }> {
  return fetchJson("storm-lab/drpc", { method: "POST", body: JSON.stringify({ functionName, args }) });
}

/** Sends a request once. Rejects with the daemon's error message. */
export function fetchOnce<T>(path: string): Promise<T> {
  return fetchJson<T>(path, {});
}

async function fetchJson<T>(path: string, init: RequestInit): Promise<T> {
  const response = await fetch(`${root}${path}`, init);
  const body = (await response.json()) as T & { readonly errorMessage?: string };
  if (!response.ok) throw new Error(body.errorMessage ?? response.statusText);
  return body;
}

export function getErrorMessage(error: unknown): string {
  return error instanceof Error ? error.message : String(error);
}

export interface LiveState {
  readonly snapshot: UiSnapshot;
  /** Newest first. */
  readonly events: readonly UiClusterEvent[];
  readonly isConnected: boolean;
}

const keptMax = 500;
/** Events within this time are rendered together, because many workers dying at once cause hundreds of events. */
const batchDelayMs = 100;

/** Receives the event stream while the page is open. */
export function useLive(): LiveState {
  const [live, setLive] = useState<LiveState>({ snapshot: emptyUiSnapshot, events: [], isConnected: false });
  useEffect(() => {
    const source = new EventSource(`${root}events`);
    const patch = (change: (live: LiveState) => Partial<LiveState>) =>
      setLive((before) => ({ ...before, ...change(before) }));
    let waiting: UiClusterEvent[] = [];
    let timer = 0;
    const flush = (): void => {
      timer = 0;
      const happened = waiting;
      waiting = [];
      patch(({ snapshot, events }) => ({
        snapshot: happened.reduce(applyClusterEvent, snapshot),
        events: mergeEvents(events, happened),
      }));
    };
    source.onopen = () => patch(() => ({ isConnected: true }));
    source.onerror = () => patch(() => ({ isConnected: false }));
    source.addEventListener("snapshot", (event) => {
      const snapshot = JSON.parse((event as MessageEvent<string>).data) as UiSnapshot;
      // The snapshot already contains all earlier events.
      window.clearTimeout(timer);
      flush();
      patch(() => ({ snapshot }));
      fetchJson<{ events: readonly UiClusterEvent[] }>("storm-lab/events", {})
        .then(({ events }) => patch((before) => ({ events: mergeEvents(before.events, events) })))
        .catch(() => {});
    });
    source.addEventListener("change", (event) => {
      waiting.push(JSON.parse((event as MessageEvent<string>).data) as UiClusterEvent);
      if (timer === 0) timer = window.setTimeout(flush, batchDelayMs);
    });
    return () => {
      source.close();
      window.clearTimeout(timer);
    };
  }, []);
  return live;
}

function mergeEvents(before: readonly UiClusterEvent[], more: readonly UiClusterEvent[]): UiClusterEvent[] {
  const known = new Set(before.map(({ seq, atMs }) => `${seq} ${atMs}`));
  const added = more.filter(({ seq, atMs }) => !known.has(`${seq} ${atMs}`));
  return [...before, ...added].sort((a, b) => b.atMs - a.atMs || b.seq - a.seq).slice(0, keptMax);
}
