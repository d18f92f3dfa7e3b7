/**
 * The ui daemon. It serves the page, Storm's REST API from nimbus' responses, the event stream from ZooKeeper's data,
 * and logs from folders. It writes no data, so any number of these daemons may run.
 */

import { type HttpHandler, serveHttp } from "../../network/http/index.ts";
import { createMetricsPage } from "../../network/metrics/index.ts";
import { type RunningDaemon, type Runtime, Scope } from "../../runtime/index.ts";
import { ComponentNameCache, NimbusClient, type UiMember, type UiResults } from "../../storm/client/index.ts";
import { createUuid, openClusterState, TransactionalZnodes } from "../../storm/cluster-state/index.ts";
import { getTransactionalSettings, getZooKeeperSettings, type StormConf } from "../../storm/conf/index.ts";
import type { AgedHealthReport } from "../../storm/health/index.ts";
import { buildResultsView, ResultsClient, type TopologyResults } from "../../storm/results/index.ts";
import type { ClusterServices } from "../../storm/results/open-stored.ts";
import { formatHost, parseConnectString, sendFourLetterWord } from "../../zookeeper/index.ts";
import { LogCleaner, LogViewer } from "../logviewer/index.ts";
import { createBoardReader } from "./board-reader.ts";
import { CurveWatcher } from "./curves/curve-watcher.ts";
import { createDrpcCaller } from "./drpc-caller.ts";
import { ClusterWatcher } from "./events/cluster-watcher.ts";
import { createEventPoll, createEventStream } from "./events/event-stream.ts";
import type { HealthSourceOpener } from "./health-reader.ts";
import { listNodeNames, listNodesToClean, logFolders } from "./log-folders.ts";
import type { PipelineReader } from "./pipeline/pipeline-reader.ts";
import { listRemoteNodes } from "./remote-logs.ts";
import { createHandler, createLogHandler, type UiServices } from "./request-handlers.ts";
import { Api } from "./rest/api.ts";
import { logLinks } from "./rest/links.ts";
import { fetchSessions } from "./sessions.ts";
import { readSettings, type UiSettings } from "./settings.ts";
import { readStaticFiles, type StaticFiles } from "./static-files.ts";
import { readTrees } from "./tuple-trees.ts";
import { watchTuples } from "./tuple-watch.ts";
import { Znodes } from "./znodes.ts";

export interface RunningUi extends RunningDaemon {
  readonly ports: Readonly<Record<"port" | "logviewerPort", number>>;
}

/** The headers of every response. */
const headers = {
  "X-Content-Type-Options": "nosniff",
  "Cache-Control": "no-cache, no-store",
  "Referrer-Policy": "no-referrer",
  "Cross-Origin-Resource-Policy": "same-origin",
} as const;

export interface UiOptions {
  readonly runtime: Runtime;
  readonly conf: StormConf;
  /** The folder with the page's files. Null means that there is only the API. */
  readonly pageFolder: string | null;
  /** The cluster's services, from which results are read when nimbus is Apache's. Default: none. */
  readonly services?: ClusterServices;
  readonly openHealthSource?: HealthSourceOpener;
  /** Returns the runtime with which the daemons are probed. Default: `runtime`. */
  readonly getObserver?: () => Runtime;
  /** Called for each request, except those of Prometheus. Default: nothing. */
  readonly onUse?: () => void;
  /** Stops the daemon, even during startup. */
  readonly signal?: AbortSignal;
}

const bodyBytesMax = 1024 * 1024;
const connectionsMax = 1000;
/** The number of past events that a new page gets. */
const recentEventsMax = 500;

/** Resolves when the daemon is listening. Throws SL-HTTP-LISTEN. */
export async function startUi(options: UiOptions): Promise<RunningUi> {
  const scope = new Scope(options.runtime, options.signal);
  const ports = await scope.start(() => openPorts(scope, options));
  return { ports, ended: scope.ended, stop: () => scope.close() };
}

