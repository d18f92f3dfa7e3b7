/**
 * The view of the cluster: its daemons, the use of its slots, and the latest events.
 * Each section loads and draws its own data.
 */

import { describeScheduling, describeUptime } from "../../../platform/i18n/storm-texts.ts";
import type {
  UiClusterSummary,
  UiMember,
  UiNimbus,
  UiSnapshot,
  UiTopologySummary,
} from "../../../storm/client/index.ts";
import { findSeverity, type Severity } from "../../../storm/health/report.ts";
import { type LiveState, useQuery } from "../client.ts";
import type { Translate } from "../messages.ts";
import { formatRoute } from "../route.ts";
import { type Column, inOrder, renderTable } from "../table.ts";
import { h, memo, mount, useMemo, useState, type View } from "../view.ts";
import { count, has, renderBadge, renderHeading, renderLoading, renderStatusBadge, search } from "../widgets.ts";
import { renderEventList } from "./events.ts";
import { NodesView } from "./nodes.ts";
import { renderProblems, useHealth } from "./problems.ts";

interface TranslatedProps {
  readonly t: Translate;
}

const everyMs = 2000;
/** With more rows than this, there is a search field. */
const searchableFrom = 10;
const newestMax = 8;

export function ClusterView({
  t,
  live: { snapshot, events },
}: {
  readonly t: Translate;
  readonly live: LiveState;
}): View {
  const health = useHealth();
  const severities = Object.fromEntries(
    snapshot.topologies.map(({ id, name }) => [id, findSeverity(health.problems, { topology: name })]),
  );
  return h(
    "div",
    null,
    renderProblems(t, health, snapshot.topologies),
    mount(Tiles, { t, snapshot }),
    h(
      "div",
      { class: "columns" },
      h("section", null, renderHeading(t("nodes")), mount(NodesView, { t, snapshot, health })),
      h(
        "section",
        null,
        renderHeading(t("nimbus")),
        mount(nimbusList, { t }),
        renderHeading(t("zookeeper")),
        mount(ensemble, { t }),
      ),
    ),
    h("section", null, mount(topologyTable, { t, severities })),
    h("section", null, renderHeading(t("happened")), renderEventList(t, events.slice(0, newestMax))),
  );
}

/** The summary tiles. A slot counts as used once it is assigned, whereas nimbus waits for the next heartbeat. */
function Tiles({ t, snapshot: { topologies } }: { readonly t: Translate; readonly snapshot: UiSnapshot }): View {
  const { value: summary, failure } = useQuery<UiClusterSummary>("cluster/summary", everyMs);
  if (summary === null) return renderLoading(t, failure);
  const used = topologies.reduce((sum, { slots }) => sum + slots.length, 0);
  const renderTile = (label: string, value: string) =>
    h("div", { class: "tile" }, h("dt", null, label), h("dd", null, value));
  return h(
    "div",
    null,
    failure === null ? null : renderLoading(t, failure),
    h(
      "dl",
      { class: "tiles" },
      renderTile(t("supervisors"), count(summary.supervisors)),
      renderTile(t("slots"), `${count(used)} / ${count(summary.slotsTotal)}`),
      renderTile(t("topologies"), count(summary.topologies)),
      renderTile(t("executors"), count(summary.executorsTotal)),
      renderTile(t("tasks"), count(summary.tasksTotal)),
    ),
  );
}

const nimbusList = memo(({ t }: TranslatedProps) => {
  const nimbuses = useQuery<{ nimbuses: readonly UiNimbus[] }>("nimbus/summary", everyMs).value?.nimbuses ?? [];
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
        h("span", { class: "note" }, typeof seconds === "number" ? ` ${describeUptime(seconds)[t.language]}` : ""),
      ),
    ),
  );
});

function renderNimbusBadge(t: Translate, status: UiNimbus["status"]): View {
  if (status === "Leader") return renderBadge("good", t("leads"));
  return status === "Offline" ? renderBadge("bad", t("offline")) : renderBadge("idle", t("ready"));
}

const ensemble = memo(({ t }: TranslatedProps) => {
  const members = useQuery<{ members: readonly UiMember[] }>("storm-lab/ensemble", everyMs).value?.members ?? [];
  return h(
    "ul",
    { class: "plain" },
    members.map(({ server, mode, zxid }) =>
      h(
        "li",
        { key: server },
        h("code", null, server),
        " ",
        renderMemberBadge(t, mode),
        zxid === null ? null : h("span", { class: "note" }, ` zxid ${zxid}`),
      ),
    ),
  );
});

function renderMemberBadge(t: Translate, mode: UiMember["mode"]): View {
  if (mode === "leader") return renderBadge("good", mode);
  if (mode === "standalone") return renderBadge("good", t(mode));
  if (mode === "follower" || mode === "observer") return renderBadge("idle", mode);
  return renderBadge("bad", t("offline"));
}

interface TopologyTableProps extends TranslatedProps {
  /** The worst problem of each topology, by its id. */
  readonly severities: Readonly<Record<string, Severity | null>>;
}

type TopologyRow = UiTopologySummary & { readonly severity: Severity | null };

const topologyTable = memo(
  ({ t, severities }: TopologyTableProps) => {
    const [filter, setFilter] = useState("");
    const { value } = useQuery<{ topologies: readonly UiTopologySummary[] }>("topology/summary", everyMs);
    const columns = useMemo(() => createTopologyColumns(t), [t]);
    const topologies = value?.topologies ?? [];
    if (topologies.length === 0)
      return h(
        "div",
        null,
        renderHeading(t("topologies")),
        value === null ? null : h("p", { class: "note" }, t("noTopologies")),
      );
    const shown = topologies.filter(({ name, id, status }) => has(filter, name, id, status));
    const found = [shown.length, topologies.length] as const;
    return h(
      "div",
      null,
      topologies.length > searchableFrom ? search(t, filter, setFilter, { description: t("topologies"), found }) : null,
      renderTable(
        t("topologies"),
        columns,
        shown
          .map((each) => ({ ...each, severity: severities[each.id] ?? null }))
          .sort((a, b) => inOrder(a.name, b.name)),
        ({ id }) => id,
      ),
    );
  },
  ["severities"],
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
      cell: ({ status, severity }) => renderStatusBadge(status, severity),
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
