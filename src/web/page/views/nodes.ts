/** The nodes of a cluster, with their daemons and a square for each slot. */
import type { UiSnapshot, UiSupervisor } from "../../../storm/client/index.ts";
import {
  type DescribedDaemon,
  findDaemonSeverity,
  type Severity,
  type UiHealthReport,
} from "../../../storm/health/report.ts";
import { listSlotStates, type SlotState } from "../../../storm/health/slot-states.ts";
import type { Translate } from "../messages.ts";
import { formatRoute } from "../route.ts";
import { inOrder } from "../table.ts";
import { h, memo, mount, useGrowing, useState, type View } from "../view.ts";
import { has, renderBadge, renderProblemBadge, search } from "../widgets.ts";

/** With more nodes than this, there is a search field. */
const searchableFrom = 10;
/** With more nodes than this, the list scrolls, so that it does not push the content below out of view. */
const boxedFrom = 24;

interface NodesProps {
  readonly t: Translate;
  readonly snapshot: UiSnapshot;
  readonly health: UiHealthReport;
  readonly supervisors: readonly UiSupervisor[] | undefined;
}

export function NodesView({ t, snapshot, health, supervisors = [] }: NodesProps): View {
  const [filter, setFilter] = useState("");
  const daemons = health.daemons.map((daemon) => ({
    ...daemon,
    severity: findDaemonSeverity(health.problems, daemon),
  }));
  const slots = groupSlotsByHost(snapshot, health);
  const getUsedSlots = ({ host }: Pick<UiSupervisor, "host">) => slots.get(host) ?? [];
  // A node may have no supervisor, or one that is down.
  const others = [...new Set(daemons.map(({ host }) => host))]
    .filter((host) => !supervisors.some((each) => each.host === host))
    .map((host) => ({ id: host, host, slotsTotal: 0, blacklisted: false }));
  const all = [...supervisors, ...others];
  const shown = all
    .filter((each) => has(filter, each.host, t.formatAddress(each.host), ...getUsedSlots(each).map(({ name }) => name)))
    .sort((a, b) => inOrder(a.host, b.host));
  const drawn = useGrowing(shown.length);
  const sought = { description: t("nodesAndTopologies"), found: [shown.length, all.length] as const };
  const isBoxed = supervisors.length > boxedFrom;
  const box = isBoxed ? { class: "nodes boxed", tabindex: 0, "aria-label": t("nodes") } : { class: "nodes" };
  return h(
    "div",
    null,
    supervisors.length > searchableFrom ? search(t, filter, setFilter, sought) : null,
    h(
      "ul",
      box,
      shown.slice(0, drawn).map((each) => {
        const { id, host, slotsTotal, blacklisted } = each;
        const own = daemons.filter((daemon) => daemon.host === host);
        return mount(node, { t, host, slotsTotal, blacklisted, daemons: own, used: getUsedSlots(each) }, id);
      }),
    ),
  );
}

const slotLabels = { used: "slotUsed", starting: "slotDead", dead: "slotDead", unknown: "slotUnknown" } as const;

interface UsedSlot {
  readonly port: number;
  readonly name: string;
  readonly id: string;
  readonly state: SlotState;
  readonly colour: number;
}

/** Groups the slots in a single pass over the snapshot. */
function groupSlotsByHost({ topologies }: UiSnapshot, health: UiHealthReport): Map<string, UsedSlot[]> {
  const byHost = new Map<string, UsedSlot[]>();
  for (const [index, topology] of topologies.entries())
    for (const { host, port, state } of listSlotStates(topology, health)) {
      const slot = { port, name: topology.name, id: topology.id, state, colour: index % colours };
      byHost.set(host, [...(byHost.get(host) ?? []), slot]);
    }
  return byHost;
}

const colours = 8;

interface NodeProps {
  readonly t: Translate;
  readonly host: string;
  readonly slotsTotal: number;
  readonly blacklisted: boolean;
  readonly used: readonly UsedSlot[];
  readonly daemons: readonly RatedDaemon[];
}

type RatedDaemon = DescribedDaemon & { readonly severity: Severity | null };

const node = memo(
  ({ t, host, slotsTotal, blacklisted, used, daemons }: NodeProps) =>
    h(
      "li",
      { class: "node" },
      h(
        "h3",
        { title: host },
        new Set(daemons.map(({ node }) => node)).size === 1 ? daemons[0]?.node : t.formatAddress(host),
      ),
      blacklisted ? [renderBadge("bad", t("blacklisted")), h("p", { class: "note" }, t("blacklistedNote"))] : null,
      slotsTotal === 0 ? null : h("p", { class: "note" }, t("slotsUsed", { used: used.length, total: slotsTotal })),
      renderSlotSquares(t, slotsTotal, used),
      h(
        "p",
        { class: "daemons" },
        daemons.flatMap((daemon) => [renderDaemon(t, daemon), " "]),
      ),
    ),
  ["used", "daemons"],
);

function renderDaemon(t: Translate, { id, title, isUp, severity }: RatedDaemon): View {
  if (severity !== null) return h("span", { title: id }, renderProblemBadge(severity, title));
  return h("span", { title: isUp ? id : `${id}: ${t("unobserved")}` }, renderBadge(isUp ? "good" : "idle", title));
}

function renderSlotSquares(t: Translate, slotsTotal: number, used: readonly UsedSlot[]): View {
  const free = Math.max(0, slotsTotal - used.length);
  return h(
    "ul",
    { class: "slots" },
    [...used]
      .sort((a, b) => a.port - b.port)
      .map(({ port, name, id, state, colour }) => {
        const label = t(slotLabels[state], { port, name });
        const kind = state === "used" ? `used c${colour}` : state;
        const mark = { used: name.slice(0, 2), starting: name.slice(0, 2), dead: "×", unknown: "?" }[state];
        const link = { href: formatRoute({ view: "topology", id }), class: `slot ${kind}`, title: label };
        const hidden = h("span", { class: "unseen" }, label);
        return h("li", { key: `${port}` }, h("a", link, h("span", { "aria-hidden": "true" }, mark), hidden));
      }),
    Array.from({ length: free }, (_, index) =>
      h(
        "li",
        { key: `free${index}` },
        h("span", { class: "slot free", title: t("slotFree"), role: "img", "aria-label": t("slotFree") }),
      ),
    ),
  );
}
