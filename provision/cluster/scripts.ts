/**
 * Generates start-all.sh and stop-all.sh in the tutorial's style: one line per daemon, which runs in the background
 * with its output redirected to a file. The scripts are equivalent to `up` and `down --keep-data`, but show no plan.
 * `ps`, `status` and `down` also work on daemons that the scripts started. This code is pure.
 */

import { exitCodes, quoteShellArg } from "../../src/platform/base/index.ts";
import { platform } from "../../src/runtime/index.ts";
import { reportFunctions } from "../host-problems/resource-script.ts";
import { workerFolderProperty } from "../machine/apache-workers.ts";
import { buildLockLines } from "../machine/keep-script.ts";
import { getLaunchFilePath, pidFileVariable } from "../machine/managed-process.ts";
import { pidFileFunctions } from "../machine/pid-file-script.ts";
import { getServersFilePath } from "./external-servers.ts";
import type { ClusterLayout, Daemon } from "./layout.ts";
import { otherComputerLines, recordComputerLine, releaseComputerLine } from "./machine-guard.ts";

/** The shell function `start`. It depends on `pidFileFunctions` and `buildProgramLines`. */
export const startFunction = `${reportFunctions}
export STORM_LAB_FAULTS=$PWD/run/faults.json
export STORM_LAB_SERVERS="${getServersFilePath("$PWD")}"
# The daemons find the JDK and the servers that storm-lab has installed in this folder.
case $PWD in */clusters/*) export STORM_LAB_HOME=\${PWD%/clusters/*} ;; esac
# start NODE NAME PIDFILE FOLDER OUTPUT ARGS…: starts a daemon in the background, unless it is already running.
start() {
  export STORM_LAB_NODE=$1
  local name=$2 pid_file=$3 folder=$4 output=$5
  shift 5
  if running "$pid_file" >/dev/null; then
    echo "$name is already running"
    return
  fi
  report_oom_kill "$name" "$pid_file"
  mkdir -p "$(dirname "$pid_file")" "$folder" "$(dirname "$output")"
  true >"${getLaunchFilePath("$pid_file")}"
  # The variable lets storm-lab recognize the daemon and its workers even if this folder is deleted.
  local mark=${pidFileVariable}=$(pwd -P)/$pid_file
  (cd "$folder" && export "$mark" && exec nohup "\${storm_lab[@]}" "$@" --pid-file "$here/$pid_file") >>"$output" 2>&1 </dev/null &
  # The daemon first writes its pid file. Wait for that, so that others can find the daemon.
  local begun=$! left=400
  until running "$pid_file" >/dev/null; do
    if ! kill -0 "$begun" 2>/dev/null || ((left-- == 0)); then
      echo "$name did not start: see $output" >&2
      failed=1
      return
    fi
    sleep 0.05
  done
  echo "$name started"
}
`;

/**
 * Returns start-all.sh. `program` is the storm-lab command, which the variable STORM_LAB overrides. `isKept` means that
 * the node has keep-running.sh. On an SSH host, the argument `daemons` skips the check for a firewall.
 */
export function startAllScript(layout: ClusterLayout, program: readonly string[], isKept = false): string {
  const lines = layout.daemons.flatMap((daemon) => [
    `start ${formatStartArgs(layout, daemon)}`,
    ...(isKept ? [`true >run/${daemon.id}.keep`] : []),
  ]);
  const checks = layout.daemons.map(({ id, pidFile, outputFile }) =>
    ["check", id, ...[pidFile, outputFile].map((path) => quoteShellArg(toRelativePath(layout, path)))].join(" "),
  );
  return `#!/usr/bin/env bash
# Starts the daemons of the cluster ${layout.spec.name}. storm-lab wrote this file. You can read and run it.
cd "$(dirname "\${BASH_SOURCE[0]}")" || exit 1
${buildProgramLines(program)}
${pidFileFunctions}
${startFunction}
${isKept ? buildLockLines("run") : `${otherComputerLines}\n${recordComputerLine}\n`}
# check NAME PIDFILE OUTPUT
check() {
  running "$2" >/dev/null && return
  echo "$1 has exited: see $here/$3" >&2
  failed=1
}

failed=0

${lines.join("\n")}

# A daemon with a wrong configuration or a busy port exits soon after it has started.
sleep 1
${checks.join("\n")}
report_full_disk
${isKept && layout.spec.hosts.length > 0 ? `[ "$1" = daemons ] || ${formatFirewallCheck(layout)}\n` : ""}exit $failed
`;
}

/** Returns the line of start-all.sh that fails if a firewall separates the hosts. It depends on `buildProgramLines`. */
export function formatFirewallCheck({ spec }: ClusterLayout): string {
  return `"\${storm_lab[@]}" doctor --firewall --cluster ${spec.name} ||
  if [ $? = ${exitCodes.preflight} ]; then failed=1; else echo "could not check for a firewall" >&2; fi`;
}

