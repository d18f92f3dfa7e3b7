/** The view that lists the DRPC functions, and lets the user call them. */
import { formatClockTime } from "../../../storm/client/ui-snapshot.ts";
import { type DescribedFunction, describeFunctionServers, isDaemonFailure } from "../../../storm/health/report.ts";
import { call } from "../client.ts";
import { type Failure, toFailure } from "../failure.ts";
import type { Translate } from "../messages.ts";
import { renderFailure, renderPanel } from "../panel.ts";
import { renderTable } from "../table.ts";
import { h, useState, type View } from "../view.ts";
import { renderBadge, renderHeading } from "../widgets.ts";
import { renderProblems, useHealth } from "./problems.ts";

interface CallRecord {
  readonly number: number;
  readonly call: string;
  /** When the outcome arrived. */
  readonly atMs: number;
  readonly outcome: Awaited<ReturnType<typeof call>> | Failure;
}

const keptMax = 20;

export function DrpcView({ t }: { readonly t: Translate }): View {
  const [calls, setCalls] = useState<readonly CallRecord[]>([]);
  const [waits, setWaits] = useState(0);
  const health = useHealth();
  const submit = (event: SubmitEvent): void => {
    event.preventDefault();
    const given = new FormData(event.target as HTMLFormElement);
    const functionName = String(given.get("function"));
    const args = String(given.get("args"));
    const recordResult = (outcome: CallRecord["outcome"]): void => {
      const what = `${functionName}(${JSON.stringify(args)})`;
      setCalls((before) =>
        [{ number: (before[0]?.number ?? 0) + 1, call: what, atMs: Date.now(), outcome }, ...before].slice(0, keptMax),
      );
      setWaits((before) => before - 1);
    };
    setWaits((before) => before + 1);
    call(functionName, args).then(recordResult, (error: unknown) => recordResult(toFailure(error)));
  };
  return h(
    "div",
    null,
    renderProblems(t, { ...health, problems: health.problems.filter(isDaemonFailure), failure: null }),
    renderHeading(t("drpc")),
    h("p", { class: "note" }, t("drpcNote")),
    renderPanel(t, { ...health, value: health.drpcFunctions }, (all) => all.length > 0 && renderFunctions(t, all)),
    h(
      "form",
      { class: "actions", onSubmit: submit },
      h("label", null, `${t("function")} `, h("input", { name: "function", required: true, maxlength: 256 })),
      h("label", null, `${t("arguments")} `, h("input", { name: "args", size: 40 })),
      h("button", { type: "submit", class: "strong" }, t("call")),
      h("span", { role: "status", class: "note" }, waits > 0 ? t("waitsForAnswer", { count: waits }) : ""),
    ),
    h(
      "ol",
      { class: "event-list", "aria-live": "polite" },
      calls.map((each) => renderCall(t, each)),
      calls.length + waits === 0 ? h("li", { class: "note" }, t("noCalls")) : null,
    ),
  );
}

function renderCall(t: Translate, { number, call, atMs, outcome }: CallRecord): View {
  const answer =
    "result" in outcome
      ? [h("span", { class: "note" }, ` ${outcome.ms.toFixed(1)} ms`), h("pre", { class: "answer" }, outcome.result)]
      : // Hints are written for `drpc call`, whose options this form lacks.
        renderFailure(t, { ...outcome, hint: undefined });
  return h("li", { key: number }, h("time", null, formatClockTime(atMs)), " ", h("code", null, call), answer);
}

function renderFunctions(t: Translate, functions: readonly DescribedFunction[]): View {
  const renderServers = (each: DescribedFunction) => {
    const text = describeFunctionServers(each)[t.language];
    return each.servers?.length === 0 ? renderBadge("warn", text) : text;
  };
  return renderTable<DescribedFunction>(
    t("functions"),
    [
      { title: t("function"), cell: ({ name }) => h("code", null, name) },
      { title: "Topology", cell: ({ topologies }) => topologies.join(", ") || "–" },
      { title: t("availableOn"), cell: renderServers },
    ],
    functions,
    ({ name }) => name,
  );
}
