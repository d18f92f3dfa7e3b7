/** The list of the cluster's logs, and the view of one log: its live tail, a given offset, or search results. */
import type { UiLog, UiLogMatch } from "../../../storm/client/index.ts";
import { fetchOnce, getErrorMessage, type LogText, readLog, useQuery } from "../client.ts";
import type { Translate } from "../messages.ts";
import { formatRoute } from "../route.ts";
import { renderTable } from "../table.ts";
import { h, useEffect, useState, type View } from "../view.ts";
import { count, has, renderHeading, renderLoading, search } from "../widgets.ts";

const listEveryMs = 5000;
const tailEveryMs = 2000;
const shownBytes = 51_200;
const matchesShown = 50;

export function LogsView({ t }: { readonly t: Translate }): View {
  const [filter, setFilter] = useState("");
  const { value, failure } = useQuery<{ logs: readonly UiLog[]; unreachable: readonly string[] }>(
    "storm-lab/logs",
    listEveryMs,
  );
  if (value === null) return renderLoading(t, failure);
  const shown = value.logs.filter(({ host, name }) =>
    has(filter, `${t.formatAddress(host)} ${name}`, `${host} ${name}`),
  );
  return h(
    "div",
    null,
    search(t, filter, setFilter, { found: [shown.length, value.logs.length] }),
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
          cell: (row) => h("a", { href: formatRoute(toLogRoute(row)) }, row.name),
          sortBy: ({ name }) => name,
        },
        { title: t("size"), cell: ({ size }) => count(size), isNumber: true, sortBy: ({ size }) => size },
        {
          title: t("changed"),
          cell: ({ modifiedMs }) => new Date(modifiedMs).toLocaleString("en-GB"),
          sortBy: ({ modifiedMs }) => modifiedMs,
        },
      ],
      [...shown].sort((a, b) => b.modifiedMs - a.modifiedMs),
      ({ host, name }) => `${host} ${name}`,
    ),
  );
}

interface LogViewProps {
  readonly t: Translate;
  readonly host: string;
  readonly kind: "daemon" | "worker";
  readonly name: string;
}

export function logView({ t, host, kind, name }: LogViewProps): View {
  const [start, setStart] = useState<number | null>(null);
  const [filter, setFilter] = useState("");
  const [matches, setMatches] = useState<readonly UiLogMatch[] | null>(null);
  const [message, setMessage] = useState("");
  const file = `file=${encodeURIComponent(name)}&host=${encodeURIComponent(host)}`;
  const shown = useLog(`${kind === "daemon" ? "daemonlog" : "log"}?${file}&length=${shownBytes}`, start);
  const find = (event: SubmitEvent): void => {
    event.preventDefault();
    const daemon = kind === "daemon" ? "&is-daemon=yes" : "";
    const path = `search?${file}${daemon}&num-matches=${matchesShown}&search-string=${encodeURIComponent(filter)}`;
    fetchOnce<{ matches: readonly UiLogMatch[] }>(path)
      .then(({ matches: found }) => {
        setMatches(found);
        setMessage(t("found", { count: found.length }));
      })
      .catch((error: unknown) => setMessage(t("refused", { why: getErrorMessage(error) })));
  };
  return h(
    "div",
    null,
    renderHeading(`${t.formatAddress(host)} › ${name}`),
    h(
      "form",
      { class: "actions", onSubmit: find },
      search(t, filter, setFilter),
      h("button", { type: "submit" }, t("find")),
      h("button", { type: "button", "aria-pressed": `${start === null}`, onClick: () => setStart(null) }, t("follow")),
      h("a", { href: `/api/v1/${kind === "daemon" ? "daemon" : ""}download?${file}`, download: "" }, t("download")),
      h("span", { role: "status", class: "note" }, message),
    ),
    matches === null ? null : matchList(t, matches, (offset) => setStart(Math.max(0, offset - shownBytes / 2))),
    "failure" in shown ? renderLoading(t, shown.failure) : logText(t, shown),
  );
}

export function toLogRoute({ host, name, isDaemon }: Pick<UiLog, "host" | "name" | "isDaemon">) {
  return { view: "log", host, kind: isDaemon ? "daemon" : "worker", name } as const;
}

/** Polls the tail of the log, or reads the part at `start` once. */
function useLog(path: string, start: number | null): LogText | { readonly failure: string | null } {
  const [shown, setShown] = useState<LogText | { readonly failure: string | null }>({ failure: null });
  useEffect(() => {
    let timer = 0;
    let isOver = false;
    const read = async (): Promise<void> => {
      try {
        const text = await readLog(start === null ? path : `${path}&start=${start}`);
        if (!isOver) setShown(text);
      } catch (error) {
        if (!isOver) setShown({ failure: getErrorMessage(error) });
      }
      if (!isOver && start === null) timer = window.setTimeout(() => void read(), tailEveryMs);
    };
    void read();
    return () => {
      isOver = true;
      window.clearTimeout(timer);
    };
  }, [path, start]);
  return shown;
}

/** Skips the first line of an excerpt, because it is usually incomplete. */
function logText(t: Translate, { text, start, size }: LogText): View {
  const completeLines = start === 0 ? text : text.slice(text.indexOf("\n") + 1);
  const part = t("partOfLog", {
    start: count(start),
    end: count(Math.min(size, start + shownBytes)),
    size: count(size),
  });
  return h(
    "div",
    null,
    h("p", { class: "note" }, part),
    h(
      "pre",
      { class: "log", tabindex: 0 },
      completeLines
        .split("\n")
        .map((line, index) => h("span", { key: `${index}`, class: getLevel(line) }, `${line}\n`)),
    ),
  );
}

function getLevel(line: string): string {
  if (/ (ERROR|FATAL) /.test(line)) return "bad";
  return / WARN /.test(line) ? "warn" : "";
}

function matchList(t: Translate, matches: readonly UiLogMatch[], go: (offset: number) => void): View {
  return h(
    "ol",
    { class: "event-list" },
    matches.map(({ byteOffset, beforeString, matchString, afterString }) =>
      h(
        "li",
        { key: `${byteOffset}` },
        h(
          "button",
          { type: "button", class: "link", onClick: () => go(byteOffset) },
          t("atByte", { at: count(byteOffset) }),
        ),
        " ",
        beforeString.split("\n").at(-1) ?? "",
        h("mark", null, matchString),
        afterString.split("\n")[0],
      ),
    ),
  );
}
