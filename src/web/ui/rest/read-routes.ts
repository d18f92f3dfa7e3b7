/** The routes that only read. Source of the paths: Storm 2.8, StormApiResource. */
import * as z from "zod";
import { readJson } from "../../../platform/base/index.ts";
import {
  clusterSummaryShape,
  componentPageShape,
  historyShape,
  lagShape,
  logConfigShape,
  nimbusSummaryShape,
  ownerShape,
  ownersShape,
  supervisorPageShape,
  supervisorSummaryShape,
  topologiesShape,
  topologyMetricsShape,
  topologyPageShape,
  topologyWorkersShape,
  visualizationInitShape,
  visualizationShape,
} from "../../../storm/client/ui-api/index.ts";
import { redactConf } from "../../../storm/conf/index.ts";
import type { ApiContext } from "./api-context.ts";
import { buildClusterSummary, buildNimbusSummary } from "./responses/cluster.ts";
import { buildComponentPage } from "./responses/component-page.ts";
import { logConfig } from "./responses/log-config.ts";
import { buildSupervisorPage, buildSupervisorSummary, buildTopologyWorkers } from "./responses/supervisors.ts";
import { buildHistory, buildOwnerList, buildOwnerPage, buildTopologyList } from "./responses/topologies.ts";
import { buildTopologyMetrics } from "./responses/topology-metrics.ts";
import { buildTopologyPage } from "./responses/topology-page.ts";
import { buildVisualization, buildVisualizationInit } from "./responses/visualization.ts";
import { type ApiCall, get, type Route } from "./route.ts";

export const readRoutes: readonly Route[] = [
  get(
    "cluster/configuration",
    "nimbus' storm.yaml with all defaults",
    z.record(z.string(), z.unknown()),
    async ({ nimbus }) => redactConf(readJson(await nimbus.getNimbusConf({})) as Readonly<Record<string, unknown>>),
  ),
  get("cluster/summary", "the cluster's summary", clusterSummaryShape, async (world) =>
    buildClusterSummary(await world.nimbus.getClusterInfo({}), world),
  ),
  get("nimbus/summary", "the nimbuses and their roles", nimbusSummaryShape, async (world) =>
    buildNimbusSummary(await world.nimbus.getClusterInfo({}), world),
  ),
  get("supervisor/summary", "the supervisors", supervisorSummaryShape, async (world) =>
    buildSupervisorSummary((await world.nimbus.getClusterInfo({})).supervisors, world),
  ),
  get(
    "supervisor",
    "a supervisor by id, or all supervisors on a host, with their workers",
    supervisorPageShape,
    getSupervisor,
    ["id", "host", "sys"],
  ),
  get("topology/summary", "the topologies", topologiesShape, async (world) =>
    buildTopologyList((await world.nimbus.getClusterInfo({})).topologies, world),
  ),
  get("topology-workers/{id}", "where a topology runs", topologyWorkersShape, async (world, { params: { id = "" } }) =>
    buildTopologyWorkers(await world.nimbus.getTopologyInfo({ id }), world),
  ),
  get("topology/{id}", "a topology with its statistics, components and workers", topologyPageShape, getTopology, [
    "window",
    "sys",
  ]),
  get("topology/{id}/metrics", "the same, as in Storm's UI", topologyPageShape, getTopology, ["window", "sys"]),
  get("storm-lab/topology/{id}/streams", "a topology's statistics by stream", topologyMetricsShape, getMetrics, [
    "window",
    "sys",
  ]),
  get("topology/{id}/lag", "the lag of a topology's Kafka spouts", lagShape, getLag),
  get(
    "topology/{id}/visualization-init",
    "the streams of a topology's graph",
    visualizationInitShape,
    getVisualizationInit,
    ["window", "sys"],
  ),
  get("topology/{id}/visualization", "its graph", visualizationShape, getVisualization, ["window", "sys"]),
  get("topology/{id}/component/{component}", "one component with its executors", componentPageShape, getComponent, [
    "window",
    "sys",
  ]),
  get("topology/{id}/logconfig", "a topology's log levels", logConfigShape, async ({ nimbus }, { params }) =>
    logConfig(await nimbus.getLogConfig({ name: params.id ?? "" })),
  ),
  get("owner-resources", "the resources of each owner", ownersShape, async (world) =>
    buildOwnerList(await world.nimbus.getOwnerResourceSummaries({}), world),
  ),
  get("owner-resources/{id}", "the resources of one owner", ownerShape, getOwner),
  get("history/summary", "the history of all topologies", historyShape, async ({ nimbus }) =>
    // Omit the user, because Apache's nimbus filters by user even if the name is empty.
    buildHistory(await nimbus.getTopologyHistory({})),
  ),
];

type GetCall = ApiCall<null>;

async function getSupervisor(world: ApiContext, { query, sys }: GetCall) {
  const id = query.get("id");
  const host = query.get("host");
  return buildSupervisorPage(await world.nimbus.getSupervisorPageInfo({ id, host, is_include_sys: sys }), world);
}

async function getTopology(world: ApiContext, { params: { id = "" }, window, sys }: GetCall) {
  return buildTopologyPage(await world.nimbus.getTopologyPageInfo({ id, window, is_include_sys: sys }), window, world);
}

async function getMetrics({ nimbus }: ApiContext, { params: { id = "" }, window, sys }: GetCall) {
  const [info, shape] = await Promise.all([fetchTopologyInfo(nimbus, id), nimbus.getTopology({ id })]);
  return buildTopologyMetrics(info, shape, window, sys);
}

async function getLag({ fetchLags }: ApiContext, { params: { id = "" } }: GetCall) {
  const lags = [...(await fetchLags(id))];
  return Object.fromEntries(lags.map(([spoutId, lag]) => [spoutId, { spoutId, spoutType: "KAFKA", ...lag }] as const));
}

async function getVisualizationInit({ nimbus }: ApiContext, { params: { id = "" }, sys }: GetCall) {
  return buildVisualizationInit(await nimbus.getTopology({ id }), sys);
}

async function getVisualization({ nimbus }: ApiContext, { params: { id = "" }, window, sys }: GetCall) {
  const [info, page, topology] = await Promise.all([
    fetchTopologyInfo(nimbus, id),
    nimbus.getTopologyPageInfo({ id, window, is_include_sys: sys }),
    nimbus.getTopology({ id }),
  ]);
  return buildVisualization({ info, page, topology }, sys);
}

async function getComponent(world: ApiContext, { params: { id = "", component = "" }, window, sys }: GetCall) {
  const args = { topology_id: id, component_id: encodeURIComponent(component), window, is_include_sys: sys };
  const [page, profiles] = await Promise.all([
    world.nimbus.getComponentPageInfo(args),
    world.nimbus.getComponentPendingProfileActions({ id, component_id: component, action: "JPROFILE_STOP" }),
  ]);
  return buildComponentPage(page, { id, component, window }, profiles, world);
}

async function getOwner(world: ApiContext, { params: { id = "" } }: GetCall) {
  const [found, { topologies: all }] = await Promise.all([
    world.nimbus.getOwnerResourceSummaries({ owner: id }),
    world.nimbus.getClusterInfo({}),
  ]);
  return buildOwnerPage(id, found, all, world);
}

function fetchTopologyInfo(nimbus: ApiContext["nimbus"], id: string) {
  return nimbus.getTopologyInfoWithOpts({ id, options: { num_err_choice: "NONE" } });
}
