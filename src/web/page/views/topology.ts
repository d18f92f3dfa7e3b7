/** The view of one topology: its actions and problems, and tabs. The first tab has its graph and its results. */

import { describeScheduling, describeUptime } from "../../../platform/i18n/storm-texts.ts";
import type { UiGraph, UiPipeline, UiTopology, UiTopologyMetrics } from "../../../storm/client/index.ts";
import {
  type ComponentNames,
  computeEdgeRates,
  formatClockTime,
  listWatermarkLines,
  Rates,
} from "../../../storm/client/ui-snapshot.ts";
import { type DescribedProblem, findSeverity } from "../../../storm/health/report.ts";
import { encodePathPart, useQuery } from "../client.ts";
import { useComponentNames } from "../component-names.ts";
import type { Translate } from "../messages.ts";
import { type OverdueWorker, OverdueWorkers } from "../overdue-workers.ts";
import { renderPanel } from "../panel.ts";
import { formatRoute, type TopologyTab, topologyTabs } from "../route.ts";
import { renderTabs } from "../tabs.ts";
import { h, mount, useRef, useState, type View } from "../view.ts";
import { count, renderCheckbox, renderHeading, renderStatusBadge } from "../widgets.ts";
import { ActionBar } from "./actions.ts";
import { renderConfigurationTable } from "./configuration.ts";
import { CurvesView } from "./curves.ts";
import { GraphView } from "./graph.ts";
import { explainsFailures, renderProblems, useHealth } from "./problems.ts";
import { ResultsView } from "./results.ts";
import {
  renderBoltTable,
  renderSamplingNote,
  renderSpoutTable,
  renderThreadTable,
  renderWindowTable,
  renderWorkerTable,
} from "./topology-tables.ts";
import { TuplesView } from "./tuples.ts";

const everyMs = 1000;
const pipelineEveryMs = 2000;
const shapeEveryMs = 5000;
const allTime = ":all-time";

interface TopologyProps {
  readonly t: Translate;
  readonly id: string;
  readonly tab: TopologyTab;
}

export function TopologyView({ t, id, tab }: TopologyProps): View {
  const [window, setWindow] = useState(allTime);
  const [withSystem, setWithSystem] = useState(false);
  const sys = withSystem ? "&sys=true" : "";
  const path = `topology/${encodePathPart(id)}`;
  const query = useQuery<UiTopology>(`${path}?window=${window}${sys}`, everyMs);
  const page = query.value;
  const { value: metrics, updatedMs } = useQuery<UiTopologyMetrics>(`storm-lab/${path}/streams?sys=true`, everyMs);
  const shape = useQuery<UiGraph>(`${path}/visualization?sys=true`, shapeEveryMs).value;
  const pipelineQuery = useQuery<UiPipeline>(`storm-lab/${path}/pipeline`, pipelineEveryMs);
  // Old lags and watermarks may stay only while the whole page is marked as stale.
  const pipeline = pipelineQuery.failure !== null && query.failure === null ? null : pipelineQuery.value;
  const counts = useRef(new Rates()).current;
  const reports = useRef(new OverdueWorkers()).current;
  const names = useComponentNames(id);
  const health = useHealth();
  // Include the daemons' problems, because they may explain why the topology is missing or broken.
  const problems = health.problems.filter(({ subject }) => "role" in subject || subject.topology === page?.name);
  const problemList = renderProblems(t, { ...health, problems });
  const options = { isExplained: explainsFailures(health) };
  if (page === null || names === null)
    return [problemList, renderPanel(t, { ...query, value: null }, () => null, options)];
  const isStale = query.failure !== null;
  const drawn = withSystem ? null : pipeline;
  // Keep measuring while another tab is open, because a rate takes seconds to compute. Stale counts keep their time.
  const measured = shape && metrics && computeEdgeRates(counts, { id, metrics, pipeline: drawn }, shape, updatedMs);
  const overdue = reports.find(page, query.updatedMs);
  // An overdue worker's counts stand still, which would pass for a rate of 0.
  const rates = measured !== null && overdue.length > 0 ? new Map<string, number>() : measured;
  const systemBox = renderCheckbox(t("systemToo"), withSystem, setWithSystem);
  const totalsNote = withSystem ? null : h("p", { class: "note" }, t("totalsWithSystem"));
  const renderGraph = () =>
    h(
      "section",
      null,
      h("div", { class: "heading-row" }, renderHeading(t("graph")), systemBox),
      shape === null || rates === null
        ? h("p", { class: "note" }, t("asking"))
        : mount(GraphView, { t, page, names, shape, rates, pipeline: drawn, problems, withSystem }),
      listWatermarkLines(pipeline, t.language).map((line) => h("p", null, line)),
    );
  const panels: Record<TopologyTab, () => View> = {
    overview: () => [
      h(
        "div",
        { class: "overview" },
        renderGraph(),
        mount(ResultsView, { t, id, name: page.name, isExplained: isStale }),
      ),
      renderFacts(t, page),
      totalsNote,
    ],
    components: () => [
      systemBox,
      renderSamplingNote(t, page),
      renderSpoutTable(t, page, names),
      renderBoltTable(t, page, names, withSystem),
      renderWindowTable(t, page, window, setWindow),
      h("p", { class: "note" }, t("figuresScope")),
    ],
    charts: () => [renderSamplingNote(t, page), mount(CurvesView, { t, id })],
    workers: () => [
      systemBox,
      renderWorkerTable(t, page, names),
      metrics?.threads.length ? renderThreadTable(t, metrics, names) : null,
      totalsNote,
    ],
    tuples: () => mount(TuplesView, { t, page, names }),
    configuration: () => [h("p", { class: "note" }, t("asSubmitted")), renderConfigurationTable(t, page.configuration)],
  };
  const draw = () => [
    renderOverdue(t, overdue),
    renderAdvice(t, pipeline, metrics, names),
    renderTopologyTabs(t, page, tab, panels),
  ];
  return h("div", null, renderTitle(t, page, problems, isStale), problemList, renderPanel(t, query, draw, options));
}

