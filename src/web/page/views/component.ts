/** The view of one spout or bolt: its windows, streams, executors and errors. */

import { describeUptime, describeWindow } from "../../../platform/i18n/storm-texts.ts";
import type { UiComponent, UiExecutor, UiTopology } from "../../../storm/client/index.ts";
import { type ComponentNames, findLatencyMs, formatLatency, isHiddenId } from "../../../storm/client/ui-snapshot.ts";
import type { DescribedProblem } from "../../../storm/health/report.ts";
import { encodePathPart, useQuery } from "../client.ts";
import { useComponentNames } from "../component-names.ts";
import type { Translate } from "../messages.ts";
import { renderPanel } from "../panel.ts";
import { formatRoute } from "../route.ts";
import { createNumberColumns, renderTable } from "../table.ts";
import { h, mount, useState, type View } from "../view.ts";
import { renderCheckbox, renderHeading } from "../widgets.ts";
import { type Health, renderProblems, useHealth } from "./problems.ts";
import { renderSamplingNote } from "./topology-tables.ts";

const everyMs = 2000;
const confEveryMs = 30_000;
const soughtLengthMax = 100;

export function ComponentView({
  t,
  id,
  component,
}: {
  readonly t: Translate;
  readonly id: string;
  readonly component: string;
}): View {
  const names = useComponentNames(id);
  const componentId = names?.getId(component) ?? component;
  const [withSystem, setWithSystem] = useState(isHiddenId(component));
  const path = `topology/${encodePathPart(id)}/component/${encodePathPart(componentId)}?sys=${withSystem}`;
  const query = useQuery<UiComponent>(names === null ? null : path, everyMs, { keepsValue: true });
  const topology = useQuery<UiTopology>(`topology/${encodePathPart(id)}`, confEveryMs).value;
  const health = useHealth();
  const isOwn = ({ subject }: DescribedProblem) =>
    "component" in subject && subject.topology === topology?.name && subject.component === query.value?.id;
  const own = { ...health, problems: health.problems.filter(isOwn), failure: null };
  const draw = (page: UiComponent) =>
    names && mount(ComponentPage, { t, id, page, names, topology, health: own, withSystem, setWithSystem });
  return renderPanel(t, query, draw);
}

interface PageProps {
  readonly t: Translate;
  readonly id: string;
  readonly page: UiComponent;
  readonly names: ComponentNames;
  readonly topology: UiTopology | null;
  /** What the diagnosis says about this component. */
  readonly health: Health;
  /** True if the figures include system streams, such as a Java worker's acks. */
  readonly withSystem: boolean;
  readonly setWithSystem: (withSystem: boolean) => void;
}

function ComponentPage({ t, id, page, names, topology, health, withSystem, setWithSystem }: PageProps): View {
  const name = names.getName(page.id);
  const silent = page.executors - page.executorStats.length;
  const isShown = ({ stream }: { readonly stream: string }) => withSystem || !isHiddenId(stream);
  return h(
    "div",
    null,
    h(
      "h2",
      { class: "title" },
      h("a", { href: formatRoute({ view: "topology", id }) }, page.name),
      ` › ${name} `,
      h("span", { class: "note" }, page.componentType),
    ),
    name === page.id ? null : h("p", { class: "note" }, t("stormId"), " ", h("code", null, page.id)),
    renderProblems(t, health),
    silent > 0 ? h("p", { class: "warn" }, t("executorsSilent", { count: silent, total: page.executors })) : null,
    topology && renderSamplingNote(t, topology),
    renderCheckbox(t("systemStreamsToo"), withSystem, setWithSystem),
    h("section", null, renderWindowTable(t, page), h("p", { class: "note" }, t("figuresScope"))),
    h("section", null, renderHeading(t("latencies")), renderLatencyBars(t, page.executorStats)),
    h("section", null, renderExecutorTable(t, page.executorStats)),
    h(
      "div",
      { class: "columns" },
      renderInputTable(t, page.inputStats?.filter(isShown), names),
      renderOutputTable(t, page.outputStats.filter(isShown)),
    ),
    h("section", null, renderHeading(t("errors")), renderErrorList(t, id, page)),
  );
}

