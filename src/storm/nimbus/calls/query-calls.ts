/**
 * Implements the read-only Thrift methods. Any nimbus serves them from ZooKeeper and its own copy of the code. Source:
 * Nimbus of Storm 2.8.
 */
import packageFile from "../../../../package.json" with { type: "json" };
import {
  hostsWithoutJavaKey,
  keepsProgressKey,
  newestOlderJavaKey,
  nodeSystemsKey,
  noJavaReasonKey,
  oldestJavaKey,
  ownNimbusKey,
} from "../../../network/rpc/index.ts";
import { writeJson } from "../../../platform/base/index.ts";
import {
  AlreadyAliveException,
  type ErrorInfo,
  getComponentConf,
  InvalidTopologyException,
  listDependencyKeys,
  type NumErrorsChoice,
  type ProfileRequest,
  type StormTopology,
  type TopologyInfo,
} from "../../../platform/wire/thrift/index.ts";
import {
  canRunJava,
  explainNoJava,
  findNewestOlderJava,
  findOldestJava,
  listSystems,
} from "../../cluster-state/index.ts";
import { redactConf } from "../../conf/index.ts";
import { formatExecutor } from "../heartbeats.ts";
import { type NimbusContext, nowSecs } from "../nimbus-context.ts";
import type { NimbusCalls } from "../readiness.ts";
import { type ExecutorLocation, formatSlotName } from "../stats/executor-heartbeats.ts";
import { buildSystemTopology, systemId, withCommon } from "../system-topology.ts";
import { notAliveError, resolveTopologyId } from "../topology-names.ts";
import { validateName } from "../validate-topology.ts";
import {
  buildClusterSummary,
  buildTopologySummary,
  listNimbusSummaries,
  listOwnerSummaries,
  listTopologySummaries,
} from "./summaries.ts";
import { requireStored } from "./topology-calls.ts";
import { optionalField, readTopologyView, type TopologyView } from "./topology-view.ts";

export function createQueryCalls(context: NimbusContext) {
  const { state, conf, submissions, history } = context;
  const publicConf = { ...redactConf(conf.values), [ownNimbusKey]: packageFile.version, [keepsProgressKey]: true };
  const readInfo = async (id: string, choice: NumErrorsChoice = "ALL") =>
    buildTopologyInfo(context, await readTopologyView(context, id), choice);
  const readSummary = async (id: string, requested: string) => {
    const base = await state.getStormBase(id);
    if (base === null) throw notAliveError(requested);
    return buildTopologySummary(context, id, base);
  };
  return {
    getNimbusConf: async () => {
      const nodes = await state.getSupervisorInfos();
      return writeJson({
        ...publicConf,
        [noJavaReasonKey]: explainNoJava(nodes),
        [hostsWithoutJavaKey]: [...nodes.values()].filter((node) => !canRunJava(node)).map(({ hostname }) => hostname),
        [oldestJavaKey]: findOldestJava(nodes),
        [newestOlderJavaKey]: findNewestOlderJava(nodes),
        [nodeSystemsKey]: listSystems(nodes),
      });
    },
    getClusterInfo: () => buildClusterSummary(context),
    getTopologySummaries: () => listTopologySummaries(context),
    getTopologySummaryByName: async ({ name }) => readSummary(await resolveTopologyId(state, name), name),
    getTopologySummary: ({ id }) => readSummary(id, id),
    getLeader: async () => (await listNimbusSummaries(context)).find(({ isLeader }) => isLeader) ?? null,
    async isTopologyNameAllowed({ name }) {
      try {
        validateName(name);
        await submissions.assertFree(name);
        return true;
      } catch (error) {
        if (InvalidTopologyException.is(error) || AlreadyAliveException.is(error)) return false;
        throw error;
      }
    },
    getTopologyInfo: ({ id }) => readInfo(id),
    getTopologyInfoByName: async ({ name }) => readInfo(await resolveTopologyId(state, name)),
    getTopologyInfoWithOpts: ({ id, options }) => readInfo(id, options.num_err_choice),
    getTopologyInfoByNameWithOpts: async ({ name, options }) =>
      readInfo(await resolveTopologyId(state, name), options.num_err_choice),
    getTopologyConf: async ({ id }) => writeJson(redactConf((await requireStored(context, id)).conf)),
    async getTopology({ id }) {
      const found = await requireStored(context, id);
      return redactTopology(buildSystemTopology({ ...conf.values, ...found.conf }, found.topology));
    },
    getUserTopology: async ({ id }) => redactTopology((await requireStored(context, id)).topology),
    async getLogConfig({ name: id }) {
      await requireStored(context, id);
      return (await state.logConfig(id)) ?? {};
    },
    getComponentPendingProfileActions: async ({ id, component_id, action }) =>
      listPendingProfileActions(
        await readTopologyView(context, id),
        await state.listProfileRequests(id),
        component_id,
        action,
      ),
    async getTopologyHistory() {
      const past = (await history.list()).map(({ topology_id }) => topology_id);
      return { topo_ids: [...new Set([...(await state.listAssignmentIds()), ...past])] };
    },
    getOwnerResourceSummaries: ({ owner }) => listOwnerSummaries(context, owner),
  } satisfies Partial<NimbusCalls>;
}

