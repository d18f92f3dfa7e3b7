/** Warns if ZooKeeper's data and SQLite files would be on a network file system. */

import { quoteShellArg } from "../../src/platform/base/index.ts";
import { platform } from "../../src/runtime/index.ts";
import type { Problem } from "../../src/storm/health/index.ts";
import { fileSystemScript, type ProvisionContext, runScript } from "../index.ts";
import { warning } from "./finding.ts";

/** The types of network file systems, as `df -T` prints them. They include the shared folders of virtual machines. */
const networkTypes =
  /^(?:nfs4?|cifs|smb3|afs|ceph|lustre|gpfs|beegfs|9p|vboxsf|fuse\.(?:sshfs|glusterfs|ceph-fuse|vmhgfs-fuse))$/;

/** Checks `home` on a host, whose file system has this `type`. `user` is the login name there. Null means unknown. */
export function checkHostDisk(home: string, type: string | null, user: string | null): Problem[] {
  if (type === null || !networkTypes.test(type)) return [];
  const local = `/var/tmp/storm-lab-node-${(user ?? "data").replace(/[^\w.-]/g, "-")}`;
  const fix = {
    en: `to use the hosts' own disks, remove any existing cluster and its data with \`storm-lab down\`, \
set \`home: ${local}\` in cluster.yaml, and run \`storm-lab up\``,
    zh: `要改用各主机的本地磁盘，请先用 \`storm-lab down\` 删除已有的集群及其数据，在 cluster.yaml 里写 \`home: ${local}\`，再运行 \`storm-lab up\``,
  };
  return [warning("SL-DOCTOR-NETWORK-DISK", { home, type }, `df -T ${home}`, fix)];
}

/** Checks storm-lab's folder on this machine, which has these local `clusters`. Finds nothing except on Linux. */
export async function checkLocalDisk(
  { runtime, home }: ProvisionContext,
  clusters: readonly string[],
): Promise<Problem[]> {
  const type = platform === "linux" ? await runScript(runtime, "local", fileSystemScript, [home]) : null;
  if (type === null || !networkTypes.test(type)) return [];
  const local = "/var/tmp/storm-lab-$USER";
  const command = [
    ...clusters.map((name) => `storm-lab down --keep-data --cluster ${name}`),
    `mkdir -m 700 ${local}`,
    `cp -a ${quoteShellArg(`${home}/.`)} ${local}`,
    `export STORM_LAB_HOME=${local}`,
    ...clusters.map((name) => `storm-lab up --cluster ${name}`),
  ].join(" && ");
  const fix = {
    en: `to switch to this machine's local disk, run this command and add its export to ~/.profile: ${command}`,
    zh: `要改用本机的本地磁盘，请运行以下命令，并将其中的 export 添加到 ~/.profile：${command}`,
  };
  return [warning("SL-DOCTOR-NETWORK-DISK", { home, type }, `df -T ${quoteShellArg(home)}`, fix)];
}