async function openPorts(scope: Scope, options: UiOptions): Promise<RunningUi["ports"]> {
  const { runtime, conf, pageFolder, onUse } = options;
  const settings = readSettings(conf);
  const page: StaticFiles = pageFolder === null ? new Map() : await readStaticFiles(runtime, pageFolder);
  const served = openServices(scope, options, settings, page);
  const { host, port, logviewerPort, names } = settings;
  const listen = async (
    name: string,
    portKey: "ui.port" | "logviewer.port",
    requestedPort: number,
    handle: HttpHandler,
  ): Promise<number> => {
    const handler: HttpHandler = (request, ...rest) => {
      if (request.target !== "/metrics") onUse?.();
      return handle(request, ...rest);
    };
    const options = { name, portKey, host, port: requestedPort, bodyBytesMax, connectionsMax, headers, handler, names };
    const server = await serveHttp(runtime, { ...options, service: portKey === "ui.port" ? "ui" : "logs" });
    return scope.use(server).port;
  };
  const ports = {
    port: await listen("The UI", "ui.port", port, createHandler(runtime, served)),
    logviewerPort:
      logviewerPort === null
        ? -1
        : await listen("The log viewer", "logviewer.port", logviewerPort, createLogHandler(served)),
  };
  const cleaner = new LogCleaner(runtime, settings.cleaner, () => listNodesToClean(runtime, settings));
  scope.use(cleaner).start();
  runtime.log.info(`Starting ui server on ${host ?? "*"}:${ports.port}, logs on ${ports.logviewerPort}`);
  scope.defer(() => runtime.log.info("Shutting down ui server"));
  return ports;
}

