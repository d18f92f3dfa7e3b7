/** Measures what processes cost, as Linux reports it. */
import { readdir, readFile } from "node:fs/promises";

/** Returns the proportional and resident memory of one process. */
export async function readMemoryMb(pid: number | string): Promise<{ pss: number; rss: number }> {
  const text = await readFile(`/proc/${pid}/smaps_rollup`, "utf8");
  return { pss: parseKilobytes(text, "Pss") / 1024, rss: parseKilobytes(text, "Rss") / 1024 };
}

/** Returns the highest resident memory of a process so far, and 0 if it has ended. */
export async function readPeakMemoryMb(pid: number): Promise<number> {
  return parseKilobytes(await readFile(`/proc/${pid}/status`, "utf8").catch(() => ""), "VmHWM") / 1024 || 0;
}

/** Returns the process and its descendants. */
export async function listProcessTree(pid: number): Promise<number[]> {
  const text = await readFile(`/proc/${pid}/task/${pid}/children`, "utf8").catch(() => "");
  const trees = await Promise.all((text.match(/\d+/g) ?? []).map((child) => listProcessTree(Number(child))));
  return [pid, ...trees.flat()];
}

/** Returns the processor time that the process has used on all cores since its start. */
export function readCpuSeconds(pid: number | string): Promise<number> {
  return readTimes(pid, 11);
}

/** Returns a JVM's compiler threads as paths below /proc, for `readCpuSeconds`. Another program has none. */
export async function listCompilerThreads(pid: number): Promise<string[]> {
  const threads = (await readdir(`/proc/${pid}/task`)).map((id) => `${pid}/task/${id}`);
  const names = await Promise.all(threads.map((thread) => readFile(`/proc/${thread}/comm`, "utf8").catch(() => "")));
  return threads.filter((_, index) => names[index]?.includes("CompilerThre"));
}

/** Returns the processor time of a process's children that have ended. */
export function readChildrenCpuSeconds(pid: number | string = process.pid): Promise<number> {
  return readTimes(pid, 13);
}

/** Returns the processor time of all processes since the boot. Source: proc_stat(5). */
export async function readMachineCpuSeconds(): Promise<number> {
  const [, user, nice, system] = (await readFile("/proc/stat", "utf8")).split(/\s+/);
  return (Number(user) + Number(nice) + Number(system)) / ticksPerSecond;
}

/** Sums the user time in `field` and the system time in the next field. Numbering starts after the program name. */
async function readTimes(pid: number | string, field: number): Promise<number> {
  const fields = (await readFile(`/proc/${pid}/stat`, "utf8")).split(") ").at(-1)?.split(" ") ?? [];
  return (Number(fields[field]) + Number(fields[field + 1])) / ticksPerSecond;
}

/** The value of sysconf(_SC_CLK_TCK) on every Linux that Node runs on. */
const ticksPerSecond = 100;

function parseKilobytes(text: string, key: string): number {
  return Number(new RegExp(`^${key}:\\s+(\\d+) kB$`, "m").exec(text)?.[1] ?? Number.NaN);
}
