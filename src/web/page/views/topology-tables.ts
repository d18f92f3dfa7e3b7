/** The tables on a topology's page: its time windows, components, workers and threads. */
import { describeUptime, describeWindow } from "../../../platform/i18n/storm-texts.ts";
import type { UiBoltNumbers, UiSpoutNumbers, UiTopology, UiTopologyMetrics } from "../../../storm/client/index.ts";
import { type ComponentNames, isHiddenId } from "../../../storm/client/ui-snapshot.ts";
import type { Translate } from "../messages.ts";
import { formatRoute } from "../route.ts";
import { createNumberColumns, renderTable } from "../table.ts";
import { h, type View } from "../view.ts";
import { count } from "../widgets.ts";
import { toLogRoute } from "./logs.ts";

export function renderWindowTable(
  t: Translate,
  page: UiTopology,
  chosen: string,
  choose: (window: string) => void,
): View {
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

/** Says that a Java worker counts only a sample of the tuples. */
export function renderSamplingNote(t: Translate, { isJava, configuration }: UiTopology): View {
  const tuples = Math.floor(1 / Number(configuration["topology.stats.sample.rate"] ?? 0.05));
  return isJava && tuples > 1 ? h("p", { class: "note" }, t("sampled", { tuples })) : null;
}

export function renderSpoutTable(t: Translate, { id, spouts }: UiTopology, names: ComponentNames): View {
  return renderTable<UiSpoutNumbers>(
    t("spouts"),
    [
      { title: t("name"), cell: ({ spoutId }) => renderComponentLink(id, spoutId, names) },
      ...createNumberColumns(t, ["executors", "emitted", "acked", "failed", "completeLatency"]),
    ],
    spouts,
    ({ spoutId }) => spoutId,
  );
}

export function renderBoltTable(
  t: Translate,
  { id, bolts }: UiTopology,
  names: ComponentNames,
  withSystem: boolean,
): View {
  return renderTable<UiBoltNumbers>(
    t("bolts"),
    [
      { title: t("name"), cell: ({ boltId }) => renderComponentLink(id, boltId, names) },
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
    bolts.filter(({ boltId }) => withSystem || !isHiddenId(boltId)),
    ({ boltId }) => boltId,
  );
}

export function renderWorkerTable(t: Translate, { id, workers, isJava }: UiTopology, names: ComponentNames): View {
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
        cell: ({ componentNumTasks }) => formatCounts(componentNumTasks, names),
      },
    ],
    workers,
    ({ host, port }) => `${host}:${port}`,
  );
}

export function renderThreadTable(t: Translate, { threads }: UiTopologyMetrics, names: ComponentNames): View {
  return renderTable(
    t("threads"),
    [
      { title: t("worker"), cell: ({ host, port }) => h("code", null, t.formatAddress(host, port)) },
      {
        title: t("thread"),
        // Number threads from 1, because the API's 0 would read as "no threads".
        cell: ({ host, port, thread }) =>
          t("threadNumber", {
            number: thread + 1,
            count: threads.filter((each) => each.host === host && each.port === port).length,
          }),
      },
      { title: t("busy"), cell: ({ busyPercent }) => `${busyPercent}%`, isNumber: true },
      {
        title: t("executors"),
        cell: ({ executors }) => formatCounts(executors, names),
      },
    ],
    threads,
    ({ host, port, thread }) => `${host}:${port} ${thread}`,
  );
}

function renderComponentLink(id: string, component: string, names: ComponentNames): View {
  return h(
    "a",
    { href: formatRoute({ view: "component", id, component: names.getName(component) }) },
    names.getName(component),
  );
}

function formatCounts(byComponent: Readonly<Record<string, number>>, names: ComponentNames): string {
  return Object.entries(byComponent)
    .map(([id, number]) => `${names.getName(id)} ${number}`)
    .join(" · ");
}
