/** Records the last hour of metrics for all topologies, including ended ones, whether or not a page is open. */
import type { Runtime, Timer } from "../../../runtime/index.ts";
import type { ComponentNameCache, NimbusCalls, UiClusterEvent, UiCurves } from "../../../storm/client/index.ts";
import type { ClusterWatcher } from "../events/cluster-watcher.ts";
import { TopologyCurves } from "./topology-curves.ts";

type Mark = UiCurves["marks"][number];

interface WatchedTopology {
  readonly name: string;
  readonly curves: TopologyCurves;
  marks: Mark[];
}

const stepMs = 5000;
const keptMs = 3_600_000;
/**
 * The maximum number of event markers, because a failing component reports an error every second. The newest are kept.
 */
const marksMax = 200;

export class CurveWatcher {
  readonly #runtime: Runtime;
  readonly #nimbus: Pick<NimbusCalls, "getTopologyInfoWithOpts">;
  readonly #cluster: Pick<ClusterWatcher, "snapshot" | "log">;
  /** The topologies by id, oldest first. */
  readonly #topologies = new Map<string, WatchedTopology>();
  readonly #names: Pick<ComponentNameCache, "get">;
  readonly #timer: Timer;
  readonly #forget: () => void;
  #isPolling = false;

  constructor(
    runtime: Runtime,
    nimbus: Pick<NimbusCalls, "getTopologyInfoWithOpts">,
    cluster: Pick<ClusterWatcher, "snapshot" | "log">,
    names: Pick<ComponentNameCache, "get">,
  ) {
    this.#names = names;
    this.#runtime = runtime;
    this.#nimbus = nimbus;
    this.#cluster = cluster;
    this.#timer = runtime.timers.every(stepMs, () => void this.#poll());
    this.#forget = cluster.log.listen((event) => this.#mark(event));
  }

  /**
   * Returns a topology's curves by id or name. A name selects the newest such topology. Returns null if none has run
   * within the last hour.
   */
  find(idOrName: string): UiCurves | null {
    this.#enter();
    const found = [...this.#topologies].findLast(([id, { name }]) => id === idOrName || name === idOrName);
    if (found === undefined) return null;
    const [id, { name, curves, marks }] = found;
    const names = this.#names.get(id);
    const { timesMs, components } = curves.points;
    return {
      id,
      name,
      stepMs,
      timesMs,
      components: components.map((each) => ({ ...each, label: names.getName(each.id) })),
      marks,
    };
  }

  stop(): void {
    this.#timer.cancel();
    this.#forget();
  }

  #enter(): void {
    for (const [id, { name }] of this.#cluster.snapshot.topologies)
      if (!this.#topologies.has(id)) this.#topologies.set(id, { name, curves: new TopologyCurves(), marks: [] });
  }

  #mark(event: UiClusterEvent): void {
    this.#enter();
    const watched = this.#topologies.get(event.id ?? "");
    // An event from an outage of ZooKeeper has only a time span, which the event log shows.
    const mark = event.sinceMs === undefined ? toMark(event) : null;
    if (watched !== undefined && mark !== null) watched.marks = [...watched.marks.slice(1 - marksMax), mark];
  }

  async #poll(): Promise<void> {
    if (this.#isPolling) return;
    this.#isPolling = true;
    this.#enter();
    const { clock } = this.#runtime;
    for (const [id, watched] of this.#topologies) {
      const { topologies, leader } = this.#cluster.snapshot;
      if (topologies.has(id))
        watched.curves.add(clock.nowMs(), leader === null ? null : await this.#fetchExecutors(id));
      const startMs = clock.nowMs() - keptMs;
      watched.marks = watched.marks.filter(({ atMs }) => atMs >= startMs);
      if (!watched.curves.keepFrom(startMs)) this.#topologies.delete(id);
    }
    this.#isPolling = false;
  }

  #fetchExecutors(id: string) {
    return this.#nimbus.getTopologyInfoWithOpts({ id, options: { num_err_choice: "NONE" } }).then(
      ({ executors }) => executors,
      () => null,
    );
  }
}

function toMark({
  atMs,
  event,
  status,
  slot,
  component,
  componentName = component,
  error,
  errorZh,
}: UiClusterEvent): Mark | null {
  if (event === "worker-ended") return { atMs, kind: "worker-ended", text: `${slot?.host}:${slot?.port}` };
  if (event === "error") {
    const subject = component === "__system" ? "worker" : componentName;
    return { atMs, kind: "error", text: `${subject}: ${error}`, ...(errorZh && { textZh: `${subject}：${errorZh}` }) };
  }
  if (event !== "topology-status") return null;
  if (status === "REBALANCING") return { atMs, kind: "rebalance", text: "" };
  return status === "KILLED" ? { atMs, kind: "kill", text: "" } : null;
}
