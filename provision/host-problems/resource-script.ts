/** Shell functions that detect a full disk and an out-of-memory kill without root. This code is pure. */
import { describeProblem, type Problem, problemTexts } from "../../src/storm/health/index.ts";
import { getIdentityFilePath, getOomCountFilePath } from "../machine/managed-process.ts";
import { pidFileFunctions } from "../machine/pid-file-script.ts";
import { formatSay } from "../machine/script-messages.ts";
import type { MachineFacts } from "./machine-facts.ts";
import { fullBelowMb, reportDisk, reportKill } from "./resource-rules.ts";

/**
 * They need `pidFileFunctions`. CentOS 7 lets every user read the kernel's log. Newer systems often do not, but they
 * count the kills. Source: dmesg_restrict in proc_sys_kernel(5), and oom_kill in proc_vmstat(5), since Linux 4.13.
 */
const resourceFunctions = `# is_disk_full FOLDER: whether its disk has run out of space or of inodes.
is_disk_full() {
  df -Pk "$1" 2>/dev/null | awk 'NR == 2 && $2 > 0 && $4 < ${fullBelowMb * 1024} { full = 1 } END { exit !full }' ||
    df -Pi "$1" 2>/dev/null | awk 'NR == 2 && $2 > 0 && $4 == 0 { full = 1 } END { exit !full }'
}

# find_oom_kill PIDFILE: prints "certain" or "likely" if the kernel has killed the daemon for lack of memory.
find_oom_kill() {
  local pid known init log before
  read -r pid known <"${getIdentityFilePath("$1")}" && ! running "$1" >/dev/null || return 0
  [ "\${known%:*}" = "$(cat /proc/sys/kernel/random/boot_id)" ] || return 0
  # A restarted container keeps the kernel's boot id, but its first process is younger than the daemon.
  init=$(identity 1) && [ "\${init#*:}" -gt "\${known#*:}" ] && return 0
  if log="$(dmesg)"; then
    case $log in *"Killed process $pid ("*) echo certain ;; esac
  elif read -r before <"${getOomCountFilePath("$1")}" && [ "$(sed -n 's/^oom_kill //p' /proc/vmstat)" -gt "$before" ]; then
    echo likely
  fi
} 2>/dev/null
`;

/** $1: the cluster's folder. The rest: `ID PIDFILE` for each daemon. */
export const resourceScript = `${pidFileFunctions}${resourceFunctions}
if is_disk_full "$1"; then echo free 0; else df -Pk "$1" 2>/dev/null | awk 'NR == 2 && $2 > 0 { print "free", $4 }'; fi
shift
for daemon; do echo "oom \${daemon%% *} $(find_oom_kill "\${daemon#* }")"; done`;

/** Reads the output of `resourceScript` for the folder `home`. */
export function parseResourceFacts(output: string, home: string): MachineFacts {
  const kills = [...output.matchAll(/^oom (\w+) (certain|likely)$/gm)].map(([, process = "", evidence]) => ({
    process,
    isCertain: evidence === "certain",
  }));
  return { home, freeBytes: 1024 * Number(/^free (\d+)$/m.exec(output)?.[1] ?? Infinity), kills };
}

/** The shell functions `report_full_disk` and `report_oom_kill NAME PIDFILE`, for scripts that start daemons. */
export const reportFunctions = `${resourceFunctions}
report_full_disk() {
  is_disk_full . || return 0
  ${formatReport(reportDisk("$PWD", 0))}
  failed=1
}

report_oom_kill() {
  case $(find_oom_kill "$2") in
    certain) ${formatReport(reportKill("$1", true))} ;;
    likely) ${formatReport(reportKill("$1", false))} ;;
  esac
}
`;

function formatReport(problem: Problem): string {
  const { hint } = problemTexts[problem.code];
  const { en, zh } = describeProblem(problem).what;
  return `${formatSay({ en: `${en}: ${hint.en}`, zh: `${zh}：${hint.zh}` })} >&2`;
}
