/** The view of one topology: its graph, its numbers and its actions. */

import { describeScheduling, describeUptime, describeWindow } from "../../../platform/i18n/storm-texts.ts";
import type {
  UiBoltNumbers,
  UiGraph,
  UiPipeline,
  UiSnapshot,
  UiSpoutNumbers,
  UiTopology,
  UiTopologyMetrics,
} from "../../../storm/client/index.ts";
import { listWatermarkLines } from "../../../storm/client/ui-snapshot.ts";
import { encodePathPart, useQuery } from "../client.ts";
import type { Translate } from "../messages.ts";
import { formatRoute } from "../route.ts";
import { createNumberColumns, renderTable } from "../table.ts";
import { h, mount, useState, type View } from "../view.ts";
import { count, renderHeading, renderLoading, renderStatusBadge } from "../widgets.ts";
import { ActionBar } from "./actions.ts";
import { renderConfigurationTable } from "./configuration.ts";
import { CurvesView } from "./curves.ts";
import { GraphView } from "./graph.ts";
import { toLogRoute } from "./logs.ts";
import { renderProblems } from "./problems.ts";
import { ResultsView } from "./results.ts";
import { TuplesView } from "./tuples.ts";

const everyMs = 1000;
const pipelineEveryMs = 2000;
const shapeEveryMs = 5000;
const allTime = ":all-time";

interface TopologyProps {
  readonly t: Translate;
  readonly id: string;
  readonly snapshot: UiSnapshot;
}

export function TopologyView({ t, id, snapshot }: TopologyProps): View {
  const [window, setWindow] = useState(allTime);
  const [withSystem, setWithSystem] = useState(false);
  const sys = withSystem ? "&sys=true" : "";
  const path = `topology/${encodePathPart(id)}`;
  const { value: page, failure } = useQuery<UiTopology>(`${path}?window=${window}${sys}`, everyMs);
  const metrics = useQuery<UiTopologyMetrics>(`storm-lab/${path}/streams?sys=true`, everyMs).value;
  const shape = useQuery<UiGraph>(`${path}/visualization?sys=true`, shapeEveryMs).value;
  const pipeline = useQuery<UiPipeline>(`storm-lab/${path}/pipeline`, pipelineEveryMs).value;
  if (page === null) return renderLoading(t, failure);
  return h(
    "div",
    null,
    failure === null ? null : renderLoading(t, failure),
    h("h2", { class: "title" }, page.name, " ", renderStatusBadge(page.status)),
    renderFacts(t, page),
    mount(ActionBar, { t, page }),
    h(
      "section",
      null,
      renderHeading(t("graph")),
      h(
        "label",
        { class: "check" },
        h("input", { type: "checkbox", checked: withSystem, onChange: () => setWithSystem(!withSystem) }),
        ` ${t("systemToo")}`,
      ),
      shape === null || metrics === null
        ? renderLoading(t, null)
        : mount(GraphView, { t, page, shape, metrics, pipeline: withSystem ? null : pipeline, withSystem }),
      listWatermarkLines(pipeline, t.language).map((line) => h("p", null, line)),
      pipeline?.problems.map((problem) => h("p", { class: "failure" }, problem[t.language])),
      metrics?.heldBack.map(({ component, command }) =>
        h(
          "p",
          { class: "note" },
          t(command === null ? "needsTasks" : "heldBack", { component }),
          " ",
          h("code", null, command),
        ),
      ),
      renderProblems(
        t,
        snapshot.topologies.filter((each) => each.id === id),
      ),
    ),
    mount(ResultsView, { t, id }),
    mount(CurvesView, { t, id }),
    // Storm's own worker does not tell the trees of tuples.
    page.isJava ? null : mount(TuplesView, { t, page }),
    h("section", null, renderWindowTable(t, page, window, setWindow)),
    h("section", null, renderSpoutTable(t, page)),
    h("section", null, renderBoltTable(t, page)),
    h("section", null, renderWorkerTable(t, page)),
    metrics === null || metrics.threads.length === 0 ? null : h("section", null, renderThreadTable(t, metrics)),
    h("details", null, h("summary", null, t("configuration")), renderConfigurationTable(t, page.configuration)),
  );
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
    renderFact(t("tasks"), count(page.tasksTotal)),
    renderFact(t("scheduling"), describeScheduling(page.schedulerInfo, page.schedulerDetail)[t.language]),
  );
}

