/** Shows polled data in one of four states: loading, live, stale since a given time, or failed. */
import { formatClockTime } from "../../storm/client/ui-snapshot.ts";
import type { QueryResult } from "./client.ts";
import type { Failure } from "./failure.ts";
import type { Translate } from "./messages.ts";
import { h, type View } from "./view.ts";
import { renderCode } from "./widgets.ts";

export interface PanelOptions {
  /** True if the view names the cause elsewhere, so that this panel should neither repeat it nor give other advice. */
  readonly isExplained?: boolean;
}

/** The content keeps its place in the tree when it becomes stale, and with it the user's input and scroll position. */
export function renderPanel<T>(
  t: Translate,
  { value, failure, updatedMs, isLate = false }: QueryResult<T>,
  draw: (value: T) => View,
  { isExplained = false }: PanelOptions = {},
): View {
  const cause = failure === null || isExplained ? null : renderFailure(t, failure);
  if (value === null)
    return cause ?? h("p", { class: "note", role: "status" }, t(failure === null ? "asking" : "unavailable"));
  const isStale = failure !== null || isLate;
  return h(
    "div",
    null,
    cause,
    isStale ? renderStaleSince(t, updatedMs) : null,
    h("div", { key: "content", class: isStale ? "stale" : null }, draw(value)),
  );
}

function renderStaleSince(t: Translate, updatedMs: number): View {
  return h("p", { class: "stale-since" }, t("staleSince", { time: formatClockTime(updatedMs) }));
}

export function renderFailure(t: Translate, { code, what, why, hint }: Failure): View {
  return h(
    "div",
    { class: "failure", role: "alert" },
    h("strong", null, renderCode(what[t.language])),
    code && h("span", { class: "note" }, ` ${code}`),
    why && h("div", null, renderCode(why[t.language])),
    hint && h("div", { class: "next" }, `${t("nextStep")} `, renderCode(hint[t.language])),
  );
}
