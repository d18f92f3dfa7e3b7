/**
 * The view of the cluster: its daemons, the use of its slots, and the latest events.
 * Each section loads and draws its own data.
 */

import { describeScheduling, describeUptime } from "../../../platform/i18n/storm-texts.ts";
import type {
  UiClusterSummary,
  UiNimbus,
  UiSnapshot,
  UiSupervisor,
  UiTopologySummary,
} from "../../../storm/client/index.ts";
import { countUsedSlots, isClusterChange } from "../../../storm/client/ui-snapshot.ts";
import { findSeverity, type Severity } from "../../../storm/health/report.ts";
import { useQuery } from "../client.ts";
import type { LiveState } from "../live.ts";
import type { Translate } from "../messages.ts";
import { renderPanel } from "../panel.ts";
import { formatRoute } from "../route.ts";
import { type Column, inOrder, renderTable } from "../table.ts";
import { h, memo, mount, useMemo, useState, type View } from "../view.ts";
import { count, has, renderBadge, renderCode, renderHeading, renderStatusBadge, search } from "../widgets.ts";
import { renderEnsemble } from "./ensemble.ts";
import { renderEventList } from "./events.ts";
import { NodesView } from "./nodes.ts";
import { explainsFailures, renderProblems, useHealth } from "./problems.ts";

interface TranslatedProps {
  readonly t: Translate;
}

const everyMs = 2000;
/** With more rows than this, there is a search field. */
const searchableFrom = 10;
const newestMax = 8;
/** The diagnosis, or else the tiles, name the cause of a failure once. */
const explained = { isExplained: true };

export function ClusterView({ t, live }: { readonly t: Translate; readonly live: LiveState }): View {
  const { snapshot, events } = live;
  const health = useHealth();
  const supervisors = useQuery<{ supervisors: readonly UiSupervisor[] }>("supervisor/summary", everyMs).value
    ?.supervisors;
  const newest = events.filter(isClusterChange).slice(0, newestMax);
  const severities = Object.fromEntries(
    snapshot.topologies.map(({ id, name }) => [id, findSeverity(health.problems, { topology: name })]),
  );
  const killed = snapshot.topologies.filter(({ status }) => status === "KILLED").map(({ id }) => id);
  return h(
    "div",
    null,
    renderProblems(t, health, snapshot.topologies),
    mount(Tiles, { t, snapshot, supervisors, isExplained: explainsFailures(health) }),
    h(
      "div",
      { class: "columns" },
      h(
        "section",
        null,
        renderHeading(t("nodes")),
        renderPanel(
          t,
          { ...health, value: health },
          () => mount(NodesView, { t, snapshot, health, supervisors }),
          explained,
        ),
      ),
      h(
        "section",
        null,
        renderHeading(t("zookeeper")),
        renderEnsemble(t, health),
        renderHeading(t("nimbus")),
        mount(nimbusList, { t }),
      ),
    ),
    h("section", null, mount(topologyTable, { t, severities, killed })),
    h("section", null, renderHeading(t("happened")), renderEventList(t, newest, live)),
  );
}

interface TilesProps extends TranslatedProps {
  readonly snapshot: UiSnapshot;
  /** Undefined until nimbus has responded. */
  readonly supervisors: readonly UiSupervisor[] | undefined;
  readonly isExplained: boolean;
}

/**
 * The summary tiles. A slot counts as used once it is assigned, whereas nimbus waits for the next heartbeat. The slots
 * of a supervisor that is down count on neither side.
 */
function Tiles({ t, snapshot, supervisors, isExplained }: TilesProps): View {
  const query = useQuery<UiClusterSummary>("cluster/summary", everyMs);
  const used = countUsedSlots(snapshot, supervisors);
  const total = supervisors?.reduce((sum, { slotsTotal }) => sum + slotsTotal, 0);
  const renderTile = (label: string, value: string) =>
    h("div", { class: "tile" }, h("dt", null, label), h("dd", null, value));
  const draw = (summary: UiClusterSummary) =>
    h(
      "dl",
      { class: "tiles" },
      renderTile(t("supervisors"), count(summary.supervisors)),
      renderTile(t("slots"), `${count(used)} / ${count(total ?? summary.slotsTotal)}`),
      renderTile(t("topologies"), count(summary.topologies)),
      renderTile(t("executors"), count(summary.executorsTotal)),
      renderTile(t("tasks"), count(summary.tasksTotal)),
    );
  return renderPanel(t, query, draw, { isExplained });
}

