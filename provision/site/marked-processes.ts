/**
 * Finds a cluster's processes without its pid files. Each daemon is started with an environment variable that names its
 * pid file, and its workers and their subprocesses inherit it. A process that only has the cluster's folder in its
 * arguments, or as its working directory, never matches. The script needs only `sh`, so it also runs on a host that has
 * lost storm-lab. This code is pure.
 */

import { getLaunchFilePath, type ManagedProcess, pidFileVariable } from "../machine/managed-process.ts";
import { pidFileFunctions } from "../machine/pid-file-script.ts";
import { getServerPaths, parseServerId } from "../zookeeper-ensemble/layout.ts";

/** `pidFile` is that of the daemon from which the process descends. */
export interface MarkedProcess extends ManagedProcess {
  /** The cluster's folder. */
  readonly folder: string;
  /** The id of that daemon, which may have exited. */
  readonly daemon: string;
  readonly kind: "daemon" | "worker" | "subprocess";
  /** True if the daemon's pid file was deleted or moved with its folder, so that no file leads to this process. */
  readonly isOrphan: boolean;
  /** Set for a worker. */
  readonly slot?: { readonly port: number; readonly topologyId: string; readonly isJava: boolean };
}

/**
 * Prints a line for each of this user's processes whose pid file is below the folder $1. A container may have another
 * folder at the same path, so the process must see the same file system there. Redis overwrites its environment with
 * its title, and is recognized by its log. Source: proc(5), and ps(1) of macOS.
 */
export const findMarkedScript = `${pidFileFunctions}
case $1 in /*) folder=$1 base=$1 ;; *) exit 1 ;; esac
until [ -d "$base/" ]; do base=\${base%/*}; done
real=$(cd "$base/" && pwd -P)
real=\${real%/}\${folder#"$base"}
# report PID PARENT PIDFILE COMMAND [STDOUT]
report() {
  case $3 in "$folder"/*) file=\${3#"$folder"} ;; "$real"/*) file=\${3#"$real"} ;; *) return ;; esac
  if [ -e "$folder$file" ] || [ -e "${getLaunchFilePath("$folder$file")}" ]; then state=known; else state=orphan; fi
  printf '%s\\t%s\\t%s\\t%s\\t%s\\t%s\\t%s\\n' "$1" "$(identity "$1")" "$2" $state "$file" "$5" "$4"
}
report_entry() {
  [ "$1/root$base/" -ef "$base/" ] || return
  report "\${1#/proc/}" "$(sed 's/.*) . //; s/ .*//' "$1/stat")" "$2" "$(tr '\\0\\n' '  ' <"$1/cmdline")" "$(readlink "$1/fd/1")"
}
if [ -d /proc/self ] && [ "$STORM_LAB_PLATFORM" != darwin ]; then
  environments=/dev/null commands=/dev/null
  for entry in /proc/[0-9]*; do
    [ -O "$entry" ] && [ "$entry" != /proc/$$ ] || continue
    environments="$environments $entry/environ" commands="$commands $entry/cmdline"
  done
  for found in $(grep -lF -e "${pidFileVariable}=$folder/" -e "${pidFileVariable}=$real/" $environments); do
    report_entry "\${found%/*}" "$(tr '\\0' '\\n' <"$found" | sed -n 's/^${pidFileVariable}=//p')"
  done
  for found in $(grep -l '^[^ ]*redis-server ' $commands); do
    log=$(readlink "\${found%/*}/fd/1")
    case \${log% (deleted)} in */node1/logs/redis.log) report_entry "\${found%/*}" "\${log%/node1/*}/run/redis1.pid" ;; esac
  done
else
  ps xeww -o pid= -o ppid= -o command= | grep -F " ${pidFileVariable}=" | while read -r pid parent line; do
    command=$(ps -ww -o command= -p "$pid") || continue
    variables="\${line#"$command"} "
    value=\${variables#* ${pidFileVariable}=}
    [ "$variables" = "$line " ] || [ "$value" = "$variables" ] || report "$pid" "$parent" "\${value%%.pid *}.pid" "$command"
  done
fi 2>/dev/null
:`;

