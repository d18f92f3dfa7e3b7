/**
 * Makes the zkServer.sh beside each server's configuration. It accepts the same commands as ZooKeeper's own,
 * so the tutorial's lines work.
 */

import { formatBatchFile } from "../../src/platform/base/index.ts";
import { relative } from "../../src/platform/base/paths.ts";
import { buildLockLines } from "../machine/keep-script.ts";
import { getLaunchFilePath, pidFileVariable } from "../machine/managed-process.ts";
import { pidFileFunctions } from "../machine/pid-file-script.ts";
import type { EnsembleServer } from "./layout.ts";

/**
 * Returns zkServer.sh. `program` is the storm-lab command, which the variable STORM_LAB overrides. For `apacheHome`,
 * see `EnsembleLayout`. `isKept` means that the server's node has keep-running.sh.
 */
export function buildZkServerScript(
  server: EnsembleServer,
  program: readonly string[],
  apacheHome: string | null,
  isKept = false,
): string {
  const keepFile = `../../run/zookeeper${server.id}.keep`;
  const keepLines = `${buildLockLines("../../run")}
case "$1" in
  start | restart) true >${keepFile} ;;
  stop | start-foreground) rm -f ${keepFile} ;;
esac
# The server in the foreground keeps this process's pid.
[ "$1" != start-foreground ] || rm -f "$lock"

`;
  const apache = apacheHome === null ? "" : ` --apache ${quoteArg(apacheHome)}`;
  return `#!/usr/bin/env bash
# Server ${server.id}: start, start-foreground, stop, restart, status. storm-lab wrote this file. You can read, edit and run it.
cd "$(dirname "\${BASH_SOURCE[0]}")/.." || exit 1
config=conf/zoo.cfg
value() { sed -n "s/^[[:space:]]*$1[[:space:]]*=[[:space:]]*//p" "$config" | tail -n 1; }
pid_file="$(value dataDir)/zookeeper_server.pid"
port="$(value clientPort)"
address="$(value clientPortAddress)"
if [ -n "$STORM_LAB" ]; then storm_lab=("$STORM_LAB"); else storm_lab=(${program.map(quoteArg).join(" ")}); fi

${pidFileFunctions}
${buildFunctions(apache)}
${isKept ? keepLines : ""}case "$1" in
  start) start ;;
  start-foreground)
    refuse_second
    mark_server
    exec "\${storm_lab[@]}" zookeeper --config "$PWD/$config" --pid-file "$pid_file"${apache}
    ;;
  stop) stop ;;
  restart)
    stop
    start
    ;;
  status) status ;;
  *)
    echo "Usage: $0 {start|start-foreground|stop|restart|status}" >&2
    exit 2
    ;;
esac
`;
}

/** Returns the script's shell functions. `apache` contains extra server arguments for Apache ZooKeeper. */
function buildFunctions(apache: string): string {
  return `refuse_second() {
  local pid
  if pid="$(running "$pid_file")"; then
    echo "already running as process $pid."
    exit 1
  fi
}

# Lets storm-lab recognize the server even if its pid file is deleted.
mark_server() {
  mkdir -p "$(dirname "$pid_file")" && true >"${getLaunchFilePath("$pid_file")}"
  export ${pidFileVariable}=$pid_file
}

start() {
  echo "Using config: $PWD/$config"
  printf 'Starting zookeeper ... '
  refuse_second
  mark_server
  mkdir -p logs
  nohup "\${storm_lab[@]}" zookeeper --config "$PWD/$config" --pid-file "$pid_file"${apache} >>logs/zookeeper.out 2>&1 </dev/null &
  local child=$! left=100
  until running "$pid_file" >/dev/null || ! kill -0 "$child" 2>/dev/null || [ "$left" -eq 0 ]; do
    sleep 0.1
    left=$((left - 1))
  done
  # The process runs. If its configuration or its ports are wrong, it will exit shortly.
  sleep 1
  if running "$pid_file" >/dev/null; then
    echo STARTED
  else
    echo "FAILED TO START"
    tail -n 3 logs/zookeeper.out >&2
    exit 1
  fi
}

stop() {
  printf 'Stopping zookeeper ... '
  local pid
  if ! pid="$(running "$pid_file")"; then
    echo "no zookeeper to stop (could not find file $pid_file)"
    rm -f "$pid_file" "$pid_file.identity" "$pid_file.oom"
    return
  fi
  if ! end_process "$pid" "$(identity "$pid")"; then
    echo "FAILED TO STOP process $pid"
    exit 1
  fi
  rm -f "$pid_file" "$pid_file.identity" "$pid_file.oom"
  echo STOPPED
}

status() {
  echo "Using config: $PWD/$config"
  echo "Client port found: $port. Client address: \${address:-localhost}."
  local mode
  mode="$("\${storm_lab[@]}" zk four-letter srvr --server "\${address:-127.0.0.1}:$port" 2>/dev/null | grep '^Mode')"
  if [ -n "$mode" ]; then
    echo "$mode"
  else
    echo "Error contacting service. It is probably not running."
    exit 1
  fi
}
`;
}

/** Returns zkServer.cmd, which runs the server in the foreground, like ZooKeeper's own. */
export function buildZkServerBatchFile(server: EnsembleServer, program: readonly string[]): string {
  const comment = `Runs server ${server.id} until Ctrl-C. storm-lab wrote this file.`;
  const args = [
    "zookeeper",
    "--config",
    "%~dp0../conf/zoo.cfg",
    "--pid-file",
    `%~dp0${relative(`${server.home}/bin`, server.dataDir)}/zookeeper_server.pid`,
  ];
  return formatBatchFile(comment, [...program, ...args]);
}

function quoteArg(arg: string): string {
  return `'${arg.replaceAll("'", "'\\''")}'`;
}
