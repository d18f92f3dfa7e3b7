/** Shows the problems that the ui daemon has found, each with its next step. */
import type { UiSnapshot } from "../../../storm/client/index.ts";
import { formatClockTime } from "../../../storm/client/ui-snapshot.ts";
import { type DescribedProblem, severityMarks, type UiHealthReport } from "../../../storm/health/report.ts";
import { type QueryResult, useQuery } from "../client.ts";
import type { Translate } from "../messages.ts";
import { renderFailure } from "../panel.ts";
import { formatRoute } from "../route.ts";
import { h, type View } from "../view.ts";
import { renderCode } from "../widgets.ts";

export type Health = UiHealthReport & Omit<QueryResult<unknown>, "value">;

const everyMs = 1000;
/** A diagnosis of a healthy cluster is a second or two old. */
const lateAfterMs = 6000;
/** The number of problems shown. Further ones are collapsed, so that the rest of the page stays visible. */
const unfoldedMax = 4;
const noReport: UiHealthReport = {
  daemons: [],
  problems: [],
  starting: [],
  drpcFunctions: [],
  ageMs: 0,
  isWatching: false,
  unconfirmedWorkers: [],
};

export function useHealth(): Health {
  const { value, ...state } = useQuery<UiHealthReport>("storm-lab/health", everyMs);
  const ageMs = value?.ageMs ?? 0;
  return { ...(value ?? noReport), ...state, updatedMs: state.updatedMs - ageMs, isLate: ageMs > lateAfterMs };
}

/** Returns true if `renderProblems` shows a cause for which other requests fail too. */
export function explainsFailures({ problems, failure }: Health): boolean {
  return failure !== null || problems.some(({ severity, subject }) => severity === "error" && !("topology" in subject));
}

/** Renders the problems. A problem of a topology in `linked` gets a link to that topology's page. */
export function renderProblems(
  t: Translate,
  { problems, failure, isLate, updatedMs }: Omit<Health, "daemons">,
  linked: UiSnapshot["topologies"] = [],
): View {
  // Without a key, a new element here would take the place of a sibling, whose content would lose its state.
  const key = "problems";
  if (failure !== null) return h("section", { key }, renderFailure(t, failure));
  if (problems.length === 0) return null;
  const renderList = (some: readonly DescribedProblem[]) =>
    h(
      "ul",
      { class: "plain" },
      some.map((problem) => renderProblem(t, problem, linked)),
    );
  const folded = problems.slice(unfoldedMax);
  return h(
    "section",
    { key, class: "problems", "aria-label": t("problems") },
    renderList(problems.slice(0, unfoldedMax)),
    isLate ? h("p", { class: "note" }, t("diagnosedAt", { time: formatClockTime(updatedMs) })) : null,
    folded.length === 0
      ? null
      : h("details", null, h("summary", null, t("moreProblems", { count: folded.length })), renderList(folded)),
  );
}

function renderProblem(
  t: Translate,
  { severity, subject, what, next }: DescribedProblem,
  linked: UiSnapshot["topologies"],
): View {
  const id = "topology" in subject ? linked.find(({ name }) => name === subject.topology)?.id : undefined;
  const sentence = what[t.language];
  return h(
    "li",
    { class: `problem ${severity}` },
    h("b", null, `${severityMarks[severity]} `),
    id === undefined ? sentence : h("a", { href: formatRoute({ view: "topology", id }) }, sentence),
    next === null ? null : h("div", { class: "next" }, `${t("nextStep")} `, renderCode(next[t.language])),
  );
}
