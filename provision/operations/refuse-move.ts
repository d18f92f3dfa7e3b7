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
      en: `cluster "${spec.name}" runs Apache Storm 3, and \`up\` cannot downgrade it to Storm 2`,
      zh: `集群“${spec.name}”运行的是 Apache Storm 3，\`up\` 无法将其降级到 Storm 2`,
    },
    { en: "Storm 2 cannot read data stored by Storm 3", zh: "Storm 2 无法读取 Storm 3 保存的数据" },
    suggest(
      {
        en: "run `{0}`, change apache: in cluster.yaml, and then run `{1}` followed by `{2}`",
        zh: "请先运行 `{0}`，再修改 cluster.yaml 中的 apache:，然后依次运行 `{1}` 和 `{2}`",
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
    en: "The cluster file changes the cluster's target, home, engine or host order. The existing data would not be moved.",
    zh: "集群文件里的 target、home、engine 或主机顺序与现有集群不同，而数据不会随之迁移。",
  },
  hint: {
    en: "Revert the change, or give the new cluster a different name.",
    zh: "请撤销对文件的修改，或为新集群改用其他名称。",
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
        en: `${host} is node${before + 1} of cluster "${spec.name}" and cannot become node${index + 1}`,
        zh: `${host} 是集群“${spec.name}”的 node${before + 1}，不能改为 node${index + 1}`,
      },
      {
        en: "the first host in cluster.yaml is node1, the second is node2, and so on; each host stores its node's data",
        zh: "cluster.yaml 中的第一台主机是 node1，依此类推；每台主机都保存着对应节点的数据",
      },
      {
        en: "keep the order: put a new host in place of the one you remove, or remove hosts from the end of the list",
        zh: "请保持原有顺序：将新主机放在被移除主机的位置，或从列表末尾移除主机",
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
      en: `cluster "${spec.name}" is at ${there} and cannot be moved to ${here}`,
      zh: `集群“${spec.name}”位于 ${there}，无法移动到 ${here}`,
    },
    { en: "its data and processes are at the old location", zh: "集群的数据和进程都在原位置" },
    {
      en: "give the new cluster a different name in cluster.yaml; the old cluster is left unchanged",
      zh: "请在 cluster.yaml 中为新集群改用其他名称（name）；原集群保持不变",
    },
  );
}

function engineChangedError({ name, engine }: ClusterSpec, before: Deployment): StormLabError {
  return moveRefusedError(
    {
      en: `cluster "${name}" runs ${before.engine}, and \`up\` cannot switch it to ${engine}`,
      zh: `集群“${name}”使用 ${before.engine} 引擎，\`up\` 无法将其切换为 ${engine}`,
    },
    { en: "its nodes hold data that only that engine can read", zh: "节点上的数据只有原引擎才能读取" },
    suggest(
      { en: "run `{0}` to switch engines and keep the topologies", zh: "运行 `{0}` 可切换引擎并保留 topology" },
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
