/** The view of one topology: its graph, its numbers and its actions. */
import type {
  UiBoltNumbers,
  UiGraph,
  UiPicture,
  UiSpoutNumbers,
  UiTopology,
  UiTopologyMetrics,
} from "../../client/index.ts";
import { translateDuration, translateScheduling } from "../../language/index.ts";
import { inPath, useAnswer } from "../client.ts";
import { count, heading, statusBadge, waiting } from "../pieces.ts";
import { addressOf } from "../route.ts";
import { numbers, table } from "../table.ts";
import { h, part, useState, type View } from "../view.ts";
import type { Words } from "../words.ts";
import { actionBar } from "./actions.ts";
import { configurationTable } from "./configuration.ts";
import { curvesView } from "./curves.ts";
import { graphView } from "./graph.ts";
import { placeOfLog } from "./logs.ts";
import { troubles } from "./troubles.ts";
import { tuplesView } from "./tuples.ts";

const everyMs = 1000;
const shapeEveryMs = 5000;
const allTime = ":all-time";

interface Shown {
  readonly t: Words;
  readonly id: string;
  readonly picture: UiPicture;
}

export function topologyView({ t, id, picture }: Shown): View {
  const [window, setWindow] = useState(allTime);
  const [withSystem, setWithSystem] = useState(false);
  const sys = withSystem ? "&sys=true" : "";
  const path = `topology/${inPath(id)}`;
  const { value: page, failure } = useAnswer<UiTopology>(`${path}?window=${window}${sys}`, everyMs);
  const metrics = useAnswer<UiTopologyMetrics>(`storm-lab/${path}/streams?sys=true`, everyMs).value;
  const shape = useAnswer<UiGraph>(`${path}/visualization?sys=true`, shapeEveryMs).value;
  if (page === null) return waiting(t, failure);
  return h(
    "div",
    null,
    failure === null ? null : waiting(t, failure),
    h("h2", { class: "title" }, page.name, " ", statusBadge(page.status)),
    facts(t, page),
    part(actionBar, { t, page }),
    h(
      "section",
      null,
      heading(t("graph")),
      h(
        "label",
        { class: "check" },
        h("input", { type: "checkbox", checked: withSystem, onChange: () => setWithSystem(!withSystem) }),
        ` ${t("systemToo")}`,
      ),
      shape === null || metrics === null ? waiting(t, null) : part(graphView, { t, page, shape, metrics, withSystem }),
      metrics?.heldBack.map(({ component, command }) =>
        h(
          "p",
          { class: "note" },
          t(command === null ? "needsTasks" : "heldBack", { component }),
          " ",
          h("code", null, command),
        ),
      ),
      troubles(
        t,
        picture.topologies.filter((each) => each.id === id),
      ),
    ),
    part(curvesView, { t, id }),
    // Storm's own worker does not tell the trees of tuples.
    page.isJava ? null : part(tuplesView, { t, page }),
    h("section", null, windows(t, page, window, setWindow)),
    h("div", { class: "columns" }, h("section", null, spoutTable(t, page)), h("section", null, boltTable(t, page))),
    h("section", null, workerTable(t, page)),
    metrics === null || metrics.threads.length === 0 ? null : h("section", null, threadTable(t, metrics)),
    h("details", null, h("summary", null, t("configuration")), configurationTable(t, page.configuration)),
  );
}

function facts(t: Words, page: UiTopology): View {
  const fact = (word: string, value: string) => h("div", null, h("dt", null, word), h("dd", null, value));
  return h(
    "dl",
    { class: "facts" },
    fact(t("id"), page.id),
    fact(t("uptime"), translateDuration(page.uptime, t.language)),
    fact(t("workers"), count(page.workersTotal)),
    fact(t("executors"), count(page.executorsTotal)),
    fact(t("tasks"), count(page.tasksTotal)),
    fact(t("scheduling"), translateScheduling(page.schedulerInfo ?? "", t.language)),
  );
}

function windows(t: Words, page: UiTopology, chosen: string, choose: (window: string) => void): View {
  return table(
    t("window"),
    [
      {
        title: t("window"),
        cell: ({ window, windowPretty }) =>
          h(
            "button",
            { type: "button", class: "link", "aria-pressed": `${window === chosen}`, onClick: () => choose(window) },
            translateDuration(windowPretty, t.language),
          ),
      },
      ...numbers(t, ["emitted", "transferred", "completeLatency", "acked", "failed"]),
    ],
    page.topologyStats,
    ({ window }) => window,
  );
}

function spoutTable(t: Words, { id, spouts }: UiTopology): View {
  return table<UiSpoutNumbers>(
    t("spouts"),
    [
      { title: t("name"), cell: ({ spoutId }) => componentLink(id, spoutId) },
      ...numbers(t, ["executors", "emitted", "acked", "failed", "completeLatency"]),
    ],
    spouts,
    ({ spoutId }) => spoutId,
  );
}

function boltTable(t: Words, { id, bolts }: UiTopology): View {
  return table<UiBoltNumbers>(
    t("bolts"),
    [
      { title: t("name"), cell: ({ boltId }) => componentLink(id, boltId) },
      ...numbers(t, ["executors", "executed", "acked", "failed", "capacity", "executeLatency", "processLatency"]),
    ],
    bolts,
    ({ boltId }) => boltId,
  );
}

function workerTable(t: Words, { id, workers, isJava }: UiTopology): View {
  const log = (host: string, port: number) =>
    addressOf(placeOfLog({ host, name: `${id}/${port}/worker.log`, isDaemon: false }));
  return table(
    t("workers"),
    [
      { title: t("worker"), cell: ({ host, port }) => h("code", null, `${host}:${port}${isJava ? " (Java)" : ""}`) },
      { title: t("logs"), cell: ({ host, port }) => h("a", { href: log(host, port) }, "worker.log") },
      { title: t("uptime"), cell: ({ uptime }) => translateDuration(uptime, t.language) },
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

function threadTable(t: Words, { threads }: UiTopologyMetrics): View {
  return table(
    t("threads"),
    [
      { title: t("worker"), cell: ({ host, port }) => h("code", null, `${host}:${port}`) },
      ...numbers(t, ["thread"]),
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

function componentLink(id: string, component: string): View {
  return h("a", { href: addressOf({ view: "component", id, component }) }, component);
}