function openServices(
  scope: Scope,
  { runtime, conf, services, openHealthSource, getObserver = () => runtime }: UiOptions,
  settings: UiSettings,
  page: StaticFiles,
): UiServices {
  const memory = getZooKeeperSettings(conf);
  const { servers, sessionTimeoutMs } = memory;
  const state = scope.use(openClusterState(runtime, memory));
  const nimbus = scope.use(new NimbusClient({ runtime, conf, retryTimes: 0 }));
  const names = new ComponentNameCache(nimbus.calls);
  const watch = scope.own(new ClusterWatcher(runtime, state, { sessionTimeoutMs, names }), (watcher) => watcher.stop());
  // A paused leader keeps its connections open, and would hold up every request.
  watch.log.listen(({ event }) => void (event === "leader-lost" && nimbus.resetLeader()));
  // An idle cluster is not diagnosed, so the rules and their texts are loaded on the first request.
  let healthReader: Promise<() => Promise<AgedHealthReport>> | undefined;
  const servesAllNodes = settings.clusterFolder !== null;
  const links = logLinks({
    servesAllNodes,
    port: settings.logviewerPort ?? settings.port,
    ownHost: settings.host ?? "127.0.0.1",
  });
  const folders = logFolders(runtime, settings);
  const findLogDir = async (host: string) => (await folders())[host]?.[0] ?? null;
  const results = new ResultsClient({ runtime, calls: nimbus.calls, findLogDir, services });
  const logs = new LogViewer(runtime, {
    folders,
    ...(servesAllNodes && {
      listRemoteNodes: async () =>
        listRemoteNodes(runtime, watch.snapshot, await folders(), conf.getNumber("supervisor.thrift.port")),
    }),
    getUrl: ({ host, name, isDaemon }) => links.getFileLink(host, name, isDaemon),
  });
  const readTupleTrees = (topologyId: string, root?: string) => readTrees(logs, topologyId, root);
  scope.own(watchTuples(runtime, watch, readTupleTrees), (timer) => timer.cancel());
  const curves = scope.own(new CurveWatcher(runtime, nimbus.calls, watch, names), (watcher) => watcher.stop());
  const znodes = scope.use(new Znodes(runtime, memory));
  const drpc = scope.use(createDrpcCaller(runtime, conf));
  const store = scope.own(new TransactionalZnodes(runtime, getTransactionalSettings(conf)), (own) => own.close());
  let pipelines: PipelineReader | undefined;
  // Load the connectors lazily, because most daemons never get such a request.
  const loadPipelines = async () => {
    const loaded = await import("./pipeline/pipeline-reader.ts");
    pipelines ??= new loaded.PipelineReader({ runtime, nimbus: nimbus.calls, results, store });
    return pipelines;
  };
  const withNodeNames = createWorkerNamer(runtime, settings);
  const api = new Api(runtime, {
    readZnode: (path) => znodes.read(path),
    callFunction: (name, args) => drpc.call(name, args),
    nimbus: nimbus.calls,
    conf,
    links,
    listNodes: () => listNodeNames(runtime, settings),
    listLogs: () => logs.listAll(),
    readTupleTrees,
    names,
    findCurves: (topology) => curves.find(topology),
    fetchResults: async (id, rowsMax) => buildPageResults(await withNodeNames(await results.fetchById(id)), rowsMax),
    fetchBoard: createBoardReader({ runtime, calls: nimbus.calls, findLogDir, services }, withNodeNames),
    displaysResources: conf.getBoolean("scheduler.display.resource"),
    fetchEnsemble: () => fetchEnsemble(getObserver(), servers),
    fetchSessions: () => fetchSessions(runtime, servers),
    listEvents: () => watch.log.listNewest(recentEventsMax),
    fetchLags: async (topologyId) => (await loadPipelines()).fetchLags(topologyId),
    fetchPipeline: async (topologyId) => (await loadPipelines()).fetchPipeline(topologyId),
    fetchHealth: async () => {
      healthReader ??= import("./health-reader.ts").then(({ createHealthReader }) =>
        createHealthReader(getObserver(), conf, store, openHealthSource),
      );
      const report = await (await healthReader)();
      return { ...report, isWatching: watch.isCurrent, unconfirmedWorkers: watch.unconfirmedWorkers.slots };
    },
    nowMs: () => runtime.clock.nowMs(),
  });
  const runId = createUuid(runtime.random);
  const events = createEventStream(runtime, watch, runId);
  const metrics = createMetricsPage(runtime, () => []);
  return { api, events, pollEvents: createEventPoll(watch, runId), metrics, page, guard: settings.guard, logs, znodes };
}

const responseTimeoutMs = 2000;

/** Asks each server of the ensemble for its role. `servers` is ZooKeeper's connect string. */
function fetchEnsemble(runtime: Runtime, servers: string): Promise<UiMember[]> {
  return Promise.all(
    parseConnectString(servers).map(async (host) =>
      parseMember(
        formatHost(host),
        await sendFourLetterWord(runtime, host, "srvr", responseTimeoutMs).catch(() => null),
      ),
    ),
  );
}

function parseMember(server: string, text: string | null): UiMember {
  const getField = (name: string) => new RegExp(`^${name}: (.*)$`, "m").exec(text ?? "")?.[1] ?? null;
  const connections = getField("Connections");
  return {
    server,
    mode: text === null ? "no answer" : (getField("Mode") ?? "not serving"),
    zxid: getField("Zxid"),
    connections: connections === null ? null : Number(connections),
  };
}

/** The returned function names the workers' hosts as the rest of the page does. */
function createWorkerNamer(
  runtime: Runtime,
  settings: UiSettings,
): (results: TopologyResults) => Promise<TopologyResults> {
  return async (results) => {
    const nodes = await listNodeNames(runtime, settings);
    const getName = (address: string) => nodes.find(({ host }) => host === address)?.name ?? address;
    return { ...results, workers: results.workers.map((worker) => ({ ...worker, host: getName(worker.host) })) };
  };
}

/** Omits the watermarks, because the graph shows them. */
function buildPageResults(results: TopologyResults, rowsMax: number): UiResults {
  return buildResultsView({ ...results, watermarks: [] }, rowsMax);
}