function renderWindowTable(t: Translate, page: UiTopology, chosen: string, choose: (window: string) => void): View {
  return renderTable(
    t("window"),
    [
      {
        title: t("window"),
        cell: ({ window }) =>
          h(
            "button",
            { type: "button", class: "link", "aria-pressed": `${window === chosen}`, onClick: () => choose(window) },
            describeWindow(window)[t.language],
          ),
      },
      ...createNumberColumns(t, ["emitted", "transferred", "completeLatency", "acked", "failed"]),
    ],
    page.topologyStats,
    ({ window }) => window,
  );
}

function renderSpoutTable(t: Translate, { id, spouts }: UiTopology): View {
  return renderTable<UiSpoutNumbers>(
    t("spouts"),
    [
      { title: t("name"), cell: ({ spoutId }) => renderComponentLink(id, spoutId) },
      ...createNumberColumns(t, ["executors", "emitted", "acked", "failed", "completeLatency"]),
    ],
    spouts,
    ({ spoutId }) => spoutId,
  );
}

function renderBoltTable(t: Translate, { id, bolts }: UiTopology): View {
  return renderTable<UiBoltNumbers>(
    t("bolts"),
    [
      { title: t("name"), cell: ({ boltId }) => renderComponentLink(id, boltId) },
      ...createNumberColumns(t, [
        "executors",
        "executed",
        "acked",
        "failed",
        "capacity",
        "executeLatency",
        "processLatency",
      ]),
    ],
    bolts,
    ({ boltId }) => boltId,
  );
}

function renderWorkerTable(t: Translate, { id, workers, isJava }: UiTopology): View {
  const log = (host: string, port: number) =>
    formatRoute(toLogRoute({ host, name: `${id}/${port}/worker.log`, isDaemon: false }));
  return renderTable(
    t("workers"),
    [
      {
        title: t("worker"),
        cell: ({ host, port }) => h("code", null, `${t.formatAddress(host, port)}${isJava ? " (Java)" : ""}`),
      },
      { title: t("logs"), cell: ({ host, port }) => h("a", { href: log(host, port) }, "worker.log") },
      { title: t("uptime"), cell: ({ uptimeSeconds }) => describeUptime(uptimeSeconds)[t.language] },
      { title: t("executors"), cell: ({ executorsTotal }) => count(executorsTotal), isNumber: true },
      {
        title: t("tasks"),
        cell: ({ componentNumTasks }) =>
          Object.entries(componentNumTasks)
            .map(([component, tasks]) => `${component} ${tasks}`)
            .join(" · "),
      },
    ],
    workers,
    ({ host, port }) => `${host}:${port}`,
  );
}

function renderThreadTable(t: Translate, { threads }: UiTopologyMetrics): View {
  return renderTable(
    t("threads"),
    [
      { title: t("worker"), cell: ({ host, port }) => h("code", null, t.formatAddress(host, port)) },
      {
        title: t("thread"),
        // The API counts from 0, and a 0 in this column would read as "no threads".
        cell: ({ host, port, thread }) =>
          t("threadNumber", {
            number: thread + 1,
            count: threads.filter((each) => each.host === host && each.port === port).length,
          }),
      },
      { title: t("busy"), cell: ({ busyPercent }) => `${busyPercent}%`, isNumber: true },
      {
        title: t("executors"),
        cell: ({ executors }) =>
          Object.entries(executors)
            .map(([id, count]) => `${id} ${count}`)
            .join(" · "),
      },
    ],
    threads,
    ({ host, port, thread }) => `${host}:${port} ${thread}`,
  );
}

function renderComponentLink(id: string, component: string): View {
  return h("a", { href: formatRoute({ view: "component", id, component }) }, component);
}
