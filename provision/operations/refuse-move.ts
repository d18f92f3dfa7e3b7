/**
 * Refuses changes that would separate a cluster from its data. Changing `target`, `home` or the order of `hosts` would
 * start an empty cluster.
 */

import { defineError, exitCodes, type StormLabError, suggest } from "../../src/platform/base/index.ts";
import type { Text } from "../../src/platform/i18n/index.ts";
import {
  getSoftwareKind,
  parseStormMajorFromName,
  readLocalJavaFacts,
  resolveSoftware,
} from "../../src/software/index.ts";
import type { ClusterSpec } from "../cluster/cluster-spec.ts";
import { countNodes } from "../cluster/layout.ts";
import { getLogFolder } from "../cluster/storm-yaml.ts";
import { getTraits } from "../cluster/target-traits.ts";
import { getClusterFolder, loadCluster, type ProvisionContext, readFormerSpecs } from "../site/provision-context.ts";

/** Throws SL-CLUSTER-MOVED. */
export async function refuseMove(context: ProvisionContext, spec: ClusterSpec): Promise<void> {
  const last = (await readFormerSpecs(context, spec.name)).at(-1);
  const engine = await readDeployedEngine(context, spec.name);
  if (engine === null) return;
  const before: Deployment = last ?? { target: "processes", home: "", engine };
  if (describeDeployment(before) !== describeDeployment(spec)) throw targetChangedError(spec, before);
  if (engine !== spec.engine) throw engineChangedError(spec, before);
  if (last !== undefined) refuseOrder(last, spec);
  if (engine === "apache-storm")
    await refuseOlderStorm(context, last ?? (await loadCluster(context, spec.name)).spec, spec);
}

/** Refuses a downgrade from Storm 3, because Storm 2 cannot read its zstd-compressed data. */
async function refuseOlderStorm(
  { runtime, home }: ProvisionContext,
  before: ClusterSpec,
  spec: ClusterSpec,
): Promise<void> {
  if (before.apache.storm === spec.apache.storm) return;
  const isStorm3 = async ({ apache }: ClusterSpec) =>
    (await readLocalJavaFacts(runtime, [resolveSoftware(home, "apache-storm", apache.storm)])).javaNeeded !== undefined;
  // If the version cannot be read from an archive's name, assume that it is newer.
  const isUnknown =
    getSoftwareKind(spec.apache.storm) === "archive" && parseStormMajorFromName(spec.apache.storm) === null;
  if (isUnknown || !(await isStorm3(before)) || (await isStorm3(spec))) return;
  throw moveRefusedError(
    {
      en: `the cluster ${spec.name} runs Apache Storm 3, and up cannot downgrade it to Storm 2`,
      zh: `集群 ${spec.name} 运行的是 Apache Storm 3，up 不会把它退回 Storm 2`,
    },
    { en: "Storm 2 cannot read what Storm 3 has stored", zh: "Storm 2 读不了 Storm 3 存的数据" },
    suggest(
      {
        en: "{0}   then change apache: in cluster.yaml, and: {1}   then: {2}",
        zh: "{0}   然后修改 cluster.yaml 的 apache:，再运行：{1}   最后运行：{2}",
      },
      "storm-lab migrate storm-lab",
      "storm-lab up",
      "storm-lab migrate apache-storm",
    ),
  );
}

const moveRefusedError = defineError({
  code: "SL-CLUSTER-MOVED",
  meaning: {
    en: "The cluster file changes the cluster's target, home or engine, or the order of its hosts. The data would not move along.",
    zh: "集群文件里的 target、home、engine 或主机顺序与现有集群不同，而数据不会随之迁移。",
  },
  hint: {
    en: "Change the file back, or give the new cluster another name.",
    zh: "改回原来的写法，或给新集群换一个名字。",
  },
  exitCode: exitCodes.conflict,
  describe: (what: Text, why: Text, hint: Text) => ({
    what,
    why,
    hint,
  }),
});

/** Throws if the new order of hosts would give a host a different node number. */
function refuseOrder(last: ClusterSpec, spec: ClusterSpec): void {
  const used = last.hosts.slice(0, countNodes(last));
  for (const [index, { host, port }] of spec.hosts.slice(0, countNodes(spec)).entries()) {
    const before = used.findIndex((one) => one.host === host && one.port === port);
    if (before < 0 || before === index) continue;
    throw moveRefusedError(
      {
        en: `${host} is node${before + 1} of the cluster ${spec.name}, and cannot become node${index + 1}`,
        zh: `${host} 是集群 ${spec.name} 的 node${before + 1}，不能变成 node${index + 1}`,
      },
      {
        en: "the first host in cluster.yaml is node1, the second node2, and so on; each host has the data of its node",
        zh: "cluster.yaml 里 hosts 的第一台是 node1，依此类推；每台都有自己节点的数据",
      },
      {
        en: "keep the order: write a new host in place of the one that you remove, or remove the last hosts",
        zh: "保持原来的顺序：把新主机写在要去掉的那台的位置，或者去掉最后几台",
      },
    );
  }
}

type Deployment = Pick<ClusterSpec, "target" | "home" | "engine">;

function targetChangedError(spec: ClusterSpec, before: Deployment): StormLabError {
  const there = describeDeployment(before);
  const here = describeDeployment(spec);
  return moveRefusedError(
    {
      en: `the cluster ${spec.name} is at ${there}, and cannot move to ${here}`,
      zh: `集群 ${spec.name} 在 ${there}，不能移到 ${here}`,
    },
    { en: "its data and its processes are there", zh: "它的数据和进程都在那里" },
    {
      en: "give the new cluster another name in cluster.yaml; the old one stays unchanged",
      zh: "给新集群换一个名字（cluster.yaml 里的 name）；旧集群保持不变",
    },
  );
}

function engineChangedError({ name, engine }: ClusterSpec, before: Deployment): StormLabError {
  return moveRefusedError(
    {
      en: `the cluster ${name} runs ${before.engine}, and up does not change it to ${engine}`,
      zh: `集群 ${name} 由 ${before.engine} 运行，up 不会把它变成 ${engine} 的集群`,
    },
    { en: "its nodes hold data that only that engine can read", zh: "它的节点上有只有那个引擎能读的状态" },
    suggest(
      { en: "{0}   changes it, and keeps its topologies", zh: "{0}   会把它的 topology 一起带过去" },
      `storm-lab migrate ${engine}`,
    ),
  );
}

/**
 * Returns the engine whose state the nodes hold, whatever the cluster's file says.
 * Null means that there is no such cluster yet.
 */
export async function readDeployedEngine(
  context: ProvisionContext,
  name: string,
): Promise<ClusterSpec["engine"] | null> {
  const onHosts = (await readFormerSpecs(context, name)).at(-1);
  if (onHosts !== undefined) return onHosts.engine;
  const { fs } = context.runtime;
  const node = `${getClusterFolder(context, name)}/node1`;
  if ((await fs.stat(node)) === null) return null;
  return (await fs.stat(getLogFolder(node))) === null ? "storm-lab" : "apache-storm";
}

/** Describes where the cluster is deployed, using the keys of cluster.yaml. */
function describeDeployment({ target, home }: Deployment): string {
  return getTraits({ target }).sharesMachine ? target : `${target}:${home}`;
}
