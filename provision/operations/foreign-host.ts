/**
 * Detects a host in cluster.yaml that belongs to another group's cluster. In a classroom, machines often share a
 * password and clusters share a name, so login to a mistyped address can succeed. This code is pure.
 */
import { defineError, exitCodes } from "../../src/platform/base/index.ts";
import type { ClusterSpec } from "../cluster/cluster-spec.ts";

/** A host in cluster.yaml that already has a node of some cluster with the same name. */
export interface OccupiedHost {
  /** The name or address in the file. */
  readonly host: string;
  /** The password of the cluster that was found, or null if its storm.yaml has none. */
  readonly secret: string | null;
  /** The other hosts that belong to the cluster that was found, according to its cluster.yaml. */
  readonly peers: readonly string[];
}

/**
 * Throws SL-CLUSTER-FOREIGN if a host in `spec` belongs to somebody else's cluster. A cluster counts as foreign if
 * `spec` lists none of its other hosts, and neither this machine nor another host has its password. `answeredCount` is
 * the number of hosts that responded; the check needs at least two.
 */
export function refuseForeignHost(
  spec: ClusterSpec,
  occupied: readonly OccupiedHost[],
  answeredCount: number,
  knownSecret: string | null,
): void {
  const foreign = occupied.find(
    ({ host, secret, peers }) =>
      secret !== null &&
      secret !== knownSecret &&
      peers.length > 0 &&
      !occupied.some((other) => other.host !== host && other.secret === secret) &&
      !spec.hosts.some((own) => peers.includes(own.host)),
  );
  if (foreign === undefined || answeredCount < 2) return;
  const { host, peers } = foreign;
  throw clusterForeignError(host, spec.name, peers);
}

const clusterForeignError = defineError({
  code: "SL-CLUSTER-FOREIGN",
  meaning: {
    en: "A host in cluster.yaml belongs to another cluster of the same name. Nothing was changed.",
    zh: "cluster.yaml 里的一台主机属于另一个同名的集群。未做任何更改。",
  },
  hint: {
    en: "correct hosts: in cluster.yaml. If both clusters should use that host, give yours a different name and different ports",
    zh: "请修改 cluster.yaml 中的 hosts:。如果两个集群确实要共用该主机，请为你的集群改用其他名称和端口",
  },
  exitCode: exitCodes.conflict,
  describe: (host: string, name: string, peers: readonly string[]) => ({
    what: {
      en: `${host} belongs to another cluster named "${name}", which also includes ${peers.join(", ")}; nothing was changed`,
      zh: `${host} 属于另一个同名的集群“${name}”，该集群还包含 ${peers.join("、")}；未做任何更改`,
    },
    why: { en: "the address in cluster.yaml may be mistyped", zh: "cluster.yaml 中的地址可能有误" },
  }),
});