function renderWindowTable(t: Translate, page: UiComponent): View {
  const rows = page.boltStats ?? page.spoutSummary ?? [];
  const isBolt = page.boltStats !== undefined;
  return renderTable(
    t("window"),
    [
      { title: t("window"), cell: ({ window }) => describeWindow(window)[t.language] },
      ...createNumberColumns(t, ["emitted", "transferred", "acked", "failed"]),
      ...createNumberColumns(t, isBolt ? ["executeLatency", "processLatency"] : ["completeLatency"]),
    ],
    rows,
    ({ window }) => window,
  );
}

/** Draws a latency bar for each executor, so that a slow one stands out. */
function renderLatencyBars(t: Translate, executors: readonly UiExecutor[]): View {
  const longest = Math.max(0.001, ...executors.map((each) => findLatencyMs(each) ?? 0));
  return h(
    "ul",
    { class: "bars" },
    executors.map((each) => {
      const ms = findLatencyMs(each);
      const text = ms === null ? t("notMeasured") : `${formatLatency(ms)} ms`;
      return h(
        "li",
        { key: each.id },
        h("span", { class: "bar-name" }, `${each.id} ${t.formatAddress(each.host, each.port)}`),
        h("meter", { min: 0, max: longest, value: ms ?? 0, "aria-label": `${each.id} ${text}` }),
        h("span", { class: "number" }, text),
      );
    }),
    executors.length === 0 ? h("li", { class: "note" }, t("none")) : null,
  );
}

function renderExecutorTable(t: Translate, executors: readonly UiExecutor[]): View {
  return renderTable(
    t("executors"),
    [
      { title: t("id"), cell: ({ id }) => id, sortBy: ({ id }) => id },
      {
        title: t("worker"),
        cell: ({ host, port }) => h("code", null, t.formatAddress(host, port)),
        sortBy: ({ host, port }) => `${host}:${port}`,
      },
      { title: t("uptime"), cell: ({ uptimeSeconds }) => describeUptime(uptimeSeconds)[t.language] },
      ...createNumberColumns(t, ["emitted", "executed", "acked", "failed", "capacity"], true),
    ],
    executors,
    ({ id }) => id,
  );
}

function renderInputTable(t: Translate, inputStats: UiComponent["inputStats"], names: ComponentNames): View {
  if (inputStats === undefined) return null;
  return h(
    "section",
    null,
    renderTable(
      t("inputs"),
      [
        { title: t("component"), cell: ({ component }) => names.getName(component) },
        { title: t("stream"), cell: ({ stream }) => stream },
        ...createNumberColumns(t, ["executed", "executeLatency", "acked", "failed"]),
      ],
      inputStats,
      ({ component, stream }) => `${component} ${stream}`,
    ),
  );
}

function renderOutputTable(t: Translate, outputStats: UiComponent["outputStats"]): View {
  return h(
    "section",
    null,
    renderTable(
      t("outputs"),
      [{ title: t("stream"), cell: ({ stream }) => stream }, ...createNumberColumns(t, ["emitted", "transferred"])],
      outputStats,
      ({ stream }) => stream,
    ),
  );
}

/** Lists the errors, newest first, and highlights the stack lines in user code. */
function renderErrorList(t: Translate, id: string, { componentErrors }: UiComponent): View {
  if (componentErrors.length === 0) return h("p", { class: "note" }, t("noErrors"));
  return h(
    "ol",
    { class: "errors" },
    [...componentErrors].reverse().map(({ time, error, errorHost, errorPort, errorLapsedSecs }, index) =>
      h(
        "li",
        { key: `${time} ${index}` },
        h(
          "p",
          { class: "note" },
          `${errorHost ? `${t.formatAddress(errorHost, errorPort)} · ` : ""}${t("secondsAgo", { secs: errorLapsedSecs })} `,
          errorPort === null
            ? null
            : h("a", { href: linkToLog(errorHost, `${id}/${errorPort}/worker.log`, error, time) }, t("showInLog")),
        ),
        h(
          "pre",
          { tabindex: 0 },
          error.split("\n").map((line) => (isSource(line) ? h("strong", null, `${line}\n`) : `${line}\n`)),
        ),
      ),
    ),
  );
}

function linkToLog(host: string, name: string, error: string, atMs: number): string {
  const find = [...(error.split("\n")[0] ?? "").trim()].slice(0, soughtLengthMax).join("");
  return formatRoute({ view: "log", host, kind: "worker", name, find, atMs });
}

function isSource(line: string): boolean {
  return /\.[cm]?[jt]s:\d+/.test(line) && !/node:|\/dist\/|node_modules/.test(line);
}
