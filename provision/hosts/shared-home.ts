/**
 * Detects hosts that share `home`, as with home directories on NFS, and gives each of them a subfolder. It needs only
 * `sh` on the hosts, so it works before anything is installed (docs/design/provision.md).
 */
import { isStormLabError } from "../../src/platform/base/index.ts";
import { joinNames, type Text } from "../../src/platform/i18n/index.ts";
import type { ClusterSpec, SshHostSpec } from "../cluster/cluster-spec.ts";
import { getSubfoldersPath } from "../cluster/host-home.ts";
import { countNodes } from "../cluster/layout.ts";
import { getTraits } from "../cluster/target-traits.ts";
import type { Host } from "../site/host.ts";
import type { ProvisionContext } from "../site/provision-context.ts";
import { assignSubfolders, type HomeReport, toFolderName } from "./assign-subfolders.ts";
import { machineIdScript } from "./program.ts";

/**
 * Returns `spec` with a subfolder for each SSH host that shares `home` with another one. Hosts keep the subfolders that
 * they have, and hosts that refuse the login are left out. Rejects with SL-HOST-HOME-SHARED, or if a connection breaks.
 */
export async function detectSharedHome(context: ProvisionContext, spec: ClusterSpec): Promise<ClusterSpec> {
  const used = spec.hosts.slice(0, countNodes(spec));
  if (!getTraits(spec).usesHostList || used.every(({ subfolder }) => subfolder !== undefined)) return spec;
  const logins = await Promise.all(
    used.map(async (entry, index) => {
      try {
        return [{ entry, host: await context.hosts.getHost(spec, index + 1) }];
      } catch (error) {
        if (!isStormLabError(error) || error.code === "SL-HOST-INTERRUPTED") throw error;
        return [];
      }
    }),
  );
  // NFS clients cache that a name is missing. No host has ever looked up a random name, so each one asks the server.
  const prefix = `${spec.home}/.probe-${Buffer.from(context.runtime.random.bytes(tokenBytes)).toString("hex")}`;
  const probes = logins.flat().map((login, index) => ({ ...login, marker: `${prefix}-${index}` }));
  const markers = probes.map(({ marker }) => marker);
  try {
    await Promise.all(probes.map(({ host, marker }) => host.run(["sh", "-c", markScript, "sh", marker])));
    return assignSubfolders(
      spec,
      await Promise.all(probes.map(({ host, entry }) => readHome(host, spec, entry, markers))),
    );
  } finally {
    await Promise.allSettled(probes.map(({ host, marker }) => host.run(["rm", "-f", marker])));
  }
}

/** Names the hosts that share `home`. Returns null if `after` has no subfolder that `before` lacks. */
export function describeSharing(before: ClusterSpec, after: ClusterSpec): Text | null {
  if (after.hosts.every(({ subfolder }, index) => subfolder === before.hosts[index]?.subfolder)) return null;
  const names = joinNames(after.hosts.flatMap(({ host, subfolder }) => (subfolder === undefined ? [] : host)));
  const path = getSubfoldersPath(after.home);
  return {
    en: `${after.home} is shared by ${names.en}, so each host uses its own folder in ${path}`,
    zh: `${names.zh} 共用 ${after.home}，所以每台主机使用 ${path} 下各自的文件夹`,
  };
}

/** Returns the subfolder in which the host of `entry` has a node of the cluster, if any. Changes nothing. */
export async function findSubfolder(host: Host, spec: ClusterSpec, entry: SshHostSpec): Promise<string | undefined> {
  return (await readHome(host, spec, entry, [])).existing;
}

const tokenBytes = 8;

/** Writes the marker $1. Closing the file sends it to an NFS server. */
const markScript = `${machineIdScript} >"$1"`;

/**
 * $1: `home`. $2: the cluster's name. $3: the suffix of a subfolder whose machine has no unique name. The rest: the
 * markers. Prints one line for each fact of a `HomeReport`.
 */
const reportScript = `${machineIdScript}
name=$(printf %s "$(uname -n)" | tr -c 'A-Za-z0-9_.-' -) existing=
echo "$name"
for each in "$name" "$name-$3"; do [ ! -d "${getSubfoldersPath("$1")}/$each/clusters/$2" ] || existing=$each; done
echo "$existing"
[ -d "$1/clusters/$2/run" ] && echo yes || echo no
shift 3
for marker; do cat "$marker" 2>/dev/null; done`;

async function readHome(
  host: Host,
  { home, name }: ClusterSpec,
  entry: SshHostSpec,
  markers: readonly string[],
): Promise<HomeReport> {
  const { stdout } = await host.run(["sh", "-c", reportScript, "sh", home, name, toFolderName(entry.host), ...markers]);
  const [machineId = "", hostName = "", existing, isInHome, ...visibleIds] = stdout.trimEnd().split("\n");
  return { entry, machineId, hostName, existing: existing || undefined, isInHome: isInHome === "yes", visibleIds };
}