/** Ends the processes of its arguments in parallel. Each argument is a pid and an identity, separated by a space. */
export const endMarkedScript = `${pidFileFunctions}
for process; do end_process $process & done
wait`;

/** Parses the output of `findMarkedScript` for the folder `searched`, which is a cluster's folder or contains some. */
export function parseMarkedProcesses(output: string, searched: string): MarkedProcess[] {
  const rows = output.split("\n").flatMap((line) => {
    const [pid = "", identity = "", parent, state, file, stdout = "", command = ""] = line.split("\t");
    const pidFile = `${searched}${file}`;
    const owner = findOwner(pidFile);
    // A process that exits during the search has no command line.
    if (!/^\d+$/.test(pid) || owner === null || command === "") return [];
    return [{ ...owner, pid: Number(pid), identity, pidFile, isOrphan: state === "orphan", parent, stdout, command }];
  });
  const found = rows.map(({ parent, stdout, command, ...row }): MarkedProcess => {
    const slot = parseSlot(command, stdout);
    if (slot !== null)
      return { ...row, id: `worker ${getSupervisorNode(row.daemon)}:${slot.port}`, kind: "worker", slot };
    const isChild = rows.some(({ pid, pidFile }) => `${pid}` === parent && pidFile === row.pidFile);
    const isLeftOver = row.daemon.startsWith("supervisor") && !/ supervisor --config |\.Supervisor\b/.test(command);
    return isChild || isLeftOver
      ? { ...row, id: `a subprocess of ${row.daemon}`, kind: "subprocess" }
      : { ...row, id: row.daemon, kind: "daemon" };
  });
  return found.filter(({ pid }, index) => found.findIndex((other) => other.pid === pid) === index);
}

/** Returns null for a pid file that belongs to no cluster's daemon. */
function findOwner(pidFile: string): Pick<MarkedProcess, "folder" | "daemon"> | null {
  const [, folder, daemon] = /^(.*)\/run\/([a-z]+\d+)\.pid$/.exec(pidFile) ?? [];
  if (folder !== undefined && daemon !== undefined) return { folder, daemon };
  const [, root = "", server = ""] = /^(.*)\/zk-data\/(\d+)\//.exec(pidFile) ?? [];
  const id = parseServerId(server);
  return id !== null && getServerPaths(root, id).pidFile === pidFile
    ? { folder: root, daemon: `zookeeper${id}` }
    : null;
}

/**
 * Returns a worker's slot, or null for other processes, including a waiting standby and Apache's LogWriter. `stdout` is
 * the path of the process's standard output, which is known only on Linux.
 */
function parseSlot(command: string, stdout: string): NonNullable<MarkedProcess["slot"]> | null {
  const isStandbyJvm = command.includes(" stormlab.standby.StandbyJvm ");
  if (isStandbyJvm || / worker - \S+ \d+ /.test(command)) {
    // A standby keeps its command line when it becomes a worker, but its output moves to the worker's log folder.
    const [, id, port] = /\/workers-artifacts\/([^/]+)\/(\d+)\/worker\.log\.out/.exec(stdout) ?? [];
    return id === undefined ? null : { topologyId: id, port: Number(port), isJava: isStandbyJvm };
  }
  const [, topologyId, port] = / worker (\S+-\d+) \S+ (\d+) /.exec(command) ?? [];
  if (topologyId !== undefined) return { topologyId, port: Number(port), isJava: false };
  const [, javaPort] = / -Dworker\.port=(\d+) /.exec(command) ?? [];
  if (javaPort === undefined || command.includes(" org.apache.storm.LogWriter ")) return null;
  return { topologyId: / -Dstorm\.id=(\S+)/.exec(command)?.[1] ?? "", port: Number(javaPort), isJava: true };
}

/** The first node has no supervisor, so supervisor1 is on node2. */
function getSupervisorNode(supervisor: string): string {
  return `node${Number(supervisor.slice("supervisor".length)) + 1}`;
}
