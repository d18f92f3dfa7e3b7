/** Locates the storm-lab executable for hosts, installs it, and compares it with the copy on a host. */
import { platform } from "../../src/runtime/index.ts";
import { computeChecksum, requireProgram, runTool } from "../../src/software/index.ts";
import type { ClusterSpec } from "../cluster/cluster-spec.ts";
import { getNodeArch } from "../cluster/image-system.ts";
import type { Host, ProgramFile, UploadOptions } from "../site/host.ts";
import type { ProvisionContext } from "../site/provision-context.ts";
import { buildHostEnv, getProgramPath } from "./call-node.ts";
import { upgradeFailedError } from "./errors.ts";

/** Returns the path of the executable for the nodes of this cluster. Throws SL-HOST-EXECUTABLE. */
export function requireNodeProgram(context: ProvisionContext, spec: ClusterSpec): Promise<string> {
  const { buildExecutable: build } = context;
  return requireProgram({ ...context, buildExecutable: build && (() => build(getNodeArch(spec))) });
}

/** Throws SL-HOST-EXECUTABLE. */
export async function readProgram(context: ProvisionContext, spec: ClusterSpec): Promise<ProgramFile> {
  const path = await requireNodeProgram(context, spec);
  return { path, checksum: await readChecksum(context, path) };
}

async function readChecksum(context: ProvisionContext, path: string): Promise<string> {
  // Use a separate cache, because this machine may also be a host that caches another file's checksum.
  const [program, ...args] = buildChecksumCommand(path, `${context.home}/cache/given`);
  const known = /^[0-9a-f]{64}$/m.exec((await runTool(context.runtime, program, args))?.output ?? "");
  return known?.[0] ?? computeChecksum(context.runtime, path);
}

/** Returns whether the host has the same program. */
export async function hasSameProgram(host: Host, program: Promise<ProgramFile>): Promise<boolean> {
  // Both machines compute the checksum at the same time.
  const argv = buildChecksumCommand(getProgramPath(host), `${host.home}/cache`);
  const [{ stdout }, { checksum }] = await Promise.all([host.run(argv), program]);
  return stdout.startsWith(checksum);
}

function buildChecksumCommand(file: string, cache: string): [string, ...string[]] {
  return ["sh", "-c", checksumScript, "sh", file, cache];
}

const identifyFile = `file=$(stat -Lc '%i %s %Z' "$1" 2>/dev/null)`;
const cacheChecksum = 'mkdir -p "$2" && echo "$sum $file" >"$2/program.sha256"';

/** Prints the checksum of file $1, cached in folder $2 because hashing takes seconds on a busy machine. */
const checksumScript = `[ -f "$1" ] || exit 1
${identifyFile}
read -r sum known 2>/dev/null <"$2/program.sha256"
[ -n "$file" ] && [ "$file" = "$known" ] && echo "$sum" && exit
sum=$(sha256sum "$1") && sum=\${sum%% *} && echo "$sum"
${cacheChecksum}`;

/**
 * Installs the local executable `path` on a host. An existing program is replaced only after the new one has run there.
 * Rejects with SL-HOST-FILE and SL-HOST-PROGRAM.
 */
export async function installProgram(
  context: ProvisionContext,
  host: Host,
  path: string,
  options: UploadOptions,
): Promise<void> {
  const checksum = await readChecksum(context, path);
  const target = getProgramPath(host);
  const here = platform === "linux" ? await runTool(context.runtime, "sh", ["-c", machineIdScript]) : null;
  const copied =
    here?.code === 0 && (await host.run(["sh", "-c", copyScript, "sh", path, target, here.output])).code === 0;
  const isUpgrade = !copied && (await host.run(["sh", "-c", '[ -x "$1" ]', "sh", target])).code === 0;
  if (!copied) await host.upload(path, isUpgrade ? `${target}.new` : target, { mode: 0o755, ...options });
  if (isUpgrade) {
    const env = buildHostEnv(host);
    const { code, stderr } = await host.run(["sh", "-c", replaceScript, "sh", target], { env, signal: options.signal });
    if (code !== 0) throw upgradeFailedError(host.name, stderr);
  }
  // Best effort: otherwise the host computes the checksum at the next `up`.
  const record = `sum=$3; ${identifyFile}; ${cacheChecksum}`;
  await host.run(["sh", "-c", record, "sh", target, `${host.home}/cache`, checksum]);
}

/** Runs `$1.new`, and then renames it to $1. Through the link, it unpacks itself where it will look after that. */
const replaceScript = `rm -rf "$1.new.d"
mkdir -p "$1.d" && ln -s "\${1##*/}.d" "$1.new.d"
"$1.new" version >/dev/null && mv -fT "$1.new" "$1"
code=$?
rm -rf "$1.new" "$1.new.d"
exit $code`;

/** Prints what identifies a Linux machine. Cloned hosts may have the same name, and containers the same boot id. */
export const machineIdScript = 'echo "$(uname -n) $(cat /proc/sys/kernel/random/boot_id)"';

/**
 * Copies the user's executable $1 to $2, if this is the first installation on the machine $3, where she types. Its
 * unpacked files never change, so they get hard links, and her commands share their memory with the daemons. The
 * executable unpacks any that are missing.
 */
const copyScript = `[ "$(${machineIdScript})" = "$3" ] && [ -O "$1" ] && [ ! -e "$2" ] && [ ! -e "$2.d" ] || exit
mkdir -p "\${2%/*}" && cp "$1" "$2.part" && chmod 755 "$2.part" && mv -fT "$2.part" "$2" || exit
[ ! -O "$1.d" ] || cp -al "$1.d" "$2.d" || rm -rf "$2.d"`;
