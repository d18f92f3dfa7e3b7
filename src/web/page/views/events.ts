/** The view of the events, newest first, and of the leaders over time. */
import type { UiClusterEvent } from "../../../storm/client/index.ts";
import { formatClockTime, formatClusterEvent, isClusterChange } from "../../../storm/client/ui-snapshot.ts";
import { hasLeaderNimbus, isDaemonFailure, type UiHealthReport } from "../../../storm/health/report.ts";
import { type LeaderTerm, listLeaderTerms, type TermBound } from "../leader-terms.ts";
import type { LiveState } from "../live.ts";
import { type Translate, translateEventName } from "../messages.ts";
import { h, memo, mount, useGrowing, useState, type View } from "../view.ts";
import { renderHeading } from "../widgets.ts";
import { renderProblems, useHealth } from "./problems.ts";

export function EventsView({ t, live }: { readonly t: Translate; readonly live: LiveState }): View {
  const [kind, setKind] = useState("");
  const health = useHealth();
  const kinds = [...new Set(live.events.map(({ event }) => event))].sort();
  const shown = live.events.filter((each) => (kind === "" ? isClusterChange(each) : each.event === kind));
  return h(
    "div",
    null,
    renderProblems(t, { ...health, problems: health.problems.filter(isDaemonFailure) }),
    renderHeading(t("elections")),
    renderElections(t, live, health),
    renderHeading(t("happened")),
    h("p", { class: "note" }, t("eventTimes")),
    h(
      "select",
      {
        "aria-label": t("happened"),
        value: kind,
        onChange: (event: Event) => setKind((event.target as HTMLSelectElement).value),
      },
      h("option", { value: "" }, t("allButTuples")),
      kinds.map((each) => h("option", { key: each, value: each }, translateEventName(each, t.language))),
    ),
    renderEventList(t, shown, live),
  );
}

export function renderEventList(
  t: Translate,
  events: readonly UiClusterEvent[],
  { hasHistory, gapMs }: LiveState,
): View {
  if (events.length === 0) return h("p", { class: "note" }, t(hasHistory ? "nothingHappened" : "asking"));
  return mount(list, { t, events, gapMs });
}

function list({ t, events, gapMs }: { readonly t: Translate } & Pick<LiveState, "events" | "gapMs">): View {
  const drawn = useGrowing(events.length);
  const items = events.slice(0, drawn).map((each) => mount(item, { t, event: each }, `${each.seq} ${each.atMs}`));
  const gapAt = events.findIndex(({ atMs }) => atMs <= gapMs);
  if (gapAt >= 0) items.splice(gapAt, 0, h("li", { key: "gap", class: "note" }, t("eventGap")));
  return h("ol", { class: "event-list" }, items);
}

const item = memo(({ t, event }: { readonly t: Translate; readonly event: UiClusterEvent }) =>
  h(
    "li",
    { class: `event ${getTone(event.event)}` },
    event.sinceMs === undefined ? null : h("span", { class: "note" }, `${formatClockTime(event.sinceMs)} – `),
    h("time", { datetime: new Date(event.atMs).toISOString() }, formatClockTime(event.atMs)),
    " ",
    formatClusterEvent(event, t, t.formatAddress),
  ),
);

/** Shows each leader as a bar, from its election to its end or until now. */
function renderElections(
  t: Translate,
  { events, gapMs, snapshot: { leader } }: LiveState,
  { daemons, isWatching }: UiHealthReport,
): View {
  const terms = listLeaderTerms(events, gapMs);
  if (terms.length === 0 && leader !== null) terms.push({ ...leader, from: "unknown", to: null });
  if (terms.length === 0) return h("p", { class: "note" }, t("none"));
  // Events come from ZooKeeper, so none reports that a leader has lost its quorum.
  const isConfirmed = isWatching && (daemons.length === 0 || hasLeaderNimbus(daemons));
  const formatStart = (from: TermBound | "unknown") => {
    if (from === "unknown") return t("termEarlier");
    return from.isExact ? formatClockTime(from.ms) : t("termBy", { time: formatClockTime(from.ms) });
  };
  // A nimbus gives up its leadership some time before its session expires, which is all that ZooKeeper shows.
  const formatEnd = (to: TermBound | "unknown") =>
    to === "unknown" ? "?" : t(to.isExact ? "termBy" : "termAfter", { time: formatClockTime(to.ms) });
  const renderTerm = ({ host, port, from, to }: LeaderTerm) => {
    const isCurrent = to === null && isConfirmed;
    return h(
      "li",
      null,
      h("span", { class: isCurrent ? "reign" : "reign over" }, t.formatAddress(host, port)),
      ` ${formatStart(from)} – ${isCurrent ? "" : formatEnd(to ?? "unknown")}`,
    );
  };
  return h("ol", { class: "reigns" }, terms.map(renderTerm));
}

function getTone(event: string): string {
  if (event === "error" || event.endsWith("-lost") || event === "worker-ended") return "bad";
  return ["topology-status", "topology-scheduled", "tuple-sampled"].includes(event) ? "" : "good";
}
