/** Lets commands use a remote cluster that is described in a cluster.yaml, but is not registered on this machine. */

import { isStormLabError } from "../../src/platform/base/index.ts";
import { resolve } from "../../src/platform/base/paths.ts";
import type { Text } from "../../src/platform/i18n/index.ts";
import type { ClusterSpec } from "../cluster/cluster-spec.ts";
import { editClusterFile } from "../cluster/edit-cluster-file.ts";
import type { ClusterFile } from "../cluster/file-copy.ts";
import { withoutSubfolders } from "../cluster/host-home.ts";
import { parseClusterFile, readClusterFileText } from "../cluster/read-cluster-file.ts";
import { getTraits } from "../cluster/target-traits.ts";
import { listClusterNames, type ProvisionContext } from "../site/provision-context.ts";
import { adoptCluster } from "./adopt.ts";
import { findLocalClusterFile, readRunningFile, resolveClusterFile } from "./cluster-file.ts";
import { withClusterLock } from "./lock.ts";

/**
 * Looks up a cluster file's cluster on its hosts, unless it is already registered locally. `path` is the value of
 * `--file`. Without it, ./cluster.yaml is used if it describes the `named` cluster, or if there is no local cluster.
 * Returns the cluster's name, or null if no file applies.
 */
export async function adoptFromFile(
  provisionContext: ProvisionContext,
  named: string | null,
  path: string | null,
): Promise<string | null> {
  const names = await listClusterNames(provisionContext);
  const isSettled = named === null ? names.length > 0 : names.includes(named);
  if (path === null && (isSettled || (await findLocalClusterFile(provisionContext)) === null)) return null;
  const file = resolve(path ?? "cluster.yaml");
  const text = await readClusterFileText(provisionContext.runtime, file);
  const spec = await parseClusterFile(text, path ?? "cluster.yaml");
  const { isShared } = getTraits(spec);
  if (path === null && (!isShared || (named ?? spec.name) !== spec.name)) return null;
  const name = named ?? spec.name;
  if (names.includes(name) || !isShared) return name;
  const source = name === spec.name ? (await resolveClusterFile(provisionContext, name, file, text)).source : null;
  await withClusterLock(provisionContext, name, () =>
    adoptCluster(provisionContext, { ...spec, name }, { source, allowsLostHosts: true }),
  );
  return name;
}

/**
 * Returns the file of `spec` with its hosts in node order, and warns if they had to be reordered. The caller holds the
 * lock.
 */
export async function adoptBeforeUp(
  context: ProvisionContext,
  spec: ClusterSpec,
  file: ClusterFile,
  onWarning: (warning: Text) => void,
): Promise<ClusterFile> {
  const hosts = await adoptCluster(context, spec, { source: file.source, allowsLostHosts: false });
  if (hosts === null) return file;
  const order = hosts.map(({ host }) => host).join(", ");
  onWarning({
    en:
      "the file lists the hosts in a different order from the running cluster. Each host keeps its node, so the order " +
      `remains: ${order}`,
    zh: `文件中的主机顺序与运行中的集群不同。各主机仍对应原来的节点，实际顺序为：${order}`,
  });
  return { ...file, text: editClusterFile(file.text, ["hosts"], withoutSubfolders(hosts)) };
}

/**
 * Discovers hosts that another machine has added to the cluster. An unreadable file or an unreachable host is ignored
 * here, because `down` reports it later. The caller holds the lock.
 */
export async function adoptBeforeDown(provisionContext: ProvisionContext, name: string): Promise<void> {
  if (!(await listClusterNames(provisionContext)).includes(name)) return;
  try {
    const { text, source } = await readRunningFile(provisionContext, name);
    const spec = await parseClusterFile(text, "cluster.yaml");
    await adoptCluster(provisionContext, { ...spec, name }, { source, allowsLostHosts: true });
  } catch (error) {
    if (!isStormLabError(error)) throw error;
  }
}