/**
 * Returns stop-all.sh. Nimbus stops first so that it does not reassign work, and supervisors stop before their workers
 * so that they do not restart them. The argument `nimbus` stops only nimbus. With the argument `shutdown`,
 * keep-running.sh restarts the daemons on its next run.
 */
export function stopAllScript(layout: ClusterLayout, program: readonly string[], isKept = false): string {
  const listLines = (isNimbus: boolean) =>
    layout.daemons
      .filter(({ role }) => (role === "nimbus") === isNimbus)
      .toReversed()
      .flatMap((daemon) => [
        ...(isKept ? [`[ "$1" = shutdown ] || rm -f run/${daemon.id}.keep`] : []),
        ...stopLines(layout, daemon),
      ]);
  const lines = [
    "# Nimbus stops first, so that every worker keeps its slot.",
    ...listLines(true),
    'if [ "$1" = nimbus ]; then exit $failed; fi',
    ...listLines(false),
    ...(isKept ? [] : [releaseComputerLine]),
  ];
  return `#!/usr/bin/env bash
# Stops the daemons and workers of the cluster ${layout.spec.name}, and keeps the data. storm-lab wrote this file. You can read and run it.
cd "$(dirname "\${BASH_SOURCE[0]}")" || exit 1
${buildProgramLines(program)}
${pidFileFunctions}
${isKept ? buildLockLines("run") : `${otherComputerLines}\n`}
# stop NAME PIDFILE: sends SIGTERM, and SIGKILL after ten seconds.
stop() {
  local pid
  if ! pid=$(running "$2"); then
    echo "$1 is not running"
    return
  fi
  if ! end_process "$pid" "$(identity "$pid")"; then
    echo "$1 could not be stopped: process $pid is still running" >&2
    failed=1
    return
  fi
  rm -f "$2" "$2.identity" "$2.oom"
  echo "$1 stopped"
}

failed=0
${lines.join("\n")}
exit $failed
`;
}

export function buildProgramLines(program: readonly string[]): string {
  return `here=$PWD
if [ -n "$STORM_LAB" ]; then storm_lab=("$STORM_LAB"); else storm_lab=(${program.map(quoteShellArg).join(" ")}); fi`;
}

/** Like `buildProgramLines`, for a script on the machine that controls a cluster on other machines. */
export function buildClientLines(program: readonly string[]): string {
  return `cd "$(dirname "\${BASH_SOURCE[0]}")" || exit 1
${buildProgramLines(program)}
export STORM_LAB_HOME=\${here%/clusters/*}`;
}

/** Returns the arguments of the shell function `start`. */
export function formatStartArgs(layout: ClusterLayout, daemon: Daemon): string {
  const paths = [daemon.pidFile, daemon.folder, daemon.outputFile].map((path) =>
    quoteShellArg(toRelativePath(layout, path)),
  );
  const quotedArgs = daemon.args.map((arg) =>
    arg.startsWith(`${layout.folder}/`) ? `"$here"/${quoteShellArg(toRelativePath(layout, arg))}` : quoteShellArg(arg),
  );
  return `${daemon.node} ${daemon.id} ${paths.join(" ")} ${quotedArgs.join(" ")}`;
}

/**
 * Returns the lines that stop a daemon. As in Storm, workers outlive their supervisor, so `kill_workers` stops them.
 */
function stopLines(layout: ClusterLayout, { id, role, node, pidFile, configFiles }: Daemon): string[] {
  const stop = `stop ${id} ${quoteShellArg(toRelativePath(layout, pidFile))}`;
  if (role !== "supervisor") return [stop];
  if (layout.spec.engine === "apache-storm") return [stop, buildApacheWorkersScript(`"$here/${node}/storm-local"`)];
  const config = configFiles.map((file) => `"$here"/${quoteShellArg(toRelativePath(layout, file))}`).join(" ");
  return [stop, `"\${storm_lab[@]}" kill_workers --config ${config} || failed=1`];
}

/**
 * Returns a script that kills a node's Apache workers. It finds them by `folder` in their command line, because
 * Apache's `kill_workers` misses workers that have no pid file yet. Errors from `kill` are ignored, because killing a
 * launcher also ends its worker.
 */
function buildApacheWorkersScript(folder: string): string {
  const option = `"-D${workerFolderProperty}="${folder}`;
  if (platform === "linux")
    return `grep -lszxF -- ${option} /proc/[0-9]*/cmdline | cut -d/ -f3 | xargs -r kill -9 2>/dev/null || :`;
  return `ps -axww -o pid= -o command= | while read -r pid command; do
  case "$command" in *" "${option}" "*) kill -9 "$pid" 2>/dev/null ;; esac
done`;
}

/** Returns a path relative to the cluster's folder, so that the scripts still work after the folder is moved. */
function toRelativePath(layout: ClusterLayout, path: string): string {
  return path.startsWith(`${layout.folder}/`) ? path.slice(layout.folder.length + 1) : path;
}
