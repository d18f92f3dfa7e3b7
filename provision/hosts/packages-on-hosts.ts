/**
 * Installs a missing JDK, Redis or MySQL on a node. They are stored in storm-lab's home folder there, and removed with
 * the last cluster. The node's own programs and its profile are not changed.
 */

import { basename, dirname } from "../../src/platform/base/paths.ts";
import { buildInventoryScript, type Inventory, parseInventory } from "../../src/services/programs/index.ts";
import { findJdkSet, installMark, packageInstallError } from "../../src/software/conda/index.ts";
import {
  chooseJdkArchive,
  getJdksFolder,
  hasNeededJava,
  javaMin,
  listJdkArchives,
  unpackJdkScript,
} from "../../src/software/index.ts";
import { getHostHome } from "../cluster/host-home.ts";
import type { ClusterPart } from "../cluster/node-part.ts";
import type { Action } from "../plan/actions.ts";
import type { Host, UploadOptions } from "../site/host.ts";
import type { ProvisionContext } from "../site/provision-context.ts";
import { openPartHost } from "./cluster-parts.ts";
import { noResponseError } from "./errors.ts";

/** Lists the Java and the servers installed on a node. Rejects with host errors. */
export async function fetchInventory(context: ProvisionContext, part: ClusterPart): Promise<Inventory> {
  const host = await openPartHost(context, part);
  const { code, stdout, stderr } = await host.run(["sh", "-c", buildInventoryScript(host.home, part.layout.software)]);
  const inventory = parseInventory(stdout);
  if (inventory === null) throw noResponseError(host, code, stderr);
  return inventory;
}

/** Plans a JDK, preferring a bundled Temurin to the pinned JDK. The plan is empty if none is needed or available. */
export async function planJdk(
  { runtime, home: labHome }: ProvisionContext,
  { spec, number }: ClusterPart,
  { system, java }: Inventory,
): Promise<Action[]> {
  if (hasNeededJava(java)) return [];
  const folder = getJdksFolder(getHostHome(spec, number));
  const { javaNeeded = javaMin } = java;
  const archive = chooseJdkArchive(await listJdkArchives(runtime.fs, labHome), system, javaNeeded);
  if (archive !== undefined) return [{ kind: "jdk", archive: archive.path, path: `${folder}/${archive.name}` }];
  const set = findJdkSet(javaNeeded, system);
  return set === undefined ? [] : [{ kind: "packages", set, path: `${folder}/${set.folderName}`, labHome }];
}

/** Removes the installed package sets and any partial installations. $1 is storm-lab's home folder. */
export const removePackagesScript = `for mark in "$1"/jdks/*/${installMark} "$1"/packages/*/${installMark}; do
  [ ! -e "$mark" ] || rm -rf "\${mark%/*}"
done
rm -rf "$1"/jdks/.*.part-* "$1"/packages/.*.part-*`;

/**
 * Unpacks the .tar.gz $1 into the new folder $2, provided that the test command in the remaining arguments succeeds.
 * Like `installPackageSet`, it replaces only a broken storm-lab installation. Old versions of `sync` take no options.
 */
const unpackSetScript = `archive=$1 folder=$2 work="\${2%/*}/.\${2##*/}.part-"
shift 2
said=$(cd "$folder" 2>&1 && "$@" 2>&1) && [ -n "$said" ] && exit
for old in "$work"*; do [ -d "/proc/\${old##*-}" ] || rm -rf "$old"; done
work=$work$$
trap 'rm -rf "$work"' EXIT
trap 'exit 1' HUP INT TERM PIPE
mkdir -p "$work" && tar -xzmof "$archive" -C "$work" || exit
said=$(cd "$work" && "$@" 2>&1) || { echo "$said" >&2; exit 1; }
true >"$work/${installMark}" || exit
sync -f "$work" 2>/dev/null || sync 2>/dev/null
[ ! -e "$folder/${installMark}" ] || rm -rf "$folder"
mv -T "$work" "$folder"`;

/** Limits the error output, because tar reports a full disk once for every remaining file. */
const errorLinesMax = 3;

/** Uploads and unpacks the local file `archive`. Throws SL-HOST-FILE and SL-PACKAGE-INSTALL. */
export async function installArchive(
  host: Host,
  archive: string,
  action: Extract<Action, { readonly kind: "packages" | "jdk" }>,
  options: UploadOptions,
): Promise<void> {
  const { path } = action;
  const file = `${dirname(path)}/.${basename(path)}.tar.gz.part-upload`;
  const { title, trial } = action.kind === "jdk" ? { title: "JDK", trial: [] } : action.set;
  const script = action.kind === "jdk" ? unpackJdkScript : unpackSetScript;
  await host.upload(archive, file, options);
  const { code, stderr } = await host.run(["sh", "-c", script, "sh", file, path, ...trial], { signal: options.signal });
  await host.run(["rm", "-f", file]);
  if (code !== 0)
    throw packageInstallError(title, `${host.name}:${path}`, stderr.trim().split("\n", errorLinesMax).join("; "));
}
