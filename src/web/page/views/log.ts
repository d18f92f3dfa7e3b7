/** The view of one log: its live tail, or the place of a match. */
import { encodePathPart, type LogText, readLog, usePolling } from "../client.ts";
import type { Translate } from "../messages.ts";
import { renderFailure, renderPanel } from "../panel.ts";
import type { Route } from "../route.ts";
import { h, mount, useEffect, useRef, useState, type View } from "../view.ts";
import { count, renderHeading, search } from "../widgets.ts";
import { findMatchAt, findMatchLine, getLevel, type LogPlace, splitAtMatches, splitLines } from "./log-lines.ts";
import { renderMatches, useLogSearch } from "./log-search.ts";

const tailEveryMs = 1000;
const shownBytes = 51_200;
/** Within this distance from the end, the reader counts as being at the end. */
const endPixels = 40;

export function LogView({
  t,
  route,
}: {
  readonly t: Translate;
  readonly route: Extract<Route, { view: "log" }>;
}): View {
  const { host, kind, name, find = "", atMs } = route;
  const [filter, setFilter] = useState(find);
  /** Null while the view follows the tail. */
  const [place, setPlace] = useState<LogPlace | null>(null);
  const file = `file=${encodePathPart(name)}&host=${encodePathPart(host)}`;
  const prefix = kind === "daemon" ? "daemon" : "";
  const start = place === null ? "" : `&start=${place.start}`;
  const path = `${prefix}log?${file}&length=${shownBytes}${start}`;
  const log = usePolling(path, tailEveryMs, readLog, { keepsValue: true });
  const jump = (offset: number, text: string) =>
    setPlace({ start: Math.max(0, offset - shownBytes / 2), match: { offset, text } });
  const found = useLogSearch({ host, name, isDaemon: kind === "daemon" }, jump);
  useEffect(() => {
    if (find !== "") found.find(find, (matches) => findMatchAt(matches, atMs));
  }, []);
  const submit = (event: SubmitEvent): void => {
    event.preventDefault();
    if (filter !== "") found.find(filter);
  };
  return h(
    "div",
    null,
    renderHeading(`${t.formatAddress(host)} › ${name}`),
    h(
      "form",
      { class: "actions", onSubmit: submit },
      search(t, filter, setFilter),
      h("button", { type: "submit" }, t("find")),
      h("button", { type: "button", "aria-pressed": `${place === null}`, onClick: () => setPlace(null) }, t("follow")),
      h("a", { href: `/api/v1/${prefix}download?${file}`, download: "" }, t("download")),
    ),
    found.failure && renderFailure(t, found.failure),
    renderMatches(t, found, jump),
    renderPanel(t, log, (text) => mount(Excerpt, { t, text, place, stay: () => setPlace({ start: text.start }) })),
  );
}

interface ExcerptProps {
  readonly t: Translate;
  readonly text: LogText;
  readonly place: LogPlace | null;
  /** Stops following, so that new lines do not move the text that is being read. */
  readonly stay: () => void;
}

function Excerpt({ t, text, place, stay }: ExcerptProps): View {
  const box = useRef<HTMLElement>(null);
  const lines = splitLines(text);
  const match = place?.match;
  const chosen = place?.start === text.start && match !== undefined ? findMatchLine(lines, match) : undefined;
  useEffect(() => {
    if (place === null) box.current?.scrollTo({ top: box.current.scrollHeight });
  }, [place, text]);
  useEffect(() => box.current?.querySelector(".chosen")?.scrollIntoView({ block: "center" }), [chosen?.offset, match]);
  const onScroll = ({ currentTarget }: Event): void => {
    const { scrollHeight, scrollTop, clientHeight } = currentTarget as HTMLElement;
    if (place === null && scrollHeight - scrollTop - clientHeight > endPixels) stay();
  };
  const { start, size } = text;
  const part = { start: count(start), end: count(Math.min(size, start + shownBytes)), size: count(size) };
  const renderLine = (line: (typeof lines)[number]) =>
    h(
      "span",
      { key: line.offset, class: `${getLevel(line.text)} ${line === chosen ? "chosen" : ""}` },
      splitAtMatches(line.text, match?.text ?? "").map((each, at) => (at % 2 === 0 ? each : h("mark", null, each))),
      "\n",
    );
  return [
    h("p", { class: "note" }, t("partOfLog", part)),
    h("pre", { class: "log", tabindex: 0, ref: box, onScroll }, lines.map(renderLine)),
  ];
}