function renderTitle(t: Translate, page: UiTopology, problems: readonly DescribedProblem[], isStale: boolean): View {
  return h(
    "div",
    { class: "heading-row" },
    h(
      "h2",
      { class: "title" },
      page.name,
      " ",
      renderStatusBadge(t, page.status, findSeverity(problems, { topology: page.name }), isStale),
    ),
    mount(ActionBar, { t, page, isStale }),
  );
}

function renderOverdue(t: Translate, workers: readonly OverdueWorker[]): View {
  if (workers.length === 0) return null;
  const names = workers.map(({ host, port }) => t.formatAddress(host, port)).join(", ");
  const time = formatClockTime(Math.max(...workers.map(({ sinceMs }) => sinceMs)));
  return h("p", { class: "warn overdue", role: "status" }, t("workersOverdue", { workers: names, time }));
}

/** Reports Kafka lags that could not be read, and the bolts that would benefit from more cores. */
function renderAdvice(
  t: Translate,
  pipeline: UiPipeline | null,
  metrics: UiTopologyMetrics | null,
  names: ComponentNames,
): View {
  return h(
    "section",
    null,
    pipeline?.problems.map((problem) => h("p", { class: "problem" }, problem[t.language])),
    metrics?.bottlenecks.map(({ component, command }) =>
      h(
        "p",
        { class: "note" },
        t(command === null ? "needsTasks" : "bottleneckHint", { component: names.getName(component) }),
        " ",
        h("code", null, command),
      ),
    ),
  );
}

function renderTopologyTabs(
  t: Translate,
  page: UiTopology,
  tab: TopologyTab,
  panels: Record<TopologyTab, () => View>,
): View {
  // Apache Storm's workers do not report tuple trees.
  const offered = topologyTabs.filter((each) => each !== "tuples" || !page.isJava);
  const chosen = offered.includes(tab) ? tab : "overview";
  const tabs = offered.map((each) => ({
    title: t(each === "tuples" ? "followTuple" : each),
    href: formatRoute({ view: "topology", id: page.id, tab: each }),
    isChosen: each === chosen,
  }));
  return renderTabs(page.name, tabs, panels[chosen]());
}

function renderFacts(t: Translate, page: UiTopology): View {
  const renderFact = (label: string, value: string) => h("div", null, h("dt", null, label), h("dd", null, value));
  return h(
    "dl",
    { class: "facts" },
    renderFact(t("id"), page.id),
    renderFact(t("uptime"), describeUptime(page.uptimeSeconds)[t.language]),
    renderFact(t("workers"), count(page.workersTotal)),
    renderFact(t("executors"), count(page.executorsTotal)),
    // Storm counts unassigned tasks here, but not in the list of topologies.
    renderFact(t("tasks"), count(page.executorsTotal === 0 ? 0 : page.tasksTotal)),
    renderFact(t("scheduling"), describeScheduling(page.schedulerInfo, page.schedulerDetail)[t.language]),
  );
}
