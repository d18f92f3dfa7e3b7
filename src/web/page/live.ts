/** Follows the cluster's events while the page is open. */
import type { UiClusterEvent, UiNode, UiSnapshot } from "../../storm/client/index.ts";
import { applyClusterEvent, emptyUiSnapshot, keepFirstEvents } from "../../storm/client/ui-snapshot.ts";
import { apiRoot, fetchOnce } from "./client.ts";
import { useEffect, useState } from "./view.ts";

export interface LiveState {
  readonly snapshot: UiSnapshot;
  /** Newest first. */
  readonly events: readonly UiClusterEvent[];
  /** The time of the last event before a gap, as after a restart of the ui daemon, or 0 if there is no gap. */
  readonly gapMs: number;
  /** False until the events from before the page was opened have arrived. */
  readonly hasHistory: boolean;
  readonly isConnected: boolean;
}

const keptMax = 500;
/** Events within this time are rendered together, because many workers dying at once cause hundreds of events. */
const batchDelayMs = 100;

/** The daemon tells the browser to ask again after a second. */
const silenceMsMax = 4000;

/**
 * A browser has only six connections to a host for all its tabs, so the page does not keep the stream open. The daemon
 * ends each response, and the browser asks again with the id of the last event.
 */
export function useLive(): LiveState {
  const [live, setLive] = useState<LiveState>({
    snapshot: emptyUiSnapshot,
    events: [],
    gapMs: 0,
    hasHistory: false,
    isConnected: false,
  });
  useEffect(() => {
    const source = new EventSource(`${apiRoot}events?wait=false`);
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
    let silence = 0;
    const setConnected = (isConnected: boolean) =>
      setLive((before) => (before.isConnected === isConnected ? before : { ...before, isConnected }));
    // The end of a response is an error too, so only an error without a response shows that the daemon is gone.
    let hasResponse = false;
    source.onerror = () => {
      if (!hasResponse) setConnected(false);
      hasResponse = false;
    };
    source.onopen = () => {
      hasResponse = true;
      setConnected(true);
      window.clearTimeout(silence);
      silence = window.setTimeout(() => setConnected(false), silenceMsMax);
    };
    source.addEventListener("snapshot", (event) => {
      const snapshot = JSON.parse((event as MessageEvent<string>).data) as UiSnapshot;
      // The snapshot already contains all earlier events.
      window.clearTimeout(timer);
      flush();
      patch(({ events }) => ({ snapshot, gapMs: events[0]?.atMs ?? 0 }));
      fetchOnce<{ events: readonly UiClusterEvent[] }>("storm-lab/events")
        .then(({ events }) => patch((before) => ({ events: mergeEvents(before.events, events), hasHistory: true })))
        .catch(() => {});
    });
    source.addEventListener("change", (event) => {
      waiting.push(JSON.parse((event as MessageEvent<string>).data) as UiClusterEvent);
      if (timer === 0) timer = window.setTimeout(flush, batchDelayMs);
    });
    return () => {
      source.close();
      window.clearTimeout(silence);
      window.clearTimeout(timer);
    };
  }, []);
  return live;
}

/** Returns the named nodes. Refetches only when the hosts change, and keeps the array's identity if it is unchanged. */
export function useNodes({ snapshot: { nimbuses, supervisors }, isConnected }: LiveState): readonly UiNode[] {
  const [nodes, setNodes] = useState<readonly UiNode[]>([]);
  const hosts = [...new Set([...nimbuses, ...supervisors].map(({ host }) => host))].sort().join(" ");
  useEffect(() => {
    const abort = new AbortController();
    fetchOnce<{ nodes: readonly UiNode[] }>("storm-lab/nodes", abort.signal).then(
      (answer) =>
        setNodes((before) => (JSON.stringify(before) === JSON.stringify(answer.nodes) ? before : answer.nodes)),
      // If the request fails, the page shows addresses instead of names.
      () => {},
    );
    return () => abort.abort();
  }, [hosts, isConnected]);
  return nodes;
}

function mergeEvents(before: readonly UiClusterEvent[], more: readonly UiClusterEvent[]): UiClusterEvent[] {
  const known = new Set(before.map(({ seq, atMs }) => `${seq} ${atMs}`));
  const added = more.filter(({ seq, atMs }) => !known.has(`${seq} ${atMs}`));
  const all = [...before, ...added].sort((a, b) => b.atMs - a.atMs || b.seq - a.seq);
  return keepFirstEvents(all, keptMax);
}
