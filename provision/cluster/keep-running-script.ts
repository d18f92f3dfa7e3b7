/**
 * Makes keep-running.sh, which a container or a systemd unit runs. The script restarts each stopped daemon that has a
 * `run/ID.keep` file. processes/kept-daemons.ts explains these files and the locks. This code is pure.
 */
import { lockFunction } from "../machine/keep-script.ts";
import { pidFileFunctions } from "../machine/pid-file-script.ts";
import type { ClusterLayout } from "./layout.ts";
import { buildProgramLines, formatStartArgs, startFunction } from "./scripts.ts";

/** The maximum delay of the exponential backoff between restarts. */
const backOffSecondsMax = 30;
/** A daemon that exits after running at least this long is restarted immediately. */
const steadySeconds = 60;

export function getKeepRunningPath(folder: string): string {
  return `${folder}/keep-running.sh`;
}

/** Returns keep-running.sh for the single node in `layout`. `program` is the storm-lab command. */
export function keepRunningScript(layout: ClusterLayout, program: readonly string[]): string {
  const lines = layout.daemons.map((daemon) => `  "$1" ${formatStartArgs(layout, daemon)}\n`);
  return `#!/usr/bin/env bash
# Starts a daemon of the cluster ${layout.spec.name} again when it has ended, unless storm-lab or a script has stopped it.
# With the argument check, it only says whether all daemons run. storm-lab wrote this file.
cd "$(dirname "\${BASH_SOURCE[0]}")" || exit 1
${buildProgramLines(program)}
${pidFileFunctions}
${startFunction}
for_each_daemon() {
${lines.join("")}  :
}

${checkLines}
${keepLines}`;
}

const checkLines = `check() {
  local pid
  if ! pid=$(running "$3"); then
    echo "$2 is not running"
    failed=1
  elif [[ $(<"/proc/$pid/stat") == *") T "* ]]; then
    echo "$2 is paused"
    failed=1
  fi
}

if [ "$1" = check ]; then
  failed=0
  for_each_daemon check
  [ $failed = 1 ] || echo "all daemons run"
  exit $failed
fi
`;

const keepLines = `declare -A pids pauses started_at
lock=run/restart.$$.$(identity $$).lock

keep() {
  local name=$2
  [ -z "$ending" ] && [ -e "run/$name.keep" ] || return
  if [ -n "\${pids[$name]}" ] && kill -0 "\${pids[$name]}" 2>/dev/null; then return; fi
  pids[$name]=$(running "$3") && return
  local pause=\${pauses[$name]:-0} since=$((SECONDS - \${started_at[$name]:-0}))
  # The clock may have been set back.
  if ((since >= ${steadySeconds} || since < 0)); then pause=0; fi
  ((pause == 0 || since >= pause)) || return
  true 2>/dev/null >"$lock" || return
  if ! is_locked run command && [ -e "run/$name.keep" ]; then
    start "$@"
    started_at[$name]=$SECONDS
    pause=$((pause == 0 ? 2 : pause * 2))
    pauses[$name]=$((pause < ${backOffSecondsMax} ? pause : ${backOffSecondsMax}))
  fi
  rm -f "$lock"
}

${lockFunction}
ending=
trap 'ending=1' TERM INT
text=$(<keep-running.sh)
# The script ends if its folder is deleted or moved.
while [ -z "$ending" ] && [ keep-running.sh -ef "$here/keep-running.sh" ]; do
  # storm-lab up rewrites this file when the node's daemons change.
  [ "$text" = "$(<keep-running.sh)" ] || exec "$here/keep-running.sh"
  for_each_daemon keep
  sleep 1
done
`;
