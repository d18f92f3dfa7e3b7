/** Keeps the model up to date: reads the event stream, and polls the data for the current view. */

import { isStormLabError, splitLines } from "../../platform/base/index.ts";
import type { Runtime } from "../../runtime/index.ts";
import {
  applyClusterEvent,
  Rates,
  type UiClient,
  type UiClusterEvent,
  type UiNames,
  type UiSnapshot,
  type UiTopology,
} from "../../storm/client/index.ts";
import { ComponentNames, computeEdgeRates } from "../../storm/client/ui-snapshot.ts";
import { describeFailedRequest } from "./error-line.ts";
import { HealthFeed, type HealthFeedOptions } from "./health-feed.ts";
import { type ClusterModel, findPipeline, type TopologyLoad, topologiesShown } from "./model.ts";
import { startPolling } from "./polling.ts";
import { sortByUrgency } from "./problem-marks.ts";
import type { Focus } from "./state.ts";

const pollIntervalMs = 1000;
/** A lab stays open for a whole lesson, beside the student's compiler, and shows the cluster only at its side. */
const labIntervalMs = 2500;
/** The maximum number of events that are shown. */
const eventsMax = 500;
const loadsMs = 5000;
const resultsMs = 2000;
const logBytes = 65_536;
const slowAnswer = {
  en: "the ui daemon is running, but has not delivered the cluster's data in time",
  zh: "ui 守护进程正在运行，但没有及时返回集群的数据",
};
const isUnreachable = (error: unknown): boolean => isStormLabError(error, "SL-UI-UNREACHABLE");
/** The views that draw a topology's graph. */
const graphViews = ["overview", "topologies", "graph", "results", "lab"];
const noTopology = { topology: null, graph: null };

export class ClusterFeed {
  #model: ClusterModel;
  readonly #runtime: Runtime;
  readonly #client: UiClient;
  readonly #focus: () => Focus;
  readonly #changed: () => void;
  /** The state of the event stream, which may stay open while requests time out. */
  #stream: ClusterModel["connection"] = "connecting";
  #loadsMs = Number.NEGATIVE_INFINITY;
  readonly #rates = new Rates();
  readonly #poller;
  readonly #resultsPoller;
  readonly #pipelinePoller;
  readonly #healthPoller;
  readonly #health;

