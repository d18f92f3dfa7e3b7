/** The view of the events, newest first, and of the leaders over time. */
import type { UiClusterEvent } from "../../../storm/client/index.ts";
import { formatClockTime, formatClusterEvent } from "../../../storm/client/ui-snapshot.ts";
import type { LiveState } from "../live.ts";
import { type Translate, translateEventName } from "../messages.ts";
import { h, memo, mount, useGrowing, useState, type View } from "../view.ts";
import { renderHeading } from "../widgets.ts";

export function EventsView({ t, live }: { readonly t: Translate; readonly live: LiveState }): View {
  const [kind, setKind] = useState("");
  const kinds = [...new Set(live.events.map(({ event }) => event))].sort();
  const shown = live.events.filter(({ event }) => kind === "" || event === kind);
  return h(
    "div",
    null,
    renderHeading(t("elections")),
    renderElections(t, live),
    renderHeading(t("happened")),
    h(
      "select",
      {
        "aria-label": t("happened"),
        value: kind,
        onChange: (event: Event) => setKind((event.target as HTMLSelectElement).value),
      },
      h("option", { value: "" }, t("all")),
      kinds.map((each) => h("option", { key: each, value: each }, translateEventName(each, t.language))),
    ),
    renderEventList(t, shown, live.hasHistory),
  );
}

export function renderEventList(t: Translate, events: readonly UiClusterEvent[], isComplete: boolean): View {
  if (events.length === 0) return h("p", { class: "note" }, t(isComplete ? "nothingHappened" : "asking"));
  return mount(list, { t, events });
}

function list({ t, events }: { readonly t: Translate; readonly events: readonly UiClusterEvent[] }): View {
  const drawn = useGrowing(events.length);
  return h(
    "ol",
    { class: "event-list" },
    events.slice(0, drawn).map((each) => mount(item, { t, event: each }, `${each.seq} ${each.atMs}`)),
  );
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
function renderElections(t: Translate, { events, snapshot }: LiveState): View {
  const changes = events.filter(({ event }) => event === "leader-elected" || event === "leader-lost");
  const reigns = listLeaderTerms(t, [...changes].reverse());
  const leader = snapshot.leader === null ? t("none") : t.formatAddress(snapshot.leader.host, snapshot.leader.port);
  if (reigns.length === 0)
    return h(
      "ol",
      { class: "reigns" },
      h("li", null, h("span", { class: "reign" }, leader), ` ${t("sincePageOpened")}`),
    );
  return h(
    "ol",
    { class: "reigns" },
    reigns.map(({ leader, fromMs, toMs }) =>
      h(
        "li",
        { key: `${fromMs}` },
        h("span", { class: toMs === null ? "reign" : "reign over" }, leader),
        ` ${formatClockTime(fromMs)} – ${formatEnd(toMs)}`,
      ),
    ),
  );
}

interface LeaderTerm {
  readonly leader: string;
  readonly fromMs: number;
  /** Null while the term lasts. A term that has ended while the ui daemon was down has no known end. */
  readonly toMs: number | "unknown" | null;
}

function formatEnd(toMs: LeaderTerm["toMs"]): string {
  if (toMs === null) return "";
  return toMs === "unknown" ? "?" : formatClockTime(toMs);
}

function listLeaderTerms(t: Translate, oldestFirst: readonly UiClusterEvent[]): LeaderTerm[] {
  const reigns: LeaderTerm[] = [];
  for (const { event, atMs, sinceMs = atMs, host = "", port = 0 } of oldestFirst) {
    const leader = t.formatAddress(host, port);
    const last = reigns.at(-1);
    const isElection = event === "leader-elected";
    if (last?.toMs === null && (isElection || last.leader === leader))
      reigns[reigns.length - 1] = { ...last, toMs: isElection ? "unknown" : sinceMs };
    if (isElection) reigns.push({ leader, fromMs: atMs, toMs: null });
  }
  return reigns.reverse();
}

function getTone(event: string): string {
  if (event === "error" || event.endsWith("-lost") || event === "worker-ended") return "bad";
  return ["topology-status", "topology-scheduled", "tuple-sampled"].includes(event) ? "" : "good";
}
