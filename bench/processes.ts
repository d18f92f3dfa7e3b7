/** Measures what processes cost, as Linux reports it. */
import { readFile } from "node:fs/promises";

/** Returns the proportional and resident memory of one process. */
export async function readMemoryMb(pid: number): Promise<{ pss: number; rss: number }> {
  const text = await readFile(`/proc/${pid}/smaps_rollup`, "utf8");
  return { pss: parseKilobytes(text, "Pss") / 1024, rss: parseKilobytes(text, "Rss") / 1024 };
}

/** Returns the processor time that the process has used on all cores since its start. */
export async function readCpuSeconds(pid: number): Promise<number> {
  const fields = (await readFile(`/proc/${pid}/stat`, "utf8")).split(") ").at(-1)?.split(" ") ?? [];
  return (Number(fields[11]) + Number(fields[12])) / ticksPerSecond;
}

/** The value of sysconf(_SC_CLK_TCK) on every Linux that Node runs on. */
const ticksPerSecond = 100;

function parseKilobytes(text: string, key: string): number {
  return Number(new RegExp(`^${key}:\\s+(\\d+) kB$`, "m").exec(text)?.[1] ?? Number.NaN);
}