const nimbusList = memo(({ t }: TranslatedProps) => {
  const query = useQuery<{ nimbuses: readonly UiNimbus[] }>("nimbus/summary", everyMs);
  return renderPanel(t, query, ({ nimbuses }) => renderNimbuses(t, nimbuses), explained);
});

function renderNimbuses(t: Translate, nimbuses: readonly UiNimbus[]): View {
  return h(
    "ul",
    { class: "plain" },
    nimbuses.map(({ host, port, status, nimbusUpTimeSeconds: seconds }) =>
      h(
        "li",
        { key: `${host}:${port}` },
        h("code", { title: `${host}:${port}` }, `${t.formatAddress(host)}:${port}`),
        " ",
        renderNimbusBadge(t, status),
        typeof seconds === "number"
          ? h("span", { class: "note" }, " ", t("upFor", { time: describeUptime(seconds) }))
          : null,
      ),
    ),
  );
}

function renderNimbusBadge(t: Translate, status: UiNimbus["status"]): View {
  if (status === "Leader") return renderBadge("good", t("leads"));
  return status === "Offline" ? renderBadge("bad", t("offline")) : renderBadge("idle", t("ready"));
}

interface TopologyTableProps extends TranslatedProps {
  /** The worst problem of each topology, by its id. */
  readonly severities: Readonly<Record<string, Severity | null>>;
  /** The ids that an event has reported as killed. Their problems end before nimbus' summary has the new status. */
  readonly killed: readonly string[];
}

type TopologyRow = UiTopologySummary & { readonly severity: Severity | null; readonly isStale: boolean };

const topologyTable = memo(
  ({ t, severities, killed }: TopologyTableProps) => {
    const [filter, setFilter] = useState("");
    const query = useQuery<{ topologies: readonly UiTopologySummary[] }>("topology/summary", everyMs);
    const columns = useMemo(() => createTopologyColumns(t), [t]);
    const draw = ({ topologies }: { readonly topologies: readonly UiTopologySummary[] }) => {
      if (topologies.length === 0)
        return [renderHeading(t("topologies")), h("p", { class: "note" }, renderCode(t("noTopologies")))];
      const shown = topologies
        .map((each) => (killed.includes(each.id) ? { ...each, status: "KILLED" } : each))
        .filter(({ name, id, status }) => has(filter, name, id, status));
      const found = [shown.length, topologies.length] as const;
      const isStale = query.failure !== null;
      const rows = shown.map((each) => ({ ...each, severity: severities[each.id] ?? null, isStale }));
      return [
        topologies.length > searchableFrom
          ? search(t, filter, setFilter, { description: t("topologies"), found })
          : null,
        renderTable(
          t("topologies"),
          columns,
          rows.sort((a, b) => inOrder(a.name, b.name)),
          ({ id }) => id,
        ),
      ];
    };
    return renderPanel(t, query, draw, explained);
  },
  ["severities", "killed"],
);

function createTopologyColumns(t: Translate): Column<TopologyRow>[] {
  const createNumberColumn = (title: string, of: (row: UiTopologySummary) => number): Column<TopologyRow> => ({
    title,
    cell: (row) => count(of(row)),
    isNumber: true,
    sortBy: of,
  });
  const renderLink = ({ id, name }: UiTopologySummary) => h("a", { href: formatRoute({ view: "topology", id }) }, name);
  return [
    { title: t("name"), cell: renderLink, sortBy: ({ name }) => name },
    {
      title: t("status"),
      cell: ({ status, severity, isStale }) => renderStatusBadge(t, status, severity, isStale),
      sortBy: ({ status }) => status,
    },
    {
      title: t("uptime"),
      cell: ({ uptimeSeconds }) => describeUptime(uptimeSeconds)[t.language],
      sortBy: ({ uptimeSeconds }) => uptimeSeconds,
    },
    createNumberColumn(t("workers"), ({ workersTotal }) => workersTotal),
    createNumberColumn(t("executors"), ({ executorsTotal }) => executorsTotal),
    createNumberColumn(t("tasks"), ({ tasksTotal }) => tasksTotal),
    {
      title: t("scheduling"),
      cell: (each) => describeScheduling(each.schedulerInfo, each.schedulerDetail)[t.language],
    },
  ];
}
