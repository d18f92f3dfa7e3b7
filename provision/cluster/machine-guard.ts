/**
 * Keeps a cluster's scripts from running on the wrong machine. In a shared home directory, every machine sees every
 * script, but a pid file means nothing on another machine. This code is pure.
 */
import { exitCodes, quoteShellArg } from "../../src/platform/base/index.ts";
import type { DesiredFile } from "../../src/software/index.ts";
import { formatSay, sayFunction } from "../machine/script-messages.ts";
import type { ClusterLayout } from "./layout.ts";

/** Returns the file that names the computer on which a cluster of processes is running. */
export function getComputerFilePath(folder: string): string {
  return `${folder}/run/computer`;
}

const computerFile = getComputerFilePath(".");

/**
 * The lines of a local cluster's scripts that apply the rule of `findOtherComputer`. They depend on `pidFileFunctions`,
 * `sayFunction` and `buildProgramLines`.
 */
export const otherComputerLines = `# Several computers may share this folder, but the cluster runs on only one of them.
if read -r computer 2>/dev/null <${computerFile} && [ "$computer" != "$(uname -n)" ] &&
  [ -z "$(for file in run/*.pid zk-data/*/data/*.pid; do running "$file"; done)" ]; then
  say "This cluster was started on $computer, so run the script there." "该集群是在 $computer 上启动的，请在那台电脑上运行此脚本。" >&2
  fix="rm $(printf %q "${getComputerFilePath("$here")}")"
  say "If $computer is off, or is this computer under an old name, first run: $fix" \\
    "如果 $computer 已关机，或者它是本机以前的名字，请先运行：$fix" >&2
  exit ${exitCodes.conflict}
fi`;

/** The script line that does the same as `recordComputer`. */
export const recordComputerLine = `mkdir -p run && uname -n >${computerFile}`;

/** The script line that does the same as `releaseComputer`. */
export const releaseComputerLine = `[ $failed = 1 ] || rm -f ${computerFile}`;

/**
 * Makes the scripts in a host's subfolder exit on every other machine. `part` is that host's part of the layout. The
 * files of a host that has `home` to itself are returned unchanged.
 */
export function withHostGuard(files: readonly DesiredFile[], { spec, nodes: [node] }: ClusterLayout): DesiredFile[] {
  const entry = spec.hosts[Number(node?.name.slice("node".length)) - 1];
  if (entry?.subfolder === undefined) return [...files];
  const guard = `# Other machines can see this script, too. Only the machine with this name or address may run it.
${sayFunction}
owner=${quoteShellArg(entry.host)}
address=$(getent ahostsv4 "$owner" | sed 's/ .*//; q')
if [ "$(uname -n)" != ${quoteShellArg(entry.subfolder)} ] &&
  ! grep -s -B 1 '/32 host LOCAL' /proc/net/fib_trie | grep -qwF -e "-- \${address:-none}"; then
  fix="ssh $owner $(readlink -f "$0") $*"
  ${formatSay({ en: "This script belongs to $owner. Run it there: $fix", zh: "此脚本属于 $owner，请在该主机上运行：$fix" })} >&2
  exit ${exitCodes.conflict}
fi
`;
  const addGuard = (text: string) => text.replace(/^(?:#.*\n)+/, (comment) => `${comment}${guard}`);
  return files.map((file) => (file.executable === true ? { ...file, text: addGuard(file.text) } : file));
}