  constructor(options: {
    readonly runtime: Runtime;
    readonly client: UiClient;
    readonly diagnose: HealthFeedOptions["diagnose"];
    readonly model: ClusterModel;
    readonly focus: () => Focus;
    readonly changed: () => void;
  }) {
    this.#runtime = options.runtime;
    this.#client = options.client;
    this.#model = options.model;
    this.#focus = options.focus;
    this.#changed = options.changed;
    this.#health = new HealthFeed({
      timers: options.runtime.timers,
      fetchShared: () => options.client.get("storm-lab/health"),
      diagnose: options.diagnose,
      patch: (change) => this.patch(change),
    });
    const poll = (intervalMs: number, work: (focus: Focus) => Promise<void>) =>
      startPolling(
        options.runtime.timers,
        () => (this.#focus().view === "lab" ? labIntervalMs : intervalMs),
        () => work(this.#focus()),
      );
    this.#poller = poll(pollIntervalMs, (focus) => this.#poll(focus));
    this.#resultsPoller = poll(resultsMs, (focus) => this.#pollResults(focus));
    this.#healthPoller = poll(pollIntervalMs, (focus) => this.#pollHealth(focus));
    this.#pipelinePoller = poll(resultsMs, (focus) => this.#pollPipeline(focus));
  }

  get model(): ClusterModel {
    return { ...this.#model, nowMs: this.#runtime.clock.nowMs() };
  }

  patch(change: Partial<ClusterModel>): void {
    this.#model = { ...this.#model, ...change };
    this.#changed();
  }

  /** Polls immediately. Called when another view is opened. */
  refresh(): void {
    this.#poller.now();
    this.#resultsPoller.now();
    this.#pipelinePoller.now();
    this.#healthPoller.now();
    this.#health.refresh();
  }

  /** Runs until `signal` is aborted. */
  async run(signal: AbortSignal): Promise<void> {
    const stream = this.#client.subscribe("events", {
      onEvent: (name, data) => this.#onEvent(name, data),
      onConnected: () => this.#onStreamChange("live"),
      onDisconnected: () => this.#onStreamChange("disconnected"),
    });
    this.#health.run(signal);
    await Promise.all([
      this.#poller.run(signal),
      this.#resultsPoller.run(signal),
      this.#pipelinePoller.run(signal),
      this.#healthPoller.run(signal),
    ]);
    await stream.stop();
  }

  #onStreamChange(connection: ClusterModel["connection"]): void {
    this.#stream = connection;
    this.patch({ connection });
  }

  #onEvent(name: string, data: unknown): void {
    const lastReceivedMs = this.#runtime.clock.nowMs();
    if (name === "snapshot") {
      this.patch({ snapshot: data as UiSnapshot, lastReceivedMs });
      void this.#loadPastEvents();
    } else if (name === "change") {
      const clusterEvent = data as UiClusterEvent;
      const events = [clusterEvent, ...this.#model.events].slice(0, eventsMax);
      this.patch({ snapshot: applyClusterEvent(this.#model.snapshot, clusterEvent), events, lastReceivedMs });
    }
  }

  /** Reads the events from before the dashboard was opened. */
  async #loadPastEvents(): Promise<void> {
    const answer = await this.#client.get("storm-lab/events").catch(() => null);
    if (answer === null) return;
    const known = new Set(this.#model.events.map(({ seq, atMs }) => `${seq} ${atMs}`));
    const more = answer.events.filter(({ seq, atMs }) => !known.has(`${seq} ${atMs}`));
    const all = [...this.#model.events, ...more].sort((a, b) => b.atMs - a.atMs || b.seq - a.seq);
    this.patch({ events: all.slice(0, eventsMax) });
  }

  async #poll(focus: Focus): Promise<void> {
    try {
      const answers = await this.#fetchViewData(focus);
      this.patch({ ...answers, connection: this.#stream, failure: null, lastReceivedMs: this.#runtime.clock.nowMs() });
    } catch (error) {
      // The daemon may be waiting for a nimbus that is cut off. It needs no other daemon to list the nodes.
      const isGone =
        isUnreachable(error) && (await this.#client.get("storm-lab/nodes").then(() => false, isUnreachable));
      const failure = isUnreachable(error) && !isGone ? slowAnswer : describeFailedRequest(error);
      // An unreachable daemon is shown as the connection state, not as a request error.
      this.patch({ connection: isGone ? "disconnected" : this.#stream, failure });
    }
  }

  /** Polled separately, because a paused worker makes this request slow. On failure, the pane is empty. */
  async #pollResults({ view }: Focus): Promise<void> {
    const id = this.#model.topology?.id;
    if (this.#model.isHandBuilt) return;
    if (id === undefined || !["overview", "topologies", "graph", "lab"].includes(view)) return;
    const results = await this.#client.getResults(id).catch(() => null);
    if (this.#focus().view === view) this.patch({ results: results ?? undefined });
  }

  /** Polled separately, because a paused daemon makes this request slow, and it also works while nimbus is down. */
  async #pollHealth({ view }: Focus): Promise<void> {
    const { failure, healthSource } = this.#model;
    if (graphViews.includes(view) || failure !== null || healthSource !== "ui") await this.#health.poll();
  }

  /**
   * Polled separately, because an unreachable Kafka makes this request slow. On failure, the graph shows component ids.
   */
  async #pollPipeline({ view }: Focus): Promise<void> {
    const id = view === "component" ? this.#model.component?.topologyId : this.#model.topology?.id;
    if (id === undefined || ![...graphViews, "component"].includes(view)) return;
    this.patch({ pipeline: await this.#client.getPipeline(id).catch(() => null) });
  }

  async #fetchViewData({ view, topology, component, znode, log }: Focus): Promise<Partial<ClusterModel>> {
    const client = this.#client;
    const { topologies } = await client.get("topology/summary");
    // Fall back to another topology if the selected one has ended, or its stale metrics would stay on the screen.
    const id = (topologies.find((each) => each.id === topology) ?? topologies[0])?.id;
    // These views also work without the topology, which may have been killed meanwhile.
    const fetchPreview = () => this.#fetchTopology(id).catch(() => noTopology);
    switch (view) {
      case "overview": {
        const [{ supervisors }, shown] = await Promise.all([client.get("supervisor/summary"), fetchPreview()]);
        return { ...shown, topologies, supervisors, loads: await this.#fetchLoads() };
      }
      case "topologies":
        return { ...(await fetchPreview()), topologies };
      case "lab": {
        const names = this.#model.lab?.activeLab?.topologies ?? [];
        const own = topologies.filter(({ name }) => names.includes(name));
        const [newest] = own.sort((a, b) => a.uptimeSeconds - b.uptimeSeconds);
        return { ...(await this.#fetchTopology(newest?.id).catch(() => noTopology)), topologies };
      }
      case "graph":
        return { ...(await this.#fetchTopology(id)), topologies };
      case "component": {
        if (id === undefined) return { topologies, component: null };
        const chosen = topology === null || topology === id ? component : null;
        const name = chosen ?? Object.keys(await client.getGraph(id))[0];
        const page = name === undefined ? null : await client.getComponent(id, name);
        return { topologies, component: page, curves: await client.getCurves(id) };
      }
      case "results": {
        const [shown, results] = await Promise.all([fetchPreview(), id === undefined ? null : client.getResults(id)]);
        return { ...shown, topologies, results };
      }
      case "zookeeper": {
        const [{ members }, { sessions }, found] = await Promise.all([
          client.get("storm-lab/ensemble"),
          client.get("storm-lab/sessions"),
          client.get("storm-lab/znode", { query: { path: znode } }),
        ]);
        return { topologies, members, sessions, znode: found.znode };
      }
      case "logs": {
        if (this.#model.isHandBuilt) return { topologies };
        if (log === null) return { topologies, ...(await client.get("storm-lab/logs")) };
        const query = { file: log.name, host: log.host, length: String(logBytes) };
        const { text } = await client.log(log.isDaemon ? "daemonlog" : "log", { query });
        return { topologies, logLines: splitLines(text.replace(/\r?\n$/, "")) };
      }
      default:
        return { topologies };
    }
  }

  async #fetchTopology(id: string | undefined): Promise<Partial<ClusterModel>> {
    if (id === undefined) return noTopology;
    const client = this.#client;
    const [page, graph, metrics, curves] = await Promise.all([
      client.getTopology(id),
      client.getGraph(id),
      client.getTopologyMetrics(id),
      client.getCurves(id),
    ]);
    const counts = { id, metrics, pipeline: findPipeline(this.#model, id) };
    const rates = computeEdgeRates(this.#rates, counts, graph, this.#runtime.clock.monotonicMs());
    return { topology: page, graph, rates, curves, cores: metrics };
  }

  /** Fetches only the topologies visible in the overview, and only when stale, because each response is large. */
  async #fetchLoads(): Promise<ClusterModel["loads"]> {
    const nowMs = this.#runtime.clock.monotonicMs();
    if (nowMs - this.#loadsMs < loadsMs) return this.#model.loads;
    this.#loadsMs = nowMs;
    const shown = sortByUrgency(this.#model).slice(0, topologiesShown);
    const fetchLoad = async (id: string) =>
      computeLoad(await this.#client.getTopology(id), await this.#client.getNames(id));
    const loads = await Promise.all(
      // If the topology was killed meanwhile, it has no load.
      shown.map(async ({ id }) => [id, await fetchLoad(id).catch(() => null)] as const),
    );
    return new Map(loads.flatMap(([id, load]) => (load === null ? [] : [[id, load]])));
  }
}

function computeLoad({ topologyStats: [lately], bolts }: UiTopology, { components }: UiNames): TopologyLoad {
  const names = new ComponentNames(components);
  const [busiest] = bolts
    .map(({ boltId, capacity }) => ({ bolt: names.getName(boltId), capacity: Number(capacity) }))
    .sort((a, b) => b.capacity - a.capacity);
  const latencyMs = lately === undefined || lately.acked === 0 ? null : lately.completeLatency;
  return { latencyMs, busiest: busiest ?? null };
}
