/**
 * Detects a host in cluster.yaml that belongs to another group's cluster. In a classroom, machines often share a
 * password and clusters share a name, so login to a mistyped or outdated address can succeed.
 */
import { defineError, exitCodes, type StormLabError, suggest } from "../../src/platform/base/index.ts";
import { readTextIfExists } from "../../src/runtime/index.ts";
import type { ClusterSpec } from "../cluster/cluster-spec.ts";
import { getClientYamlPath } from "../cluster/layout.ts";
import type { ClusterPart } from "../cluster/node-part.ts";
import { hasChosenSecret, readSecret } from "../cluster/secret.ts";
import { getTraits } from "../cluster/target-traits.ts";
import type { Host } from "../site/host.ts";
import { getClusterFolder, type ProvisionContext, readFormerSpecs } from "../site/provision-context.ts";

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
  throw clusterForeignError({
    what: {
      en: `${host} belongs to another cluster named "${spec.name}", which also includes ${peers.join(", ")}; nothing was changed`,
      zh: `${host} 属于另一个同名的集群“${spec.name}”，该集群还包含 ${peers.join("、")}；未做任何更改`,
    },
    why: { en: "the address in cluster.yaml may be mistyped", zh: "cluster.yaml 中的地址可能有误" },
  });
}

/**
 * Returns the generated password of the cluster that this machine has deployed or adopted, which identifies it.
 * Returns null if there is none: a password that only `init` has generated is on no host yet.
 */
export async function readDeployedSecret(context: ProvisionContext, spec: ClusterSpec): Promise<string | null> {
  if (!getTraits(spec).isShared) return null;
  const former = await readFormerSpecs(context, spec.name);
  if (former.length === 0 || [...former, spec].some(hasChosenSecret)) return null;
  return readSecret(
    await readTextIfExists(context.runtime.fs, getClientYamlPath(getClusterFolder(context, spec.name))),
  );
}

/** Throws SL-CLUSTER-FOREIGN if the storm.yaml in a host's `folder` has another password than the deployed one. */
export function requireSecret(
  { name }: ClusterSpec,
  deployed: string | null,
  found: { readonly host: string; readonly folder: string; readonly clientYaml: string },
): void {
  const secret = readSecret(found.clientYaml);
  if (deployed !== null && secret !== null && secret !== deployed)
    throw otherSecretError(name, found.host, found.folder);
}

/** The check of each login, so that a command asks each host once. */
const checks = new WeakMap<Host, Promise<void>>();

/** Rejects with SL-CLUSTER-FOREIGN if the host has another cluster in the part's folder. */
export function requireOwnHost(context: ProvisionContext, host: Host, { spec, layout }: ClusterPart): Promise<void> {
  const check = async () => {
    const deployed = await readDeployedSecret(context, spec);
    if (deployed === null) return;
    const { stdout } = await host.run(["sh", "-c", 'cat "$1" 2>/dev/null', "sh", getClientYamlPath(layout.folder)]);
    requireSecret(spec, deployed, { host: host.name, folder: layout.folder, clientYaml: stdout });
  };
  const checking = checks.get(host) ?? check();
  checks.set(host, checking);
  checking.catch(() => checks.delete(host));
  return checking;
}

function otherSecretError(name: string, host: string, folder: string): StormLabError {
  return clusterForeignError({
    what: {
      en: `${host} has a different cluster that is also named "${name}", so storm-lab left that machine alone`,
      zh: `${host} 上是另一个同名的集群“${name}”，因此 storm-lab 没有改动这台机器`,
    },
    why: {
      en: "its password differs from your cluster's; the address may now belong to somebody else's machine",
      zh: "它的密码与你的集群不同；这个地址现在可能属于别人的机器",
    },
    hint: suggest(
      {
        en:
          "correct the address in cluster.yaml or your hosts file, and run `{0}`. If you recreated the cluster from " +
          `another computer, run \`{1}\` here first. If the machine is yours and has an old cluster, delete ${folder} on it`,
        zh:
          "请更正 cluster.yaml 或 hosts 文件中的地址，再运行 `{0}`。如果你在另一台电脑上重建了集群，请先在本机运行 `{1}`。" +
          `如果这台机器是你的，只是留有旧集群，请删除它上面的 ${folder}`,
      },
      "storm-lab up",
      `storm-lab down --cluster ${name} --forget`,
    ),
  });
}

export const clusterForeignError = defineError({
  code: "SL-CLUSTER-FOREIGN",
  meaning: {
    en: "A host in cluster.yaml belongs to another cluster of the same name. Nothing was changed on it.",
    zh: "cluster.yaml 里的一台主机属于另一个同名的集群。未对它做任何更改。",
  },
  hint: {
    en: "correct hosts: in cluster.yaml. If both clusters should use that host, give yours a different name and different ports",
    zh: "请修改 cluster.yaml 中的 hosts:。如果两个集群确实要共用该主机，请为你的集群改用其他名称和端口",
  },
  exitCode: exitCodes.conflict,
});
