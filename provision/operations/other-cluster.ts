/** Detects that a different cluster is listening at a cluster's address. */

import { clusterIdKey, fetchClusterId } from "../../src/network/rpc/index.ts";
import { defineError, exitCodes, type Hint, type StormLabError, suggest } from "../../src/platform/base/index.ts";
import { fillText, type Text } from "../../src/platform/i18n/index.ts";
import { findOtherAccount, type Runtime } from "../../src/runtime/index.ts";
import { readStormConf } from "../../src/storm/conf/index.ts";
import { problemTexts } from "../../src/storm/health/index.ts";
import type { ClusterLayout } from "../cluster/layout.ts";
import { getTraits } from "../cluster/target-traits.ts";

/**
 * Returns the `host:port` at which a different cluster's nimbus responds. Returns null if the nimbus is this cluster's
 * own, if none responds, or if this cluster has no id.
 */
export async function findOtherNimbus(
  runtime: Runtime,
  { clientYaml, nodes, spec }: ClusterLayout,
): Promise<string | null> {
  const read = await readStormConf(runtime, { file: clientYaml, candidates: [], overrides: [] }).catch(() => null);
  const id = read?.conf.get(clusterIdKey);
  if (typeof id !== "string") return null;
  const seeds = nodes
    .slice(0, spec.nimbus.count)
    .map(({ address, nimbusPort }) => ({ host: address, port: nimbusPort }));
  // Another account's nimbus would refuse to tell its id.
  for (const { host, port } of getTraits(spec).sharesMachine ? seeds : [])
    if ((await findOtherAccount(runtime, { host, port })) !== null) return `${host}:${port}`;
  const nimbus = await fetchClusterId(runtime, seeds);
  return nimbus === null || nimbus.clusterId === id ? null : nimbus.address;
}

/** `address` is the other cluster's nimbus address. */
function describeOtherCluster(address: string): Text {
  return fillText(problemTexts["SL-DOCTOR-OTHER-CLUSTER"].what, { address });
}

function suggestFreePorts(cluster: string): Hint {
  return suggest(
    { en: "run `{0}` to start your cluster on other ports", zh: "运行 `{0}` 在其他端口上启动你的集群" },
    `storm-lab up --cluster ${cluster} --ports free`,
  );
}

const clusterOtherError = defineError({
  code: "SL-CLUSTER-OTHER",
  meaning: {
    en: "The nimbus at this address belongs to another cluster. Nothing was changed on that cluster.",
    zh: "此地址上的 nimbus 属于另一个集群。命令未对该集群做任何更改。",
  },
  hint: {
    en: "Start your own cluster on other ports with `storm-lab up --ports free`.",
    zh: "请用 `storm-lab up --ports free` 在其他端口上启动你的集群。",
  },
  exitCode: exitCodes.noCluster,
});

/** `cluster` is the name of the intended cluster, or null if it was selected by a storm.yaml. */
export function otherClusterError(address: string, cluster: string | null): StormLabError {
  return clusterOtherError({
    what: describeOtherCluster(address),
    why: {
      en: "your cluster is not running, and the other cluster has taken its address",
      zh: "你的集群未在运行，其地址已被另一个集群占用",
    },
    hint:
      cluster === null
        ? { en: "get the cluster's current storm.yaml from its owner", zh: "请向集群的所有者索取最新的 storm.yaml" }
        : suggestFreePorts(cluster),
  });
}

/** The error for a user without a cluster, when someone else's cluster listens at Storm's default address. */
export function unnamedClusterError(address: string): StormLabError {
  return clusterOtherError({
    what: {
      en: `you have no cluster, and ${describeOtherCluster(address).en}`,
      zh: `你没有集群，而 ${describeOtherCluster(address).zh}`,
    },
    why: {
      en: "it was created by another user, or by you with a different STORM_LAB_HOME",
      zh: "该集群由其他用户创建，或由你使用不同的 STORM_LAB_HOME 创建",
    },
    hint: suggest(
      {
        en: "run `{0}` to create your own cluster; if you are allowed to use the other one, pass its storm.yaml to --config",
        zh: "运行 `{0}` 创建你的集群；如果你有权使用该集群，请用 --config 指定其 storm.yaml",
      },
      "storm-lab up --ports free",
    ),
  });
}
