/** Measures how much memory a Linux machine can still provide without swapping. */
import { platform, type Runtime } from "../runtime/index.ts";
import { runTool } from "./tool.ts";

/**
 * A POSIX shell script that prints the kilobytes, or nothing if they are unknown. Each control group of the process may
 * lower the figure. Cached files count as available. Sources: MemAvailable in proc(5), and cgroups(7).
 */
export const availableMemoryScript = `free=$(sed -n 's/^MemAvailable: *\\([0-9]*\\) kB$/\\1/p' /proc/meminfo)
for group in $(sed -n -e 's/^0:://p' -e 's|^[0-9]*:memory:|/memory|p' /proc/self/cgroup 2>/dev/null); do
  folder=/sys/fs/cgroup$group
  while [ -n "$free" ] && [ "$folder" != /sys/fs ]; do
    limit=$(cat "$folder/memory.max" "$folder/memory.limit_in_bytes" 2>/dev/null)
    if [ "\${limit:-max}" != max ]; then
      used=$(sed -n -e 's/^anon //p' -e 's/^total_rss //p' "$folder/memory.stat")
      left=$(((limit - \${used:-0}) / 1024))
      [ "$left" -ge "$free" ] || free=$left
    fi
    folder=\${folder%/*}
  done
done
echo "$free"`;

/** Returns this machine's available memory in MB, or null if it is unknown, as on every system but Linux. */
export async function readAvailableMb(runtime: Runtime): Promise<number | null> {
  const run = platform === "linux" ? await runTool(runtime, "sh", ["-c", availableMemoryScript]) : null;
  return run !== null && /^\d+$/.test(run.output) ? Number(run.output) / 1024 : null;
}
