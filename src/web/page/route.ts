/** Parses the URL fragment, such as `#/topology/ID/component/NAME`, into a view. */

/** The tabs of a topology's page, as in `#/topology/ID/workers`. The first is the default. */
export const topologyTabs = ["overview", "components", "charts", "workers", "tuples", "configuration"] as const;
export type TopologyTab = (typeof topologyTabs)[number];

export type Route =
  | { readonly view: "cluster" }
  | { readonly view: "events" }
  | { readonly view: "configuration" }
  | { readonly view: "logs" }
  | { readonly view: "drpc" }
  | { readonly view: "zookeeper"; readonly path: string }
  | {
      readonly view: "log";
      readonly host: string;
      readonly kind: "daemon" | "worker";
      readonly name: string;
      /** Text whose last match is shown first. */
      readonly find?: string;
      /** The time of the wanted match, in milliseconds since the epoch, if there may be several. */
      readonly atMs?: number;
    }
  | { readonly view: "topology"; readonly id: string; readonly tab?: TopologyTab }
  | { readonly view: "component"; readonly id: string; readonly component: string };

export function parseRoute(hash: string): Route {
  const parts = hash.replace(/^#\/?/, "").split("/").map(decodePart);
  const [view = "", id = "", segment = "", component = "", find = "", time = ""] = parts;
  if (view === "log" && (segment === "daemon" || segment === "worker") && component !== "")
    return {
      view: "log",
      host: id,
      kind: segment,
      name: component,
      ...(find !== "" && { find }),
      ...(/^\d+$/.test(time) && { atMs: Number(time) }),
    };
  if (view === "topology" && id !== "" && segment === "component" && component !== "")
    return { view: "component", id, component };
  const tab = topologyTabs.find((each) => each === segment);
  if (view === "topology" && id !== "") return { view: "topology", id, ...(tab && { tab }) };
  if (view === "zookeeper") return { view, path: `/${id.split("/").filter(Boolean).join("/")}` };
  if (view === "drpc") return { view };
  if (view === "events" || view === "configuration" || view === "logs") return { view };
  return { view: "cluster" };
}

export function formatRoute(route: Route): string {
  if (route.view === "log") {
    const { host, kind, name, find, atMs } = route;
    const parts: (string | number)[] = [host, kind, name];
    if (find) parts.push(find);
    if (find && atMs) parts.push(atMs);
    return `#/log/${parts.map(encodeURIComponent).join("/")}`;
  }
  if (route.view === "zookeeper") return `#/zookeeper/${encodeURIComponent(route.path)}`;
  const id = "id" in route ? `/${encodeURIComponent(route.id)}` : "";
  if (route.view === "component") return `#/topology${id}/component/${encodeURIComponent(route.component)}`;
  if (route.view === "topology" && route.tab !== undefined) return `#/topology${id}/${route.tab}`;
  return `#/${route.view}${id}`;
}

export function decodePart(part: string): string {
  try {
    return decodeURIComponent(part);
  } catch {
    return part;
  }
}
