/** The part of a cluster on one machine, when each node has its own. This code is pure. */
import type { ClusterSpec } from "./cluster-spec.ts";
import { type ClusterLayout, getClientYamlPath, toInternalLayout } from "./layout.ts";

export interface ClusterPart {
  /** A name such as `node2`; for a host that the cluster has left, its name or address. */
  readonly name: string;
  readonly layout: ClusterLayout;
  /** Describes how the host is reached. */
  readonly spec: ClusterSpec;
  readonly number: number;
}

export function listClusterParts(layout: ClusterLayout): ClusterPart[] {
  const { spec } = layout;
  return layout.nodes.map(({ name }, index) => ({
    name,
    layout: extractNodeLayout(layout, name),
    spec,
    number: index + 1,
  }));
}

/** Reduces a cluster's layout to one node. */
export function extractNodeLayout(fullLayout: ClusterLayout, nodeName: string): ClusterLayout {
  const layout = toInternalLayout(fullLayout);
  const { spec, ensemble } = layout;
  const daemons = layout.daemons.filter(({ node }) => node === nodeName);
  const own = new Set(daemons.map(({ id }) => id));
  return {
    ...layout,
    clientYaml: getClientYamlPath(layout.folder),
    spec: { ...spec, target: "processes" },
    daemons,
    software: layout.software.filter(({ home }) => daemons.some(({ args }) => args.includes(home))),
    nodes: layout.nodes.filter(({ name }) => name === nodeName),
    ensemble: { ...ensemble, servers: ensemble.servers.filter(({ id }) => own.has(`zookeeper${id}`)) },
  };
}
