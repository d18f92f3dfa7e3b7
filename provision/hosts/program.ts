/** Locates the storm-lab executable for hosts, and compares it with the copy installed on a host. */
import { computeChecksum, requireProgram, runTool } from "../../src/software/index.ts";
import type { ClusterSpec } from "../cluster/cluster-spec.ts";
import { getNodeArch } from "../cluster/image-system.ts";
import type { Host, ProgramFile } from "../site/host.ts";
import type { ProvisionContext } from "../site/provision-context.ts";
import { getProgramPath } from "./call-node.ts";

/** Returns the path of the executable for the nodes of this cluster. Throws SL-HOST-EXECUTABLE. */
export function requireNodeProgram(context: ProvisionContext, spec: ClusterSpec): Promise<string> {
  const { buildExecutable: build } = context;
  return requireProgram({ ...context, buildExecutable: build && (() => build(getNodeArch(spec))) });
}

/** Throws SL-HOST-EXECUTABLE. */
export async function readProgram(context: ProvisionContext, spec: ClusterSpec): Promise<ProgramFile> {
  const path = await requireNodeProgram(context, spec);
  // Use a separate cache, because this machine may also be a host that caches another file's checksum.
  const [program, ...args] = buildChecksumCommand(path, `${context.home}/cache/given`);
  const known = /^[0-9a-f]{64}$/m.exec((await runTool(context.runtime, program, args))?.output ?? "");
  return { path, checksum: known?.[0] ?? (await computeChecksum(context.runtime, path)) };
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

/** Prints the checksum of file $1, cached in folder $2 because hashing takes seconds on a busy machine. */
const checksumScript = `[ -f "$1" ] || exit 1
file=$(stat -Lc '%i %s %Z' "$1" 2>/dev/null)
read -r sum known 2>/dev/null <"$2/program.sha256"
[ -n "$file" ] && [ "$file" = "$known" ] && echo "$sum" && exit
sum=$(sha256sum "$1") && sum=\${sum%% *} && echo "$sum"
mkdir -p "$2" && echo "$sum $file" >"$2/program.sha256"`;
