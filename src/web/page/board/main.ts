/** The board's entry point: a full-screen page with one topology's results. It sends only GET requests. */
import { createTranslator } from "../../../platform/i18n/index.ts";
import type { UiBoard } from "../../../storm/client/index.ts";
import { formatClockTime } from "../../../storm/client/ui-snapshot.ts";
import { findNimbusOutage, type HealthReport } from "../../../storm/health/report.ts";
import { encodePathPart, useQuery } from "../client.ts";
import { decodePart } from "../route.ts";
import { isDarkTheme, type Settings, useSettings } from "../settings.ts";
import { h, mount, render, useEffect, useMemo, useState, type View } from "../view.ts";
import { type Translate, texts } from "./messages.ts";
import { PanelView } from "./panels.ts";

type Board = NonNullable<UiBoard["board"]>;

const everyMs = 1000;
/** Without a response for this long, the board no longer calls itself live. */
const staleMs = 5000;

function renderApp(): View {
  const [settings, change] = useSettings();
  const [name, setName] = useState(readName);
  const [nowMs, setNowMs] = useState(Date.now);
  const { value, failure } = useQuery<UiBoard>(`storm-lab/board?name=${encodePathPart(name)}`, everyMs);
  const updatedMs = useMemo(Date.now, [value]);
  const health = useQuery<HealthReport>(failure === null ? null : "storm-lab/health", everyMs);
  const cause = (health.failure === null && health.value ? findNimbusOutage(health.value) : undefined) ?? failure;
  const t = createTranslator(texts, settings.language);
  const board = value?.board ?? null;
  const title = board?.title ?? (name || t("board"));
  useEffect(() => {
    addEventListener("hashchange", () => setName(readName()));
    setInterval(() => setNowMs(Date.now()), everyMs);
  }, []);
  useEffect(() => {
    document.title = title;
  }, [title]);
  const isStale = failure !== null || nowMs - updatedMs > staleMs;
  const notes = [
    ...(cause === null ? [] : [t("failed", { why: cause.what[t.language] })]),
    ...(board?.notes ?? []).map(({ [t.language]: note }) =>
      isStale ? t("staleNote", { time: formatClockTime(updatedMs), note }) : note,
    ),
  ];
  const hasPanels = board !== null && board.panels.length > 0;
  return h(
    "div",
    { class: "board" },
    h(
      "header",
      null,
      h("h1", null, title),
      renderButtons(t, settings, change),
      board && renderState(t, board, isStale, updatedMs),
    ),
    hasPanels
      ? h("main", { key: board.id, class: board.lacksWorkers ? "partial" : null }, renderPanels(t, board, updatedMs))
      : h(
          "main",
          { class: "empty" },
          board === null && failure === null ? renderChoice(t, name, value) : null,
          renderNotes(notes),
        ),
    hasPanels && notes.length > 0 ? h("footer", null, renderNotes(notes)) : null,
  );
}

function readName(): string {
  return decodePart(location.hash.slice(1));
}

function renderState(t: Translate, { isActive, lacksWorkers }: Board, isStale: boolean, updatedMs: number): View {
  const time = formatClockTime(updatedMs);
  if (isStale) return h("p", { class: "state stale" }, t("stale", { time }));
  if (isActive && !lacksWorkers) return h("p", { class: "state current" }, `${t("live")} ${time}`);
  return h("p", { class: "state stale" }, `${t(isActive ? "lacksWorkers" : "inactive")} ${time}`);
}

function renderButtons(t: Translate, settings: Settings, change: (part: Partial<Settings>) => void): View {
  const theme = isDarkTheme(settings) ? "light" : "dark";
  const renderButton = (text: string, onClick: () => void) => h("button", { type: "button", onClick }, text);
  const toggleFullScreen = () =>
    void (document.fullscreenElement ? document.exitFullscreen() : document.documentElement.requestFullscreen());
  return h(
    "div",
    { class: "buttons" },
    document.fullscreenEnabled ? renderButton(t("fullScreen"), toggleFullScreen) : null,
    renderButton(t(theme), () => change({ theme })),
    renderButton(t("language"), () => change({ language: settings.language === "en" ? "zh" : "en" })),
  );
}

/** The numbers share a row at the top, and the charts share the rest of the screen. */
function renderPanels(t: Translate, { panels, lacksWorkers }: Board, updatedMs: number): View {
  const renderGroup = (kind: "numbers" | "charts") => {
    const own = panels.flatMap((panel, at) =>
      (panel.content.chart === "number") === (kind === "numbers")
        ? [mount(PanelView, { t, panel, updatedMs, lacksWorkers }, `${at} ${panel.title}`)]
        : [],
    );
    const rows = kind === "numbers" ? Math.ceil(own.length / numbersPerRowMax) : Math.round(Math.sqrt(own.length));
    return own.length === 0
      ? null
      : h("div", { class: kind, style: { "--columns": Math.ceil(own.length / rows) } }, own);
  };
  return [renderGroup("numbers"), renderGroup("charts")];
}

const numbersPerRowMax = 5;

function renderChoice(t: Translate, name: string, value: UiBoard | null): View {
  if (value === null) return h("p", null, t("loading"));
  const links = value.topologies.map((each) => h("li", null, h("a", { href: `#${encodePathPart(each)}` }, each)));
  return [
    name === "" ? null : h("p", null, t("notRunning", { name })),
    name === "" && links.length === 0 ? h("p", null, t("noTopologies")) : null,
    links.length === 0 ? null : [h("p", null, t("choose")), h("ul", null, links)],
  ];
}

function renderNotes(notes: readonly string[]): View {
  return notes.map((note) => h("p", null, note));
}

const root = document.getElementById("root");
if (root !== null) render(mount(renderApp, {}) as never, root);
