/**
 * The paths of Storm 2.8 in ZooKeeper. No other module builds these paths. Source: ClusterUtils and Nimbus of Storm
 * 2.8.8.
 */
import { urlEncode } from "../../runtime/index.ts";

/** The nodes below `storm.zookeeper.root` that every daemon creates at startup. */
export const baseNodes = [
  "assignments",
  "storms",
  "supervisors",
  "workerbeats",
  "errors",
  "blobstore",
  "nimbuses",
  "logconfigs",
  "backpressure",
] as const;

/** The nodes that are created on demand. */
export const otherNodes = [
  "leader-lock",
  "leader-info",
  "credentials",
  "profilerconfigs",
  "blobstoremaxkeysequencenumber",
  "secretkeys",
] as const;

/** The fields of a ProfileRequest that are encoded in its path: host, port, and Storm's name for the action. */
interface ProfileRequestKey {
  readonly nodeInfo: { readonly node: string; readonly port: ReadonlySet<number> };
  readonly action: string;
}

export class Paths {
  /** Has no trailing slash. Empty if the cluster owns the whole tree. */
  readonly root: string;

  constructor(root: string) {
    this.root = root.replace(/\/+$/, "");
  }

  base(name: (typeof baseNodes)[number] | (typeof otherNodes)[number]): string {
    return `${this.root}/${name}`;
  }

  supervisor(id: string): string {
    return `${this.base("supervisors")}/${id}`;
  }

  storm(topologyId: string): string {
    return `${this.base("storms")}/${topologyId}`;
  }

  assignment(topologyId: string): string {
    return `${this.base("assignments")}/${topologyId}`;
  }

  workerBeats(topologyId: string): string {
    return `${this.base("workerbeats")}/${topologyId}`;
  }

  workerBeat(topologyId: string, node: string, port: number): string {
    return `${this.workerBeats(topologyId)}/${node}-${port}`;
  }

  topologyErrors(topologyId: string): string {
    return `${this.base("errors")}/${topologyId}`;
  }

  errors(topologyId: string, component: string): string {
    return `${this.topologyErrors(topologyId)}/${urlEncode(component)}`;
  }

  lastError(topologyId: string, component: string): string {
    return `${this.errors(topologyId, component)}-last-error`;
  }

  /** storm-lab only. The name cannot clash with a user's component, because it starts with two underscores. */
  losses(topologyId: string): string {
    return this.errors(topologyId, "__losses");
  }

  /** storm-lab only. RouteRecords.java creates a child for each record, with the URL-encoded record as its name. */
  routes(topologyId: string): string {
    return this.errors(topologyId, "__routes");
  }

  loss(topologyId: string, key: string): string {
    return `${this.losses(topologyId)}/${urlEncode(key)}`;
  }

  nimbus(nimbusId: string): string {
    return `${this.base("nimbuses")}/${nimbusId}`;
  }

  blob(key: string): string {
    return `${this.base("blobstore")}/${key}`;
  }

  blobHolder(key: string, nimbusId: string, version: number): string {
    return `${this.blob(key)}/${nimbusId}-${version}`;
  }

  blobMaxVersion(key: string): string {
    return `${this.base("blobstoremaxkeysequencenumber")}/${key}`;
  }

  credentials(topologyId: string): string {
    return `${this.base("credentials")}/${topologyId}`;
  }

  logConfig(topologyId: string): string {
    return `${this.base("logconfigs")}/${topologyId}`;
  }

  profilerConfigs(topologyId: string): string {
    return `${this.base("profilerconfigs")}/${topologyId}`;
  }

  /** Returns the znode of a profiling request. A later request for the same worker and action replaces it. */
  profilerConfig(topologyId: string, { nodeInfo, action }: ProfileRequestKey): string {
    return `${this.profilerConfigs(topologyId)}/${nodeInfo.node}_${[...nodeInfo.port][0]}_${action}`;
  }

  backpressure(topologyId: string): string {
    return `${this.base("backpressure")}/${topologyId}`;
  }
}