/** Redacts the secrets in component confs, which only the workers need. */
function redactTopology(topology: StormTopology): StormTopology {
  return withCommon(topology, ({ common }) => {
    const { json_conf } = common;
    if (json_conf === undefined || json_conf === "") return common;
    return { ...common, json_conf: writeJson(redactConf(getComponentConf({ common }))) };
  });
}

async function buildTopologyInfo(
  context: NimbusContext,
  view: TopologyView,
  choice: NumErrorsChoice,
): Promise<TopologyInfo> {
  const { base, topology, locations, heartbeats } = view;
  const heartbeatByExecutor = new Map(heartbeats.map((heartbeat) => [formatExecutor(heartbeat.executor), heartbeat]));
  const losses = choice === "NONE" ? [] : await context.state.listLosses(view.id);
  const routes = choice === "NONE" ? [] : await context.state.listRoutes(view.id);
  const missing = listDependencyKeys(topology).filter((key) => !context.blobs.has(key));
  return {
    id: view.id,
    name: view.name,
    uptime_secs: view.uptimeSecs,
    status: base.status,
    executors: locations.map(({ executor, componentId, host, port }) => {
      const heartbeat = heartbeatByExecutor.get(formatExecutor(executor));
      const timeSecs = heartbeat?.timeSecs;
      return {
        executor_info: { task_start: executor[0], task_end: executor[1] },
        component_id: componentId,
        host,
        port,
        uptime_secs: heartbeat?.uptimeSecs ?? 0,
        ...optionalField("stats", heartbeat?.stats),
        ...optionalField("report_age_secs", timeSecs && Math.max(0, nowSecs(context) - timeSecs)),
      };
    }),
    errors: await readErrors(context, view, choice),
    ...(losses.length > 0 ? { losses } : {}),
    ...(routes.length > 0 ? { routes } : {}),
    ...(view.isJava ? { is_java: true } : {}),
    ...(missing.length > 0 ? { missing_dependencies: missing } : {}),
    wanted_workers: base.num_workers,
    now_secs: nowSecs(context),
    ...optionalField("rebalance_age_secs", context.actions.getRebalanceAgeSecs(view.id)),
    ...optionalField("leader_age_secs", context.heartbeats.leaderAgeSecs),
    replication_count: view.replication,
    ...optionalField("component_debug", base.component_debug),
    ...optionalField("storm_version", topology.storm_version),
    ...view.schedStatus,
    ...optionalField("owner", base.owner),
    ...view.resources,
  };
}

async function readErrors(
  { state }: NimbusContext,
  { id, components }: TopologyView,
  choice: NumErrorsChoice,
): Promise<Map<string, readonly ErrorInfo[]>> {
  const read = async (component: string): Promise<readonly ErrorInfo[]> => {
    if (choice === "NONE") return [];
    if (choice === "ALL") return state.listErrors(id, component);
    const last = await state.getLastError(id, component);
    return last === null ? [] : [last];
  };
  const ids = [...new Set(components.values())];
  const [ofWorkers, ...errors] = await Promise.all([systemId, ...ids].map(read));
  const entries = ids.map((component, index) => [component, errors[index] ?? []] as const);
  // Unlike Storm, include the system component, whose errors explain why workers died.
  return new Map(ofWorkers?.length ? [...entries, [systemId, ofWorkers]] : entries);
}

/** Returns the newest request of this action for each worker that runs the component. */
function listPendingProfileActions(
  { locations }: { readonly locations: readonly ExecutorLocation[] },
  requests: readonly ProfileRequest[],
  componentId: string,
  action: ProfileRequest["action"],
): ProfileRequest[] {
  const workers = new Set(
    locations
      .filter((location) => location.componentId === componentId)
      .map(({ host, port }) => formatSlotName(host, port)),
  );
  return requests.filter(({ nodeInfo, action: each }) => {
    const port = [...nodeInfo.port][0] ?? 0;
    return each === action && workers.has(formatSlotName(nodeInfo.node, port));
  });
}
