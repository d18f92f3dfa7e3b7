/**
 * The routes that Storm's UI does not have: the ensemble, ZooKeeper's tree, the events, all logs, and function calls.
 */
import {
  boardShape,
  callShape,
  curvesShape,
  ensembleShape,
  eventsShape,
  healthShape,
  logsShape,
  namesShape,
  nodesShape,
  pipelineShape,
  resultShape,
  resultsShape,
  sessionsShape,
  treesShape,
  znodeShape,
} from "../../../storm/client/ui-api/index.ts";
import type { ApiContext } from "./api-context.ts";
import { get, post, type Route } from "./route.ts";

/** The default number of rows of each result. */
const resultRows = 20;

export const ownRoutes: readonly Route[] = [
  get("storm-lab/ensemble", "the ZooKeeper servers and their roles", ensembleShape, async ({ fetchEnsemble }) => ({
    members: await fetchEnsemble(),
  })),
  get("storm-lab/nodes", "the names of the nodes that share this machine", nodesShape, async ({ listNodes }) => ({
    nodes: await listNodes(),
  })),
  get(
    "storm-lab/sessions",
    "ZooKeeper's sessions, with their ephemeral nodes; null where 4lw.commands.whitelist does not allow it",
    sessionsShape,
    async ({ fetchSessions }) => ({ sessions: await fetchSessions() }),
  ),
  get("storm-lab/logs", "all logs, with links", logsShape, async ({ listLogs, links }) => {
    const { logs, unreachable } = await listLogs();
    return {
      logs: logs.map((each) => ({ ...each, link: links.getFileLink(each.host, each.name, each.isDaemon) })),
      unreachable,
    };
  }),
  get(
    "storm-lab/znode",
    "a ZooKeeper node and its children",
    znodeShape,
    async ({ readZnode }, { query }) => ({ znode: await readZnode(query.get("path") ?? "/") }),
    ["path"],
  ),
  get(
    "storm-lab/topology/{id}/tuples",
    "the traced tuple trees of a topology in debug mode, newest first",
    treesShape,
    async ({ readTupleTrees }, { params: { id = "" }, query }) => ({
      trees: await readTupleTrees(id, query.get("root") ?? undefined),
    }),
    ["root"],
  ),
  get(
    "storm-lab/topology/{id}/curves",
    "each component's metrics for the last hour, with event markers; the id may be a topology name",
    curvesShape,
    async ({ findCurves }, { params: { id = "" } }) => ({ curves: findCurves(id) }),
  ),
  get(
    "storm-lab/topology/{id}/results",
    "a topology's published and stored results as tables, and its last printed lines",
    resultsShape,
    ({ fetchResults }, { params: { id = "" }, query }) => fetchResults(id, Number(query.get("rows") || resultRows)),
    ["rows"],
  ),
  get(
    "storm-lab/board",
    "the panels of a topology's board; the name is optional if only one topology is running",
    boardShape,
    ({ fetchBoard }, { query }) => fetchBoard(query.get("name") ?? ""),
    ["name"],
  ),
  get(
    "storm-lab/topology/{id}/pipeline",
    "the readable names of a topology's components, with their services, lags and watermarks",
    pipelineShape,
    ({ fetchPipeline }, { params: { id = "" } }) => fetchPipeline(id),
  ),
  get(
    "storm-lab/topology/{id}/names",
    "the readable names of the components whose ids are generated",
    namesShape,
    async ({ names }, { params: { id = "" } }) => ({ components: (await names.fetch(id)).listLabels() }),
  ),
  get("storm-lab/health", "all daemons and any cluster problems", healthShape, ({ fetchHealth }) => fetchHealth()),
  post(
    "storm-lab/drpc",
    "call a DRPC function",
    { body: callShape, answer: resultShape },
    async ({ callFunction, nowMs }, { body: { functionName, args } }) => {
      const startMs = nowMs();
      return { result: await callFunction(functionName, args), ms: nowMs() - startMs };
    },
  ),
  get("storm-lab/events", "recent events, oldest first", eventsShape, getEvents),
];

async function getEvents({ listEvents }: ApiContext) {
  return { events: listEvents() };
}
