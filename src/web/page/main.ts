/**
 * The web UI's entry point: renders the layout and the view for the current URL. It uses only the ui daemon's HTTP API.
 */
import { type LiveState, useLive, useNodes } from "./live.ts";
import { createPageTranslator, type Translate } from "./messages.ts";
import { formatRoute, parseRoute, type Route } from "./route.ts";
import { isDarkTheme, type Settings, useSettings } from "./settings.ts";
import { h, mount, render, useEffect, useMemo, useState, type View } from "./view.ts";
import { ClusterView } from "./views/cluster.ts";
import { ComponentView } from "./views/component.ts";
import { ConfigurationView } from "./views/configuration.ts";
import { DrpcView } from "./views/drpc.ts";
import { EventsView } from "./views/events.ts";
import { FollowedTopology } from "./views/followed-topology.ts";
import { LogView } from "./views/log.ts";
import { LogsView } from "./views/logs.ts";
import { TopologyView } from "./views/topology.ts";
import { ZooKeeperView } from "./views/zookeeper.ts";
import { renderBadge } from "./widgets.ts";

function renderApp(): View {
  const [settings, changeSettings] = useSettings();
  const [route, setRoute] = useState(() => parseRoute(location.hash));
  const live = useLive();
  useEffect(() => {
    const onHashChange = (): void => setRoute(parseRoute(location.hash));
    addEventListener("hashchange", onHashChange);
    addEventListener("keydown", toSearch);
    return () => {
      removeEventListener("hashchange", onHashChange);
      removeEventListener("keydown", toSearch);
    };
  }, []);
  const nodes = useNodes(live);
  const t = useMemo(() => createPageTranslator(settings.language, nodes), [settings.language, nodes]);
  useEffect(() => {
    document.title = `${getTitle(t, route)} · storm-lab`;
  });
  return h(
    "div",
    null,
    h("a", { href: "#content", class: "skip", onClick: toContent }, t("skip")),
    renderHeader(t, route, live, settings, changeSettings),
    h("main", { id: "content", tabindex: -1 }, renderRoute(t, route, live)),
  );
}

function renderHeader(
  t: Translate,
  route: Route,
  { isConnected }: LiveState,
  settings: Settings,
  change: (change: Partial<Settings>) => void,
): View {
  const renderLink = (to: Route, text: string) =>
    h("a", { href: formatRoute(to), ...(to.view === route.view ? { "aria-current": "page" } : {}) }, text);
  const { projector, language } = settings;
  const isDark = isDarkTheme(settings);
  return h(
    "header",
    null,
    h("h1", null, h("a", { href: "#/" }, "storm-lab")),
    h(
      "nav",
      { "aria-label": "storm-lab" },
      renderLink({ view: "cluster" }, t("cluster")),
      renderLink({ view: "events" }, t("events")),
      renderLink({ view: "zookeeper", path: "/" }, t("zookeeper")),
      renderLink({ view: "drpc" }, t("drpc")),
      renderLink({ view: "logs" }, t("logs")),
      renderLink({ view: "configuration" }, t("configuration")),
    ),
    h(
      "span",
      { role: "status", class: "live" },
      isConnected ? renderBadge("good", t("connected")) : renderBadge("bad", t("disconnected")),
    ),
    h(
      "div",
      { class: "settings" },
      h(
        "button",
        { type: "button", onClick: () => change({ theme: isDark ? "light" : "dark" }) },
        t(isDark ? "light" : "dark"),
      ),
      h(
        "button",
        { type: "button", "aria-pressed": `${projector}`, onClick: () => change({ projector: !projector }) },
        t("projector"),
      ),
      h(
        "button",
        {
          type: "button",
          lang: language === "en" ? "zh-CN" : "en",
          onClick: () => change({ language: language === "en" ? "zh" : "en" }),
        },
        t("language"),
      ),
    ),
  );
}

function renderRoute(t: Translate, route: Route, live: LiveState): View {
  switch (route.view) {
    case "topology": {
      const page = mount(TopologyView, { t, id: route.id, tab: route.tab ?? "overview" }, route.id);
      return mount(FollowedTopology, { t, route, live, page });
    }
    case "component": {
      const { id, component } = route;
      const page = mount(ComponentView, { t, id, component }, `${id}/${component}`);
      return mount(FollowedTopology, { t, route, live, page });
    }
    case "events":
      return mount(EventsView, { t, live });
    case "zookeeper":
      return mount(ZooKeeperView, { t, path: route.path }, route.path);
    case "drpc":
      return mount(DrpcView, { t });
    case "logs":
      return mount(LogsView, { t });
    case "log":
      return mount(LogView, { t, route }, formatRoute(route));
    case "configuration":
      return mount(ConfigurationView, { t });
    default:
      return mount(ClusterView, { t, live });
  }
}

function getTitle(t: Translate, route: Route): string {
  if (route.view === "component") return route.component;
  if (route.view === "log") return route.name;
  return route.view === "topology" ? route.id : t(route.view);
}

/** Jumps to the content without changing the URL fragment, which selects the view. */
function toContent(event: Event): void {
  event.preventDefault();
  document.getElementById("content")?.focus();
}

/** Focuses the search field when the user presses `/` outside a text input. */
function toSearch(event: KeyboardEvent): void {
  const isWriting = event.target instanceof HTMLElement && event.target.matches("input, select, textarea");
  const box = document.querySelector<HTMLInputElement>("main input[type=search]");
  if (event.key !== "/" || event.ctrlKey || event.metaKey || event.altKey || isWriting || box === null) return;
  event.preventDefault();
  box.focus();
  box.select();
}

const root = document.getElementById("root");
if (root !== null) render(mount(renderApp, {}) as never, root);
