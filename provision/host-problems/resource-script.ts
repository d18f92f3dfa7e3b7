/** Shell functions that detect a full disk and an out-of-memory kill without root. This code is pure. */
import { fillStoredText } from "../../src/platform/i18n/index.ts";
import { getIdentityFilePath, getOomCountFilePath } from "../machine/managed-process.ts";
import { pidFileFunctions } from "../machine/pid-file-script.ts";
import { formatSay } from "../machine/script-messages.ts";
import type { HostProblem } from "./problem.ts";
import { hostProblemTexts } from "./texts.ts";

/** A disk rarely stays at exactly 0, because a failed write gives its space back. */
const fullBelowKb = 4096;

/**
 * They need `pidFileFunctions`. CentOS 7 lets every user read the kernel's log. Newer systems often do not, but they
 * count the kills. Source: dmesg_restrict in proc_sys_kernel(5), and oom_kill in proc_vmstat(5), since Linux 4.13.
 */
const resourceFunctions = `# is_disk_full FOLDER: whether its disk has run out of space or of inodes.
is_disk_full() {
  df -Pk "$1" 2>/dev/null | awk 'NR == 2 && $2 > 0 && $4 < ${fullBelowKb} { full = 1 } END { exit !full }' ||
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
if is_disk_full "$1"; then echo full; fi
shift
for daemon; do echo "oom \${daemon%% *} $(find_oom_kill "\${daemon#* }")"; done`;

const oomCodes = { certain: "SL-DOCTOR-HOST-OOM", likely: "SL-DOCTOR-HOST-OOM-LIKELY" } as const;

/** Reads the output of `resourceScript` for the folder `path` of the machine `on`. */
export function parseResourceProblems(output: string, on: string | null, path: string): HostProblem[] {
  const kills = [...output.matchAll(/^oom (\w+) (certain|likely)$/gm)].map(
    ([, process = "", evidence]): HostProblem =>
      evidence === "certain"
        ? { code: oomCodes.certain, severity: "error", on, values: { process } }
        : { code: oomCodes.likely, severity: "warning", on, values: { process } },
  );
  return /^full$/m.test(output)
    ? [{ code: "SL-DOCTOR-HOST-FULL", severity: "error", on, values: { path } }, ...kills]
    : kills;
}

/** The shell functions `report_full_disk` and `report_oom_kill NAME PIDFILE`, for scripts that start daemons. */
export const reportFunctions = `${resourceFunctions}
report_full_disk() {
  is_disk_full . || return 0
  ${formatReport("SL-DOCTOR-HOST-FULL", { path: "$PWD" })}
  failed=1
}

report_oom_kill() {
  case $(find_oom_kill "$2") in
    certain) ${formatReport(oomCodes.certain, { process: "$1" })} ;;
    likely) ${formatReport(oomCodes.likely, { process: "$1" })} ;;
  esac
}
`;

function formatReport(code: HostProblem["code"], values: HostProblem["values"]): string {
  const { what, hint } = hostProblemTexts[code];
  const { en, zh } = fillStoredText(what, values);
  return `${formatSay({ en: `${en}: ${hint.en}`, zh: `${zh}：${hint.zh}` })} >&2`;
}
