/** The list of the cluster's logs. */
import type { UiLog } from "../../../storm/client/index.ts";
import { useQuery } from "../client.ts";
import type { Translate } from "../messages.ts";
import { renderFailure, renderPanel } from "../panel.ts";
import { formatRoute } from "../route.ts";
import { renderTable } from "../table.ts";
import { h, mount, useState, type View } from "../view.ts";
import { count, has, search } from "../widgets.ts";
import { useLogsSearch } from "./log-search.ts";

interface LogListing {
  readonly logs: readonly UiLog[];
  readonly unreachable: readonly string[];
}

const everyMs = 5000;
const noRequest = { text: "", logs: [] as readonly UiLog[] };

export function LogsView({ t }: { readonly t: Translate }): View {
  return renderPanel(t, useQuery<LogListing>("storm-lab/logs", everyMs), (value) => mount(LogTable, { t, value }));
}

function LogTable({ t, value }: { readonly t: Translate; readonly value: LogListing }): View {
  const [filter, setFilter] = useState("");
  const [request, setRequest] = useState(noRequest);
  const { found, searched, failure, isDone } = useLogsSearch(request);
  const { text, logs } = request;
  const shown = value.logs.filter(({ host, name }) =>
    text === ""
      ? has(filter, `${t.formatAddress(host)} ${name}`, `${host} ${name}`)
      : found.some((each) => each.host === host && each.name === name),
  );
  const changeFilter = (typed: string): void => {
    setFilter(typed);
    setRequest(noRequest);
  };
  const onSubmit = (event: SubmitEvent): void => {
    event.preventDefault();
    if (filter !== "") setRequest({ text: filter, logs: value.logs });
  };
  return h(
    "div",
    null,
    h(
      "form",
      { class: "actions", onSubmit },
      search(t, filter, changeFilter, {
        description: t("logNames"),
        ...(text === "" && { found: [shown.length, value.logs.length] }),
      }),
      h("button", { type: "submit" }, t("findInLogs")),
    ),
    text === ""
      ? null
      : h(
          "p",
          { role: "status" },
          t(isDone ? "foundInLogs" : "searchingLogs", { text, count: found.length, searched, total: logs.length }),
        ),
    failure && renderFailure(t, failure),
    value.unreachable.length === 0
      ? null
      : h("p", { class: "warn", role: "status" }, t("logsUnreachable", { hosts: value.unreachable.join(", ") })),
    renderTable<UiLog>(
      t("logs"),
      [
        {
          title: t("host"),
          cell: ({ host }) => h("code", null, t.formatAddress(host)),
          sortBy: ({ host }) => t.formatAddress(host),
        },
        {
          title: t("name"),
          cell: (row) => h("a", { href: formatRoute({ ...toLogRoute(row), find: text }) }, row.name),
          sortBy: ({ name }) => name,
        },
        { title: t("size"), cell: ({ size }) => count(size), isNumber: true, sortBy: ({ size }) => size },
        {
          title: t("changed"),
          // This locale writes dates as ISO 8601 does.
          cell: ({ modifiedMs }) => new Date(modifiedMs).toLocaleString("sv-SE"),
          sortBy: ({ modifiedMs }) => modifiedMs,
        },
      ],
      [...shown].sort((a, b) => b.modifiedMs - a.modifiedMs),
      ({ host, name }) => `${host} ${name}`,
    ),
  );
}

export function toLogRoute({ host, name, isDaemon }: Pick<UiLog, "host" | "name" | "isDaemon">) {
  return { view: "log", host, kind: isDaemon ? "daemon" : "worker", name } as const;
}
