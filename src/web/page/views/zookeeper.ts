/** Shows ZooKeeper's tree, one znode at a time. When a watch fires, the view updates and lists the event. */

import type { UiZnode } from "../../../storm/client/index.ts";
import { formatClockTime } from "../../../storm/client/ui-snapshot.ts";
import { selectProblems } from "../../../storm/health/report.ts";
import { apiRoot, encodePathPart, useQuery } from "../client.ts";
import { type Translate, translateEncoding } from "../messages.ts";
import { renderPanel } from "../panel.ts";
import { formatRoute } from "../route.ts";
import { renderTable } from "../table.ts";
import { h, useEffect, useState, type View } from "../view.ts";
import { renderBadge, renderHeading } from "../widgets.ts";
import { renderEnsemble } from "./ensemble.ts";
import { explainsFailures, renderProblems, useHealth } from "./problems.ts";

interface ZnodeWatchState {
  /** Undefined until the first response; null if the znode does not exist. */
  readonly znode: UiZnode | null | undefined;
  /** Newest first. */
  readonly firings: readonly { readonly atMs: number; readonly change: string }[];
}

const firingsMax = 20;
const everyMs = 2000;

export function ZooKeeperView({ t, path }: { readonly t: Translate; readonly path: string }): View {
  const { znode, firings } = useZnode(t, path);
  // The stream is silent both when nothing changes and when ZooKeeper is down, so a poll tells which it is.
  const query = useQuery<{ znode: UiZnode | null }>(`storm-lab/znode?path=${encodePathPart(path)}`, everyMs);
  const health = useHealth();
  const draw = ({ znode: polled }: { readonly znode: UiZnode | null }) => {
    const shown = znode === undefined ? polled : znode;
    return shown === null ? h("p", { class: "note" }, t("noZnode")) : renderZnode(t, shown);
  };
  const problems = selectProblems(health.problems, { role: "zookeeper" });
  return h(
    "div",
    null,
    h("section", null, renderHeading(t("servers")), renderEnsemble(t, health)),
    renderProblems(t, { ...health, problems }),
    h("h2", { class: "title" }, ...renderBreadcrumbs(path)),
    renderPanel(t, query, draw, { isExplained: explainsFailures({ ...health, problems }) }),
    renderHeading(t("watches")),
    firings.length === 0
      ? h("p", { class: "note" }, t(znode !== undefined && query.failure === null ? "noWatchFired" : "unavailable"))
      : h(
          "ol",
          { class: "event-list", "aria-live": "polite" },
          firings.map(({ atMs, change }) =>
            h("li", { key: `${atMs} ${change}` }, h("time", null, formatClockTime(atMs)), ` ${change}`),
          ),
        ),
  );
}

/** The path from the root, with a link for each segment. */
function renderBreadcrumbs(path: string): View[] {
  const steps = path.split("/").filter((step) => step !== "");
  const renderLink = (to: string, text: string) => h("a", { href: formatRoute({ view: "zookeeper", path: to }) }, text);
  return [
    renderLink("/", "/"),
    ...steps.flatMap((step, index) => [
      index === 0 ? " " : " / ",
      renderLink(`/${steps.slice(0, index + 1).join("/")}`, step),
    ]),
  ];
}

function renderZnode(t: Translate, { path, children, encoding, data, stat }: UiZnode): View {
  const getChildPath = (child: string) => (path === "/" ? `/${child}` : `${path}/${child}`);
  const text = typeof data === "string" ? data : JSON.stringify(data, null, 2);
  const isEphemeral = stat.ephemeralOwner !== "0x0";
  return h(
    "div",
    { class: "columns" },
    h(
      "section",
      null,
      renderHeading(t("children")),
      children.length === 0
        ? h("p", { class: "note" }, t("none"))
        : h(
            "ul",
            { class: "plain" },
            children.map((child) =>
              h(
                "li",
                { key: child },
                h("a", { href: formatRoute({ view: "zookeeper", path: getChildPath(child) }) }, child),
              ),
            ),
          ),
    ),
    h(
      "section",
      null,
      renderHeading(t("data")),
      h(
        "p",
        { class: "note" },
        translateEncoding(encoding, t.language),
        " ",
        isEphemeral ? renderBadge("good", t("ephemeral")) : null,
      ),
      data === null ? null : h("pre", { class: "log", tabindex: 0 }, text),
      renderTable(
        t("stat"),
        [
          { title: t("key"), cell: ([key]) => h("code", null, key) },
          { title: t("value"), cell: ([, value]) => h("code", null, `${value}`) },
        ],
        Object.entries(stat),
        ([key]) => key,
      ),
    ),
  );
}

function useZnode(t: Translate, path: string): ZnodeWatchState {
  const [watched, setWatched] = useState<ZnodeWatchState>({ znode: undefined, firings: [] });
  const [isHidden, setHidden] = useState(document.hidden);
  useEffect(() => {
    const onChange = () => setHidden(document.hidden);
    document.addEventListener("visibilitychange", onChange);
    return () => document.removeEventListener("visibilitychange", onChange);
  }, []);
  useEffect(() => {
    setWatched(({ firings }) => ({ znode: undefined, firings }));
    // A tab in the background leaves its connection to the others.
    if (isHidden) return;
    const source = new EventSource(`${apiRoot}storm-lab/znode-changes?path=${encodePathPart(path)}`);
    source.addEventListener("znode", (event) => {
      const znode = JSON.parse((event as MessageEvent<string>).data) as UiZnode | null;
      setWatched(({ znode: before, firings }) => {
        const what = before === undefined ? null : describeChange(t, before, znode);
        return {
          znode,
          firings: what === null ? firings : [{ atMs: Date.now(), change: what }, ...firings].slice(0, firingsMax),
        };
      });
    });
    return () => source.close();
  }, [path, isHidden]);
  return watched;
}

/** Returns ZooKeeper's watch event name for the change, or null if nothing changed. */
function describeChange(t: Translate, before: UiZnode | null, after: UiZnode | null): string | null {
  if (before === null) return after === null ? null : "NodeCreated";
  if (after === null) return "NodeDeleted";
  const came = after.children.filter((child) => !before.children.includes(child));
  const went = before.children.filter((child) => !after.children.includes(child));
  if (came.length + went.length > 0)
    return `NodeChildrenChanged ${[...came.map((child) => `+${child}`), ...went.map((child) => `−${child}`)].join(" ")}`;
  if (after.stat.mzxid !== before.stat.mzxid) return `NodeDataChanged ${t("version")} ${after.stat.version}`;
  return null;
}
